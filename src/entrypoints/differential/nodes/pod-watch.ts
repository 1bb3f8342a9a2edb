// Watches all Pods like `kubectl get pods -A -w`, and records each row with its time.
import type { Pod } from '../../../cluster/api/objects.ts'
import type { TimedSide } from '../sides.ts'

export interface PodRow {
  /**
   * The NAME, READY, STATUS and RESTARTS columns, such as `web 0/1 Error 2`. The last row of a deleted Pod is
   * `web gone`.
   */
  readonly text: string
  /** The time in seconds. */
  readonly at: number
}

interface TableEvent {
  readonly type: string
  readonly object: { readonly rows?: readonly { readonly cells: readonly unknown[]; readonly object: Pod }[] }
}

const TABLE_HEADERS = { accept: 'application/json;as=Table;v=v1;g=meta.k8s.io' }
const WATCH_PATH = '/api/v1/pods?watch=true&includeObject=Object&timeoutSeconds=7200'

export class PodWatch {
  private readonly side: TimedSide
  private readonly abortController = new AbortController()
  private readonly rows: (PodRow & { readonly namespace: string })[] = []
  private readonly latestByUid = new Map<string, { readonly pod: Pod; readonly text: string }>()
  private failure: unknown = null

  constructor(side: TimedSide) {
    this.side = side
    this.consumeWatch().catch((error: unknown) => {
      this.failure = error
    })
  }

  listRows(namespace: string): readonly PodRow[] {
    return this.rows.filter((row) => row.namespace === namespace)
  }

  /** Returns the last observed state of each Pod, including deleted Pods. */
  listPods(namespace: string): readonly Pod[] {
    return [...this.latestByUid.values()]
      .map(({ pod }) => pod)
      .filter(({ metadata }) => metadata.namespace === namespace)
  }

  /**
   * Makes a round trip to the server so that earlier watch events have arrived. Throws if the watch has
   * ended, because rows would be missing.
   */
  async catchUp(): Promise<void> {
    await this.side.api.requestOrThrow('GET', '/version')
    if (this.failure !== null) throw this.failure
  }

  stop(): void {
    this.abortController.abort()
  }

  private async consumeWatch(): Promise<never> {
    const { signal } = this.abortController
    const events = this.side.api.streamLines<TableEvent>(WATCH_PATH, signal, TABLE_HEADERS)
    for await (const { type, object } of events)
      for (const { cells, object: pod } of object.rows ?? []) {
        const [name, ready, status, restarts] = cells.map(String)
        // Strip the age from the RESTARTS column. `recordRow` drops the duplicate rows that result from
        // changes not visible in any column.
        this.recordRow(pod, `${name} ${ready} ${status} ${Number.parseInt(restarts ?? '', 10)}`)
        if (type === 'DELETED') this.recordRow(pod, `${name} gone`)
      }
    throw new Error('The watch of the Pods has ended.')
  }

  private recordRow(pod: Pod, text: string): void {
    const { uid, namespace } = pod.metadata
    if (this.latestByUid.get(uid)?.text !== text) this.rows.push({ namespace, text, at: this.side.now() })
    this.latestByUid.set(uid, { pod, text })
  }
}

// Restores an etcd snapshot, and observes what the API's clients see afterward (see observations.md).
import type { KubeList, KubeObject } from '../../../cluster/api/objects.ts'
import type { Observations } from '../observations.ts'
import type { ApiSide } from './run-workflow.ts'
import { buildConfigMap, CONFIG_MAPS, request, requestConfigMaps } from './run-workflow.ts'
import type { RestoreWorkflow } from './workflows.ts'

export interface RestoreSide extends ApiSide {
  saveSnapshot(): Promise<void>
  /** Restarts etcd with the snapshot's data, and resolves when kube-apiserver is ready. */
  restoreSnapshot(workflow: RestoreWorkflow): Promise<void>
}

/** More than the control plane writes by itself during the workflow. */
const LOST_WRITES = 300
const PADDING_PREFIX = 'padding-'
const DELIVERY_SECONDS = 5

const isPadding = ({ metadata }: KubeObject): boolean => metadata.name.startsWith(PADDING_PREFIX)

export async function observeRestore(side: RestoreSide, workflow: RestoreWorkflow): Promise<Observations> {
  /** Returns the revision of the write. */
  const create = async (name: string): Promise<number> =>
    Number(((await requestConfigMaps(side, buildConfigMap(name))) as KubeObject).metadata.resourceVersion)
  async function advanceRevision(phase: string): Promise<void> {
    let remaining = LOST_WRITES
    for (let index = 0; index < LOST_WRITES; index++)
      side.send(CONFIG_MAPS, buildConfigMap(`${PADDING_PREFIX}${phase}-${index}`), () => remaining--)
    while (remaining > 0) await side.advanceTo(side.now() + 1)
  }

  await create('kept')
  await side.saveSnapshot()
  await advanceRevision('before')
  const lateRevision = await create('late')
  await side.restoreSnapshot(workflow)

  // An informer that wasn't restarted resumes its watch from the last revision that it saw.
  const changes: string[] = []
  let hasWatchEnded = false
  const onEnd = (): void => {
    hasWatchEnded = true
  }
  side.watch(`${CONFIG_MAPS}?watch=true&resourceVersion=${lateRevision}`, onEnd, ({ type, object }) => {
    if (type === 'ERROR') changes.push(type)
    else if (!isPadding(object as KubeObject)) changes.push(`${type} ${(object as KubeObject).metadata.name}`)
  })
  const freshRevision = await create('fresh')
  await side.advanceTo(side.now() + DELIVERY_SECONDS)
  const earlyChanges = changes.join(', ')
  const getStatus = async (name: string) => String((await request(side, `${CONFIG_MAPS}/${name}`)).status)
  const statuses = { 'GET kept': await getStatus('kept'), 'GET late': await getStatus('late') }
  await advanceRevision('after')
  await create('last')
  await side.advanceTo(side.now() + DELIVERY_SECONDS)
  const { items } = (await request(side, `${CONFIG_MAPS}?resourceVersion=0`)).body as KubeList
  const cachedNames = items.map(({ metadata }) => metadata.name)
  return {
    'revision goes back': freshRevision < lateRevision,
    ...statuses,
    'resumed watch, at first': earlyChanges,
    'resumed watch, after the revision has caught up': changes.join(', '),
    'resumed watch ends': hasWatchEnded,
    'cached LIST': ['kept', 'late', 'fresh', 'last'].filter((name) => cachedNames.includes(name)).join(', '),
  }
}

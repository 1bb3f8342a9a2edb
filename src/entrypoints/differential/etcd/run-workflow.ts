// Runs one workflow (a scripted etcd or apiserver failure) and logs what a client sees. A side is the real or
// the simulated control plane. All times are in seconds.
import type { EtcdWorkflow, Fault } from './workflows.ts'

export const MEMBERS = ['etcd-1', 'etcd-2', 'etcd-3']
export const APISERVER = 'kube-apiserver'
export const LEASE_HOLDERS = ['kube-scheduler', 'kube-controller-manager'] as const
export type LeaseHolder = (typeof LEASE_HOLDERS)[number]

export interface ClientResponse {
  /** 0 if the connection failed. The body is then the reason. */
  readonly status: number
  readonly body: unknown
}

export interface WatchedChange {
  readonly type: string
  readonly object: unknown
}

export interface ApiSide {
  now(): number
  advanceTo(time: number): Promise<void>
  /** Sends a POST if there is a body, and a GET otherwise. */
  send(path: string, body: object | undefined, onResponse: (response: ClientResponse) => void): void
  watch(path: string, onEnd: () => void, onChange?: (change: WatchedChange) => void): void
}

export interface EtcdSide extends ApiSide {
  onExit(component: LeaseHolder, listener: () => void): void
  /** Returns one of `MEMBERS`. */
  findLeader(): Promise<string>
  /** @param target one of `MEMBERS`, or `APISERVER` */
  inject(fault: Fault, target: string): void
  restart(target: string): void
}

export const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps'
const READS = [
  ['get', `${CONFIG_MAPS}/existing`],
  ['list', `${CONFIG_MAPS}?resourceVersion=0`],
  ['livez', '/livez?verbose'],
  ['readyz', '/readyz?verbose'],
] as const

/** One request and its result. */
export interface Sample {
  readonly kind: 'write' | (typeof READS)[number][0]
  /** The ConfigMap that a write creates. */
  readonly name?: string | undefined
  readonly sentAt: number
  readonly duration: number
  readonly status: number
  /** Null if the request succeeded. */
  readonly error: string | null
}

/** Times are relative to the fault. */
export interface WorkflowLog {
  readonly samples: readonly Sample[]
  readonly endedAt: Readonly<Partial<Record<LeaseHolder | 'watch', number>>>
  /** The ConfigMaps that exist at the end. */
  readonly storedNames: readonly string[]
}

/** Faults and restarts happen at tick 0 of a second, when no request is sent. */
const TICKS_PER_SECOND = 8
const WRITE_TICKS = [2, 6]
/**
 * The tick at which reads are sent rotates every second: between, after, then before the two writes. With
 * three etcd requests a second in a fixed order, round-robin balancing would send every GET to the same
 * member.
 */
const READ_TICKS = [4, 7, 1]
const WARM_UP_SECONDS = 6
/** Longer than the apiserver's request timeout of 60 s. */
const RESPONSE_TIMEOUT_SECONDS = 100

function readError({ status, body }: ClientResponse): string | null {
  if (status >= 200 && status < 300) return null
  return String(typeof body === 'object' && body !== null && 'message' in body ? body.message : body)
}

export const buildConfigMap = (name: string) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } })

async function waitForResponses(side: ApiSide, haveArrived: () => boolean): Promise<void> {
  const deadline = side.now() + RESPONSE_TIMEOUT_SECONDS
  while (!haveArrived()) {
    if (side.now() > deadline) throw new Error(`A request got no response in ${RESPONSE_TIMEOUT_SECONDS} s.`)
    await side.advanceTo(side.now() + 1 / TICKS_PER_SECOND)
  }
}

export async function request(side: ApiSide, path: string, body?: object): Promise<ClientResponse> {
  const responses: ClientResponse[] = []
  side.send(path, body, (response) => responses.push(response))
  await waitForResponses(side, () => responses.length > 0)
  return responses[0] as ClientResponse
}

/** Lists the ConfigMaps, or creates one. Rejects if the request fails. */
export async function requestConfigMaps(side: ApiSide, body?: object): Promise<unknown> {
  const response = await request(side, CONFIG_MAPS, body)
  const error = readError(response)
  if (error !== null) throw new Error(`${CONFIG_MAPS}: ${error}`)
  return response.body
}

async function resolveTargets(side: EtcdSide, workflow: EtcdWorkflow): Promise<readonly string[]> {
  const leader = await side.findLeader()
  const [follower, otherFollower] = MEMBERS.filter((member) => member !== leader)
  const byRole = { leader, follower, 'other-follower': otherFollower, apiserver: APISERVER }
  return workflow.targets.flatMap((role) => byRole[role] ?? [])
}

export async function runWorkflow(side: EtcdSide, workflow: EtcdWorkflow): Promise<WorkflowLog> {
  await requestConfigMaps(side, buildConfigMap('existing'))
  const targets = await resolveTargets(side, workflow)
  const faultTime = side.now() + WARM_UP_SECONDS
  const elapsed = (): number => side.now() - faultTime

  const endedAt: Partial<Record<LeaseHolder | 'watch', number>> = {}
  const logEnd = (name: keyof typeof endedAt) => (): void => {
    endedAt[name] ??= elapsed()
  }
  side.watch(`${CONFIG_MAPS}?watch=true&resourceVersion=0`, logEnd('watch'))
  for (const component of LEASE_HOLDERS) side.onExit(component, logEnd(component))

  const samples: Sample[] = []
  let sentCount = 0
  function sendAndRecord(kind: Sample['kind'], path: string, name?: string): void {
    const sentAt = elapsed()
    sentCount++
    side.send(path, name === undefined ? undefined : buildConfigMap(name), (response) => {
      const { status } = response
      samples.push({ kind, name, sentAt, duration: elapsed() - sentAt, status, error: readError(response) })
    })
  }

  for (let tick = 0; tick < (WARM_UP_SECONDS + workflow.endAt) * TICKS_PER_SECOND; tick++) {
    const time = tick / TICKS_PER_SECOND - WARM_UP_SECONDS
    await side.advanceTo(faultTime + time)
    if (time === 0) for (const target of targets) side.inject(workflow.fault, target)
    if (time === workflow.restartAt) for (const target of targets) side.restart(target)
    const readTick = READ_TICKS[Math.floor(tick / TICKS_PER_SECOND) % READ_TICKS.length]
    if (WRITE_TICKS.includes(tick % TICKS_PER_SECOND)) sendAndRecord('write', CONFIG_MAPS, `write-${tick}`)
    if (tick % TICKS_PER_SECOND === readTick) for (const [kind, path] of READS) sendAndRecord(kind, path)
  }
  await waitForResponses(side, () => samples.length === sentCount)
  const { items } = (await requestConfigMaps(side)) as { items: { metadata: { name: string } }[] }
  return { samples, endedAt: { ...endedAt }, storedNames: items.map(({ metadata }) => metadata.name) }
}

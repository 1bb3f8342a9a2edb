// Why visitors are lost right now, where the reason stands in the records of their Service. Cards tell what each act did. After
// several acts the reason may be on a card that is folded away, so this reads the present state alone.
import { registryKeyOf } from '../../projections/facts.ts'
import { allOf, missingIn, works } from '../../projections/standstill.ts'
import type { Text } from '../../protocol/text.ts'
import type { Endpoint, Pod, Service } from '../../sim/api/objects.ts'
import { selectorFromMap, selectorMatches } from '../../sim/api/selectors/label-selector.ts'
import { isCutOff, isLasting } from './credit.ts'
import { faultBehindOldRules } from './losses.ts'
import { hasNoRules } from './rules.ts'
import type { Stored } from './scene.ts'
import { isGone, objectsOf, readyBehind } from './scene.ts'
import type { Act, Story } from './story.ts'
import { text } from './texts.ts'
import type { WrongPort } from './wrong-port.ts'
import { hasOldPort, oldPortText, wrongPortOf, wrongPortText } from './wrong-port.ts'

/**
 * `deleted`: the Service is gone. `renewed`: it was made anew, and its visitors have the old address. `strangers`: no Pod has the
 * labels that it selects. `empty`: none of its Pods is ready. `stale`: its list is out of date, and the controllers can't work.
 * `no-rules`: a machine is back without forwarding rules, and the cluster can't be read. `old-rules`: a kube-proxy doesn't run.
 * `deleted-node`: requests still pass a machine that has left the cluster, and has lost its kube-proxy with that.
 * `port`: its Pods listen on another port. `old-port`: its list has an earlier port, and no controller runs. `catching-up`: losses outlast
 * a standstill, because clients reconnect late.
 */
export interface Outage {
  readonly reason:
    | 'deleted'
    | 'renewed'
    | 'strangers'
    | 'empty'
    | 'stale'
    | 'no-rules'
    | 'old-rules'
    | 'deleted-node'
    | 'port'
    | 'old-port'
    | 'catching-up'
  /** As it is, or as it was before its deletion. */
  readonly service: Service
  /** Null if its port is right. It is set for every reason. */
  readonly port: WrongPort | null
  /** All that is wrong on a stale list. */
  readonly wrong: readonly Text[]
}

/** The acts and the sentences up to the cursor, and the cluster there. */
type Present = Pick<Story, 'objects' | 'stage' | 'acts' | 'told'> & {
  /** The whole story up to the cursor. It takes time to get, so it is asked for only while requests are lost. */
  readonly story: () => Story
}

/** @param visited Services that get requests, as `namespace/name` */
export function outagesIn(present: Present, visited: ReadonlySet<string>): readonly Outage[] {
  return [...visited].flatMap((name): Outage[] => {
    const write = present.objects.get(registryKeyOf(`services/${name}`))
    const service = (write?.op === 'put' ? write.object : write?.previous) as Service | null | undefined
    if (service == null) return []
    const port = wrongPortOf(service, podsOfService(present, service))
    const wrong = wrongIn(readyBehind(present, service.metadata), present)
    const found = write?.op === 'put' ? reasonOf(service, write.seq, wrong.length > 0, present) : 'deleted'
    const reason = found ?? (port !== null ? 'port' : catchesUp(name, present) ? 'catching-up' : null)
    return reason === null ? [] : [{ reason, service, port, wrong }]
  })
}

/** @param written the `seq` of the newest write to the Service. A deletion that is not stored yet comes after it */
function reasonOf(
  service: Service,
  written: number,
  isStale: boolean,
  present: Present,
): Outage['reason'] | null {
  const name = `${service.metadata.namespace}/${service.metadata.name}`
  const { acts, told } = present
  const sent = acts.findLast(({ what }) => what.kind === 'visits' && what.service === name)?.seq ?? 0
  const isLosing = told.findLast(({ key }) => `${key}/`.startsWith(`visits/${name}/`))?.tone === 'trouble'
  if (isLosing && acts.some((act) => act.seq > sent && act.seq < written && hasDeleted(act, name)))
    return 'renewed'
  const isLate = isLosing && isGone(present, 'kube-controller-manager') && hasOldPort(service, present)
  if (isLate) return 'old-port'
  if (isStale) return 'stale'
  if (faultBehindOldRules(present, name) !== undefined) return 'old-rules'
  if (readyBehind(present, service.metadata).length > 0) {
    if (isLosing && lacksRules(present)) return 'no-rules'
    return passesDeletedNode(name, present) ? 'deleted-node' : null
  }
  const hasPods = objectsOf<Pod>(present, 'pods').some(
    (pod) => pod.metadata.namespace === service.metadata.namespace,
  )
  return hasPods && service.spec.selector !== undefined && podsOfService(present, service).length === 0
    ? 'strangers'
    : 'empty'
}

/** True if requests have gone unanswered since before the cluster could be changed again, and no fault on a node explains it. */
function catchesUp(service: string, present: Present): boolean {
  const last = present.told.findLast(({ key }) => `${key}/`.startsWith(`visits/${service}/`))
  if (last?.tone !== 'trouble' || last.loss === null || last.key.includes('/refused/')) return false
  const nodes = present.stage.nodes.values()
  if (present.acts.some((act) => isLasting(act) && nodes.some(({ name }) => act.about.has(name))))
    return false
  const { standstill, visits } = present.story()
  const revived = present.acts.find(({ seq }) => seq === standstill?.endedBy)?.at ?? 0
  return last.loss.since < revived && visits.services[service]?.share !== 100
}

/** True if a machine without a Node and without a kube-proxy has lately sent a request the wrong way. */
function passesDeletedNode(service: string, { stage, story }: Present): boolean {
  const machines = allOf(stage, 'kube-proxy').flatMap(({ host, up }) =>
    !up && !stage.nodes.has(host) && stage.hosts.get(host)?.up === true ? [host] : [],
  )
  if (machines.length === 0) return false
  const visitors = story().visits.visitors[service] ?? []
  return visitors.some(({ entrance, ok }) => ok === false && machines.includes(entrance))
}

function lacksRules(present: Present): boolean {
  if (missingIn(present.stage) === null) return false
  const story = present.story()
  return story.stage.nodes.values().some(({ name }) => !isCutOff(story, name) && hasNoRules(story, name))
}

/** Working controllers mend a list within a minute, and the card of the cause says so. */
function wrongIn(listed: readonly Endpoint[], present: Present): readonly Text[] {
  // One that has just been started does nothing until it leads.
  const isStopped = !allOf(present.stage, 'kube-controller-manager').some(
    (one) => works(one) && one.leader === true,
  )
  if (!isStopped && missingIn(present.stage) === null) return []
  const addresses = new Map<string | undefined, string | undefined>(
    objectsOf<Pod>(present, 'pods').flatMap(({ metadata, status }) =>
      metadata.deletionTimestamp === undefined ? [[metadata.uid, status.podIP]] : [],
    ),
  )
  const pods = listed.filter(({ targetRef }) => targetRef !== undefined)
  const hasMoved = (one: Endpoint): boolean =>
    addresses.has(one.targetRef?.uid) && one.addresses[0] !== addresses.get(one.targetRef?.uid)
  return [
    ...(isStopped && pods.some(({ targetRef }) => !addresses.has(targetRef?.uid)) ? [DELETED] : []),
    ...(pods.some(({ nodeName = '' }) => isCutOff(present, nodeName)) ? [SILENT] : []),
    ...(pods.some(hasMoved) ? [MOVED] : []),
  ]
}

const DELETED = text('at least one deleted Pod', '已删除的 Pod')
const SILENT = text('a machine that doesn’t answer', '没有响应的机器')
const MOVED = text(
  'old addresses: Pods get new ones when their machine comes back',
  '旧地址：机器恢复后，上面的 Pod 换了地址',
)

export const hasDeleted = (act: Act, service: string): boolean => hasWritten(act, service, 'DELETE')

/** True for a command that has written this Service, by any method unless one is given. */
export const hasWritten = ({ what, refused }: Act, service: string, by?: string): boolean =>
  what.kind === 'command' &&
  !refused &&
  what.written.some(
    ({ method, resource, object }) =>
      method === (by ?? method) && resource === 'services' && object === service,
  )

/** The Pods with the labels that a Service selects, ready or not. */
export const podsOfService = (stored: Stored, service: Service): readonly Pod[] =>
  objectsOf<Pod>(stored, 'pods').filter((pod) => selects(service, pod))

export const selects = ({ metadata, spec }: Service, pod: Pod): boolean =>
  pod.metadata.namespace === metadata.namespace &&
  selectorMatches(selectorFromMap(spec.selector ?? {}), pod.metadata.labels)

/** As kubectl takes it: `app=web,tier=front`. */
export const labelsText = (labels: Readonly<Record<string, string>> = {}): string =>
  Object.entries(labels)
    .map(([key, value]) => `${key}=${value}`)
    .join(',')

export function outageText({ reason, service: { metadata, spec }, port, wrong }: Outage): Text {
  const { name } = metadata
  if (reason === 'port' && port !== null) return wrongPortText(name, port)
  switch (reason) {
    case 'deleted':
      return text(
        `The Service ${name} is deleted, and its address leads nowhere.`,
        `Service ${name} 已删除，它的地址失效了。`,
      )
    case 'renewed':
      return text(
        `The Service ${name} is a new one, with a new address. The requests still go to the old address.`,
        `Service ${name} 是新建的，地址也是新的，请求却还在发往旧地址。`,
      )
    case 'strangers':
      return text(
        `The Service ${name} selects \`${labelsText(spec.selector)}\`, and no Pod matches.`,
        `Service ${name} 选择的是 \`${labelsText(spec.selector)}\`，没有一个 Pod 符合。`,
      )
    case 'stale':
      return text(
        `The list of the Service ${name} still leads to ${wrong.map(({ en }) => en).join(', and to ')}. The controllers would change it, and they aren’t working.`,
        `Service ${name} 的端点列表还指向${wrong.map((one) => one['zh-CN']).join('，以及')}。列表由控制器更新，而控制器没有在工作。`,
      )
    case 'no-rules':
      return text(
        `A machine is back, but without forwarding rules for ${name}. They come from kube-apiserver, which can’t give any now.`,
        `有机器恢复了，但上面没有 ${name} 的转发规则。规则要从 kube-apiserver 读取，而现在读不到。`,
      )
    case 'old-rules':
      return text(
        `One machine still sends requests for ${name} to Pods that are gone. Its kube-proxy would change the rules, and it isn’t working.`,
        `有一台机器还把发往 ${name} 的请求转给已经不在的 Pod。规则由它的 kube-proxy 更新，而 kube-proxy 没有在工作。`,
      )
    case 'deleted-node':
      return text(
        `Some requests for ${name} still pass through the machine whose Node you deleted. Its kube-proxy has stopped, so its rules are out of date. Turn it off and on again to bring it back.`,
        `发往 ${name} 的一些请求，仍然经过你移出集群的那台机器。它的 kube-proxy 已经停了，转发规则是旧的。断电再开机，它就会重新加入。`,
      )
    case 'catching-up':
      return text(
        `The cluster works again, but some rules for ${name} are still out of date. Kubelets and kube-proxies reconnect one by one, within seconds or, at worst, two minutes.`,
        `集群恢复了，但 ${name} 的一些转发规则还是旧的。各节点的 kubelet 和 kube-proxy 是陆续重连的，快则几秒，慢则一两分钟。`,
      )
    case 'old-port':
      return oldPortText(name)
    case 'port':
    case 'empty':
      return text(
        `The Service ${name} has no ready Pod on its list.`,
        `Service ${name} 的端点列表里没有就绪的 Pod。`,
      )
  }
}

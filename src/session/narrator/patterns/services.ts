// Sentences about Services: the number of Pods that get their requests.

import { registryKeyOf } from '../../../projections/facts.ts'
import { allOf } from '../../../projections/standstill.ts'
import { shortName } from '../../../protocol/names.ts'
import type { Text } from '../../../protocol/text.ts'
import { SERVICE_NAME_LABEL } from '../../../sim/api/labels.ts'
import type { Endpoint, EndpointSlice, Pod, Service } from '../../../sim/api/objects.ts'
import { isCutOff, isLasting, menderOf, originOf } from '../credit.ts'
import { labelsText, podsOfService } from '../outages.ts'
import { actBehindPodChange } from '../readiness.ts'
import type { ServiceName } from '../scene.ts'
import { isGone, objectAt, readyBehind } from '../scene.ts'
import type { Scene, Story, Telling } from '../story.ts'
import { count, text } from '../texts.ts'
import { lineForPort, oldPortText, TWO_PORTS, wrongPortOf, wrongPortText } from '../wrong-port.ts'
import type { Change } from './change.ts'
import { addressKey } from './first-rules.ts'
import { withReturnOfControllers } from './idle-controllers.ts'

/** A Service gets its address at once. Its Pods follow in the EndpointSlices. */
export function tellService(
  { object, previous, key }: Change<Service>,
  { story }: Scene,
): readonly Telling[] {
  const port = object === null ? [] : tellPort(object, previous, key, story)
  if (object !== null && previous !== null) return [...tellSelector(object, previous, key, story), ...port]
  return [...tellAddress(object ?? previous, key, object === null), ...port]
}

/** The port is wrong, or right again. */
function tellPort(service: Service, before: Service | null, key: string, story: Story): readonly Telling[] {
  const wrong = wrongPortOf(service, podsOfService(story, service))
  const name = shortName(key)
  const telling = { key: `port/${key}`, about: [key], why: TWO_PORTS }
  if (wrong === null) {
    const wasWrong = before !== null && wrongPortOf(before, podsOfService(story, service)) !== null
    const right = text(
      `The Service ${name} now sends requests to the port on which its Pods listen.`,
      `Service ${name} 现在把请求转到正确的端口，那里有程序在监听。`,
    )
    if (wasWrong && isGone(story, 'kube-controller-manager'))
      return [
        {
          ...telling,
          tone: 'trouble',
          short: text('waits', '等待中'),
          until: /^works\/kube-controller-manager/,
          say: () => oldPortText(name),
          was: text(
            `The Service ${name} had the right port then, and had to wait for the controllers.`,
            `Service ${name} 的端口改对了，但要等控制器恢复运行才生效。`,
          ),
        },
      ]
    return wasWrong ? [{ ...telling, tone: 'good', say: () => right }] : []
  }
  const { sent, open } = wrong
  return [
    {
      ...telling,
      tone: 'trouble',
      short: text('wrong port', '端口不对'),
      wasShort: text('wrong port', '端口不对'),
      say: () => wrongPortText(name, wrong),
      was: text(
        `The Service ${name} sent requests to port ${sent} of its Pods, which listened on port ${open}.`,
        `Service ${name} 当时把请求转到 Pod 的 ${sent} 端口，而程序在监听 ${open} 端口。`,
      ),
      remedy: {
        line: lineForPort(service, wrong),
        text: text(`Send them to port ${open}`, `改为转到 ${open} 端口`),
      },
    },
  ]
}

function tellAddress(service: Service | null, key: string, isDeleted: boolean): readonly Telling[] {
  const address = service?.spec.clusterIP ?? ''
  if (address === '' || address === 'None') return []
  const name = shortName(key)
  return [
    {
      key: addressKey(key),
      about: [key],
      ...(isDeleted ? { ends: new RegExp(`^(port/${key}|${endpointsKey(key)})$`) } : {}),
      say: () =>
        isDeleted
          ? text(
              `The address ${address} no longer leads anywhere. Deleting a Service stops no Pod.`,
              `地址 ${address} 失效了。删除 Service 不会停掉 Pod。`,
            )
          : text(
              `${name} gets the address ${address}. It stays the same while Pods come and go.`,
              `${name} 得到地址 ${address}。Pod 怎么换，地址都不变。`,
            ),
    },
  ]
}

/** The record says it at once, also while no controller runs that could change the list. */
function tellSelector(service: Service, before: Service, key: string, story: Story): readonly Telling[] {
  const labels = labelsText(service.spec.selector)
  if (labels === '' || labels === labelsText(before.spec.selector)) return []
  const found = podsOfService(story, service).length
  const name = shortName(key)
  const pods = count(found, 'Pod')
  return [
    {
      key: `selector/${key}`,
      about: [key],
      tone: found === 0 ? 'trouble' : 'plain',
      why: found === 0 ? BY_LABELS : ONLY_READY,
      was: text(
        `The Service ${name} then selected \`${labels}\`.`,
        `Service ${name} 当时选择的是 \`${labels}\`。`,
      ),
      say: () =>
        found === 0
          ? text(
              `The Service ${name} now selects \`${labels}\`, and no Pod matches.`,
              `Service ${name} 改为选择 \`${labels}\`，没有一个 Pod 符合。`,
            )
          : text(
              `The Service ${name} now selects \`${labels}\`, and ${pods.en} ${found === 1 ? 'matches' : 'match'}.`,
              `Service ${name} 改为选择 \`${labels}\`，有 ${pods['zh-CN']} 符合。`,
            ),
    },
  ]
}

/** @param service `namespace/name` */
export function endpointsKey(service: string): string {
  const [namespace, name] = service.split('/')
  return `endpoints/${name}${namespace === 'default' ? '' : `.${namespace}`}`
}

const ON_ITS_WAY: ReadonlySet<string> = new Set(['ContainerCreating', 'PodInitializing'])

export const isStarting = ({ metadata, status }: Pod): boolean =>
  metadata.deletionTimestamp === undefined &&
  status.phase === 'Pending' &&
  (status.containerStatuses ?? []).every(({ state }) => ON_ITS_WAY.has(state?.waiting?.reason ?? ''))

const canGetReady = (pod: Pod): boolean => pod.status.phase === 'Running' || isStarting(pod)

/** The reason why no Pod is ready: they are starting, a user removed them, none has the right labels, or something is broken. */
type None = 'coming' | 'gone' | 'strangers' | 'wrong'

function whyNone(own: readonly Pod[], isNew: boolean, story: Story): None {
  const isComing = own.some((pod) => isStarting(pod) && !isCutOff(story, pod.spec.nodeName ?? ''))
  // A file can contain the Service before its Deployment.
  if (isComing || (isNew && own.length === 0)) return 'coming'
  if (own.length === 0) return 'strangers'
  return own.every(({ metadata }) => metadata.deletionTimestamp !== undefined) ? 'gone' : 'wrong'
}

function podsBehind(story: Story, { namespace, name }: ServiceName): readonly Pod[] {
  const service = objectAt<Service>(story, `services/${namespace}/${name}`)
  return service === undefined ? [] : podsOfService(story, service)
}

/** The keys of apiservers expire in the order in which they have stopped. Returns the `seq` of the fault behind the latest. */
function faultBehindMissing(living: number, { stage, acts }: Story): number | undefined {
  const all = allOf(stage, 'kube-apiserver')
  const faults = all.flatMap(({ id }) => acts.find((act) => isLasting(act) && act.about.has(id))?.seq ?? [])
  return faults.toSorted((a, b) => a - b)[all.length - living - 1]
}

/** The Service `kubernetes` leads to apiservers, and not to Pods. */
const tellApiservers = (living: number, card: number | undefined): Telling => ({
  key: 'endpoints/kubernetes',
  ...(card === undefined ? {} : { card }),
  about: ['kube-apiserver'],
  why: text(
    'Each kube-apiserver renews a key in etcd every 10 seconds. When a key expires, the others take that address off the list.',
    '每个 kube-apiserver 每 10 秒在 etcd 中给自己的键续期。键过期了，其余的就把这个地址从端点列表中去掉。',
  ),
  say: () =>
    text(
      `Pods that call the API now find ${living} kube-apiserver${living === 1 ? '' : 's'} behind the Service kubernetes.`,
      `Pod 要调用 API 时，Service kubernetes 后面现在有 ${living} 个 kube-apiserver。`,
    ),
})

/** A state, while it lasts and afterwards. */
interface State {
  readonly is: Text
  readonly was: Text
}

/** The effect on clients. DNS has its own Service. */
function withoutPods(service: string, why: None): State {
  if (why === 'coming')
    return {
      is: text(
        `The Service ${service} can’t answer yet: its Pods aren’t ready.`,
        `Service ${service} 还不能响应请求，要等 Pod 就绪。`,
      ),
      was: text(
        `At first, the Service ${service} couldn’t answer: its Pods weren’t ready.`,
        `起初 Pod 还没就绪，Service ${service} 不能响应请求。`,
      ),
    }
  if (service === 'kube-dns')
    return {
      is: text(
        'No CoreDNS Pod is ready, so programs can’t look up names such as web. Addresses still work.',
        'CoreDNS 没有就绪的 Pod：程序查不到 web 这样的名字，直接用地址仍能访问。',
      ),
      was: text(
        'No CoreDNS Pod was ready, so programs couldn’t look up names such as web.',
        '当时 CoreDNS 没有就绪的 Pod，程序查不到 web 这样的名字。',
      ),
    }
  if (why === 'gone')
    return {
      is: text(
        `The Service ${service} stays, but it has no Pods left to answer requests.`,
        `Service ${service} 还在，但后面已经没有 Pod 来响应请求。`,
      ),
      was: text(
        `The Service ${service} stayed, but for a while it had no Pods to answer requests.`,
        `Service ${service} 一直在，但有一段时间后面没有 Pod 来响应请求。`,
      ),
    }
  return {
    is: text(
      `The Service ${service} has no ready Pod to send requests to, so they fail.`,
      `Service ${service} 没有就绪的 Pod，请求都会失败。`,
    ),
    was: text(
      `For a while, the Service ${service} had no ready Pod to send requests to, so they failed.`,
      `有一段时间，Service ${service} 没有就绪的 Pod，请求都失败了。`,
    ),
  }
}

/** The sentence names only the list, because the nodes' rules follow up to a second later. */
const withPods = (service: string, pods: Text): State => ({
  is: text(
    `The Service ${service} now has ${pods.en} on its list.`,
    `Service ${service} 的端点列表里现在有 ${pods['zh-CN']}。`,
  ),
  was: text(
    `The Service ${service} then had ${pods.en} on its list.`,
    `Service ${service} 的端点列表里当时有 ${pods['zh-CN']}。`,
  ),
})

const ONLY_READY = text(
  'The EndpointSlice controller lists the Pods and notes which are ready. The rules that kube-proxy writes on each node lead only to those.',
  'EndpointSlice 控制器列出 Pod 的地址，标明是否就绪。kube-proxy 在每个节点上写的规则，只转给就绪的 Pod。',
)
const BY_LABELS = text(
  'A Service finds its Pods by their labels, and no Pod has all those that this one selects.',
  'Service 按标签找 Pod，而现在没有一个 Pod 带齐它选择的标签。',
)

/** The acts behind the Pods that came or went, since the controller notes the changes of several acts at once. */
function actsBehind(
  { namespace = '', name }: ServiceName,
  now: readonly Endpoint[],
  before: readonly Endpoint[],
  scene: Scene,
): readonly number[] {
  const { story, events } = scene
  const without = (some: readonly Endpoint[], others: readonly Endpoint[]): readonly string[] => {
    const known = new Set(others.map(({ targetRef }) => targetRef?.name))
    return some.flatMap(({ targetRef }) => (known.has(targetRef?.name) ? [] : [targetRef?.name ?? '']))
  }
  const changed = [...without(now, before), ...without(before, now)]
  const service = story.objects.get(registryKeyOf(`services/${namespace}/${name}`))?.seq ?? 0
  const acts = changed.map((pod) => {
    const written = story.objects.get(registryKeyOf(`pods/${namespace}/${pod}`))?.seq ?? 0
    const act =
      service > written
        ? originOf(story, service, events).act
        : actBehindPodChange(`${namespace}/${pod}`, scene)
    return (now.length > before.length ? menderOf(story, act) : act)?.seq ?? 0
  })
  return [...new Set(acts)].filter((act) => act > 0)
}

export function tellEndpoints(
  { object, previous, event }: Change<EndpointSlice>,
  scene: Scene,
): readonly Telling[] {
  const { before: past, story } = scene
  const service = object?.metadata.labels?.[SERVICE_NAME_LABEL]
  if (object === null || service === undefined) return []
  const whose = { namespace: object.metadata.namespace, name: service }
  const [ready, readyBefore] = [readyBehind(story, whose), readyBehind(past, whose)]
  const [now, before] = [ready.length, readyBefore.length]
  if (previous !== null && now === before) return []
  if (service === 'kubernetes')
    return [tellApiservers(now, now < before ? faultBehindMissing(now, story) : undefined)]
  const pods = count(now, 'Pod')
  const own = podsBehind(story, whose)
  // A Pod on a silent machine is not on its way. Its replacement belongs to that fault.
  const staying = own.filter(
    ({ metadata, spec }) => metadata.deletionTimestamp === undefined && !isCutOff(story, spec.nodeName ?? ''),
  )
  const why = now === 0 ? whyNone(own, previous === null, story) : null
  const state = why === null ? withPods(service, pods) : withoutPods(service, why)
  const telling: Telling = {
    key: endpointsKey(`${whose.namespace}/${service}`),
    about: [`${object.metadata.namespace}/${service}`],
    tone: why === 'wrong' || why === 'strangers' ? 'trouble' : 'plain',
    short:
      now === 0
        ? text('no ready Pod', '没有就绪的 Pod')
        : text(`leads to ${pods.en}`, `转给 ${pods['zh-CN']}`),
    why: why === 'strangers' ? BY_LABELS : ONLY_READY,
    was: state.was,
    isSetback: now < before,
    awaits: why === 'coming' || (now > before && staying.filter(canGetReady).length > now),
    say: () => state.is,
  }
  const behind = actsBehind(whose, ready, readyBefore, scene)
  // A repair is not to blame for an empty list.
  const acts = now === 0 ? behind : withReturnOfControllers(behind, event.at, story)
  return acts.length === 0 ? [telling] : acts.map((card) => ({ ...telling, card }))
}

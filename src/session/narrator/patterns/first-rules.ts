// The moment at which a new Service begins to work. Its list is stored at once, but kube-proxy writes rules at most once a second.
import { allOf, works } from '../../../projections/standstill.ts'
import { shortName } from '../../../protocol/names.ts'
import { isCutOff } from '../credit.ts'
import type { Scene, Story, Telling, Told } from '../story.ts'
import { nodesOf, text } from '../texts.ts'

/** The keys of the sentences that a Service (`namespace/name`) got or lost its address, and that its first rules lead to Pods. */
export const addressKey = (service: string): string => `address/${service}`
export const firstRulesKey = (service: string): string => `first-rules/${service}`

/**
 * The last sentence about the address of a Service, if no rules have led to a Pod since. A deletion is such a sentence, too.
 * @param before the `seq` of the event at which that is asked
 */
export function stillNew(
  { told }: Pick<Story, 'told'>,
  service: string,
  before = Number.POSITIVE_INFINITY,
): Told | undefined {
  const [address, rules] = [addressKey(service), firstRulesKey(service)]
  const last = told.findLast(({ key, seq }) => seq < before && (key === address || key === rules))
  return last?.key === address ? last : undefined
}

const WHY = text(
  'A Service is no program. Its address works only because kube-proxy writes forwarding rules on each node, at most once a second.',
  'Service 不是一个程序。它的地址能用，靠的是 kube-proxy 在每个节点上写的转发规则；规则每秒最多更新一次。',
)

export function tellFirstRules({ before, story }: Scene): readonly Telling[] {
  const changed = [...story.rules].filter(([key, now]) => now.leads && now !== before.rules.get(key))
  return changed.flatMap(([key]): Telling[] => {
    const service = key.slice(key.indexOf('/') + 1)
    const created = stillNew(story, service)
    // The Service kubernetes leads to kube-apiserver, and not to Pods.
    if (created === undefined || service === 'default/kubernetes') return []
    const proxies = allOf(story.stage, 'kube-proxy')
    const hosts = proxies.flatMap((one) => (works(one) && !isCutOff(story, one.host) ? [one.host] : []))
    if (!hosts.every((host) => story.rules.get(`${host}/${service}`)?.leads === true)) return []
    const where = hosts.length === proxies.length ? text('every node', '每个节点') : nodesOf(hosts)
    const chinese = hosts.length === proxies.length ? where['zh-CN'] : ` ${where['zh-CN']} `
    const name = shortName(service)
    return [
      {
        key: firstRulesKey(service),
        card: created.act,
        about: [service],
        why: WHY,
        say: () =>
          text(
            `kube-proxy has written rules on ${where.en}. They send requests for ${name} to its Pods.`,
            `kube-proxy 在${chinese}上写好了转发规则，把发往 ${name} 的请求转给它的 Pod。`,
          ),
      },
    ]
  })
}

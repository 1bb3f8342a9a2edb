// A machine that gets its power back while the cluster can't be read takes requests again, and has no rules for them. Neither act
// loses these requests alone, so both cards tell of them.
import { shortName } from '../../../protocol/names.ts'
import type { Act, Story, Telling } from '../story.ts'
import { text } from '../texts.ts'
import type { Said } from './loss-reasons.ts'
import { actBehindStandstill } from './standstill.ts'

const lastStart = (node: string, { acts }: Story): Act | undefined =>
  acts.findLast(({ what }) => what.kind === 'heal' && what.fault === 'host-down' && what.target === node)

/** In a working cluster the gap is a second or two. The card of the repair tells of it, without any blame. */
export function beforeItsRules(node: string, story: Story): readonly Telling[] {
  const repair = lastStart(node, story)
  if (repair === undefined || actBehindStandstill(story) !== undefined) return []
  const say = () =>
    text(
      `${node} lost its forwarding rules with the power. That costs the first requests from there, before its kube-proxy has written new ones.`,
      `${node} 断电时丢了转发规则。所以 kube-proxy 写好新规则之前，从那里最先发出的请求会失败。`,
    )
  return [{ key: `before-rules/${node}`, card: repair.seq, about: [], once: true, say }]
}

/** The card of the repair also says why the Pod does not answer yet. The card takes no blame, because the Pod lost requests before. */
export function withNewAddress(node: string, { is, was }: Said, story: Story): readonly Telling[] {
  const repair = lastStart(node, story)
  if (repair === undefined) return []
  const until = /^(visits|ready)\/[^/]+\/[^/]+$/
  return [
    {
      key: `new-address/${node}`,
      card: repair.seq,
      about: [],
      once: true,
      tone: 'trouble',
      say: () => is,
      was,
      until,
    },
  ]
}

/** The sentence for the card of the repair. Undefined: the cluster can be read, or nobody has turned this machine on. */
export function backTooEarly(
  service: string,
  node: string,
  story: Story,
): Pick<Telling, 'card' | 'say' | 'was' | 'why'> | undefined {
  const repair = lastStart(node, story)
  if (repair === undefined || actBehindStandstill(story) === undefined) return undefined
  const name = shortName(service)
  return {
    card: repair.seq,
    say: () =>
      text(
        `Requests to ${name} go through ${node} again, and get lost there: it lost its forwarding rules with the power, and can’t get new ones from kube-apiserver now.`,
        `发往 ${name} 的请求又经过 ${node} 了，却在那里失败：断电时它的转发规则丢了，现在又没法从 kube-apiserver 拿到新的。`,
      ),
    was: text(
      `Requests to ${name} went through ${node} again, and got lost there: it had lost its forwarding rules with the power, and couldn’t get new ones from kube-apiserver.`,
      `当时发往 ${name} 的请求又经过 ${node}，却在那里失败，因为断电时它的转发规则丢了，又没法从 kube-apiserver 拿到新的。`,
    ),
    why: text(
      'It takes both: the other machines still have their rules, and with a working cluster this one would have new ones in seconds.',
      '两件事凑在一起才会这样：别的机器还留着自己的规则；如果集群正常，这台机器几秒钟就能拿到新规则。',
    ),
  }
}

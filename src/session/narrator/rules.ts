// The forwarding rules of each node for each Service, with the acts behind them. A request can still meet old rules while they
// are being replaced.
import type { CauseLookup } from '../../projections/lookup.ts'
import type { RecordedEvent } from '../../sim/kernel/trace.ts'
import { serviceNamed } from '../../sim/node/network/rules-in-force.ts'
import type { VirtualServer } from '../../sim/node/proxy/rules.ts'
import { actBehind } from './credit.ts'
import { hostOf } from './scene.ts'
import type { Story } from './story.ts'

type NetworkEvent = RecordedEvent & { readonly type: 'network' }

export function noteRules(story: Story, event: NetworkEvent, events: CauseLookup): Story {
  if (event.step !== 'rules-synced') return story
  const changed = (event.rules ?? []) as readonly VirtualServer[]
  const services = new Set(changed.map(({ name }) => serviceNamed(name)))
  const act = actBehind(story, event.seq, events)
  const rules = new Map(story.rules)
  const losses = new Map(story.losses)
  for (const service of services) {
    const loss = losses.get(service)
    if (loss?.mendedBy === null) losses.set(service, { ...loss, mendedBy: act, mendedAt: event.at })
    const key = `${hostOf(story, event.process)}/${service}`
    const leads = changed.some((one) => serviceNamed(one.name) === service && one.realServers.length > 0)
    rules.set(key, { since: event.seq, act, before: rules.get(key)?.act ?? 0, leads })
  }
  return { ...story, rules, losses }
}

/**
 * True if kube-proxy had written no rules since the machine started. The kernel loses its rules with the power.
 * @param before the `seq` of the event at which that is asked
 */
export function hasNoRules(
  { cuts, acts, rules }: Story,
  host: string,
  before = Number.POSITIVE_INFINITY,
): boolean {
  const added = acts.find(({ what, about }) => what.kind === 'node' && about.has(host))?.seq
  const begun = Math.max(cuts.get(host) ?? 0, added ?? 0)
  return (
    begun > 0 &&
    ![...rules].some(([key, { since }]) => key.startsWith(`${host}/`) && since > begun && since < before)
  )
}

/** The act behind the rules that were in force on a node when a request was sent; 0: none. */
export function actBehindRules({ rules }: Story, node: string, service: string, sent: number): number {
  const known = rules.get(`${node}/${service}`)
  if (known === undefined) return 0
  return known.since < sent ? known.act : known.before
}

/** The act behind rules for the Service that some node got after this event; 0: no act. Null: none got any. */
export const actBehindRulesAfter = ({ rules }: Story, service: string, seq: number): number | null =>
  [...rules].find(([key, { since }]) => key.endsWith(`/${service}`) && since > seq)?.[1].act ?? null

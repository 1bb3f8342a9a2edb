// Suggestions for a Service that has visitors, but can't answer them: mend the reason, or stop the requests.
import { parseRegistryKey } from '../../../projections/facts.ts'
import type { Suggestion } from '../../../protocol/views.ts'
import type { Deployment, Service } from '../../../sim/api/objects.ts'
import { selectorFromMap, selectorMatches } from '../../../sim/api/selectors/label-selector.ts'
import type { Outage } from '../outages.ts'
import { labelsText } from '../outages.ts'
import { objectsOf, scopeOf } from '../scene.ts'
import { formerSize } from '../sizes.ts'
import type { Story } from '../story.ts'
import { lineForPort } from '../wrong-port.ts'

type Stored = Pick<Story, 'objects' | 'sizes'>

/** The suggestions that mend something. */
export const MENDING: ReadonlySet<Suggestion['id']> = new Set([
  'again',
  'reopen',
  'select',
  'port',
  'anew',
  'leave',
])

/** These only write the Service, as it was or as its Deployment says, so they need no trial. */
export const SURE: ReadonlySet<Suggestion['id']> = new Set(['reopen', 'select', 'port'])

export const mendingVisits = (stored: Stored, outages: readonly Outage[]): readonly Suggestion[] =>
  outages.flatMap((outage) => {
    const { namespace = '', name } = outage.service.metadata
    const visits = `${namespace}/${name}`
    return [
      ...cureOf(stored, outage, visits),
      { id: 'leave', thing: name, does: { visits, stop: true } } as const,
    ]
  })

/** A command or new visitors mend these. The others need the end of a fault, or only time. */
const CURABLE: ReadonlySet<Outage['reason']> = new Set(['deleted', 'renewed', 'strangers', 'empty', 'port'])

function cureOf(
  stored: Stored,
  { reason, service, port: wrong }: Outage,
  visits: string,
): readonly Suggestion[] {
  const { name, namespace } = service.metadata
  if (!CURABLE.has(reason)) return []
  if (reason === 'port' && wrong !== null)
    return [{ id: 'port', thing: name, does: { line: lineForPort(service, wrong) } }]
  if (reason === 'renewed') return [{ id: 'anew', thing: name, does: { visits } }]
  const back = reason === 'deleted' ? null : bringsBack(stored, service)
  if (back !== null) return [{ id: 'again', thing: back.name, does: { line: back.line } }]
  const own = objectsOf<Deployment>(stored, 'deployments').find(
    ({ metadata }) => metadata.namespace === namespace && metadata.name === name,
  )
  const [port] = service.spec.ports ?? []
  if (own === undefined || port === undefined || reason === 'empty') return []
  const scope = scopeOf(namespace)
  if (reason === 'strangers') {
    const line = `kubectl set selector service ${name}${scope} ${labelsText(own.spec.selector.matchLabels)}`
    return [{ id: 'select', thing: name, does: { line } }]
  }
  const targetPort = wrong?.open ?? port.targetPort ?? port.port
  const target = targetPort === port.port ? '' : ` --target-port=${targetPort}`
  const type = service.spec.type === 'ClusterIP' ? '' : ` --type=${service.spec.type}`
  const line = `kubectl expose deployment ${name}${scope} --port=${port.port}${target}${type}`
  return [{ id: 'reopen', thing: name, does: { line } }]
}

/** The command that brings back the Pods of a Service: they were scaled to zero, or their Deployment was deleted. */
function bringsBack(
  stored: Stored,
  { metadata, spec }: Service,
): { readonly name: string; readonly line: string } | null {
  // Somebody writes the list of such a Service by hand.
  if (spec.selector === undefined) return null
  const selector = selectorFromMap(spec.selector)
  const isBehind = (one: Deployment): boolean =>
    one.metadata.namespace === metadata.namespace &&
    selectorMatches(selector, one.spec.template.metadata?.labels)
  const scope = scopeOf(metadata.namespace)
  const kept = objectsOf<Deployment>(stored, 'deployments').find(isBehind)
  if (kept !== undefined) {
    const { name } = kept.metadata
    const line = `kubectl scale deployment ${name}${scope} --replicas=${formerSize(stored, `deployments/${metadata.namespace}/${name}`)}`
    return kept.spec.replicas === 0 ? { name, line } : null
  }
  const deleted = deletedDeployments(stored).findLast(isBehind)
  const [container, ...others] = deleted?.spec.template.spec?.containers ?? []
  if (deleted === undefined || container === undefined || others.length > 0) return null
  const { name } = deleted.metadata
  // `kubectl create deployment` gives the Pods this label only.
  if (Object.entries(spec.selector).some(([label, value]) => label !== 'app' || value !== name)) return null
  const replicas = deleted.spec.replicas || formerSize(stored, `deployments/${metadata.namespace}/${name}`)
  return {
    name,
    line: `kubectl create deployment ${name}${scope} --image=${container.image} --replicas=${replicas}`,
  }
}

const deletedDeployments = ({ objects }: Stored): readonly Deployment[] =>
  objects
    .values()
    .flatMap(({ key, op, previous }) =>
      op === 'delete' && parseRegistryKey(key).resource === 'deployments' ? [previous as Deployment] : [],
    )

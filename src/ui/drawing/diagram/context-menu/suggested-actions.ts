// Suggests the few most common actions for an item, so that the user doesn't have to read the full list of
// faults.

import type { DiagramState, ServiceRequests, Subject } from '../../../../session/protocol/views.ts'
import type { LocalizedText } from '../../../../simulator/localized-text.ts'
import type { AvailableFault } from './menu-state.ts'

/** Message keys of the actions. `takeNoPods` cordons a node, and `takePods` uncordons it. */
export type ActionName =
  | 'stopKubelet'
  | 'takeNoPods'
  | 'takePods'
  | 'deletePod'
  | 'sendRequests'
  | 'stopRequests'

export interface SuggestedAction {
  /** A message key of the menu, or a fault's localized label. */
  readonly name: ActionName | LocalizedText
  /** A fault to inject, a command `line` to run, or traffic to start or stop. */
  readonly operation:
    | { readonly fault: { readonly fault: string; readonly target: string } }
    | { readonly line: string }
    /** Requests to a Service, given as `namespace/name`. */
    | { readonly serviceRequests: string; readonly stop: boolean }
}

/** The most common faults for each kind of diagram item. */
const SUGGESTED_FAULTS: Readonly<Partial<Record<Subject['kind'], readonly string[]>>> = {
  host: ['host-down', 'partition'],
  member: ['host-down', 'process-down'],
  process: ['process-down', 'process-frozen'],
  pod: ['container-crash'],
  link: ['partition'],
  event: ['message-dropped'],
}

/** @param available the catalog faults that can currently be injected on the item */
export function getSuggestedActions(
  subject: Subject,
  diagram: DiagramState,
  available: readonly AvailableFault[],
  serviceRequests: ServiceRequests | undefined,
): readonly SuggestedAction[] {
  const faults = (SUGGESTED_FAULTS[subject.kind] ?? []).flatMap((fault): SuggestedAction[] => {
    const match = available.find(({ entry }) => entry.name === fault)
    if (match === undefined || (subject.kind === 'host' && diagram.hosts[subject.name]?.up !== true))
      return []
    const { entry, target } = match
    return [{ name: entry.act, operation: { fault: { fault, target } } }]
  })
  if (subject.kind === 'object' && subject.key.startsWith('services/'))
    return [getTrafficAction(subject.key.slice('services/'.length), serviceRequests)]
  if (subject.kind === 'pod') return [...getDeletePodActions(diagram.pods[subject.uid]), ...faults]
  return subject.kind === 'host' ? [...faults, ...getNodeActions(subject.name, diagram)] : faults
}

function getTrafficAction(service: string, serviceRequests: ServiceRequests | undefined): SuggestedAction {
  const stop = (serviceRequests?.services[service]?.perSecond ?? 0) > 0
  return { name: stop ? 'stopRequests' : 'sendRequests', operation: { serviceRequests: service, stop } }
}

function getDeletePodActions(pod: DiagramState['pods'][string] | undefined): readonly SuggestedAction[] {
  if (pod === undefined || !pod.existsInApi || pod.deleting) return []
  const line = `kubectl delete pod ${pod.name} -n ${pod.namespace} --wait=false`
  return [{ name: 'deletePod', operation: { line } }]
}

function getNodeActions(name: string, { hosts, nodes, processes }: DiagramState): readonly SuggestedAction[] {
  const node = nodes[name]
  const kubelet = Object.values(processes).find(({ host, kind }) => host === name && kind === 'kubelet')
  if (node === undefined || hosts[name]?.up !== true) return []
  const verb = node.unschedulable ? 'uncordon' : 'cordon'
  const toggleCordon: SuggestedAction = {
    name: node.unschedulable ? 'takePods' : 'takeNoPods',
    operation: { line: `kubectl ${verb} ${name}` },
  }
  if (kubelet?.up !== true) return [toggleCordon]
  const fault = { fault: 'process-down', target: kubelet.id }
  return [{ name: 'stopKubelet', operation: { fault } }, toggleCordon]
}

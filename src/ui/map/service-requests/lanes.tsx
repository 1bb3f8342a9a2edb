// Lanes from a Service's line to the ports of the Pods in its rules. The lanes follow the rules, even if those are out of date: a
// dead Pod keeps its lane until the rules have changed. A Pod that has restarted with another address than the listed one looks
// healthy, so its lane shows the break.

import { useView } from '../../store/view.ts'
import type { Layout } from '../layout/scene.ts'
import { portsOf } from './ways.ts'

export function Lanes({ layout }: { readonly layout: Layout }) {
  const service = useView(({ views }) => views.services?.[layout.service ?? ''])
  const pods = useView(({ stage }) => stage.pods)
  const nodes = useView(({ stage }) => stage.nodes)
  const { band } = layout
  if (service === undefined || band === null) return null
  const ports = portsOf(layout, pods, nodes)
  const named = new Map(Object.values(pods).map((pod) => [`${pod.namespace}/${pod.name}`, pod]))
  const { led, listed, behind, addresses } = service
  const isAstray = (pod: string): boolean => {
    const real = named.get(pod)?.sandboxIp ?? null
    return real !== null && real !== (addresses[pod] ?? real)
  }
  /** Where machines have lists, a lane leads from the list of the Pod's own machine. */
  const isLed = (pod: string): boolean =>
    led.includes(pod) &&
    (layout.lists === null || behind[named.get(pod)?.node ?? '']?.includes(pod) !== false)
  // No requests follow the old rules of a machine that the cluster has given up.
  const isUsed = (pod: string): boolean =>
    layout.lists !== null ||
    Object.entries(behind).some(
      ([machine, pods]) => nodes[machine]?.ready !== 'Unknown' && pods.includes(pod),
    )
  return [...new Set([...led.filter(isUsed), ...listed])].map((pod) => {
    const port = ports.get(pod)
    if (port === undefined) return null
    const state = !isLed(pod) ? 'coming' : isAstray(pod) ? 'astray' : listed.includes(pod) ? 'open' : 'old'
    return (
      <i
        key={pod}
        className={`lane is-${state}`}
        style={{ left: port.x, top: port.y, height: band.y - port.y }}
      />
    )
  })
}

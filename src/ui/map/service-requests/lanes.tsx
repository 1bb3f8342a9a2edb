// Lanes from a Service's line to the ports of the Pods in its rules. The lanes follow the rules, even if those are out of date: a
// dead Pod keeps its lane until the rules have changed. A Pod that has restarted with another address than the listed one looks
// healthy, so its lane shows the break.

import { useView } from '../../store/view.ts'
import type { Layout } from '../layout/scene.ts'
import { portsOf } from './ways.ts'

const BAND_CORNER = 12
const BEND = 7

export function Lanes({ layout }: { readonly layout: Layout }) {
  const services = useView(({ views }) => views.services)
  const pods = useView(({ stage }) => stage.pods)
  const nodes = useView(({ stage }) => stage.nodes)
  const ports = portsOf(layout, pods, nodes)
  const named = new Map(Object.values(pods).map((pod) => [`${pod.namespace}/${pod.name}`, pod]))
  return Object.entries(layout.bands).flatMap(([name, band], index) => {
    const { led = [], listed = [], behind = {}, addresses = {} } = services?.[name] ?? {}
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
      const foot = Math.min(Math.max(port.x, band.x + BAND_CORNER), band.x + band.width - BAND_CORNER)
      // The lane of a Pod that isn't above its Service's line bends towards it, at a height of its own.
      const bend = band.y - BEND * (index + 1)
      if (layout.isSideBySide && foot !== port.x)
        return (
          <svg key={`${name} ${pod}`} className={`bent-lane is-${state}`} aria-hidden="true">
            <path d={`M${port.x} ${port.y}V${bend}H${foot}V${band.y}`} />
          </svg>
        )
      return index === 0 || layout.isSideBySide ? (
        <i
          key={`${name} ${pod}`}
          className={`lane is-${state}`}
          style={{ left: port.x, top: port.y, height: band.y - port.y }}
        />
      ) : (
        <i key={`${name} ${pod}`} className={`lane-ring is-${state}`} style={{ left: port.x, top: band.y }} />
      )
    })
  })
}

// Lays out what surrounds and connects the tiers: the control plane's frame, kubectl, the labels, the legend,
// and the band that ties stale objects to their machine.
import type { Box, FigurePart, Scene, Tiers } from './figure.ts'
import { KUBECTL, machineBoxId, nodeObjectBoxId } from './figure.ts'
import { bottom, rect, right } from './geometry.ts'

export function layOutFrame(
  { width }: Scene,
  { columns, etcd, controlPlane, workers, kubectl, grow }: Tiers,
  hasFooter: boolean,
): FigurePart {
  const pad = columns.hasSideLabels ? grow(4, 7) : 3
  const frame = rect(
    controlPlane.x - pad,
    etcd.y - pad,
    controlPlane.width + 2 * pad,
    bottom(controlPlane) - etcd.y + 2 * pad,
  )
  const sideWidth = etcd.x - pad - 6
  const gapHeight = controlPlane.y - bottom(etcd)
  const controlPlaneLabel =
    gapHeight >= 20
      ? rect(right(workers) - 84, controlPlane.y - 20, 84, 16)
      : rect(30, controlPlane.y - 22, sideWidth - 30, 16)
  const footer: readonly Box[] = [
    { id: 'actualState', type: 'heading', rect: rect(8, bottom(workers) + 2, 84, 18) },
    { id: 'workers', type: 'label', rect: rect(92, bottom(workers) + 2, 84, 18) },
    { id: 'legend', type: 'legend', rect: rect(width - 178, bottom(workers) + 2, 170, 18) },
  ]
  const labels: readonly Box[] = columns.hasSideLabels
    ? [
        { id: 'notch', type: 'notch', rect: rect(0, 0, etcd.x - pad, controlPlane.y - pad) },
        {
          id: 'apiState',
          type: 'heading',
          rect: rect(12, bottom(kubectl) + grow(8, 18), sideWidth - 12, 50),
        },
        { id: 'controlPlane', type: 'label', rect: controlPlaneLabel },
        { id: 'legend', type: 'legend', rect: rect(12, bottom(frame) + grow(1, 6), sideWidth - 12, 32) },
        { id: 'actualState', type: 'heading', rect: rect(4, workers.y + 16, sideWidth - 4, 50) },
        { id: 'workers', type: 'label', rect: rect(4, workers.y + grow(68, 85), sideWidth - 4, 16) },
      ]
    : [
        {
          id: 'apiState',
          type: 'heading',
          rect: rect(right(kubectl) + 10, kubectl.y, width - right(kubectl) - 104, 24),
        },
        { id: 'controlPlane', type: 'label', rect: rect(width - 92, kubectl.y, 84, 24) },
        ...(hasFooter ? footer : []),
      ]
  return {
    boxes: [
      { id: 'frame', type: 'frame', rect: frame },
      { id: KUBECTL, type: 'chip', rect: kubectl },
      ...labels,
    ],
    wires: [],
  }
}

export function layOutStaleBands(
  { staleNodes }: Scene,
  { etcd, controlPlane, workers, columns }: Tiers,
  boxes: readonly Box[],
): FigurePart {
  const pad = columns.hasSideLabels ? 4 : 2.5
  const bands = columns.list.flatMap(({ host, x, width }): readonly Box[] => {
    const [object, machine] = [nodeObjectBoxId(host), machineBoxId(host)].map(
      (id) => boxes.find((box) => box.id === id)?.rect,
    )
    if (!staleNodes.includes(host) || object === undefined || machine === undefined) return []
    const centerBetween = (from: number, to: number) => rect(x, (from + to) / 2 - 9, width, 18)
    return [
      {
        id: `band ${host}`,
        type: 'band',
        host,
        rect: rect(x - pad, object.y - pad, width + 2 * pad, bottom(machine) - object.y + 2 * pad),
      },
      { id: `stale ${host}`, type: 'stale-tag', host, rect: centerBetween(bottom(etcd) - 2, controlPlane.y) },
      {
        id: `heartbeat ${host}`,
        type: 'heartbeat',
        host,
        rect: centerBetween(bottom(controlPlane) + 4, workers.y),
      },
    ]
  })
  return { boxes: bands, wires: [] }
}

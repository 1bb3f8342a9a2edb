// Lays out Pods beside their owners: a row for each owner, a column for each machine. Each Pod that takes part in a step has its
// own position, so that old and new Pods are seen side by side. Disks have a row under the Pods that use them. Pure.

import type { OwnedPod, OwnerView } from '../../../session/protocol/views.ts'
import type { Rect } from './geometry.ts'

export interface OwnerRow {
  readonly owner: OwnerView
  /** True for the first row of a namespace, if there are several namespaces. */
  readonly opensNamespace: boolean
  /** The place of the owner's name, left of the machines. */
  readonly head: Rect
  /** The band through all machines. */
  readonly band: Rect
}

export interface PlacedPod extends OwnedPod {
  readonly rect: Rect
  /** The name's prefix, which all Pods of the owner share, and the Pod's own suffix. */
  readonly names: readonly [name: string, own: string]
}

export interface OwnerPlaces {
  readonly rows: readonly OwnerRow[]
  /** Between the rows of two namespaces. */
  readonly walls: readonly Rect[]
  /** By uid. */
  readonly pods: Readonly<Record<string, PlacedPod>>
  readonly disks: readonly {
    readonly key: string
    readonly name: string
    readonly pods: readonly string[]
    readonly rect: Rect
  }[]
}

interface Space {
  readonly x: number
  readonly y: number
  readonly width: number
  readonly large: boolean
}

/** Between two rows, and between a Pod and the edge of its row. */
const GAPS = { usual: [8, 5], low: [3, 2] } as const
const LOW = 260
/** Between a Pod and the edge of its machine. */
const INSET = 5
/** A row with several lines of Pods has lower ones. */
const MAX_ROW = { alone: 150, several: 106 }
const WALL = 14
const MAX_POD = { width: 190, height: 98 }
/** Narrower Pods stand in several lines. */
const MIN_POD = { usual: 62, large: 78 }
/** A row of disks has no names of its own to show. */
const DISKS = 0.85

export function placeOwners(
  owners: readonly OwnerView[],
  nodes: Readonly<Record<string, Rect>>,
  { x, y, width, large }: Space,
): OwnerPlaces {
  const machines = Object.entries(nodes)
  const right = Math.max(x + width, ...machines.map(([, card]) => card.x + card.width))
  const bottom = Math.max(y, ...machines.map(([, card]) => card.y + card.height))
  const [gap, edge] = GAPS[bottom - y < LOW ? 'low' : 'usual']
  const least = MIN_POD[large ? 'large' : 'usual']
  const across = (machines[0]?.[1].width ?? 0) - 2 * INSET
  const columns = Math.max(1, Math.floor((across + INSET) / (least + INSET)))
  const linesOf = (owner: OwnerView): number => Math.ceil(mostTogether(owner) / columns) || 1
  const walls: Rect[] = []
  const namespaces = new Set(owners.map(({ namespace }) => namespace)).size
  const share = owners.reduce((sum, one) => sum + linesOf(one) + (one.disks.length > 0 ? DISKS : 0), 0)
  const most = MAX_ROW[owners.some((owner) => linesOf(owner) > 1) ? 'several' : 'alone']
  const line = Math.min(most, (bottom - y - gap * owners.length - WALL * (namespaces - 1)) / share)
  const rows: OwnerRow[] = []
  const pods: Record<string, OwnerPlaces['pods'][string]> = {}
  const disks: OwnerPlaces['disks'][number][] = []
  let top = y
  for (const [index, owner] of owners.entries()) {
    const isNext = owner.namespace !== owners[index - 1]?.namespace
    if (isNext && index > 0) {
      walls.push({ x, y: top + WALL / 2 - gap / 2 - 2, width: right - x, height: 4 })
      top += WALL
    }
    const lines = linesOf(owner)
    const forDisks = owner.disks.length > 0 ? line * DISKS : 0
    const height = line * lines + forDisks
    rows.push({
      owner,
      opensNamespace: namespaces > 1 && isNext,
      head: { x, y: top, width, height },
      band: { x: x + width, y: top, width: right - x - width, height },
    })
    const together = Math.min(columns, mostTogether(owner))
    const own = Math.min(MAX_POD.width, (across - INSET * (together - 1)) / together)
    for (const [host, card] of machines) {
      owner.pods
        .filter(({ node }) => node === host)
        .forEach((pod, index) => {
          const rect = {
            x: card.x + INSET + (index % columns) * (own + INSET),
            y: top + edge + Math.floor(index / columns) * line,
            width: own,
            height: Math.min(MAX_POD.height, line - 2 * edge),
          }
          pods[pod.uid] = { ...pod, rect, names: namesUnder(owner, pod) }
        })
    }
    for (const disk of owner.disks) {
      const users = disk.pods.flatMap((uid) => pods[uid]?.rect ?? [])
      // A disk goes where its newest Pod is. It stands under all Pods that it has had there.
      const last = users.at(-1)
      if (last === undefined) continue
      const near = users.filter((rect) => Math.abs(rect.x - last.x) < across)
      const from = Math.min(...near.map((rect) => rect.x))
      const to = Math.max(...near.map((rect) => rect.x + rect.width))
      const rect = { x: from, y: top + line * lines + 4, width: to - from, height: forDisks - edge - 4 }
      disks.push({ ...disk, rect })
    }
    top += height + gap
  }
  return { rows, walls, pods, disks }
}

const namesUnder = ({ kind, name }: OwnerView, pod: OwnedPod): PlacedPod['names'] =>
  kind === '' || kind === 'StatefulSet'
    ? [pod.name, '']
    : [name, pod.name.slice(pod.name.lastIndexOf('-') + 1)]

/** The maximum number of Pods that an owner has on one machine during the step. */
function mostTogether({ pods }: OwnerView): number {
  const counts = new Map<string | null, number>()
  for (const { node } of pods) if (node !== null) counts.set(node, (counts.get(node) ?? 0) + 1)
  return Math.max(1, ...counts.values())
}

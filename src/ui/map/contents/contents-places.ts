// Lays out what the Pods of a machine hold. A place stands where it lies: a container's files in the container, an emptyDir in
// the Pod, a directory of the node beside the Pods. The records stand above, in kube-apiserver's line, and links lead down. Pure.

import type {
  ContainerView,
  ContentsView,
  FileView,
  NodeVolumeView,
  PodContents,
  PodView,
  PodVolumeView,
  SettingView,
} from '../../../session/protocol/views.ts'
import { isSystem } from '../../cluster-state/system-pods.ts'
import type { Point, Rect } from '../layout/geometry.ts'
import { centre, PHONE } from '../layout/geometry.ts'
import type { Layout } from '../layout/scene.ts'

export interface ContainerPlace {
  readonly container: ContainerView
  readonly rect: Rect
  readonly settings: readonly { readonly setting: SettingView; readonly rect: Rect }[]
  /** Null: it has settings, and has written nothing. */
  readonly own: { readonly files: readonly FileView[]; readonly rect: Rect } | null
}

/** A cylinder, and the room for its files. */
export interface VolumePlace<Volume> {
  readonly volume: Volume
  readonly rect: Rect
  readonly inside: Rect
}

export interface OpenedPod {
  readonly pod: PodView
  readonly rect: Rect
  readonly containers: readonly ContainerPlace[]
  readonly emptyDirs: readonly VolumePlace<PodVolumeView>[]
}

export interface Link {
  readonly key: string
  /** `once`: the value was handed over when the container started. `record`: it holds all the time. */
  readonly look: 'record' | 'once' | 'mount'
  readonly points: readonly Point[]
}

export interface ContentsPlaces {
  /** By the record's key; a Pod without a node by its uid. */
  readonly papers: ReadonlyMap<string, Rect>
  readonly pods: readonly OpenedPod[]
  /** `root` is the path at which a Pod mounts it. */
  readonly disks: readonly (VolumePlace<NodeVolumeView> & { readonly root: string })[]
  readonly links: readonly Link[]
}

type Space = Pick<Layout, 'width' | 'line' | 'nodes' | 'podSlots' | 'closeUp'>

/** `lane`: under the emptyDirs, for the links to the node's disk. */
const USUAL = { pad: 16, gap: 26, podHead: 48, head: 56, lane: 18, inset: 14 }
const COMPACT = { pad: 6, gap: 8, podHead: 25, head: 24, lane: 8, inset: 4 }
/** For Pods that share their machine. */
const SHARED = { ...USUAL, pad: 8, gap: 12, inset: 6 }
type Sizes = typeof USUAL
/** A lower machine has the compact sizes. */
const ROOMY = 215
/** More of them could not be read. */
const MAX_SHOWN = { pods: 3, disks: 2, settings: 5, papers: 4 }
/** The part of a machine that each directory of its disk gets. */
const DISK_SHARE = 0.29

/** Splits a rectangle into columns by weights. */
function split({ x, y, width, height }: Rect, weights: readonly number[], gap: number): readonly Rect[] {
  const unit = (width - gap * (weights.length - 1)) / weights.reduce((sum, weight) => sum + weight, 0)
  let left = x
  return weights.map((weight) => {
    const rect = { x: left, y, width: unit * weight, height }
    left += rect.width + gap
    return rect
  })
}

const shrunk = ({ x, y, width, height }: Rect, top: number, side: number, bottom: number): Rect => ({
  x: x + side,
  y: y + top,
  width: width - 2 * side,
  height: height - top - bottom,
})

const right = ({ x, width }: Rect): number => x + width
const bottom = ({ y, height }: Rect): number => y + height

const NOTHING: PodContents = { containers: {}, volumes: [] }

export function placeContents(space: Space, all: readonly PodView[], contents: ContentsView): ContentsPlaces {
  const readers = all.filter((pod) => !isSystem(pod))
  const papers = placePapers(space, readers, contents)
  const pods: OpenedPod[] = []
  const disks: ContentsPlaces['disks'][number][] = []
  const links: Link[] = recordLinks(papers, readers, contents)
  for (const host of space.closeUp) {
    const [card, given] = [space.nodes[host], space.podSlots[host]]
    if (card === undefined || given === undefined) continue
    // These Pods have no ports, which stand below the slot.
    const slot = { ...given, height: bottom(card) - given.y - 10 }
    const own = readers.filter(({ node }) => node === host).slice(-MAX_SHOWN.pods)
    const sizes = space.width < PHONE || slot.height < ROOMY ? COMPACT : own.length > 1 ? SHARED : USUAL
    const volumes = contents.nodeVolumes.filter(({ node }) => node === host).slice(0, MAX_SHOWN.disks)
    const shares = [1 - DISK_SHARE * volumes.length, ...volumes.map(() => DISK_SHARE)]
    const [room = slot, ...columns] = split(slot, shares, sizes.gap)
    const mounted = own.flatMap(({ uid }) => contents.pods[uid]?.volumes ?? [])
    const beside = volumes.map((volume, index) => {
      const rect = shrunk(columns[index] ?? slot, sizes.podHead, 0, sizes.pad)
      const root = mounted.find(({ onNode }) => onNode === volume.id)?.path ?? ''
      return { volume, root, rect, inside: shrunk(rect, sizes.head, sizes.inset, sizes.inset + sizes.lane) }
    })
    const rects = split(
      room,
      own.map(() => 1),
      sizes.inset,
    )
    const opened = own.map((pod, index) =>
      openPod(pod, rects[index] ?? room, contents.pods[pod.uid] ?? NOTHING, sizes),
    )
    const down = (key: string, source: string | null, look: Link['look'], to: Rect): void => {
      const paper = papers.get(source ?? '')
      const lane = bottom(space.line) + 7 + 7 * ([...papers.keys()].indexOf(source ?? '') % 2)
      if (paper !== undefined) links.push({ key, look, points: downFrom(paper, to, lane) })
    }
    for (const { volume, rect } of beside) down(volume.id, volume.volume, 'record', rect)
    for (const { pod, rect, containers, emptyDirs } of opened) {
      for (const { container, settings } of containers)
        for (const { setting, rect: to } of settings)
          down(
            `${pod.uid} ${container.name} ${setting.name}`,
            setting.source,
            setting.via === 'file' ? 'record' : 'once',
            to,
          )
      const box = containers.at(-1)?.rect ?? rect
      const mount = (name: string, to: Rect, y: number): void => {
        links.push({
          key: `${pod.uid} ${name}`,
          look: 'mount',
          points: [
            { x: right(box), y },
            { x: to.x, y },
          ],
        })
      }
      for (const { volume, rect: to } of emptyDirs) mount(volume.name, to, centre(to).y)
      for (const { name, claim, onNode } of contents.pods[pod.uid]?.volumes ?? []) {
        down(`${pod.uid} ${claim}`, claim, 'record', rect)
        const disk = beside.find(({ volume }) => volume.id === onNode)
        if (disk !== undefined) mount(name, disk.rect, bottom(box) - sizes.lane * 0.6)
      }
    }
    pods.push(...opened)
    disks.push(...beside)
  }
  return { papers, pods, disks, links }
}

function openPod(pod: PodView, rect: Rect, { containers, volumes }: PodContents, sizes: Sizes): OpenedPod {
  const { pad, podHead, head, inset } = sizes
  const emptyDirs = volumes.filter(({ files }) => files !== null).slice(0, MAX_SHOWN.disks)
  const lane = volumes.length > 0 ? sizes.lane : 0
  const held = pod.containers.map((container) => {
    const { settings = [], files = [] } = containers[container.name] ?? {}
    // Those of one source stand together, so that their links don't cross.
    const shown = settings.slice(0, MAX_SHOWN.settings).toSorted((a, b) => a.source.localeCompare(b.source))
    return {
      container,
      settings: shown,
      files,
      cells: shown.length + Number(shown.length === 0 || files.length > 0),
    }
  })
  const weights = [...held.map(({ cells }) => cells), ...emptyDirs.map(() => 1)]
  const columns = split(shrunk(rect, podHead, pad, pad), weights, sizes.gap)
  return {
    pod,
    rect,
    containers: held.map(({ container, settings, files, cells }, index) => {
      const box = columns[index] ?? rect
      const rects = split(shrunk(box, head, inset, inset + lane), Array(cells).fill(1), inset)
      const last = rects[settings.length]
      return {
        container,
        rect: box,
        settings: settings.map((setting, at) => ({ setting, rect: rects[at] ?? box })),
        own: last === undefined ? null : { files, rect: last },
      }
    }),
    emptyDirs: emptyDirs.map((volume, index) => {
      const box = shrunk(columns[held.length + index] ?? rect, 0, 0, lane)
      return { volume, rect: box, inside: shrunk(box, head, inset, inset) }
    }),
  }
}

/** The line's name stands on the left of the papers, or on a phone above them. */
const NAME = { width: 160, height: 27 }
/** Ends the key of a place without a paper. */
const KEPT_FREE = ' volume'
/** A narrower stage, such as a projector's, has one paper less. */
const FOR_ALL_PAPERS = 860
const WIDEST_PAPER = 250

const claimsOf = (contents: ContentsView, uid: string): readonly string[] =>
  (contents.pods[uid]?.volumes ?? []).flatMap(({ claim }) => claim ?? [])

/** From left to right: sources, Pods that wait for a node, and each claim with its volume and its class. */
function placePapers(
  { width, line }: Space,
  pods: readonly PodView[],
  contents: ContentsView,
): ReadonlyMap<string, Rect> {
  const isPhone = width < PHONE
  const isNarrow = width < FOR_ALL_PAPERS
  const waiting = pods.filter(({ node, uid }) => node === null && claimsOf(contents, uid).length > 0)
  // A claim keeps a place for the volume that it will get.
  const storage = contents.claims.flatMap(({ key, volume, storageClass }) =>
    [key, volume ?? key + KEPT_FREE, storageClass ?? []].flat(),
  )
  const keys = [
    ...new Set([
      ...contents.sources.map(({ key }) => key),
      ...waiting.map(({ uid }) => uid),
      ...storage,
      ...contents.volumes.map(({ key }) => key),
    ]),
  ].slice(0, isNarrow ? MAX_SHOWN.papers - 1 : MAX_SHOWN.papers)
  const room = isPhone
    ? shrunk(line, NAME.height, 6, 6)
    : { ...shrunk(line, 9, 0, 9), x: line.x + NAME.width, width: line.width - NAME.width - 12 }
  const gap = isPhone ? 10 : 18
  const count = storage.length > 0 && !isNarrow ? MAX_SHOWN.papers : keys.length
  const step = Math.min(WIDEST_PAPER, (room.width + gap) / count)
  const whole = step * keys.length - gap
  // Volumes lie at the right end of a machine.
  const x = storage.length > 0 ? right(room) - whole : Math.max(room.x, centre(line).x - whole / 2)
  return new Map(keys.map((key, index) => [key, { ...room, x: x + index * step, width: step - gap }]))
}

/** Joins neighbouring papers of which one names the other. */
function recordLinks(
  papers: ReadonlyMap<string, Rect>,
  pods: readonly PodView[],
  contents: ContentsView,
): Link[] {
  const pairs = [
    ...pods.flatMap(({ uid }) => claimsOf(contents, uid).map((claim) => [uid, claim])),
    ...contents.claims.map(({ key, volume }) => [key, volume]),
    ...contents.claims.map(({ key, storageClass }) => [key, storageClass]),
    ...contents.volumes.map(({ key, storageClass }) => [key, storageClass]),
  ]
  const keys = [...papers.keys()].filter((key) => !key.endsWith(KEPT_FREE))
  return pairs.flatMap(([one, other]) => {
    const [from, to] = [papers.get(one ?? ''), papers.get(other ?? '')]
    if (from === undefined || to === undefined || keys[keys.indexOf(one ?? '') + 1] !== other) return []
    const { y } = centre(from)
    return [
      {
        key: `${one} ${other}`,
        look: 'record',
        points: [
          { x: right(from), y },
          { x: to.x, y },
        ],
      },
    ]
  })
}

/** A narrower place has names above its middle, so a link comes in at its right end. */
const CLEAR_OF_NAMES = 185
/** Into a wider place a link comes wherever its paper stands. */
const ANYWHERE = 300
const MARGIN = 12

/** Straight down where the paper stands above the place, and else along the lane under kube-apiserver's line. */
function downFrom(paper: Rect, to: Rect, lane: number): readonly Point[] {
  const start = { x: centre(paper).x, y: bottom(paper) }
  const isWide = to.width > ANYWHERE
  const wanted = to.width < CLEAR_OF_NAMES ? right(to) - MARGIN : isWide ? start.x : centre(to).x
  const x = Math.min(right(to) - MARGIN, Math.max(to.x + Math.min(to.width / 2, CLEAR_OF_NAMES), wanted))
  const isAbove = x > paper.x + MARGIN && x < right(paper) - MARGIN
  return isAbove
    ? [
        { x, y: start.y },
        { x, y: to.y },
      ]
    : [start, { x: start.x, y: lane }, { x, y: lane }, { x, y: to.y }]
}

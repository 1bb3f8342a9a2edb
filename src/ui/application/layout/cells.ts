// Puts the Pods of one band into their columns. In a crowded cell they lose their cards, then their names, and then merge by state.
// Each mark has a place of its own, so none can overlap another.

import { groupBy } from '../../../session/protocol/group-by.ts'
import type { ApplicationWorkload } from '../../../session/protocol/views.ts'
import { gaugesOf } from '../../cluster-state/gauges.ts'
import type { Arc, Box, Cell, Column, Look, Mark, Wire } from './grid.ts'
import type { Item, Line } from './lines.ts'
import { isPod } from './lines.ts'
import { boldWidth, firstFitting, monoWidth, shortened } from './names.ts'
import type { Scene } from './scene.ts'

export interface CardSize {
  readonly height: number
  readonly titleSize: number
  readonly textSize: number
  /** The height of a probe or a gauge. */
  readonly vitalHeight: number
}

export interface CellOptions {
  readonly workload: ApplicationWorkload
  /** The Pods are called after their workload, because the line has others, too. */
  readonly isShared: boolean
  readonly hasService: boolean
  /** The most cards in a cell. A band with a fuller cell has no cards. */
  readonly cards: number
  readonly card: CardSize
  /** The most lines of chips or squares. */
  readonly lines: number
  readonly hasNames: boolean
  readonly hasVitals: boolean
}

/** A pointer needs this much room for each target. */
export const PITCH = 24
const CHIP = { height: 22, least: 56, most: 94 }
const CARD_GAP = 8
const DISK_HEIGHT = 24
/** Between the line and a card with vitals. */
const HANG = 34
const MIN_CARD = 44

/** From the worst to the least urgent. */
const LOOKS: readonly Look[] = [
  'recorded',
  'failed',
  'unschedulable',
  'terminating',
  'unready',
  'starting',
  'running',
  'done',
]

/** What tells a Pod from the others of its workload: `x7k2p`, or `db-0`. */
function ownName({ name }: Item, { kind }: ApplicationWorkload): string {
  const ending = name.slice(name.lastIndexOf('-') + 1)
  return kind === 'Pod' || kind === 'Container' || /^\d{1,3}$/.test(ending) ? name : ending.slice(-5)
}

function nameOf({ stageTexts: texts }: Scene, { name, says, node, pod }: Item): string {
  const place = node === null ? texts.withoutNode : texts.onNode(node)
  return (pod?.isDocker ? texts.dockerName : texts.podName)(name, says.join(', '), place)
}

function markOf(scene: Scene, items: readonly [Item, ...Item[]], box: Box, shape: Mark['shape']): Mark {
  const [first] = items
  const place = first.node === null ? scene.stageTexts.withoutNode : scene.stageTexts.onNode(first.node)
  const states = [...new Set(items.flatMap(({ says }) => says.slice(0, 1)))]
  return {
    id: items.length === 1 ? first.id : `${first.look} ${first.node}`,
    box,
    shape,
    look: first.look,
    uids: items.filter(isPod).map(({ id }) => id),
    name:
      items.length === 1
        ? nameOf(scene, first)
        : [scene.texts.marks.several(items.length, place), ...states].join(', '),
    title: items.length === 1 ? '' : String(items.length),
    subtitle: '',
    isPlugged: items.some(({ isPlugged }) => isPlugged),
    isRecent: scene.direction !== null && first.facts?.isRecent === true,
    isHeld: items.some(({ facts }) => facts?.isHeld),
    at: first.at,
    disk: null,
    hasVitals: false,
    socket: null,
  }
}

const vitalsOf = ({ pod }: Item): number =>
  (pod?.containers ?? []).reduce(
    (count, one) => count + (one.probes?.length ?? 0) + gaugesOf(one, 0).length,
    0,
  )

export const MAX_VITALS = 4

const imageOf = ({ pod }: Item): string =>
  pod?.containers[0]?.image.replace(/^.*\//, '').replace(/@.*/, '') ?? ''

function cardWords(scene: Scene, item: Item, width: number, { workload, isShared, card }: CellOptions) {
  const room = width - (width < 64 ? 3 : width < 100 ? 9 : 20)
  const own = isShared ? workload.name : ownName(item, workload)
  // All Pods of a row are named alike, however wide their random letters are.
  const widest = own.length === 5 ? 'Pod qmbdw' : `Pod ${own}`
  const kind = item.pod?.isDocker || boldWidth(widest, card.titleSize) > room ? [] : [`Pod ${own}`]
  const cut = own.length > 5 && room > 50 ? shortened(own, room, card.titleSize) : ''
  const title = firstFitting([...kind, own], room, card.titleSize) || cut
  const image = imageOf(item)
  const tag = image.slice(image.indexOf(':') + 1)
  const short: Readonly<Record<string, string | undefined>> = scene.texts.legend
  // The address of a Pod that is starting tells nothing, and `CrashLoopBackOff` may lose its end.
  const states = item.says
    .filter((text) => text !== item.pod?.sandboxIp)
    .flatMap((text) => [text, text.replace(/BackOff$/, '')])
  const wordings = item.facts?.isHeld
    ? [scene.texts.marks.heldShort]
    : item.look === 'running'
      ? [image, tag, image.replace(/:.*/, '')]
      : [...(item.look === 'unschedulable' ? [] : states), short[item.look] ?? '']
  // A word that is cut says less than the look alone.
  return { title, subtitle: firstFitting(wordings, room + 2, card.textSize) }
}

function asCards(
  scene: Scene,
  items: readonly Item[],
  column: Column,
  lineY: number,
  options: CellOptions,
): readonly Mark[] {
  const { card, workload, hasService } = options
  const inset = column.width < 70 ? 1 : column.width < 100 ? 3 : column.width < 160 ? 8 : 12
  const [x, width] = [column.x + inset, column.width - 2 * inset]
  let y = lineY - card.height / 2
  return items.map((item, index) => {
    const vitals = options.hasVitals ? Math.min(MAX_VITALS, vitalsOf(item)) : 0
    const hangs = vitals > 0 && hasService && index === 0
    if (hangs) y = lineY + HANG
    const box = { x, y, width, height: card.height + vitals * card.vitalHeight }
    const claim = workload.claims.find(({ name }) => name === item.facts?.claim)
    const diskBox = { x, y: y + box.height + 4, width, height: DISK_HEIGHT }
    const text = claim && firstFitting([claim.name, claim.size], width - 30, card.textSize)
    const disk = claim && {
      key: claim.key,
      kind: claim.kind,
      name: claim.name,
      box: diskBox,
      text: text ?? '',
    }
    y += box.height + (disk === undefined ? 0 : DISK_HEIGHT + 4) + CARD_GAP
    const socket = hangs ? { x: x + Math.min(24, width / 2), y: lineY } : null
    return {
      ...markOf(scene, [item], box, 'card'),
      ...cardWords(scene, item, width, options),
      disk: disk ?? null,
      hasVitals: vitals > 0,
      socket,
    }
  })
}

function chipTitle({ texts }: Scene, item: Item, width: number, { workload, card }: CellOptions): string {
  const size = card.textSize
  if (item.look === 'gone' || item.look === 'coming') return firstFitting(item.says, width, size)
  if (item.look === 'done') return firstFitting([texts.marks.done], width - 6, size)
  const own = ownName(item, workload)
  const room = width - (item.facts?.isHeld ? 26 : 12)
  const ordinal = own.replace(/^.*(?=-\d+$)/, '…')
  const wordings = [`Pod ${own}`, own, `Pod ${ordinal}`, ordinal]
  return wordings.find((text) => monoWidth(text, size) <= room) ?? shortened(own, room, size, monoWidth)
}

/** The items by their look, the worst first. If even these don't fit, all in one. */
function merged(items: readonly Item[], places: number): readonly (readonly Item[])[] {
  if (items.length <= places) return items.map((item) => [item])
  const pods = items.filter(isPod)
  if (pods.length <= places)
    return [...pods, ...items.filter((item) => !isPod(item))].slice(0, places).map((item) => [item])
  const byLook = LOOKS.map((look) => pods.filter((item) => item.look === look)).filter(
    ({ length }) => length > 0,
  )
  return byLook.length <= places ? byLook : [byLook.flat()]
}

function asSmallMarks(
  scene: Scene,
  items: readonly Item[],
  column: Column,
  lineY: number,
  options: CellOptions,
): readonly Mark[] {
  const room = column.width - 8
  const chipsInLine = Math.ceil(items.length / options.lines)
  const chipWidth = Math.min(
    CHIP.most + (options.cards > 0 ? 40 : 0),
    Math.floor((room + 4) / chipsInLine) - 6,
  )
  const isChip = options.hasNames && chipWidth >= CHIP.least
  const perLine = isChip ? chipsInLine : Math.max(1, Math.floor(column.width / PITCH))
  const groups = merged(items, perLine * options.lines)
  const across = Math.min(perLine, groups.length)
  const pitch = isChip ? chipWidth + 6 : PITCH
  const left = column.x + (column.width - across * pitch) / 2
  return groups.flatMap(([first, ...others], index) => {
    if (first === undefined) return []
    const count = others.length === 0 ? 0 : Math.min(PITCH - 2, boldWidth(String(others.length + 1), 12) + 10)
    const [width, height] = isChip ? [chipWidth, CHIP.height] : count > 0 ? [count, 18] : [14, 14]
    const x = left + ((index % across) + 0.5) * pitch - width / 2
    const box = { x, y: lineY + Math.floor(index / across) * (PITCH + 2) - height / 2, width, height }
    const mark = markOf(scene, [first, ...others], box, isChip ? 'chip' : 'square')
    return [isChip ? { ...mark, title: chipTitle(scene, first, width, options) } : mark]
  })
}

export function cellsOf(
  scene: Scene,
  items: readonly Item[],
  columns: readonly Column[],
  lineY: number,
  options: CellOptions,
): readonly Cell[] {
  const byNode = groupBy(items, ({ node }) => node)
  const hasCards = [...byNode.values()].every((own) => own.filter(isPod).length <= options.cards)
  return columns.flatMap((column, index) => {
    const own = byNode.get(column.node)
    if (own === undefined) return []
    const asMarks = hasCards && options.cards > 0 && column.width >= MIN_CARD ? asCards : asSmallMarks
    const shown =
      asMarks === asCards
        ? [...own.filter(isPod), ...own.filter((item) => !isPod(item))].slice(0, options.cards)
        : own
    return [{ column: index, marks: asMarks(scene, shown, column, lineY, options) }]
  })
}

export const marksIn = (cells: readonly Cell[]): readonly Mark[] => cells.flatMap(({ marks }) => marks)

export const bottomOf = ({ box, disk }: Mark): number => (disk?.box ?? box).y + (disk?.box ?? box).height

/** The line of a band: strong as far as its last endpoint, and faint as far as its last Pod. That of a Service that is down ends at `stopX`. */
export function wiresOf(
  { service }: Line,
  marks: readonly Mark[],
  from: number,
  stopX: number,
  lineY: number,
): readonly Wire[] {
  const xOf = ({ box, socket }: Mark): number => socket?.x ?? box.x
  const across = (to: number, look: Wire['look']): readonly Wire[] =>
    to > from ? [{ x: from, y: lineY, width: to - from, height: 0, look }] : []
  const faint = across(Math.max(stopX, ...marks.filter(isPod).map(xOf)), 'faint')
  if (service?.health === 'down') return [...faint, ...across(stopX, 'down')]
  if (service?.health !== 'answers')
    return service?.health === 'starting' ? [...faint, ...across(stopX, 'starting')] : faint
  const plugged = marks.filter(({ isPlugged }) => isPlugged)
  const stems = plugged.flatMap((mark): readonly Wire[] => {
    const height =
      (mark.socket === null ? mark.box.y + Math.min(mark.box.height, 66) / 2 : mark.box.y) - lineY
    return height > 1 ? [{ x: xOf(mark), y: lineY, width: 0, height, look: 'live' }] : []
  })
  return [...faint, ...across(Math.max(from, ...plugged.map(xOf)), 'live'), ...stems]
}

/** Pairs each Pod that is lost or evicted with a replacement in another column. */
export function arcsOf({ stage }: Scene, items: readonly Item[], marks: readonly Mark[]): readonly Arc[] {
  const isEvicted = ({ look, node, facts }: Item): boolean =>
    facts?.gone?.isEvicted === true ||
    (look === 'terminating' && stage.nodes[node ?? '']?.unschedulable === true)
  const leaving = items.filter((item) => item.look === 'recorded' || isEvicted(item))
  const isNew = ({ look, facts }: Item): boolean =>
    look === 'coming' ||
    look === 'unschedulable' ||
    (facts?.isRecent === true && look !== 'terminating' && look !== 'recorded')
  const arriving = items.filter(isNew)
  const boxOf = ({ id }: Item): Box | undefined =>
    marks.find((mark) => mark.id === id || mark.uids.includes(id))?.box
  return leaving.flatMap((item, index) => {
    const next = arriving[index]
    const [from, to] = [boxOf(item), next && boxOf(next)]
    if (next === undefined || from === undefined || to === undefined || next.node === item.node) return []
    const isRightwards = to.x > from.x
    return [
      {
        from: { x: isRightwards ? from.x + from.width : from.x, y: from.y + 5 },
        to: { x: isRightwards ? to.x - 2 : to.x + to.width + 2, y: to.y + 5 },
        tone: next.look === 'coming' ? 'plain' : next.look === 'unschedulable' ? 'bad' : 'now',
      },
    ]
  })
}

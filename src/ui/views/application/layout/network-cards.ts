// Lays out the network cards, which are stacked to the left of a Service so that the arrows of calls (`Link`)
// pass through them. A card shows either an entry point, such as an Ingress, or the NetworkPolicies of one
// direction. A NetworkPolicy card's left edge is drawn as a boundary, with an opening for the allowed calls.

import type { EntryPoint, IsolationView } from '../../../../session/protocol/views.ts'
import type { Caption, NetworkCard } from './grid.ts'
import type { Line, Link, Outline } from './lines.ts'
import { nameFromKey } from './lines.ts'
import type { Scene } from './scene.ts'
import { isSubject } from './scene.ts'
import { fitFontSize, monoWidth, pickFittingText, truncateMiddle } from './text-fit.ts'

export interface FontSizes {
  readonly titleSize: number
  readonly textSize: number
}

/** A position in the stack of network cards. Its y coordinates are relative to the top of the slot. */
export interface CardSlot {
  /** `Ingress` for incoming calls, `Egress` for outgoing calls. */
  readonly direction: 'Ingress' | 'Egress'
  readonly height: number
  /** The y coordinate at which the arrow of an allowed call crosses the slot. */
  readonly arrowY: number
  /** The y coordinate at which the arrow of a dropped call ends. */
  readonly droppedY: number
  readonly card: Omit<NetworkCard, 'box'> | null
  /** Returns true if the link's arrow passes through this slot. */
  readonly carries: (link: Link) => boolean
}

const MAX_ENTRY_POINTS = 2
const MAX_RULES = 2

/** The total space around a card's text on each axis. It must cover the padding in the style sheet. */
const ENTRY_POINT_PADDING = { x: 8, y: 20 }
const POLICY_PADDING = { x: 20, y: 14 }
const LINE_HEIGHT = 1.25
/** The part of a policy card below the opening, where dropped calls end. */
const STATUS_HEIGHT_EM = 2.5
/** A slot without a network card keeps its arrow clear of the neighboring cards. */
const EMPTY_SLOT = { height: 12, arrowY: 6, droppedY: 0, card: null }

const isIsolated = ({ members }: Line): boolean =>
  members.some(({ workload }) => (workload.ingress ?? workload.egress) !== null)

/** True if network cards are drawn however little space there is: in a lesson, or in an exercise with a NetworkPolicy. */
export const requiresNetworkCards = ({ directives, isExercise }: Scene, { lines }: Outline): boolean =>
  directives !== null || (isExercise && lines.some(isIsolated))

export const hasNetworkCards = ({ lines }: Outline): boolean =>
  lines.some(
    (line) =>
      line.entryPoints.some(({ kind }) => kind === 'Ingress' || kind === 'HTTPRoute') || isIsolated(line),
  )

/** The card has the `recorded` appearance if the entry point exists in the API but nothing serves it. */
function buildEntryPointSlot(
  scene: Scene,
  entryPoint: EntryPoint,
  hiddenCount: number,
  width: number,
  size: FontSizes,
): CardSlot {
  const texts = scene.texts.networkCards
  const { key, kind, name, isServed } = entryPoint
  const isRule = kind !== 'LoadBalancer' && kind !== 'NodePort'
  const availableWidth = width - size.textSize - ENTRY_POINT_PADDING.x
  const fullText = isRule ? `${kind} ${name}` : texts.kinds[kind]
  const unservedCaptions =
    isRule && !isServed ? [`${fullText}: ${texts.noController}`, `${kind}: ${texts.noController}`] : []
  const address = (entryPoint.address || texts.noAddress) + (hiddenCount > 0 ? ` +${hiddenCount}` : '')
  const measure = entryPoint.address === '' ? undefined : monoWidth
  const fontSize = fitFontSize(address, availableWidth, size.textSize, size.titleSize, measure)
  const isTooWide = monoWidth(address, fontSize) > availableWidth
  const shortAddress = isTooWide ? address.replace(/\/$/, '') : address
  const height = size.titleSize + size.textSize + ENTRY_POINT_PADDING.y
  const card = {
    key,
    name: [fullText, address, ...(isServed ? [] : [texts.noController])].join(', '),
    caption: pickFittingText([...unservedCaptions, fullText, kind], availableWidth, size.textSize),
    isRule,
    title: truncateMiddle(shortAddress, availableWidth, fontSize, measure),
    fontSize,
    appearance: isServed ? 'plain' : 'recorded',
    isSubject: isSubject(scene, kind.toLowerCase(), name),
    policy: null,
  } as const
  const carries = (link: Link): boolean => link.entryPoint === entryPoint
  return { direction: 'Ingress', height, arrowY: height / 2, droppedY: 0, card, carries }
}

interface PolicyEffects {
  readonly direction: 'Ingress' | 'Egress'
  readonly isolation: IsolationView
  /** The names of the peers whose calls the policies dropped. */
  readonly droppedPeers: readonly string[]
  /** The names of the peers whose calls the policies would drop. */
  readonly blockedPeers: readonly string[]
}

function buildPolicySlot(
  scene: Scene,
  { direction, isolation, droppedPeers, blockedPeers }: PolicyEffects,
  width: number,
  size: FontSizes,
) {
  const texts = scene.texts.networkCards
  const { policies, rules } = isolation
  const { textSize, titleSize } = size
  const availableWidth = width - POLICY_PADDING.x
  const title = policies.map(({ name }) => name).join(', ')
  const fontSize = fitFontSize(title, availableWidth, textSize, titleSize)
  const ruleTexts = rules.map(texts.rule[direction])
  const overflowSuffix = rules.length > MAX_RULES ? ` +${rules.length - MAX_RULES}` : ''
  const lines = rules.slice(0, MAX_RULES).map((peers, index) => {
    const suffix = index === MAX_RULES - 1 ? overflowSuffix : ''
    const ruleWidth = availableWidth - textSize
    const sentence = texts.rule[direction](peers) + suffix
    return (
      pickFittingText([sentence], ruleWidth, textSize) || truncateMiddle(peers + suffix, ruleWidth, textSize)
    )
  })
  const defaultStatus = rules.length > 0 ? texts.othersDenied[direction] : texts.denyAll
  const deniedPeers = [...new Set([...droppedPeers, ...blockedPeers])].sort()
  const statusTexts = [
    ...(blockedPeers.length > 0 ? [texts.blocks(deniedPeers)] : []),
    ...(droppedPeers.length > 0
      ? [texts.dropped(droppedPeers.join(', ')), texts.droppedShort]
      : [defaultStatus]),
  ]
  const status: Caption = {
    text: pickFittingText(statusTexts, availableWidth, textSize),
    tone: deniedPeers.length > 0 ? 'bad' : 'plain',
  }
  // The opening is below the caption, the title and the rules, so that the arrow crosses no text.
  const textHeight = LINE_HEIGHT * (textSize + titleSize + lines.length * textSize)
  const openingY = Math.round(POLICY_PADDING.y + textHeight)
  const height = openingY + Math.round(STATUS_HEIGHT_EM * textSize)
  const card = {
    key: policies[0]?.key ?? '',
    name: [`NetworkPolicy ${title}`, ...ruleTexts, statusTexts[0]].join(', '),
    caption: pickFittingText([texts.policy[direction], 'NetworkPolicy'], availableWidth, textSize),
    isRule: false,
    title: truncateMiddle(title, availableWidth, fontSize),
    fontSize,
    appearance: 'plain',
    isSubject: isSubject(scene, 'networkpolicy', ...policies.map(({ name }) => name)),
    policy: { rules: lines, openingY, status },
  } as const
  return { direction, height, arrowY: openingY, droppedY: height - textSize - 1, card }
}

function listDroppedPeers(
  line: Line,
  links: readonly Link[],
  direction: PolicyEffects['direction'],
): readonly string[] {
  if (direction === 'Ingress')
    return links
      .filter(({ to, droppedBy }) => to === line.key && droppedBy === 'Ingress')
      .map(({ from }) => nameFromKey(from))
  return line.calls
    .filter(({ droppedBy }) => droppedBy === 'Egress')
    .map(({ to, isDns }) => (isDns ? 'DNS' : nameFromKey(to)))
}

/** Only exercises name these peers, because a lesson asks the learner to predict them. */
function listBlockedPeers(
  { application, isExercise }: Scene,
  { members }: Line,
  direction: PolicyEffects['direction'],
): readonly string[] {
  if (!isExercise) return []
  const [self, peer] = direction === 'Ingress' ? (['to', 'from'] as const) : (['from', 'to'] as const)
  return (application.blocked ?? [])
    .filter((connection) => connection.direction === direction)
    .filter((connection) => members.some(({ workload }) => workload.key === connection[self]))
    .map((connection) => nameFromKey(connection[peer]))
}

/** Returns the slots from top to bottom: outgoing calls, entry points, then other incoming calls. */
export function buildCardSlots(
  scene: Scene,
  line: Line,
  links: readonly Link[],
  width: number,
  size: FontSizes,
): readonly CardSlot[] {
  const visibleEntryPoints = line.entryPoints.slice(0, MAX_ENTRY_POINTS)
  const entryPointSlots = visibleEntryPoints.map((entryPoint, index) =>
    buildEntryPointSlot(
      scene,
      entryPoint,
      index === MAX_ENTRY_POINTS - 1 ? line.entryPoints.length - MAX_ENTRY_POINTS : 0,
      width,
      size,
    ),
  )
  const buildCallSlots = (
    direction: CardSlot['direction'],
    carries: CardSlot['carries'],
  ): readonly CardSlot[] => {
    const [isolation] = line.members.flatMap(
      ({ workload }) => (direction === 'Ingress' ? workload.ingress : workload.egress) ?? [],
    )
    if (isolation === undefined) return links.some(carries) ? [{ ...EMPTY_SLOT, direction, carries }] : []
    const effects = {
      direction,
      isolation,
      droppedPeers: listDroppedPeers(line, links, direction),
      blockedPeers: listBlockedPeers(scene, line, direction),
    }
    return [{ ...buildPolicySlot(scene, effects, width, size), carries }]
  }
  const isOutgoing = (link: Link): boolean => link.from === line.key
  const isOtherIncoming = (link: Link): boolean =>
    link.to === line.key && !entryPointSlots.some(({ carries }) => carries(link))
  return [
    ...buildCallSlots('Egress', isOutgoing),
    ...entryPointSlots,
    ...buildCallSlots('Ingress', isOtherIncoming),
  ]
}

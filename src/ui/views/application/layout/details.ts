// Lays out the details of an expanded row as chips: its objects, volumes, configuration, PodDisruptionBudget,
// autoscaler, policies and calls. A `Line` is a Service with its workloads (the members), or a workload
// without a Service.

import type { ApplicationCall, ObjectName } from '../../../../session/protocol/views.ts'
import type { Box, Chip, Details } from './grid.ts'
import type { Line, LineMember } from './lines.ts'
import { nameFromKey } from './lines.ts'
import { TEXT_SIZE } from './presets.ts'
import type { Scene } from './scene.ts'
import { boldWidth, truncateMiddle } from './text-fit.ts'

interface Entry {
  readonly key: string | null
  /** A prefix that is shown before the text in a lighter color. */
  readonly kind: string
  readonly text: string
}

const MAX_CHIPS = 12
const CHIP_HEIGHT = 24
const GAP = 5
const PANEL_PADDING = { x: 10, y: 8 }
const CHIP_PADDING = 14
const TITLE_WIDTH = 128
const MIN_WIDTH_FOR_INLINE_TITLES = 480

const objectEntry = ({ key, kind, name }: ObjectName): Entry => ({ key, kind, text: name })
const textEntry = (text: string): Entry => ({ key: null, kind: '', text })

/** A call whose evidence is `named` is only a reference in the caller's configuration. */
function buildCallSections({ application, texts: { details } }: Scene, line: Line, { workload }: LineMember) {
  const rowKeys = new Set([workload.key, ...line.services.map(({ key }) => key)])
  const outgoingCalls = line.calls.filter(({ from, to }) => from === workload.key && !rowKeys.has(to))
  const incomingCalls = application.calls.filter(({ from, to }) => rowKeys.has(to) && !rowKeys.has(from))
  const toEntries = (
    calls: readonly ApplicationCall[],
    end: 'from' | 'to',
    isReferenceOnly: boolean,
  ): readonly Entry[] =>
    calls
      .filter(({ evidence }) => (evidence === 'named') === isReferenceOnly)
      .map((call) => ({ key: call[end], kind: call.source, text: nameFromKey(call[end]) }))
  return [
    [details.calls, toEntries(outgoingCalls, 'to', false)],
    [details.references, toEntries(outgoingCalls, 'to', true)],
    [details.calledBy, toEntries(incomingCalls, 'from', false)],
    [details.referencedBy, toEntries(incomingCalls, 'from', true)],
  ] as const
}

function buildDetailSections(
  scene: Scene,
  line: Line,
  member: LineMember,
): readonly (readonly [string, readonly Entry[]])[] {
  const { details, networkCards } = scene.texts
  const { workload } = member
  const { budget, autoscaler } = workload
  const services = line.services.filter(({ id }) => workload.services.includes(id))
  const activeChildren = workload.children.filter(({ desired }) => desired > 0)
  const volumes = workload.claims.map(({ key, name, size, zone, isBound }) => {
    const boundText = zone === null ? size : details.inZone(size, zone)
    return { key, kind: name, text: isBound ? boundText : details.unbound }
  })
  const policies = (['Ingress', 'Egress'] as const).flatMap((direction) => {
    const { policies: policyObjects = [], rules = [] } =
      (direction === 'Ingress' ? workload.ingress : workload.egress) ?? {}
    const rulesSummary = rules.map(networkCards.rule[direction]).join('; ') || networkCards.denyAll
    return policyObjects.length === 0
      ? []
      : [
          ...policyObjects.map((policy) => ({ ...objectEntry(policy), kind: direction })),
          textEntry(rulesSummary),
        ]
  })
  return [
    [details.objects, [workload, ...activeChildren, ...services].map(objectEntry)],
    ['ClusterIP', services.flatMap(({ clusterIP }) => (clusterIP === '' ? [] : textEntry(clusterIP)))],
    [
      details.externalAccess,
      line.entryPoints.map(({ key, kind, address }) => ({
        key,
        kind,
        text: address || networkCards.noAddress,
      })),
    ],
    [details.volumes, volumes],
    [details.configuration, workload.settings.map(objectEntry)],
    [
      details.budget,
      budget
        ? [
            { ...objectEntry(budget), kind: '' },
            textEntry(
              details.budgetSummary(budget.desiredHealthy, budget.expectedPods, budget.disruptionsAllowed),
            ),
          ]
        : [],
    ],
    [
      details.autoscaler,
      autoscaler
        ? [
            { ...objectEntry(autoscaler), kind: '' },
            textEntry(details.autoscalerSummary(autoscaler.min, autoscaler.max, autoscaler.desired)),
          ]
        : [],
    ],
    [details.policies, policies],
    ...buildCallSections(scene, line, member),
  ]
}

/** @param area the top left corner and width of the details panel */
export function layOutDetails(
  scene: Scene,
  line: Line,
  member: LineMember,
  area: Omit<Box, 'height'>,
): Details {
  // In a narrow panel, each title is placed above its chips.
  const titleWidth = area.width < MIN_WIDTH_FOR_INLINE_TITLES ? 0 : TITLE_WIDTH
  const [left, right] = [area.x + PANEL_PADDING.x + titleWidth, area.x + area.width - PANEL_PADDING.x]
  let y = area.y + PANEL_PADDING.y
  const lines = buildDetailSections(scene, line, member)
    .filter(([, entries]) => entries.length > 0)
    .map(([title, entries]) => {
      const box = {
        x: area.x + PANEL_PADDING.x,
        y,
        width: (titleWidth || right - left) - 8,
        height: CHIP_HEIGHT,
      }
      if (titleWidth === 0) y += CHIP_HEIGHT
      let x = left
      const overflowEntries = entries.length > MAX_CHIPS ? [textEntry(`+${entries.length - MAX_CHIPS}`)] : []
      const chips = [...entries.slice(0, MAX_CHIPS), ...overflowEntries].map((entry): Chip => {
        const kind = truncateMiddle(entry.kind, (right - left) / 2, TEXT_SIZE)
        const text = truncateMiddle(entry.text, right - left - 22 - boldWidth(kind, TEXT_SIZE), TEXT_SIZE)
        const width = boldWidth(`${kind} ${text}`, TEXT_SIZE) + CHIP_PADDING
        if (x + width > right && x > left) [x, y] = [left, y + CHIP_HEIGHT + GAP]
        const chipBox = { x, y, width, height: CHIP_HEIGHT }
        x += width + GAP
        return { box: chipBox, key: entry.key, kind, text, name: `${entry.kind} ${entry.text}`.trim() }
      })
      y += CHIP_HEIGHT + GAP
      return { title, box, chips }
    })
  return { box: { ...area, height: y - GAP + PANEL_PADDING.y - area.y }, lines }
}

/** Returns the member of this line whose details are expanded, if any. */
export const findExpandedMember = ({ expandedKey }: Scene, line: Line): LineMember | undefined =>
  line.members.find(({ workload }) => workload.key === expandedKey) ??
  (line.members.length === 1 && line.services.some(({ key }) => key === expandedKey)
    ? line.members[0]
    : undefined)

// Groups the application into lines. A line is a Service with the workloads behind it, or a workload without
// a Service.

import type {
  ApplicationCall,
  ApplicationPod,
  ApplicationService,
  ApplicationWorkload,
  EntryPoint,
  PodView,
} from '../../../../session/protocol/views.ts'
import { groupBy } from '../../../../session/shared/group-by.ts'
import { describePodState } from '../../../drawing/cluster-state/pod-description.ts'
import type { PodAppearance } from '../../../drawing/shapes/appearances.ts'
import { CLIENTS } from './grid.ts'
import type { Scene } from './scene.ts'

/**
 * An existing, deleted (`gone`) or forecast (`coming`) Pod. The `lost` appearance marks a lost Pod whose
 * API status is stale.
 */
export interface PodItem {
  readonly id: string
  readonly appearance: PodAppearance
  readonly node: string | null
  readonly name: string
  /** The Pod's recorded status, followed by its actual state if the two differ. */
  readonly statusTexts: readonly string[]
  readonly isEndpoint: boolean
  readonly applicationPod: ApplicationPod | null
  readonly pod: PodView | null
  readonly expectedAt: number | null
}

export interface LineMember {
  readonly workload: ApplicationWorkload
  readonly items: readonly PodItem[]
}

export interface Line {
  /** The key of the line's Service, or of its workload if it has no Service. */
  readonly key: string
  readonly namespace: string
  readonly name: string
  readonly service: ApplicationService | null
  readonly members: readonly LineMember[]
  /** All Services that select its workloads. */
  readonly services: readonly ApplicationService[]
  readonly entryPoints: readonly EntryPoint[]
  readonly calls: readonly ApplicationCall[]
  /** True if it only reserves space for a workload that the lesson will create. */
  readonly isPlaceholder?: true
}

/** A call between two lines, which the layout draws as a `CallArrow`. */
export interface Link {
  /** The keys of two lines. `from` may be `CLIENTS`. */
  readonly from: string
  readonly to: string
  readonly isReferenceOnly: boolean
  readonly isFailing: boolean
  readonly droppedBy: ApplicationCall['droppedBy']
  readonly entryPoint: EntryPoint | null
}

function buildPodItem(
  scene: Scene,
  applicationPod: ApplicationPod,
  service: ApplicationService | null,
): readonly PodItem[] {
  const { diagram, texts, diagramTexts } = scene
  const { uid: id, deleted } = applicationPod
  const commonFields = { id, applicationPod, expectedAt: null }
  if (deleted !== undefined) {
    const statusTexts = [deleted.isEvicted ? texts.shapes.evicted : texts.shapes.deleted]
    return [
      {
        ...commonFields,
        appearance: 'gone',
        node: deleted.node,
        name: deleted.name,
        statusTexts,
        isEndpoint: false,
        pod: null,
      },
    ]
  }
  const pod = diagram.pods[id]
  if (pod === undefined) return []
  const { summary } = pod.state
  const appearance = summary === 'pending' && applicationPod.isUnschedulable ? 'unschedulable' : summary
  const statusTexts = [
    ...describePodState(pod, diagramTexts),
    ...(applicationPod.isEvictionBlocked ? [texts.shapes.blockedByPdb] : []),
  ]
  const isEndpoint = service?.endpoints.includes(id) === true
  return [{ ...commonFields, appearance, node: pod.node, name: pod.name, statusTexts, isEndpoint, pod }]
}

function buildMember(
  scene: Scene,
  workload: ApplicationWorkload,
  service: ApplicationService | null,
): LineMember {
  const currentItems = workload.pods.flatMap((applicationPod) => buildPodItem(scene, applicationPod, service))
  // Rollouts and CronJobs also create Pods, but forecast Pods are drawn only as replacements for lost Pods.
  const forecastItems = scene.placements
    .filter((placement) => placement.workload === workload.key)
    .slice(0, workload.missingReplacements ?? 0)
    .map(({ node, at }, index): PodItem => {
      const id = `${workload.key} ${index}`
      return {
        id,
        appearance: 'coming',
        node,
        name: '',
        statusTexts: [],
        isEndpoint: false,
        applicationPod: null,
        pod: null,
        expectedAt: at,
      }
    })
  return { workload, items: [...currentItems, ...forecastItems] }
}

function buildLines(scene: Scene): readonly Line[] {
  const { workloads, services, entryPoints, calls } = scene.application
  const byId = new Map(services.map((service) => [service.id, service]))
  const visibleWorkloads = workloads.filter(
    ({ kind, name }) => kind !== 'Container' || !(name in (scene.directives?.monolithModules ?? {})),
  )
  // Workloads are grouped by their first Service. A workload without one forms its own group.
  const groups = groupBy(
    visibleWorkloads,
    ({ key, services: [firstServiceId = ''] }) => byId.get(firstServiceId) ?? key,
  )
  const usedServiceIds = new Set(visibleWorkloads.flatMap((workload) => workload.services))
  for (const service of services) if (!usedServiceIds.has(service.id)) groups.set(service, [])
  const callsFrom = groupBy(calls, ({ from }) => from)
  return [...groups].map(([groupKey, groupWorkloads]) => {
    const service = typeof groupKey === 'string' ? null : groupKey
    const ids = new Set([service?.id ?? '', ...groupWorkloads.flatMap((workload) => workload.services)])
    const { key = '', namespace = '', name = '' } = service ?? groupWorkloads[0] ?? {}
    return {
      key,
      namespace,
      name,
      service,
      members: groupWorkloads
        .toSorted((a, b) => a.createdAt.localeCompare(b.createdAt))
        .map((workload) => buildMember(scene, workload, service)),
      services: [...ids].flatMap((id) => byId.get(id) ?? []),
      entryPoints: entryPoints.filter((entryPoint) => ids.has(entryPoint.service)),
      calls: groupWorkloads.flatMap((workload) => callsFrom.get(workload.key) ?? []),
    }
  })
}

/**
 * Maps the key of each Service and workload to its line. A Service that appears on several lines maps to the
 * line that has its key, if any, and otherwise to the first.
 */
function indexLines(lines: readonly Line[]): ReadonlyMap<string, Line> {
  return new Map([
    ...lines.toReversed().flatMap((line) => line.services.map(({ key }) => [key, line] as const)),
    ...lines.flatMap((line) => line.members.map(({ workload }) => [workload.key, line] as const)),
    ...lines.map((line) => [line.key, line] as const),
  ])
}

function buildLinks(
  { application, requestedServiceIds }: Scene,
  lineByKey: ReadonlyMap<string, Line>,
): readonly Link[] {
  const links = new Map<string, Link>()
  const add = (caller: string | null, callee: string, overrides: Partial<Link>): void => {
    const from = caller === null ? CLIENTS : lineByKey.get(caller)?.key
    const to = lineByKey.get(callee)?.key
    if (from === undefined || to === undefined || from === to) return
    const isDown =
      lineByKey.get(callee)?.services.some(({ key, health }) => key === callee && health === 'down') === true
    const link = {
      from,
      to,
      isReferenceOnly: false,
      isFailing: isDown,
      droppedBy: null,
      entryPoint: null,
      ...overrides,
    }
    const linkKey = `${from} ${to}`
    const existingLink = links.get(linkKey)
    if (existingLink === undefined || existingLink.isReferenceOnly) links.set(linkKey, link)
    else if (link.isFailing)
      links.set(linkKey, { ...existingLink, isFailing: true, droppedBy: link.droppedBy })
  }
  for (const entryPoint of application.entryPoints)
    if (entryPoint.isServed) add(entryPoint.proxy, `services/${entryPoint.service}`, { entryPoint })
  for (const id of requestedServiceIds) add(null, `services/${id}`, {})
  for (const { from, to, evidence, isFailing, droppedBy } of application.calls)
    add(from, to, { isReferenceOnly: evidence === 'named', isFailing, droppedBy })
  return [...links.values()]
}

const RANK = { calledByClients: 0, caller: 1, service: 2, other: 3 }

/**
 * Sorts the lines depth-first from the entry points, so that callees are close to their callers. Unless the
 * calls form a cycle, a line comes after all of its callers.
 */
function sortByCallOrder(lines: readonly Line[], links: readonly Link[]): readonly Line[] {
  const byKey = new Map(lines.map((line) => [line.key, line]))
  // Ignore reference-only links from workloads without a Service, so that those workloads sort last.
  const orderingLinks = links.filter(
    ({ from, isReferenceOnly }) => !isReferenceOnly || byKey.get(from)?.service !== null,
  )
  const callers = groupBy(orderingLinks, ({ to }) => to)
  const callees = groupBy(orderingLinks, ({ from }) => from)
  const visitedKeys = new Set<string>([CLIENTS])
  const areCallersVisited = (key: string): boolean =>
    (callers.get(key) ?? []).every(({ from }) => visitedKeys.has(from))
  const visit = (key: string): void => {
    visitedKeys.add(key)
    for (const { to } of callees.get(key) ?? []) if (!visitedKeys.has(to) && areCallersVisited(to)) visit(to)
  }
  const isCalledByClients = ({ key }: Line): boolean =>
    callers.get(key)?.some(({ from }) => from === CLIENTS) === true
  const rank = (line: Line): number => {
    if (isCalledByClients(line)) return RANK.calledByClients
    if (callees.has(line.key)) return RANK.caller
    return line.service !== null ? RANK.service : RANK.other
  }
  const sortKeyOf = ({ namespace, name }: Line): string => `${namespace}/${name}`
  const sorted = lines.toSorted((a, b) => rank(a) - rank(b) || (sortKeyOf(a) < sortKeyOf(b) ? -1 : 1))
  for (const line of sorted)
    if (!visitedKeys.has(line.key) && rank(line) !== RANK.other && areCallersVisited(line.key))
      visit(line.key)
  // The remaining lines are blocked by a call cycle or make no calls.
  for (const { key } of sorted) if (!visitedKeys.has(key)) visit(key)
  return [...visitedKeys].flatMap((key) => byKey.get(key) ?? [])
}

export interface Outline {
  readonly lines: readonly Line[]
  readonly links: readonly Link[]
  readonly lineByKey: ReadonlyMap<string, Line>
}

/** A Service without a workload comes last. */
function sortByCreationTime(lines: readonly Line[]): readonly Line[] {
  const sortKeyOf = ({ name, members }: Line): string =>
    members.map(({ workload }) => `0 ${workload.createdAt} ${workload.name}`).sort()[0] ?? `1 ${name}`
  return lines.toSorted((a, b) => (sortKeyOf(a) < sortKeyOf(b) ? -1 : 1))
}

/**
 * An application with more lines than this is typically applied all at once, so call order is more useful
 * than creation order.
 */
const MAX_LINES_IN_CREATION_ORDER = 6

export function buildOutline(scene: Scene): Outline {
  const lines = scene.directives?.isDockerOnly === true ? [] : buildLines(scene)
  const lineByKey = indexLines(lines)
  const links = buildLinks(scene, lineByKey)
  const isLarge = scene.directives === null && lines.length > MAX_LINES_IN_CREATION_ORDER
  return { lines: isLarge ? sortByCallOrder(lines, links) : sortByCreationTime(lines), links, lineByKey }
}

/** True for a Pod without an owner, and for a Docker container. */
export const isBare = ({ kind }: ApplicationWorkload): boolean => kind === 'Pod' || kind === 'Container'

/** Returns the last part of a `resource/namespace/name` key. */
export const nameFromKey = (key: string): string => key.slice(key.lastIndexOf('/') + 1)

export const itemsOf = ({ members }: Line): readonly PodItem[] => members.flatMap(({ items }) => items)

export const isExistingPod = ({ appearance }: Pick<PodItem, 'appearance'>): boolean =>
  appearance !== 'gone' && appearance !== 'coming'

// Keeps space free for the rows that a lesson will add, so that nothing moves when they appear. A placeholder
// is laid out like a workload, but isn't drawn. A `Line` is a Service with its workloads, or a workload
// without a Service.

import type { ReservedRow } from '../../../../session/protocol/scenario.ts'
import type { ApplicationWorkload, IntermediateOwner } from '../../../../session/protocol/views.ts'
import type { Line, LineMember, Outline } from './lines.ts'
import type { Scene } from './scene.ts'

/** A rollout has Pods in two ReplicaSets. Any others are empty, and need less height. */
const MAX_ACTIVE_REPLICA_SETS = 2

/** Draw at least this many rows, because nodes with a single row look too small in the reserved space. */
const MIN_ROWS = 2

const KIND_BY_RESOURCE: Readonly<Record<string, string>> = {
  pods: 'Pod',
  deployments: 'Deployment',
  cronjobs: 'CronJob',
}

/** A workload without Pods that needs as much height as the reserved row. */
export function createPlaceholder({ object: key, replicaSets }: ReservedRow): LineMember {
  const [resource = '', namespace = '', name = ''] = key.split('/')
  const kind = KIND_BY_RESOURCE[resource] ?? 'StatefulSet'
  const childCount = kind === 'Deployment' || kind === 'CronJob' ? replicaSets : 0
  const children = Array.from(
    { length: childCount },
    (_, index): IntermediateOwner => ({
      key,
      kind: 'ReplicaSet',
      name,
      version: '',
      ready: 0,
      desired: index >= childCount - MAX_ACTIVE_REPLICA_SETS ? 1 : 0,
    }),
  )
  const workload: ApplicationWorkload = {
    key,
    kind,
    name,
    namespace,
    children,
    createdAt: '',
    isDeleted: false,
    image: null,
    labels: [],
    schedule: null,
    progress: null,
    updated: null,
    pods: [],
    services: [],
    claims: [],
    settings: [],
    budget: null,
    autoscaler: null,
    ingress: null,
    egress: null,
    quota: null,
    createError: null,
  }
  return { workload, items: [] }
}

export const findReservedRow = ({ reservation }: Scene, { workload }: LineMember): ReservedRow | undefined =>
  reservation?.rows.find(({ object }) => object === workload.key)

/** True if the line has a Service, or will get one. */
export const needsServiceSpace = (scene: Scene, { service, members }: Line): boolean =>
  service !== null || members.some((member) => findReservedRow(scene, member)?.service === true)

function createPlaceholderLine(row: ReservedRow): Line {
  const member = createPlaceholder(row)
  const { key, namespace, name } = member.workload
  const relations = { service: null, services: [], entryPoints: [], calls: [] }
  return { key, namespace, name, members: [member], ...relations, isPlaceholder: true }
}

interface ReservedOutlines {
  /**
   * The lines to draw, in the lesson's order. Placeholders fill the gaps between them and pad the list to
   * `MIN_ROWS`.
   */
  readonly current: Outline
  /** The lines of the lesson's largest step. Identical to `current` if the lesson reserves nothing. */
  readonly largest: Outline
}

export function reserveLines({ reservation, directives }: Scene, outline: Outline): ReservedOutlines {
  if (reservation === null || directives?.isDockerOnly === true) return { current: outline, largest: outline }
  const slots = reservation.rows.flatMap((row) => {
    const line = outline.lineByKey.get(row.object) ?? (row.temporary ? null : createPlaceholderLine(row))
    return line === null ? [] : [{ line, isTemporary: row.temporary }]
  })
  const unreservedLines = outline.lines.filter((line) => !slots.some((slot) => slot.line === line))
  const toOutline = (includedSlots: typeof slots): Outline => ({
    ...outline,
    lines: [...new Set([...includedSlots.map(({ line }) => line), ...unreservedLines])],
  })
  const usedCount = slots.findLastIndex(({ line }) => line.isPlaceholder !== true) + 1
  const drawnCount = unreservedLines.length > 0 ? usedCount : Math.max(MIN_ROWS, usedCount)
  return {
    current: toOutline(slots.slice(0, drawnCount)),
    largest: toOutline(slots.filter(({ isTemporary }) => !isTemporary)),
  }
}

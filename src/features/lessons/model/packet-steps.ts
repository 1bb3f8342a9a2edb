// Lesson steps that stop at one hop of a packet. All hops on a machine share a timestamp, so these steps move
// the packet in the view but barely advance the clock.

import type { Branch } from '../../../session/history/branch.ts'
import { traversalOf } from '../../../session/projections/traversal-facts.ts'
import type { HopRef, PacketStop } from '../../../session/protocol/packet-view.ts'
import type { TimeRange } from './hops.ts'
import type { LessonStep } from './lesson-steps.ts'
import type { MotionTimeline } from './motion.ts'
import { buildRoute } from './motion.ts'

const WITHIN_MACHINE_MILLIS = 2_000
const BETWEEN_MACHINES_MILLIS = 3_000

function findStepHop({ milestones, recording }: Branch, step: LessonStep): HopRef | undefined {
  const id = step.milestones.findLast(({ hop }) => hop !== undefined)?.id
  return id === undefined ? undefined : milestones.at(recording.length).origins.get(id)?.hop
}

/**
 * Returns the hops that the packet moves between in the last of `steps`. A step without a hop keeps the
 * previous position. Returns null if the step doesn't use the packet view or no hop has been reached yet.
 */
export function findPacketStop(branch: Branch, steps: readonly LessonStep[]): PacketStop | null {
  if (steps.at(-1)?.view !== 'packet') return null
  const hops = steps.map((step) => findStepHop(branch, step))
  const from = hops.slice(0, -1).findLast((hop) => hop !== undefined) ?? null
  const to = hops.at(-1) ?? from
  return to && { from, to }
}

/** Returns undefined if the packet doesn't move in this step. */
export function buildPacketAnimation(
  { recording }: Branch,
  stop: PacketStop | null,
  span: TimeRange,
): MotionTimeline | undefined {
  if (stop === null || stop.from === stop.to) return undefined
  const { seq } = stop.to
  const machine = traversalOf(recording.find(seq))?.machine
  const millis = stop.from?.seq === seq ? WITHIN_MACHINE_MILLIS : BETWEEN_MACHINES_MILLIS
  const label = { en: 'Follow the packet', 'zh-CN': '跟踪数据包' }
  const routes = machine === undefined ? [] : [buildRoute(machine.name, machine.name, seq)]
  return {
    motion: {
      millis,
      hops: [
        {
          from: 0,
          to: millis,
          label,
          routes,
          count: 1,
          kind: 'traffic',
          milestone: null,
          lost: false,
          decision: null,
        },
      ],
    },
    keyframes: [[0, span.until]],
  }
}

// Expands zone names in a fault's target to node names, so that the rest of the fault handling does not need
// to know about zones.

import type { ClusterInventory, Fault, FaultParameters, FaultPlan } from './fault.ts'
import { rejectFault } from './fault.ts'

/** Matches a zone that is an entire item of a target, in which `,` and `~` separate the items. */
const ZONE_NAME = /(?<=^|[,~])zone-[a-z]+(?=$|[,~])/g

/**
 * Plans a fault whose target may contain zones. For a network fault, a zone is one side, as in `zone-a` or
 * `zone-a~zone-b`. Any other fault is applied to each node in the zone.
 * @returns The plan and the expanded target, such as `node-1,node-4`.
 */
export function planFault(
  inventory: ClusterInventory,
  fault: Fault,
  spec: FaultParameters & { readonly target: string },
): { readonly target: string; readonly plan: FaultPlan } {
  const zoneNames = spec.target.match(ZONE_NAME)
  if (zoneNames === null) return { target: spec.target, plan: fault.plan(spec.target, spec, inventory) }
  const zones = inventory.zones?.() ?? new Map<string, readonly string[]>()
  const unknownZone = zoneNames.find((zone) => !zones.has(zone))
  if (unknownZone !== undefined)
    return { target: spec.target, plan: rejectUnknownZone(unknownZone, [...zones.keys()]) }
  const target = spec.target.replace(ZONE_NAME, (zone) => zones.get(zone)?.join(',') ?? zone)
  const parts = fault.targets.includes('link') ? [target] : target.split(',')
  const plans = parts.map((part) => fault.plan(part, spec, inventory))
  const validPlans = plans.filter((plan) => plan.ok)
  const combinedPlan: FaultPlan = {
    ok: true,
    primitives: validPlans.flatMap(({ primitives }) => primitives),
    heal: validPlans.flatMap(({ heal }) => heal),
  }
  return { target, plan: plans.find(({ ok }) => !ok) ?? combinedPlan }
}

const rejectUnknownZone = (name: string, zones: readonly string[]): FaultPlan =>
  zones.length === 0
    ? rejectFault(
        `no zone "${name}": this cluster has no zones`,
        `没有可用区 "${name}"：这个集群没有划分可用区`,
      )
    : rejectFault(
        `no zone "${name}"; there are ${zones.join(', ')}`,
        `没有可用区 "${name}"；可选值：${zones.join('、')}`,
      )

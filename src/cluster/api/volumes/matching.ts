// Finds a volume for a claim: the smallest that is large enough and fits in every other way. Models component-helpers'
// storage/volume, which the controller that binds claims shares with the scheduler.

import { compareQuantities, quantity } from '../formats/quantity.ts'
import { selectorFromObject, selectorMatches } from '../selectors/label-selector.ts'
import type { NamedNode } from '../selectors/node-affinity.ts'
import { compileTerm, termMatches } from '../selectors/node-affinity.ts'
import type { ClassRules, PersistentVolume, PersistentVolumeClaim } from './objects.ts'
import { classOf, isFor } from './objects.ts'

const capacityOf = ({ spec }: PersistentVolume) => quantity(spec.capacity?.storage ?? '0')

const modeOf = ({ spec }: PersistentVolume | PersistentVolumeClaim): string => spec.volumeMode ?? 'Filesystem'

/** True if Pods on the node can use the volume. */
export function isReachable({ spec }: PersistentVolume, node: NamedNode): boolean {
  const required = spec.nodeAffinity?.required
  return (
    required === undefined || required.nodeSelectorTerms.some((term) => termMatches(compileTerm(term), node))
  )
}

/** True if a class may make a volume for Pods on the node. */
export const allowsNode = ({ allowedTopologies: terms = [] }: ClassRules, { metadata }: NamedNode): boolean =>
  terms.length === 0 ||
  terms.some(({ matchLabelExpressions: labels = [] }) =>
    labels.every(({ key, values }) => values.includes(metadata.labels?.[key] ?? '')),
  )

/** The reason why a claim can't have the volume that it names; null: it can. */
export function mismatch(volume: PersistentVolume, claim: PersistentVolumeClaim): string | null {
  const wanted = quantity(claim.spec.resources?.requests?.storage ?? '0')
  if (compareQuantities(capacityOf(volume), wanted) < 0) return 'requested PV is too small'
  if (classOf(volume) !== classOf(claim)) return 'storageClassName does not match'
  if (modeOf(volume) !== modeOf(claim)) return 'incompatible volumeMode'
  return hasModes(volume, claim) ? null : 'incompatible accessMode'
}

function hasModes(volume: PersistentVolume, claim: PersistentVolumeClaim): boolean {
  const modes = volume.spec.accessModes ?? []
  return (claim.spec.accessModes ?? []).every((mode) => modes.includes(mode))
}

export interface Wanted {
  readonly claim: PersistentVolumeClaim
  /** The node on which a Pod will use the volume. Null: no node is chosen yet, and the volume's node affinity doesn't matter. */
  readonly node: NamedNode | null
  /** True if only a volume that is reserved for the claim may be taken now; the scheduler chooses among others later. */
  readonly onlyReserved: boolean
  /** Volumes that are promised to other claims. */
  readonly taken?: ReadonlySet<string>
}

export function bestVolume(
  volumes: readonly PersistentVolume[],
  { claim, node, onlyReserved, taken }: Wanted,
): PersistentVolume | undefined {
  const selector = claim.spec.selector === undefined ? null : selectorFromObject(claim.spec.selector)
  // The controller spares volumes with more access modes for the claims that need them. The scheduler goes by size alone.
  const modes = ({ spec }: PersistentVolume): number => (node === null ? (spec.accessModes?.length ?? 0) : 0)
  const isBetter = (one: PersistentVolume, other: PersistentVolume): boolean =>
    (modes(one) - modes(other) || compareQuantities(capacityOf(one), capacityOf(other))) < 0
  let smallest: PersistentVolume | undefined
  for (const volume of volumes) {
    if (taken?.has(volume.metadata.name) === true || volume.metadata.deletionTimestamp !== undefined) continue
    if (modeOf(volume) !== modeOf(claim)) continue
    const reaches = node === null || isReachable(volume, node)
    if (isFor(volume, claim)) {
      const mayHave = mismatch(volume, claim) !== 'requested PV is too small'
      if (mayHave && reaches) return volume
      continue
    }
    if (onlyReserved || !reaches || volume.spec.claimRef !== undefined) continue
    if (volume.status.phase !== 'Available' || mismatch(volume, claim) !== null) continue
    if (selector !== null && !selectorMatches(selector, volume.metadata.labels)) continue
    if (smallest === undefined || isBetter(volume, smallest)) smallest = volume
  }
  return smallest
}

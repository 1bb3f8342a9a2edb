// Generates test cases. Each case is a valid manifest with one injected error, sent as a create or as an
// update of the valid object.

import { asJson } from '../../../simulator/json.ts'
import { advanceStream, hashString, streamValue } from '../../../simulator/random.ts'
import type { Manifest } from './corpus.ts'
import type { Mutation } from './mutations.ts'
import { listMutations } from './mutations.ts'

export interface ManifestCase {
  /** Such as `create Deployment/web spec.replicas negative`. */
  readonly name: string
  readonly verb: 'create' | 'update'
  readonly manifest: Manifest
  readonly mutation: Mutation
}

/**
 * Review objects, such as a TokenReview, have no name. They are evaluated but never stored, so they cannot be
 * updated.
 */
const isStored = ({ metadata }: Manifest): boolean => metadata?.name !== undefined

export function generateCases(manifest: Manifest): readonly ManifestCase[] {
  const title = isStored(manifest) ? `${manifest.kind}/${manifest.metadata?.name}` : manifest.kind
  const mutations = listMutations(asJson(manifest))
  const verbs = isStored(manifest) ? (['create', 'update'] as const) : (['create'] as const)
  return verbs.flatMap((verb) =>
    mutations.map((mutation) => ({ name: `${verb} ${title} ${mutation.name}`, verb, manifest, mutation })),
  )
}

/**
 * Randomly selects `count` distinct cases. Manifests are visited in weighted round-robin order, with weights
 * that grow with the square root of their case counts. Loops forever if there are fewer than `count` cases.
 */
export function sampleCases(
  manifests: readonly Manifest[],
  seed: number,
  count: number,
): readonly ManifestCase[] {
  let randomState = hashString(`manifests ${seed}`)
  const pick = <T>(list: readonly T[]): T | undefined => {
    randomState = advanceStream(randomState)
    return list[Math.floor(streamValue(randomState) * list.length)]
  }
  const weightOf = (cases: readonly ManifestCase[]): number => Math.ceil(Math.sqrt(cases.length) / 10)
  const slots = manifests
    .map(generateCases)
    .flatMap((cases) => Array.from({ length: weightOf(cases) }, () => cases))
  const selectedCases = new Set<ManifestCase>()
  for (let slot = 0; selectedCases.size < count; slot++) {
    const cases = slots[slot % slots.length] ?? []
    const family = pick([...new Set(cases.map(({ mutation }) => mutation.family))])
    const testCase = pick(cases.filter(({ mutation }) => mutation.family === family))
    if (testCase !== undefined) selectedCases.add(testCase)
  }
  return [...selectedCases]
}

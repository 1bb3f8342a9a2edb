// The schema for a cluster's zones, node size and profile. It is used in backend calls, share links and
// scenario files.
import * as z from 'zod/mini'
import { canonicalizeQuantity, milliValue, unitValue } from '../../cluster/api/formats/quantity.ts'
import { MAX_ZONES } from '../../cluster/api/zones.ts'
import { intInRange } from './basic-schemas.ts'
import { LIMITS } from './limits.ts'

const GIBIBYTE = 1024 ** 3

function isQuantityInRange(
  amount: unknown,
  parse: (quantity: string) => number,
  min: number,
  max: number,
): boolean {
  const text = String(amount)
  if (text.length > 32 || canonicalizeQuantity(text) === undefined) return false
  return parse(text) >= min && parse(text) <= max
}

/** The CPUs of each node, in order. */
export const nodeCpus = z.optional(z.array(intInRange(1, 1024)).check(z.maxLength(LIMITS.nodes)))

export const machineOptions = z.strictObject({
  zones: z
    .optional(intInRange(1, MAX_ZONES))
    .check(z.describe('Nodes are assigned in turn to zone-a, zone-b and so on.')),
  nodeCpu: z
    .optional(
      z
        .union([z.number(), z.string()])
        .check(
          z.refine(
            (cpu) => isQuantityInRange(cpu, milliValue, 100, 1_024_000),
            'expected processors from 100m to 1024, such as 4',
          ),
        ),
    )
    .check(z.describe('The CPUs of each node. Default: 2, or 4 in the cloud profile.')),
  nodeMemory: z
    .optional(
      z
        .string()
        .check(
          z.refine(
            (memory) => isQuantityInRange(memory, unitValue, GIBIBYTE / 2, 16_384 * GIBIBYTE),
            'expected memory from 512Mi to 16Ti, such as 16Gi',
          ),
        ),
    )
    .check(z.describe('The memory of each node. Default: 4Gi, or 16Gi in the cloud profile.')),
  profile: z
    .optional(z.literal('cloud'))
    .check(z.describe('A managed cluster, with stubs for all images and zonal network disks.')),
  startSeconds: z
    .optional(z.number().check(z.minimum(0), z.maximum(3_600)))
    .check(z.describe('The time until a stub starts listening. Default: 10.')),
})

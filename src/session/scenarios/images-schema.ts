// The schema of `images.yaml`, and of `topology.images` in a scenario file.
import * as z from 'zod/mini'
import { upTo, within } from '../input/basic-schemas.ts'
import { LIMITS } from '../input/limits.ts'
import { duration, list, name, prose } from './scenario-values.ts'

const texts = z.record(name, upTo(LIMITS.file))
const imageOverride = z.strictObject({
  command: z.optional(name).check(z.describe('Counts only for containers whose command line has this text.')),
  missing: z.optional(z.boolean()).check(z.describe('True: its registry does not have it.')),
  ready: z.optional(z.boolean()).check(z.describe('False: it fails its readiness probe.')),
  after: z
    .optional(duration)
    .check(z.describe('The time until it is ready or ends. Absent: none, or that of a stand-in.')),
  exits: z
    .optional(within(0, 255))
    .check(z.describe('It ends with this exit code. Absent: it serves until it is stopped.')),
  log: z.optional(prose).check(z.describe('What it prints.')),
  files: z.optional(texts).check(z.describe('The files that it writes: texts by their paths.')),
  secrets: z
    .optional(z.record(name, texts))
    .check(z.describe('The Secrets that it makes beside its Pod, with the rights of its ServiceAccount.')),
  configMaps: z.optional(z.record(name, texts)).check(z.describe('The same for ConfigMaps.')),
  answers: z
    .optional(z.record(z.string().check(z.regex(/^\d{1,5}$/, 'is not a port')), prose))
    .check(z.describe('Its answers to HTTP requests, by their ports. Absent: a page on every port.')),
  memory: z
    .optional(name)
    .check(
      z.describe(
        'Its use of memory over time, such as "60Mi,200Mi@20s". If nothing else is said, it runs its usual program.',
      ),
    ),
  lingers: z
    .optional(duration)
    .check(
      z.describe(
        'The time for which it goes on serving after SIGTERM. If nothing else is said, it runs its usual program.',
      ),
    ),
  webhooks: z
    .optional(
      z.record(
        name,
        z.strictObject({ denies: z.optional(prose), patch: z.optional(list(z.record(name, z.unknown()))) }),
      ),
    )
    .check(z.describe('What it says as an admission webhook, by paths: why it denies, or a JSON patch.')),
})
export const imageOverrides = z
  .record(name, z.union([imageOverride, list(imageOverride)]))
  .check(
    z.describe(
      'What images do that nobody here knows, by their names. `*` at the end of a name stands for any text. With a list, the first entry whose command fits counts.',
    ),
  )

// The format of a session in a share link, a history file or the browser's storage.

import * as z from 'zod/mini'
import { isJsonObject, omitProperty } from '../../simulator/json.ts'
import { boundedString, filesSchema, intInRange } from '../input/basic-schemas.ts'
import { externalRequest } from '../input/external-request.ts'
import { forwardedRequest } from '../input/forwarded-request.ts'
import { CONTROL_PLANE_SIZES, ETCD_SIZES, LIMITS } from '../input/limits.ts'
import { machineOptions, nodeCpus } from '../input/machine-options.ts'
import { networkModes } from '../input/network-modes.ts'
import { programResponse } from '../input/program-response.ts'
import { requestStreamSpec } from '../input/request-stream-spec.ts'
import type { Fields, RecordFormat } from '../shared/records/record-format.ts'
import { migrateFields } from '../shared/records/record-format.ts'
import type { SharedSession } from './write-link.ts'
import { LINK_VERSION } from './write-link.ts'

/** The commands that a user can issue from the page's buttons and terminal. */
export const userCommand = z.discriminatedUnion('do', [
  z.strictObject({
    do: z.literal('kubectl'),
    line: boundedString(LIMITS.line),
    files: filesSchema,
    typed: z.optional(z.literal(true)),
  }),
  z.strictObject({
    do: z.literal('fault'),
    spec: z.looseObject({ fault: z.string(), target: z.string(), for: z.optional(z.string()) }),
    as: z.nullable(z.string()),
  }),
  z.strictObject({ do: z.literal('heal'), id: z.string() }),
  z.strictObject({ do: z.literal('add-node'), isOld: z.optional(z.boolean()) }),
  z.strictObject({ do: z.literal('send-requests'), ...requestStreamSpec.shape }),
  z.strictObject({ do: z.literal('stop-requests'), service: requestStreamSpec.shape.service }),
])

export const stampedCommand = z.strictObject({
  at: intInRange(0, LIMITS.historyMicros),
  // The number of simulator deliveries before the command, which orders it among events with the same
  // timestamp.
  delivered: z.int().check(z.minimum(0)),
  scripted: z.boolean(),
  command: z.discriminatedUnion('do', [
    userCommand,
    z.strictObject({
      do: z.literal('script'),
      name: boundedString(LIMITS.name),
      text: boundedString(LIMITS.link),
      files: z
        .array(
          z.strictObject({
            path: boundedString(LIMITS.name),
            text: boundedString(LIMITS.link),
            mode: boundedString(32),
          }),
        )
        .check(z.maxLength(LIMITS.files)),
    }),
    z.strictObject({ do: z.literal('request'), ...externalRequest.shape }),
    z.strictObject({ do: z.literal('forward'), ...forwardedRequest.shape }),
    z.strictObject({
      do: z.literal('pass-input'),
      request: z.int(),
      stdin: z.nullable(boundedString(LIMITS.body)),
    }),
    z.strictObject({ do: z.literal('hang-up'), request: z.int() }),
    z.strictObject({ do: z.literal('reach-programs') }),
    z.strictObject({ do: z.literal('answer-call'), ...programResponse.shape }),
    z.strictObject({ do: z.literal('set-network'), modes: networkModes }),
    z.strictObject({
      do: z.literal('probe-services'),
      services: z.array(requestStreamSpec.shape.service).check(z.maxLength(LIMITS.services)),
    }),
    z.strictObject({ do: z.literal('chapter'), chapter: z.string() }),
    z.strictObject({ do: z.literal('waited') }),
  ]),
})

const sharedSession = z.strictObject({
  digest: z.optional(boundedString(64)),
  scenario: z.string(),
  seed: intInRange(0, 4294967295),
  nodes: z.optional(intInRange(1, LIMITS.nodes)),
  etcd: z.optional(z.literal(ETCD_SIZES)),
  masters: z.optional(z.literal(CONTROL_PLANE_SIZES)),
  machines: z.optional(machineOptions),
  nodeCpus,
  cursor: intInRange(0, LIMITS.historyMicros),
  commands: z.array(stampedCommand).check(z.maxLength(LIMITS.historyCommands)),
  lesson: z.optional(
    z.strictObject({
      // The one-based number of the lesson step. See `LessonPosition` for the other fields.
      beat: z.int().check(z.minimum(1)),
      over: z.boolean(),
      away: z.boolean(),
      left: z.nullable(intInRange(0, LIMITS.historyMicros)),
      challenge: z.nullable(boundedString(64)),
      handsOn: z.optional(z.literal(true)),
    }),
  ),
  file: z.optional(boundedString(LIMITS.file)),
  startTime: z.optional(boundedString(64)),
  images: z.optional(boundedString(LIMITS.file)),
  walkthrough: z.optional(
    z.strictObject({
      at: intInRange(0, LIMITS.linkMicros),
      showsCreation: z.boolean(),
      showsEveryMessage: z.optional(z.boolean()),
      nodeStep: z.optional(boundedString(LIMITS.name)),
      command: z.optional(
        z.strictObject({
          seq: z.int(),
          step: z.nullable(boundedString(LIMITS.name)),
          pod: z.nullable(boundedString(LIMITS.name)),
        }),
      ),
    }),
  ),
} satisfies Record<keyof SharedSession, z.ZodMiniType>)

/** Drops the build number that preceded the digest, and a walkthrough's list of unfolded rows. */
function dropUnusedFields({ build: _build, ...link }: Fields): Fields {
  const { walkthrough } = link
  if (!isJsonObject(walkthrough) || !isJsonObject(walkthrough.command)) return link
  return { ...link, walkthrough: { ...walkthrough, command: omitProperty(walkthrough.command, 'openRows') } }
}

export const linkFormat: RecordFormat<SharedSession> = {
  version: LINK_VERSION,
  schema: sharedSession as z.ZodMiniType<SharedSession>,
  migrations: { 1: migrateFields(dropUnusedFields) },
}

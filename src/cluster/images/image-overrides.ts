// Overrides define the behavior of images that Vitrine does not model. They come from the user's
// `images.yaml`. There are also built-in overrides for well-known controllers that create Secrets which other
// Pods need. An override creates objects using its Pod's ServiceAccount.

import { encodeBase64 } from '../../linux/encodings/base64.ts'
import { catchFileError, mkdirAll, parentOf } from '../../linux/files/files.ts'
import { tryReadFile, tryWriteFile } from '../../linux/shell/file-steps.ts'
import type { LongProgram } from '../../linux/shell/program.ts'
import { listen, request, sleep, step, waitForShutdown } from '../../linux/shell/system.ts'
import { ANY_PORT } from '../../linux/sockets/bind-address.ts'
import { asJson } from '../../simulator/json.ts'
import { micros } from '../../simulator/micros.ts'
import type { Task } from '../../simulator/task.ts'
import { parseDuration } from '../api/formats/duration.ts'
import type { Container, Labels } from '../api/objects.ts'
import { SERVICE_ACCOUNT_PATH } from '../api/service-account.ts'
import { parseImage } from './image-reference.ts'

export interface ImageOverride {
  /** Restricts the override to containers whose command line contains this text. */
  readonly command?: string | undefined
  /** If true, the image does not exist in its registry. */
  readonly missing?: boolean | undefined
  /** If false, the readiness probe fails. This field alone does not replace the image's default program. */
  readonly ready?: boolean | undefined
  /** The time until the container becomes ready or exits, such as `3s`. */
  readonly after?: string | undefined
  /** The exit code. If absent, the container serves until it is stopped. */
  readonly exits?: number | undefined
  readonly log?: string | undefined
  /** The contents of files to write, keyed by path. */
  readonly files?: Labels | undefined
  /** The data of Secrets to create in the Pod's namespace, keyed by name. `configMaps` works the same way. */
  readonly secrets?: Readonly<Record<string, Labels>> | undefined
  readonly configMaps?: Readonly<Record<string, Labels>> | undefined
  /** HTTP response bodies, keyed by port. If absent, the container responds on every port. */
  readonly answers?: Labels | undefined
  /**
   * Memory usage over time, such as `60Mi,200Mi@20s`. This field alone does not replace the image's default
   * program.
   */
  readonly memory?: string | undefined
  /**
   * How long the container keeps serving after SIGTERM, such as `2s`. This field alone does not replace the
   * image's default program.
   */
  readonly lingers?: string | undefined
  /** Admission webhook responses, keyed by path. Other paths allow requests unchanged. */
  readonly webhooks?: Readonly<Record<string, OverrideVerdict>> | undefined
}

interface OverrideVerdict {
  /** If set, every request is denied with this message. */
  readonly denies?: string | undefined
  /** The operations of a JSON patch. */
  readonly patch?: readonly unknown[] | undefined
}

function buildAdmissionResponse({ denies: denialMessage, patch }: OverrideVerdict): object {
  if (denialMessage !== undefined) return { allowed: false, status: { code: 403, message: denialMessage } }
  if (patch === undefined) return { allowed: true }
  return { allowed: true, patchType: 'JSONPatch', patch: encodeBase64(JSON.stringify(patch)) }
}

/** Keyed by image name. A name without a tag matches all tags, and a trailing `*` matches any suffix. */
export type ImageOverrides = Readonly<Record<string, ImageOverride | readonly ImageOverride[]>>

/** A placeholder certificate whose body is "simulated" in base64. */
const PEM = '-----BEGIN CERTIFICATE-----\nc2ltdWxhdGVk\n-----END CERTIFICATE-----\n'

const TLS_SECRET_DATA = { 'ca.crt': PEM, 'tls.crt': PEM, 'tls.key': PEM }

const BUILT_IN_OVERRIDES: ImageOverrides = {
  'quay.io/argoproj/argocd': {
    command: 'redis-initial-password',
    after: '1s',
    exits: 0,
    secrets: { 'argocd-redis': { auth: 'simulated' } },
  },
  'ghcr.io/kedacore/keda': {
    after: '1s',
    secrets: { 'kedaorg-certs': { 'ca.key': PEM, ...TLS_SECRET_DATA } },
  },
  'ghcr.io/projectcontour/contour': {
    command: 'certgen',
    after: '1s',
    exits: 0,
    secrets: { contourcert: TLS_SECRET_DATA, envoycert: TLS_SECRET_DATA },
  },
  'quay.io/metallb/controller': { after: '1s', secrets: { memberlist: { secretkey: 'simulated' } } },
}

/**
 * Returns the first matching override, preferring the user's over the built-in ones, or undefined if none
 * matches.
 */
export function findImageOverride(
  userOverrides: ImageOverrides | undefined,
  { image = '', command = [], args = [] }: Pick<Container, 'image' | 'command' | 'args'>,
): ImageOverride | undefined {
  const commandLine = [...command, ...args].join(' ')
  for (const images of [userOverrides ?? {}, BUILT_IN_OVERRIDES])
    for (const name in images) {
      if (!matchesImage(name, image)) continue
      const overrides = [images[name] ?? []].flat()
      const match = overrides.find((override) => commandLine.includes(override.command ?? ''))
      if (match !== undefined) return match
    }
  return undefined
}

function matchesImage(name: string, image: string): boolean {
  const reference = parseImage(image)
  const fullRepository = `${reference.registry}/${reference.repository}`
  if (name.endsWith('*'))
    return image.startsWith(name.slice(0, -1)) || fullRepository.startsWith(name.slice(0, -1))
  const { registry, repository, tag } = parseImage(name)
  const hasTag = name.slice(name.lastIndexOf('/') + 1).includes(':')
  return fullRepository === `${registry}/${repository}` && (!hasTag || tag === reference.tag)
}

/** The environment variable that passes the override to `overrideProgram`, as JSON. */
export const OVERRIDE_ENV_VAR = 'VITRINE_IMAGE'
/** The command name under which containers run `overrideProgram`. */
export const OVERRIDE_PROGRAM = 'told-image'

export const overrideProgram: LongProgram = function* ({ environment, streams }): Task<number> {
  const override = JSON.parse(environment.get(OVERRIDE_ENV_VAR) ?? '{}') as ImageOverride
  const {
    after = '0s',
    exits: exitCode,
    log = '',
    files = {},
    secrets = {},
    configMaps = {},
    answers: responsesByPort,
    webhooks,
  } = override
  if (log !== '') yield* streams.stdout.write(`${log.replace(/\n$/, '')}\n`)
  yield* sleep(micros(parseDuration(after) ?? 0))
  const objects = [
    ...Object.entries(secrets).map(([name, stringData]) => ({ kind: 'Secret', name, stringData })),
    ...Object.entries(configMaps).map(([name, data]) => ({ kind: 'ConfigMap', name, data })),
  ]
  const errors: string[] = []
  for (const { kind, name, ...content } of objects)
    errors.push(yield* createObject({ apiVersion: 'v1', kind, metadata: { name }, ...content }))
  for (const [path, text] of Object.entries(files)) {
    yield* step((system) => catchFileError(() => mkdirAll(system.files, parentOf(path))))
    const error = yield* tryWriteFile(path, text)
    if (error !== '') errors.push(`${path}: ${error}`)
  }
  const error = errors.find((text) => text !== '')
  if (error !== undefined) {
    yield* streams.stderr.write(`${error}\n`)
    return 1
  }
  if (exitCode !== undefined) return exitCode
  if (webhooks !== undefined) {
    const responses = Object.entries(webhooks).map(([path, verdict]) => [
      path,
      buildAdmissionResponse(verdict),
    ])
    yield* listen(ANY_PORT, { kind: 'reviews', responses: Object.fromEntries(responses) })
  } else if (responsesByPort === undefined) yield* listen(ANY_PORT)
  for (const [port, text] of Object.entries(responsesByPort ?? {}))
    yield* listen(Number(port), { kind: 'text', text })
  yield* waitForShutdown()
  return 0
}

const CONFLICT = 409

interface ObjectManifest {
  readonly apiVersion: 'v1'
  readonly kind: string
  readonly metadata: { readonly name: string; readonly namespace?: string }
  readonly data?: Readonly<Record<string, string>>
}

/**
 * Creates a Secret or ConfigMap using the Pod's ServiceAccount. The namespace defaults to the Pod's. Returns
 * an error message, or an empty string if the object was created or already exists.
 */
export function* createObject(object: ObjectManifest): Task<string> {
  const [token, namespaceFile] = [
    yield* tryReadFile(`${SERVICE_ACCOUNT_PATH}/token`),
    yield* tryReadFile(`${SERVICE_ACCOUNT_PATH}/namespace`),
  ]
  const { kind, metadata } = object
  const namespace = metadata.namespace ?? ('text' in namespaceFile ? namespaceFile.text : 'default')
  const response = yield* request({
    host: 'kubernetes.default.svc',
    port: 443,
    protocol: 'http',
    method: 'POST',
    timeoutSeconds: 30,
    path: `/api/v1/namespaces/${namespace}/${kind.toLowerCase()}s`,
    headers: {
      'content-type': 'application/json',
      authorization: `Bearer ${'text' in token ? token.text : ''}`,
    },
    body: JSON.stringify(asJson(object)),
  })
  if (response.kind === 'answered' && (response.status < 300 || response.status === CONFLICT)) return ''
  const reason = response.kind === 'answered' ? response.body.trim() : response.kind
  return `error creating ${kind.toLowerCase()}: ${reason}`
}

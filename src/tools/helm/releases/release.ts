// Stores releases (installed charts) and their history. As in Helm, each revision is a Secret of type
// `helm.sh/release.v1`, so other tools can find it and the real `helm` can manage it through `vitrine serve`.

import { resourcePath } from '../../../cluster/api/resources.ts'
import type { ApiResult } from '../../../cluster/client/index.ts'
import { api } from '../../../cluster/client/index.ts'
import { decodeBase64, encodeBase64, encodeBytes } from '../../../linux/encodings/base64.ts'
import { textToBytes } from '../../../linux/encodings/byte-text.ts'
import { formatMicroTime, parseTime, VIRTUAL_EPOCH_SECONDS } from '../../../linux/encodings/time.ts'
import { gzipText } from '../../../linux/shell/programs/text/gzip.ts'
import type { JsonObject } from '../../../simulator/json.ts'
import type { Task } from '../../../simulator/task.ts'
import type { GoMap } from '../../go-template/value.ts'
import { goValueToJson } from '../../go-template/value.ts'
import { createObject, sendWriteRequest } from '../../kubectl/objects.ts'
import { findType } from '../../kubectl/resource-types.ts'
import { now } from '../../shared/effects.ts'
import { asJsonObject, getArray, getMap, getNumber, getString } from '../../shared/fields.ts'
import type { Chart, ChartFile } from '../chart/chart.ts'
import type { Hook } from '../chart/manifests.ts'
import { HelmError } from '../errors.ts'
import { decodeReleaseSecret } from './release-secret.ts'

export type ReleaseStatus =
  | ('deployed' | 'failed' | 'superseded' | 'uninstalled' | 'uninstalling' | 'unknown')
  | ('pending-install' | 'pending-rollback' | 'pending-upgrade')

export interface ReleaseHook extends Hook {
  /** In virtual microseconds, or null if the hook has not run. */
  readonly startedAt: number | null
  readonly completedAt: number | null
  readonly phase: string
}

export interface Release {
  readonly name: string
  readonly namespace: string
  /** The revision number, starting at 1. */
  readonly version: number
  readonly status: ReleaseStatus
  readonly description: string
  /** In virtual microseconds, like all timestamps of a release. */
  readonly firstDeployed: number
  readonly lastDeployed: number
  readonly notes: string
  /** The contents of the chart's `Chart.yaml`. */
  readonly metadata: JsonObject
  /** The chart's default values. */
  readonly chartValues: GoMap
  readonly templates: readonly ChartFile[]
  /** The user-supplied values. */
  readonly config: GoMap
  readonly manifest: string
  readonly hooks: readonly ReleaseHook[]
}

export const NOT_FOUND = 'release: not found'

const formatOptionalTime = (at: number | null): string => (at === null ? '' : formatMicroTime(at))
const parseOptionalTime = (value: string): number | null => (value === '' ? null : (parseTime(value) ?? null))

/** Converts a release to Helm's JSON format, as printed by `-o json`. */
export function releaseToJson(release: Release): JsonObject {
  const { name, namespace, version, status, description, notes, config, manifest, hooks } = release
  return {
    name,
    info: {
      first_deployed: formatOptionalTime(release.firstDeployed),
      last_deployed: formatOptionalTime(release.lastDeployed),
      deleted: '',
      description,
      status,
      ...(notes === '' ? {} : { notes }),
    },
    ...(Object.keys(config).length === 0 ? {} : { config: goValueToJson(config) }),
    manifest,
    ...(hooks.length === 0 ? {} : { hooks: hooks.map(hookToJson) }),
    version,
    namespace,
  }
}

const hookToJson = (hook: ReleaseHook): JsonObject => ({
  name: hook.name,
  kind: hook.kind,
  path: hook.path,
  manifest: hook.text,
  events: hook.events,
  last_run: {
    started_at: formatOptionalTime(hook.startedAt),
    completed_at: formatOptionalTime(hook.completedAt),
    phase: hook.phase,
  },
  ...(hook.weight === 0 ? {} : { weight: hook.weight }),
  ...(hook.deletePolicies.length === 0 ? {} : { delete_policies: hook.deletePolicies }),
})

function encodeRelease(release: Release): string {
  const templates = release.templates.map(({ name, text: content }) => ({
    name,
    data: encodeBase64(content),
  }))
  const chart = {
    metadata: release.metadata,
    lock: null,
    templates,
    values: goValueToJson(release.chartValues),
    schema: null,
    files: [],
  }
  const gzipped = gzipText(JSON.stringify({ ...releaseToJson(release), chart }))
  return encodeBase64(encodeBytes([...textToBytes(gzipped)]))
}

/** Returns undefined if the Secret was modified and no longer contains a valid release. */
function decodeRelease(secret: JsonObject): Release | undefined {
  const release = decodeReleaseSecret(secret)
  if (release === undefined) return undefined
  const info = getMap(release, 'info')
  const time = (field: string): number => parseOptionalTime(getString(info, field)) ?? 0
  return {
    name: getString(release, 'name'),
    namespace: getString(release, 'namespace'),
    version: getNumber(release, 'version'),
    status: getString(info, 'status') as ReleaseStatus,
    description: getString(info, 'description'),
    notes: getString(info, 'notes'),
    firstDeployed: time('first_deployed'),
    lastDeployed: time('last_deployed'),
    metadata: getMap(release, 'chart', 'metadata'),
    chartValues: getMap(release, 'chart', 'values') as GoMap,
    templates: getArray(release, 'chart', 'templates').map((file) => ({
      name: getString(file, 'name'),
      text: decodeBase64(getString(file, 'data')) ?? '',
    })),
    config: getMap(release, 'config') as GoMap,
    manifest: getString(release, 'manifest'),
    hooks: getArray(release, 'hooks').map((hook) => ({
      name: getString(hook, 'name'),
      kind: getString(hook, 'kind'),
      path: getString(hook, 'path'),
      text: getString(hook, 'manifest'),
      events: getArray(hook, 'events').map(String),
      weight: getNumber(hook, 'weight'),
      deletePolicies: getArray(hook, 'delete_policies').map(String),
      startedAt: parseOptionalTime(getString(hook, 'last_run', 'started_at')),
      completedAt: parseOptionalTime(getString(hook, 'last_run', 'completed_at')),
      phase: getString(hook, 'last_run', 'phase'),
    })),
  }
}

const secretName = ({ name, version }: Pick<Release, 'name' | 'version'>): string =>
  `sh.helm.release.v1.${name}.v${version}`

function* buildReleaseSecret(release: Release, label: 'createdAt' | 'modifiedAt'): Task<JsonObject> {
  const { name, namespace, status, version } = release
  const seconds = String(Math.floor((yield* now()) / 1_000_000) + VIRTUAL_EPOCH_SECONDS)
  return {
    apiVersion: 'v1',
    kind: 'Secret',
    type: 'helm.sh/release.v1',
    data: { release: encodeRelease(release) },
    metadata: {
      name: secretName(release),
      namespace,
      labels: { [label]: seconds, name, owner: 'helm', status, version: String(version) },
    },
  }
}

const throwIfFailed = (result: ApiResult<unknown>, errorPrefix: string): void => {
  if (!result.ok) throw new HelmError(`${errorPrefix}: ${result.status.message ?? 'unknown'}`)
}

/** @throws {HelmError} if the apiserver rejects the Secret */
export function* createRelease(release: Release): Task<void> {
  const type = yield* findType('secrets')
  const target = { type, namespace: release.namespace, name: secretName(release) }
  const query = { fieldManager: 'helm' }
  throwIfFailed(
    yield* createObject(target, yield* buildReleaseSecret(release, 'createdAt'), query),
    'create: failed to create',
  )
}

/** @throws {HelmError} if the apiserver rejects the update */
export function* updateRelease(release: Release): Task<void> {
  const type = yield* findType('secrets')
  const path = resourcePath(type, release.namespace, secretName(release))
  throwIfFailed(
    yield* sendWriteRequest('PUT', path, yield* buildReleaseSecret(release, 'modifiedAt'), {
      fieldManager: 'helm',
    }),
    'update: failed to update',
  )
}

/** Like `updateRelease`, but ignores a failure, which Helm only writes to its debug log. */
export function* recordRelease(release: Release): Task<void> {
  try {
    yield* updateRelease(release)
  } catch (error) {
    if (!(error instanceof HelmError)) throw error
  }
}

export function* deleteRelease(release: Release): Task<void> {
  const type = yield* findType('secrets')
  throwIfFailed(yield* api.delete(type, release.namespace, secretName(release), {}), 'delete')
}

/**
 * Lists all revisions of a release, oldest first. An empty name selects all releases.
 * @param namespace The namespace, or null for all namespaces.
 */
export function* listStoredReleases(namespace: string | null, name = ''): Task<readonly Release[]> {
  const type = yield* findType('secrets')
  const labelSelector = name === '' ? 'owner=helm' : `name=${name},owner=helm`
  const result = yield* api.list(type, namespace, { labelSelector })
  if (!result.ok)
    throw new HelmError(
      unreachableMessage(result.status.code) ??
        `query: failed to query with labels: ${result.status.message ?? ''}`,
    )
  return result.object.items
    .flatMap((secret) => decodeRelease(asJsonObject(secret)) ?? [])
    .sort((a, b) => a.version - b.version)
}

/** The status code is 0 if the request never reached the apiserver. */
const unreachableMessage = (code: number | undefined): string | undefined =>
  code === 0 ? 'Kubernetes cluster unreachable: the connection to the server was refused' : undefined

/**
 * Returns a revision of a release, or the latest revision if `version` is 0.
 * @throws {HelmError} if it does not exist
 */
export function* getRelease(namespace: string, name: string, version = 0): Task<Release> {
  const history = yield* listStoredReleases(namespace, name)
  const release = version === 0 ? history.at(-1) : history.find((revision) => revision.version === version)
  if (release === undefined) throw new HelmError(NOT_FOUND)
  return release
}

export const chartLabel = ({ metadata }: Pick<Release, 'metadata'>): string =>
  `${getString(metadata, 'name')}-${getString(metadata, 'version')}`

export const toStoredChart = (chart: Chart): Pick<Release, 'metadata' | 'chartValues' | 'templates'> => ({
  metadata: chart.metadata,
  chartValues: chart.values,
  templates: chart.templates,
})

// Sends test cases to an apiserver with strict field validation. They are dry runs, so one case cannot affect
// the next.

import { setTimeout as sleep } from 'node:timers/promises'
import { VITRINE_WARNING_PREFIX } from '../../../cluster/api/ignored-fields.ts'
import type { Json, JsonObject } from '../../../simulator/json.ts'
import { asJson, isJsonArray, isJsonObject } from '../../../simulator/json.ts'
import type { ApiClientResponse, RequestOptions } from '../api-client.ts'
import type { ManifestCase } from './cases.ts'
import type { Manifest } from './corpus.ts'

export interface Server {
  request(method: 'GET' | 'POST' | 'PUT', path: string, options?: RequestOptions): Promise<ApiClientResponse>
}

export interface Outcome {
  readonly status: number
  /** The fields named in a rejection, sorted and deduplicated. */
  readonly fields: readonly string[]
  readonly warnings: readonly string[]
  /** The object as it would be stored, or the error response. */
  readonly body: JsonObject
}

export const isAccepted = ({ status }: Pick<Outcome, 'status'>): boolean => status < 300

interface Resource {
  readonly name: string
  readonly kind: string
  readonly namespaced: boolean
}

const DRY_RUN_QUERY = '?dryRun=All&fieldValidation=Strict'
const NAMESPACE = 'shop'
const MAX_DISCOVERY_ATTEMPTS = 100
const DISCOVERY_RETRY_MILLIS = 100
const MAX_CONFLICT_RETRIES = 3

/** Merges the manifest's values into the stored object, as a user who edits the object would. */
function overlayManifest(stored: Json | undefined, manifest: Json): Json {
  if (isJsonArray(stored) && isJsonArray(manifest))
    return [...manifest.map((item, i) => overlayManifest(stored[i], item)), ...stored.slice(manifest.length)]
  if (!isJsonObject(stored) || !isJsonObject(manifest)) return manifest
  const members = Object.entries(manifest).map(([key, value]) => [key, overlayManifest(stored[key], value)])
  return { ...stored, ...Object.fromEntries(members) }
}

function parseOutcome({ status, body, warnings }: ApiClientResponse): Outcome {
  const { details } = body as { readonly details?: { readonly causes?: readonly { field?: string }[] } }
  const fields = [...new Set(details?.causes?.map(({ field = '' }) => field))].sort()
  // A single header can contain several warnings.
  const texts = warnings
    .flatMap((header) => header.match(/"(?:[^"\\]|\\.)*"/g) ?? [])
    .map((text) => text.slice(1, -1).replace(/\\(.)/g, '$1'))
    .filter((text) => !text.startsWith(VITRINE_WARNING_PREFIX))
  return { status, fields, warnings: texts.sort(), body: isJsonObject(body) ? body : {} }
}

export class CaseRunner {
  private readonly server: Server
  private readonly collectionPaths = new Map<Manifest, string>()
  private readonly storedObjects = new Map<Manifest, Json>()

  constructor(server: Server) {
    this.server = server
  }

  /** Creates the unmutated objects, namespaces first. Throws if the server rejects any of them. */
  async store(manifests: readonly Manifest[]): Promise<void> {
    const rank = ({ kind }: Manifest): number => (kind === 'Namespace' ? 0 : 1)
    for (const manifest of manifests.toSorted((a, b) => rank(a) - rank(b))) {
      const path = `${await this.resolveCollectionPath(manifest)}?fieldValidation=Strict`
      const { status, body } = await this.server.request('POST', path, { body: manifest })
      if (status >= 300) throw new Error(`POST ${path}: ${status} ${JSON.stringify(body)}`)
      this.storedObjects.set(manifest, body as Json)
    }
  }

  /**
   * Runs one case. The first update case for a manifest stores the object, so all create cases must run
   * before it.
   */
  async run({ verb, manifest, mutation }: ManifestCase): Promise<Outcome> {
    const collection = await this.resolveCollectionPath(manifest)
    const send = async (method: 'POST' | 'PUT', path: string, validObject: Json) =>
      parseOutcome(
        await this.server.request(method, path + DRY_RUN_QUERY, { body: mutation.apply(validObject) }),
      )
    if (verb === 'create') return send('POST', collection, asJson(manifest))
    if (!this.storedObjects.has(manifest)) await this.store([manifest])
    const path = `${collection}/${manifest.metadata?.name}`
    const update = () =>
      send('PUT', path, overlayManifest(this.storedObjects.get(manifest), asJson(manifest)))
    let outcome = await update()
    // Controllers inside the real apiserver update the status of some new objects a few times, which causes
    // conflicts.
    for (let attempt = 0; outcome.status === 409 && attempt < MAX_CONFLICT_RETRIES; attempt++) {
      this.storedObjects.set(manifest, (await this.server.request('GET', path)).body as Json)
      outcome = await update()
    }
    return outcome
  }

  private async resolveCollectionPath(manifest: Manifest): Promise<string> {
    const cachedPath = this.collectionPaths.get(manifest)
    if (cachedPath !== undefined) return cachedPath
    const { apiVersion, kind, metadata: { namespace = NAMESPACE } = {} } = manifest
    const group = `/${apiVersion === 'v1' ? 'api' : 'apis'}/${apiVersion}`
    // The real apiserver starts serving a custom resource shortly after its CRD is created, so retry
    // discovery.
    for (let attempt = 0; attempt < MAX_DISCOVERY_ATTEMPTS; attempt++, await sleep(DISCOVERY_RETRY_MILLIS)) {
      const { resources } = (await this.server.request('GET', group)).body as {
        resources?: readonly Resource[]
      }
      const resource = resources?.find(
        (candidate) => candidate.kind === kind && !candidate.name.includes('/'),
      )
      if (resource === undefined) continue
      const collection = `${group}${resource.namespaced ? `/namespaces/${namespace}` : ''}/${resource.name}`
      this.collectionPaths.set(manifest, collection)
      return collection
    }
    throw new Error(`${kind} of ${apiVersion} is not served`)
  }
}

/** Sorts create cases before update cases, as `CaseRunner` requires. */
export const sortCreatesFirst = (cases: readonly ManifestCase[]): readonly ManifestCase[] =>
  cases.toSorted((a, b) => Number(a.verb === 'update') - Number(b.verb === 'update'))

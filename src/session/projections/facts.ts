// Flattens an event into string key-value pairs called facts. Scenario patterns match against them, and event
// rows and search are built from them. Knowledge of message shapes and API path parsing belongs in this file.
import type { HttpRequest } from '../../cluster/api/http.ts'
import type { ApiMessage, StreamMessage } from '../../cluster/api/messages.ts'
import { STORAGE_PATHS } from '../../cluster/api/storage-paths.ts'
import type { DnsResponseMessage, TrafficResponse } from '../../cluster/network/traffic.ts'
import type { Delivery, Message } from '../../simulator/process.ts'
import type { RecordedEvent, TraceEvent } from '../../simulator/trace.ts'
import { isMessage } from '../../simulator/trace.ts'
import { objectFacts } from './object-facts.ts'
import { describeFact } from './phrases/index.ts'
import { traversalFacts, traversalOf } from './traversal-facts.ts'

export type Facts = Readonly<Record<string, string>>

/** Returns the component name in a process ID: `kubelet` for `node-1/kubelet`, and `etcd` for `etcd-2`. */
export function processKind(id: string): string {
  const slash = id.lastIndexOf('/')
  return slash >= 0 ? id.slice(slash + 1) : id.replace(/-\d+$/, '')
}

export interface ApiPath {
  readonly resource: string
  readonly namespace: string
  readonly name: string
  readonly subresource: string
}

/** Splits a path such as `/apis/apps/v1/namespaces/default/replicasets/web/status`. Absent parts are empty. */
export function parseApiPath(path: string): ApiPath {
  // Only paths under `/api` and `/apis` identify a resource. `/openapi/v3/apis/apps/v1`, for example, does
  // not.
  const parts = /^\/apis?\//.test(path) ? path.split('/').filter((part) => part !== '') : []
  // Skip `api/VERSION` or `apis/GROUP/VERSION`.
  let rest = parts.slice(parts[0] === 'api' ? 2 : 3)
  let namespace = ''
  const isNamespaceSubresource = rest[2] === 'status' || rest[2] === 'finalize'
  if (rest[0] === 'namespaces' && rest.length > 2 && !isNamespaceSubresource) {
    namespace = rest[1] ?? ''
    rest = rest.slice(2)
  }
  const [resource = '', name = '', subresource = ''] = rest
  return { resource, namespace, name, subresource }
}

const joinNamespacedName = (namespace: string, name: string): string =>
  namespace === '' ? name : `${namespace}/${name}`

interface UnvalidatedObject {
  readonly kind?: string
  /** A client can send anything here, because the facts are taken before the apiserver validates the object. */
  readonly metadata?: {
    readonly name?: unknown
    readonly namespace?: unknown
    readonly generateName?: unknown
  }
}

const stringOrEmpty = (value: unknown): string => (typeof value === 'string' ? value : '')

const objectName = (object: unknown): string => {
  const meta = (object as UnvalidatedObject | null | undefined)?.metadata
  const namePrefix = stringOrEmpty(meta?.generateName)
  return joinNamespacedName(
    stringOrEmpty(meta?.namespace),
    stringOrEmpty(meta?.name) || (namePrefix && `${namePrefix}*`),
  )
}

/** Splits an etcd key: `/registry/pods/default/web` becomes `pods` and `default/web`. */
export function parseRegistryKey(key: string): { readonly resource: string; readonly object: string } {
  const parts = key.split('/').slice(2)
  // Nodes were once called minions, and their etcd keys still use that name.
  if (parts[0] === 'minions') return { resource: 'nodes', object: parts.slice(1).join('/') }
  if (parts[0] === 'services') {
    return { resource: parts[1] === 'specs' ? 'services' : 'endpoints', object: parts.slice(2).join('/') }
  }
  // Qualify a custom resource with its group, because names can collide. Knative, for example, also defines
  // Services.
  if (parts.length > 1 && parts[0]?.includes('.'))
    return { resource: `${parts[1] ?? ''}.${parts[0]}`, object: parts.slice(2).join('/') }
  return { resource: parts[0] ?? '', object: parts.slice(1).join('/') }
}

/**
 * Converts an object key such as `pods/default/web` to an etcd key. This is the inverse of
 * `parseRegistryKey`.
 */
export function toRegistryKey(objectKey: string): string {
  const slash = objectKey.indexOf('/')
  const resource = objectKey.slice(0, slash)
  const dot = resource.indexOf('.')
  if (dot >= 0)
    return `/registry/${resource.slice(dot + 1)}/${resource.slice(0, dot)}${objectKey.slice(slash)}`
  return `/registry/${STORAGE_PATHS[resource] ?? resource}${objectKey.slice(slash)}`
}

/** @param requestOf finds the request that a response belongs to */
export function extractFacts(event: TraceEvent, requestOf: (event: Delivery) => Delivery | undefined): Facts {
  return isMessage(event) ? messageFacts(event, requestOf) : recordedFacts(event)
}

function messageFacts(event: Delivery, requestOf: (event: Delivery) => Delivery | undefined): Facts {
  const base = {
    type: event.type,
    process: event.from,
    from: event.from,
    to: event.to,
    fromKind: processKind(event.from),
    toKind: processKind(event.to),
  }
  switch (event.type) {
    case 'request':
      return { ...base, ...requestFacts((event.message as ApiMessage & { type: 'request' }).request) }
    case 'response':
      return { ...base, ...responseFacts(event, requestOf(event)) }
    case 'watch': {
      const change = (event.message as ApiMessage & { type: 'watch' }).event
      const request = requestOf(event)
      const resource = request === undefined ? '' : (requestFacts(httpRequestOf(request)).resource ?? '')
      const kind = (change.object as UnvalidatedObject).kind ?? ''
      return { ...base, event: change.type, resource, kind, object: objectName(change.object) }
    }
    case 'cri':
    case 'cri-result':
    case 'cni':
    case 'cni-result':
      return { ...base, ...runtimeFacts(event, event.type.endsWith('-result') ? requestOf(event) : event) }
    case 'etcd-request': {
      const facts: Facts = { ...base, ...scalarFacts(event.message) }
      // In a real cluster, an optimistic put is a transaction, so pattern authors expect `txn`.
      return facts.op === 'optimistic-put' ? { ...facts, op: 'txn' } : facts
    }
    case 'etcd-response': {
      const { result } = event.message as Message & { readonly result?: { readonly op: string } | null }
      return { ...base, ...scalarFacts(event.message), op: result?.op ?? '' }
    }
    case 'stream':
      return { ...base, ...streamFacts(event.message as StreamMessage) }
    case 'traffic-answer': {
      const { answer: result, target } = event.message as Message & TrafficResponse
      const status = result.kind === 'answered' ? result.status : ''
      return { ...base, answer: result.kind, status: String(status), pod: target?.pod ?? '' }
    }
    case 'dns-response': {
      const { answer: result } = event.message as Message & DnsResponseMessage
      const address = result.kind === 'records' ? (result.records.at(-1)?.value ?? '') : ''
      return { ...base, answer: result.kind, address }
    }
    default:
      return { ...base, ...scalarFacts(event.message) }
  }
}

interface RuntimeCall {
  readonly method?: string
  readonly command?: string
  readonly pod?: string
  readonly image?: string
  readonly config?: {
    readonly metadata: { readonly name: string; readonly namespace?: string }
    readonly image?: string
  }
  readonly sandboxConfig?: { readonly metadata: { readonly name: string; readonly namespace: string } }
}

/** Extracts the method, Pod, image and result of a CRI or CNI call. */
function runtimeFacts(event: Delivery, request: Delivery | undefined): Facts {
  const { call = {} } = (request?.message ?? {}) as { readonly call?: RuntimeCall }
  const { ok, error } = ((event.message as { readonly result?: unknown }).result ?? {}) as {
    ok?: boolean
    error?: { message: string }
  }
  const pod = (call.sandboxConfig ?? call.config)?.metadata
  const podKey = call.pod ?? (pod?.namespace === undefined ? '' : `${pod.namespace}/${pod.name}`)
  const image = call.image ?? call.config?.image
  return {
    call: call.method ?? call.command ?? '',
    ...(podKey === '' ? {} : { pod: podKey, resource: 'pods', object: podKey }),
    ...(image === undefined ? {} : { image }),
    ...(ok === undefined ? {} : { ok: String(ok) }),
    ...(error === undefined ? {} : { error: error.message }),
  }
}

const httpRequestOf = (event: Delivery): HttpRequest =>
  (event.message as ApiMessage & { type: 'request' }).request

function requestFacts(request: HttpRequest): Facts {
  const path = parseApiPath(request.path)
  const name = path.name === '' ? objectName(request.body) : joinNamespacedName(path.namespace, path.name)
  return {
    method: request.method,
    path: request.path,
    resource: path.resource,
    subresource: path.subresource,
    namespace: path.namespace,
    as: request.headers['impersonate-user'] ?? '',
    object: name.includes('/') || path.namespace === '' ? name : `${path.namespace}/${name}`,
    watch: request.query.watch === 'true' || request.query.watch === '1' ? 'true' : 'false',
    ...(typeof request.query.container === 'string' ? { container: request.query.container } : {}),
  }
}

function responseFacts(event: Delivery, request: Delivery | undefined): Facts {
  const { response } = event.message as ApiMessage & { type: 'response' }
  const inheritedFacts = request === undefined ? {} : requestFacts(httpRequestOf(request))
  const name = objectName(response.body)
  return { ...inheritedFacts, status: String(response.status), ...(name === '' ? {} : { object: name }) }
}

/** Stream text is truncated because it can be megabytes long. */
const MAX_STREAM_TEXT_LENGTH = 60

function streamFacts({ stdin, stdout = '', stderr = '', exitCode }: StreamMessage): Facts {
  const data = stdin ?? (stdout || stderr)
  const [text = ''] = data.slice(0, MAX_STREAM_TEXT_LENGTH).split('\n', 1)
  const outputKind = text === '' ? 'nothing' : 'output'
  return {
    carries: stdin !== undefined ? 'input' : outputKind,
    text,
    ...(exitCode === undefined ? {} : { exitCode: String(exitCode) }),
  }
}

/**
 * Collects the scalar fields of a message and of its nested payload. The payload's `type` is stored as
 * `inner`.
 */
function scalarFacts(message: object): Facts {
  const facts: Record<string, string> = {}
  const addScalarFields = (record: object): void => {
    for (const [field, value] of Object.entries(record)) {
      if (field === 'type' && record === message) continue
      if (typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean')
        facts[field] = String(value)
    }
  }
  addScalarFields(message)
  for (const inner of ['message', 'request', 'packet', 'question']) {
    const value = (message as Record<string, unknown>)[inner]
    if (typeof value === 'object' && value !== null) {
      const { type, ...rest } = value as { type?: unknown }
      addScalarFields(rest)
      if (typeof type === 'string') facts.inner = type
    }
  }
  return facts
}

function recordedFacts(event: RecordedEvent): Facts {
  const base = { type: event.type, process: event.process, processKind: processKind(event.process) }
  if (event.type === 'storage') {
    const { resource, object } = parseRegistryKey(event.key)
    return {
      ...base,
      op: event.op,
      key: event.key,
      resource,
      object,
      revision: String(event.revision),
      fresh: String(event.previous == null),
      ...objectFacts(resource, event.object ?? event.previous),
    }
  }
  if (event.type === 'command')
    return { ...base, to: event.to, command: event.command.type, ...scalarFacts(event.command) }
  const traversal = traversalOf(event)
  if (traversal !== undefined) return { ...base, ...traversalFacts(traversal) }
  const { seq: _seq, at: _at, cause: _cause, ...rest } = event
  const reconcileFacts =
    event.type === 'reconcile' ? { ...scalarFacts(event.fact), summary: describeFact(event.fact).en } : {}
  return { ...reconcileFacts, ...scalarFacts(rest), ...base }
}

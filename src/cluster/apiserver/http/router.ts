// Maps a path and a method to a verb on a resource, or to one of the few paths outside the API groups. Models
// apiserver/pkg/endpoints/request/requestinfo.go.
import type { HttpRequest } from '../../api/http.ts'
import type { ServedKind } from '../served-kinds/served-kinds.ts'
import { buildEtcdKey, findServedResource } from '../served-kinds/served-kinds.ts'

export type Verb = 'get' | 'list' | 'watch' | 'create' | 'update' | 'patch' | 'delete' | 'deletecollection'

/** A route is plain data because it is stored in a task's arguments, so it refers to its kind by ID. */
export interface ResourceRoute {
  readonly verb: Verb
  /** The id of a served kind. */
  readonly kind: string
  /** Empty for all namespaces and for cluster-scoped resources. */
  readonly namespace: string
  /** Empty for a collection. */
  readonly name: string
  /** Empty for the main resource. */
  readonly subresource: string
  /** The object's key in etcd; empty for a collection. */
  readonly etcdKey: string
}

export type Route =
  | { readonly type: 'resource'; readonly route: ResourceRoute; readonly served: ServedKind }
  /** A non-resource path, such as discovery or health. */
  | { readonly type: 'plain'; readonly path: string }
  | { readonly type: 'not-found' }
  | { readonly type: 'method-not-allowed' }

interface Segments {
  readonly group: string
  readonly version: string
  readonly rest: readonly string[]
}

/** Routes a request among the built-in kinds. */
export function routeRequest(request: HttpRequest): Route {
  const segments = parseApiPath(request.path)
  if (segments === undefined) return { type: 'plain', path: trimSlash(request.path) }
  const target = resolveTarget(segments)
  return target === undefined ? { type: 'not-found' } : routeTo(request, target)
}

type KindResolver = (group: string, version: string, resource: string) => ServedKind | undefined

/** Routes a request among dynamically registered kinds, which `find` looks up. */
export function routeWithResolver(request: HttpRequest, find: KindResolver): Route {
  const segments = parseApiPath(request.path)
  const target = segments === undefined ? undefined : resolveTarget(segments, find)
  return target === undefined ? { type: 'not-found' } : routeTo(request, target)
}

function routeTo(request: HttpRequest, target: RouteTarget): Route {
  const verb = verbOf(request, target)
  if (verb === undefined) return { type: 'method-not-allowed' }
  return { type: 'resource', route: buildRoute(verb, target), served: target.served }
}

export function buildRoute(verb: Verb, { served, namespace, name, subresource }: RouteTarget): ResourceRoute {
  const etcdKey = name === '' ? '' : buildEtcdKey(served, namespace, name)
  return { verb, kind: served.id, namespace, name, subresource, etcdKey }
}

function trimSlash(path: string): string {
  return path.length > 1 && path.endsWith('/') ? path.slice(0, -1) : path
}

/** Splits a path into segments, ignoring a trailing slash. `String.split` is three times slower. */
function splitPath(path: string): string[] {
  const parts: string[] = []
  for (let from = path.indexOf('/') + 1; from > 0 && from < path.length; ) {
    const to = path.indexOf('/', from)
    parts.push(to < 0 ? path.slice(from) : path.slice(from, to))
    from = to + 1
  }
  return parts
}

/** Parses a resource path. Returns undefined for non-resource paths, including discovery documents. */
function parseApiPath(path: string): Segments | undefined {
  const parts = splitPath(path)
  const [root, first, second] = parts
  if (root === 'api' && first !== undefined && parts.length > 2)
    return { group: '', version: first, rest: parts.slice(2) }
  if (root === 'apis' && first !== undefined && second !== undefined && parts.length > 3)
    return { group: first, version: second, rest: parts.slice(3) }
  return undefined
}

type RouteTarget = Pick<ResourceRoute, 'namespace' | 'name' | 'subresource'> & {
  readonly served: ServedKind
  /** Set for a deprecated path such as `/api/v1/watch/pods`, which many tutorials still use. */
  readonly isWatchPath?: true
}

function resolveTarget(
  { group, version, rest }: Segments,
  find: KindResolver = findServedResource,
): RouteTarget | undefined {
  const [first = '', second = '', third, ...tail] = rest
  if (first === 'watch' && second !== 'watch') {
    const target = resolveTarget({ group, version, rest: rest.slice(1) }, find)
    return target?.subresource === '' ? { ...target, isWatchPath: true } : undefined
  }
  // `namespaces/x/pods` is a resource in a namespace, but `namespaces/x/status` is part of the Namespace itself.
  if (
    first === 'namespaces' &&
    third !== undefined &&
    !(group === '' && NAMESPACE_SUBRESOURCES.includes(third))
  ) {
    const served = find(group, version, third)
    if (served === undefined || !served.definition.namespaced) return undefined
    const name = tail[0] ?? ''
    const subresource = tail[1] ?? ''
    if (tail.length > 2 && subresource !== 'proxy') return undefined
    return { served, namespace: second, name, subresource }
  }
  // Only proxy paths can be longer, because the segments after `nodes/<name>/proxy` are forwarded to the
  // kubelet.
  if (rest.length > 3 && !(first === 'nodes' && third === 'proxy')) return undefined
  const served = find(group, version, first)
  if (served === undefined) return undefined
  if (served.definition.namespaced && second !== '') return undefined
  return { served, namespace: '', name: second, subresource: third ?? '' }
}

const NAMESPACE_SUBRESOURCES: readonly string[] = ['status', 'finalize']

function verbOf(request: HttpRequest, target: RouteTarget): Verb | undefined {
  if (target.isWatchPath) return request.method === 'GET' ? 'watch' : undefined
  const hasName = target.name !== ''
  const hasSubresource = target.subresource !== ''
  switch (request.method) {
    case 'GET':
    case 'HEAD':
      if (hasName) return 'get'
      return parseBoolParam(request.query.watch) ? 'watch' : 'list'
    case 'POST':
      // POST is allowed on a collection, or on a subresource of a named object.
      return hasName === hasSubresource ? 'create' : undefined
    case 'PUT':
      return hasName ? 'update' : undefined
    case 'PATCH':
      return hasName ? 'patch' : undefined
    case 'DELETE':
      return hasName ? 'delete' : 'deletecollection'
    case 'OPTIONS':
      return undefined
  }
}

/** As in upstream, any value other than `0` or `false` is true. An absent parameter is false. */
export function parseBoolParam(text: string | undefined): boolean {
  return text !== undefined && text !== '0' && text.toLowerCase() !== 'false'
}

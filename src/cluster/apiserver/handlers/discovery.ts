// Serves API discovery (groups, versions and resources) and `/version`. Models
// apiserver/pkg/endpoints/discovery. Aggregated discovery is omitted, because clients work without it.

import type { LazyCode } from '../../../simulator/lazy-code.ts'
import type { HttpRequest, HttpResponse } from '../../api/http.ts'
import { pathNotFound } from '../../api/status.ts'
import { compareVersionPriority } from '../../api/version-priority.ts'
import { REVIEW_KINDS } from '../authorization/review-kinds.ts'
import { respond, respondStatus } from '../http/responses.ts'
import type { GroupVersion } from '../kinds/api-service/definition.ts'
import { ALTERNATE_KINDS, EXTRA_KINDS, KINDS, VIRTUAL_KINDS } from '../kinds/index.ts'
import { podMetricsKind } from '../kinds/metrics/definition.ts'
import { LAZY_APISERVER } from '../lazy.ts'
import type { KindDefinition } from '../strategy/kind-definition.ts'

const VERBS: readonly string[] = [
  'create',
  'delete',
  'deletecollection',
  'get',
  'list',
  'patch',
  'update',
  'watch',
]
const SUBRESOURCE_VERBS: Readonly<Record<string, readonly string[]>> = {
  status: ['get', 'patch', 'update'],
  scale: ['get', 'patch', 'update'],
  approval: ['get', 'patch', 'update'],
  ephemeralcontainers: ['get', 'patch', 'update'],
  resize: ['get', 'patch', 'update'],
  binding: ['create'],
  eviction: ['create'],
  finalize: ['update'],
}

interface DiscoveryInfo {
  /** Defaults to true. */
  readonly servesMetrics?: boolean
  readonly release: string
  /**
   * Unavailable aggregated APIs. They are still listed, so that clients notice that discovery is incomplete.
   */
  readonly unavailable: readonly GroupVersion[]
}

/** Serves discovery, OpenAPI and version documents. */
export function serveNonResourcePath(
  { path: rawPath }: Pick<HttpRequest, 'path'>,
  { release, unavailable, servesMetrics = true }: DiscoveryInfo,
  getCustomKinds: () => readonly KindDefinition[],
  lazyCode: LazyCode,
): HttpResponse {
  const path = rawPath.length > 1 && rawPath.endsWith('/') ? rawPath.slice(0, -1) : rawPath
  switch (path) {
    case '/':
      return respond({ paths: listRootPaths(getCustomKinds()) })
    case '/api':
      return respond({ kind: 'APIVersions', versions: ['v1'], serverAddressByClientCIDRs: [] })
    case '/apis': {
      const dynamicVersions = [...getCustomKinds(), ...unavailable]
      return respond({
        kind: 'APIGroupList',
        apiVersion: 'v1',
        groups: listGroups(dynamicVersions)
          .filter((group) => servesMetrics || group !== podMetricsKind.group)
          .map((group) => buildGroupDocument(group, dynamicVersions)),
      })
    }
    case '/version':
      return respond(buildVersionDocument(release))
  }
  if (path.startsWith('/openapi/')) {
    const lazyModule = lazyCode.get(LAZY_APISERVER)
    const kinds = [...BUILT_IN_KINDS, ...getCustomKinds()]
    const openApiDoc = lazyModule.openapiDocument(path, kinds, lazyModule.rules.describeField)
    if (openApiDoc !== undefined) return respond(openApiDoc)
  }
  return serveGroupPath(path, getCustomKinds()) ?? respondStatus(pathNotFound())
}

/** Lists the paths for `GET /`: every group and version, and the non-resource paths. */
function listRootPaths(dynamicKinds: readonly KindDefinition[]): readonly string[] {
  const apiPaths = [...BUILT_IN_KINDS, ...REVIEW_KINDS, ...dynamicKinds].flatMap(({ group, version }) =>
    group === '' ? [`/api/${version}`] : [`/apis/${group}`, `/apis/${group}/${version}`],
  )
  const others = [
    '/api',
    '/apis',
    '/apis/',
    '/healthz',
    '/livez',
    '/metrics',
    '/openapi/v2',
    '/openapi/v3',
    '/readyz',
    '/version',
  ]
  return [...new Set([...apiPaths, ...others])].sort()
}

function serveGroupPath(path: string, dynamicKinds: readonly KindDefinition[]): HttpResponse | undefined {
  const parts = path.split('/').slice(1)
  const [root, first, second] = parts
  if (root === 'api' && first !== undefined && parts.length === 2)
    return serveResourceList('', first, dynamicKinds)
  if (root !== 'apis' || first === undefined) return undefined
  if (parts.length === 2)
    return listGroups(dynamicKinds).includes(first)
      ? respond({ apiVersion: 'v1', ...buildGroupDocument(first, dynamicKinds), kind: 'APIGroup' })
      : undefined
  return second !== undefined && parts.length === 3
    ? serveResourceList(first, second, dynamicKinds)
    : undefined
}

function listGroups(dynamicKinds: readonly GroupVersion[]): readonly string[] {
  const all = [...BUILT_IN_KINDS, ...REVIEW_KINDS, ...dynamicKinds]
  return [...new Set(all.map((kind) => kind.group))].filter((group) => group !== '')
}

/** Preferred versions come first. */
const STORED_AND_ALTERNATE_KINDS = [...KINDS.all, ...ALTERNATE_KINDS.map(({ definition }) => definition)]
const BUILT_IN_KINDS: readonly KindDefinition[] = [
  ...STORED_AND_ALTERNATE_KINDS,
  ...EXTRA_KINDS,
  ...VIRTUAL_KINDS,
]

function buildGroupDocument(group: string, dynamicKinds: readonly GroupVersion[]): object {
  const versions = [
    ...new Set(
      [
        ...BUILT_IN_KINDS,
        ...REVIEW_KINDS,
        ...[...dynamicKinds].sort((a, b) => compareVersionPriority(a.version, b.version)),
      ]
        .filter((kind) => kind.group === group)
        .map((kind) => kind.version),
    ),
  ]
  const entries = versions.map((version) => ({ groupVersion: `${group}/${version}`, version }))
  return { name: group, versions: entries, preferredVersion: entries[0] }
}

function serveResourceList(
  group: string,
  version: string,
  dynamicKinds: readonly KindDefinition[],
): HttpResponse | undefined {
  const isInGroupVersion = (kind: Pick<KindDefinition, 'group' | 'version'>): boolean =>
    kind.group === group && kind.version === version
  const kinds = [...BUILT_IN_KINDS, ...dynamicKinds].filter(isInGroupVersion)
  const reviews = REVIEW_KINDS.filter(isInGroupVersion).map(({ resource, kind, namespaced }) => ({
    name: resource,
    singularName: kind.toLowerCase(),
    namespaced,
    kind,
    verbs: ['create'],
  }))
  if (kinds.length + reviews.length === 0) return undefined
  const groupVersion = group === '' ? version : `${group}/${version}`
  return respond({
    kind: 'APIResourceList',
    apiVersion: 'v1',
    groupVersion,
    resources: [...kinds.flatMap(buildApiResources), ...reviews],
  })
}

function buildApiResources(kind: KindDefinition): readonly object[] {
  const { resource, singular, namespaced, shortNames, categories } = kind
  const mainResource = {
    name: resource,
    singularName: singular,
    namespaced,
    kind: kind.kind,
    verbs: isVirtualKind(kind) ? ['get', 'list'] : VERBS,
    ...(shortNames.length === 0 ? {} : { shortNames }),
    ...(categories.length === 0 ? {} : { categories }),
  }
  const subresources = kind.subresources
    .filter((name) => SUBRESOURCE_VERBS[name] !== undefined)
    .map((name) => ({
      name: `${resource}/${name}`,
      singularName: '',
      namespaced,
      ...SUBRESOURCE_KINDS[name],
      kind: SUBRESOURCE_KINDS[name]?.kind ?? kind.kind,
      verbs: SUBRESOURCE_VERBS[name],
    }))
  return [mainResource, ...subresources]
}

/** Whether the kind's objects are computed on request instead of stored, as metrics are. */
const isVirtualKind = (kind: KindDefinition): boolean => VIRTUAL_KINDS.some(({ ref }) => ref === kind.ref)

const SUBRESOURCE_KINDS: Readonly<
  Record<string, { readonly kind: string; readonly group?: string; readonly version?: string }>
> = {
  scale: { group: 'autoscaling', version: 'v1', kind: 'Scale' },
  binding: { kind: 'Binding' },
  eviction: { group: 'policy', version: 'v1', kind: 'Eviction' },
}

function buildVersionDocument(release: string): object {
  return {
    major: '1',
    minor: release.split('.')[1] ?? '',
    gitVersion: release,
    gitCommit: '',
    gitTreeState: 'clean',
    buildDate: '2026-01-01T00:00:00Z',
    goVersion: 'go1.25',
    compiler: 'gc',
    platform: 'linux/amd64',
  }
}

// Checks the API's watch guarantees: resourceVersions never decrease, events report only stored objects, a
// watch on all objects of a kind misses no change, and bookmarks are correct.
import type { CancelMessage, RequestMessage, WatchEndMessage, WatchMessage } from '../cluster/api/messages.ts'
import type { ObjectMeta } from '../cluster/api/objects.ts'
import type { Delivery } from '../simulator/delivery.ts'
import type { Check, ViolationMessages } from './check.ts'
import { NO_VIOLATIONS } from './check.ts'
import type { Watch } from './watch-checker.ts'
import { WatchChecker } from './watch-checker.ts'

interface ApiWatch extends Watch {
  readonly path: string
  /** Events up to this version are the initial state, and may arrive in any order. */
  readonly initialRevision: number
  /** The client has received every event up to this version. It is -1 until that version is known. */
  lastVersion: number
  /**
   * The UID in the last event. It is null before the first event, because a resumed watch must not repeat
   * events at its starting version.
   */
  lastUid: string | null
}

class ApiWatchChecker extends WatchChecker<ApiWatch> {
  readonly eventTypes = ['request', 'watch', 'watch-end', 'cancel', 'lost', 'process']

  protected onMessage(event: Delivery): ViolationMessages {
    const { from, to } = event
    switch (event.type) {
      case 'request':
        return this.handleRequest(event, event.message as RequestMessage)
      case 'watch':
        return this.checkEvent(event, event.message as WatchMessage)
      case 'watch-end':
        return this.closeWatch(to, from, (event.message as WatchEndMessage).id)
      default:
        return this.closeWatch(from, to, (event.message as CancelMessage).id)
    }
  }

  private handleRequest(
    { seq, from, to, deliveredAt }: Delivery,
    { id, request }: RequestMessage,
  ): ViolationMessages {
    const { method, path, query } = request
    if (method !== 'GET' || (query.watch !== 'true' && query.watch !== '1')) return NO_VIOLATIONS
    const version = query.resourceVersion ?? ''
    const fromNow = version === '' || version === '0'
    const prefix =
      query.labelSelector === undefined && query.fieldSelector === undefined ? toEtcdPrefix(path) : null
    return this.openWatch(id, {
      requestSeq: seq,
      client: from,
      server: to,
      opensAt: deliveredAt,
      path,
      prefix,
      initialRevision: fromNow ? this.recorded.revision : 0,
      lastVersion: fromNow ? -1 : Number(version),
      lastUid: null,
    })
  }

  private checkEvent(delivery: Delivery, { id, event }: WatchMessage): ViolationMessages {
    const watch = this.findWatch(delivery, id)
    if (watch === undefined || event.type === 'ERROR') return NO_VIOLATIONS
    const metadata = (event.object as { readonly metadata?: Partial<ObjectMeta> }).metadata
    const version = Number(metadata?.resourceVersion)
    if (!Number.isInteger(version)) return NO_VIOLATIONS
    const { lastVersion, lastUid, path, prefix, initialRevision, client } = watch
    const isInitialState = lastVersion < 0 && version <= initialRevision && event.type !== 'BOOKMARK'
    if (isInitialState) return NO_VIOLATIONS
    watch.lastVersion = Math.max(version, lastVersion)
    watch.lastUid = metadata?.uid ?? ''
    const isBookmark = event.type === 'BOOKMARK'
    const isAnotherObject = lastUid !== null && watch.lastUid !== lastUid
    const isInOrder = version > lastVersion || (version === lastVersion && (isBookmark || isAnotherObject))
    if (!isInOrder)
      return [`${client} is notified of version ${version} on ${path} after version ${lastVersion}`]
    if (version > this.recorded.revision)
      return [`${client} is notified of version ${version} on ${path}, at which nothing was stored`]
    if (prefix === null || lastVersion < 0) return NO_VIOLATIONS
    if (!isBookmark) {
      const violations = this.checkEventType(watch, prefix, event.type, metadata)
      if (violations.length > 0) return violations
    }
    return this.checkForGap(watch, prefix, lastVersion, isBookmark ? version : version - 1)
  }

  /** Checks that the event's type is DELETED if and only if the object was deleted at that version. */
  private checkEventType(
    { client, path, lastVersion: version }: ApiWatch,
    prefix: string,
    type: string,
    { namespace, name }: Partial<ObjectMeta> = {},
  ): ViolationMessages {
    const key = `${prefix}${namespace === undefined ? '' : `${namespace}/`}${name}`
    const change = this.logs
      .between(prefix, version - 1, version)
      ?.find((loggedChange) => loggedChange.key === key)
    if (change === undefined || (change.object === null) === (type === 'DELETED')) return NO_VIOLATIONS
    return [`${client} is notified of ${key} at version ${version} on ${path} as ${type}, which it was not`]
  }

  private checkForGap(
    { client, path }: ApiWatch,
    prefix: string,
    after: number,
    throughRevision: number,
  ): ViolationMessages {
    const [missed] = this.logs.between(prefix, after, throughRevision) ?? []
    return missed === undefined
      ? NO_VIOLATIONS
      : [`${client} is not notified of ${missed.key} at version ${missed.revision} on ${path}`]
  }
}

/**
 * The built-in API groups that have a dot in their name. Their etcd keys omit the group, unlike those of
 * custom resources.
 */
const BUILT_IN_GROUPS = new Set(
  'admissionregistration apiextensions apiregistration certificates coordination discovery events networking rbac.authorization scheduling storage'
    .split(' ')
    .map((name) => `${name}.k8s.io`),
)

/** Returns the etcd key prefix for a cluster-wide collection path, or null for any other path. */
function toEtcdPrefix(path: string): string | null {
  const parts = path.split('/').filter((part) => part !== '')
  // Skip the `/api/<version>` or `/apis/<group>/<version>` prefix.
  const rest = parts.slice(parts[0] === 'api' ? 2 : 3)
  const [resource] = rest
  if (resource === undefined || rest.length > 1) return null
  const group = parts[0] === 'api' ? '' : (parts[1] ?? '')
  if (group.includes('.') && !BUILT_IN_GROUPS.has(group)) return `/registry/${group}/${resource}/`
  if (resource === 'nodes') return '/registry/minions/'
  return resource === 'services' ? '/registry/services/specs/' : `/registry/${resource}/`
}

export const apiWatch: Check = {
  name: 'api-watch',
  title: { en: 'API watches deliver every event in order', 'zh-CN': 'API watch 有序且不遗漏' },
  description: {
    en: 'A watch delivers every stored change in resourceVersion order and can resume from a bookmark. Controllers rely on these events.',
    'zh-CN':
      'watch 上的 resourceVersion 只增不减，只推送确已存储的变更，且不遗漏；可从书签处恢复。控制器依据这些事件行动。',
  },
  start: (recorded) => new ApiWatchChecker(recorded),
}

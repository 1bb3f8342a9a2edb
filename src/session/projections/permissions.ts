// Shows how kube-apiserver authorizes impersonated requests (`kubectl --as`): the Role that would allow the
// request, the RoleBinding that grants it to the user, and the decision. ClusterRoles are not considered.
import type { ApiMessage } from '../../cluster/api/messages.ts'
import type { KubeObject } from '../../cluster/api/objects.ts'
import type { Delivery } from '../../simulator/process.ts'
import type { TraceEvent } from '../../simulator/trace.ts'
import { isMessage } from '../../simulator/trace.ts'
import { parseApiPath, parseRegistryKey } from './facts.ts'
import type { View } from './view.ts'

/** The Role and RoleBinding fields that this projection reads. */
interface Role extends KubeObject {
  readonly rules?: readonly { readonly verbs: readonly string[]; readonly resources?: readonly string[] }[]
}
interface RoleBinding extends KubeObject {
  readonly roleRef?: { readonly name: string }
  readonly subjects?: readonly { readonly name: string }[]
}

interface ImpersonatedRequest {
  /** The request ID, which the response also carries. */
  readonly id: number
  readonly user: string
  readonly verb: string
  readonly resource: string
  readonly namespace: string
  /** Null if there is no response yet, or if a Role or RoleBinding has changed since. */
  readonly isAllowed: boolean | null
}

export interface PermissionsState {
  /** Keyed by `namespace/name`. */
  readonly roles: Readonly<Record<string, Role>>
  readonly bindings: Readonly<Record<string, RoleBinding>>
  readonly lastRequest: ImpersonatedRequest | null
}

export interface PermissionView extends Omit<ImpersonatedRequest, 'id'> {
  /** A Role of this namespace that allows the request. */
  readonly role: { readonly name: string; readonly verbs: readonly string[] } | null
  /**
   * A RoleBinding in the namespace that grants `role` to the user. If `role` is null, any RoleBinding there
   * that lists the user.
   */
  readonly binding: string | null
}

/** The view is null until the first impersonated request. */
export const permissionsView: View<PermissionsState, PermissionView | null> = {
  initial: { roles: {}, bindings: {}, lastRequest: null },
  reduce,
  show,
}

function reduce(state: PermissionsState, event: TraceEvent): PermissionsState {
  if (isMessage(event)) return reduceMessage(state, event)
  if (event.type !== 'storage') return state
  const { resource, object: namespacedName } = parseRegistryKey(event.key)
  if (resource !== 'roles' && resource !== 'rolebindings') return state
  const table = resource === 'roles' ? 'roles' : 'bindings'
  if (namespacedName.startsWith('kube-') || state[table][namespacedName] === event.object) return state
  const { [namespacedName]: _old, ...others } = state[table]
  const lastRequest = state.lastRequest && { ...state.lastRequest, isAllowed: null }
  return {
    ...state,
    lastRequest,
    [table]: event.op === 'delete' ? others : { ...others, [namespacedName]: event.object },
  }
}

interface AccessReview {
  readonly spec?: {
    readonly resourceAttributes?: Pick<ImpersonatedRequest, 'namespace' | 'verb' | 'resource'>
  }
  readonly status?: { readonly allowed?: boolean }
}

function reduceMessage(state: PermissionsState, { message }: Delivery): PermissionsState {
  const { lastRequest } = state
  const apiMessage = message as ApiMessage
  if (apiMessage.type === 'request') {
    const { headers, method, path, body } = apiMessage.request
    const user = headers['impersonate-user']
    if (user === undefined) return state
    const { namespace, resource, name } = parseApiPath(path)
    const isList = method === 'GET' && name === ''
    const verb = isList ? 'list' : (VERBS[method] ?? method.toLowerCase())
    // `kubectl auth can-i` sends the attributes to check in the body of an access review.
    const attributes = (body as AccessReview | undefined)?.spec?.resourceAttributes ?? {
      namespace,
      resource,
      verb,
    }
    const { id } = apiMessage
    return {
      ...state,
      lastRequest: {
        id,
        user,
        isAllowed: null,
        namespace: attributes.namespace,
        resource: attributes.resource,
        verb: attributes.verb,
      },
    }
  }
  if (apiMessage.type !== 'response' || lastRequest === null || apiMessage.id !== lastRequest.id) return state
  const { status, body } = apiMessage.response
  const isAllowed = (body as AccessReview | undefined)?.status?.allowed ?? status !== 403
  return { ...state, lastRequest: { ...lastRequest, isAllowed } }
}

const VERBS: Readonly<Record<string, string>> = { POST: 'create', PUT: 'update' }

function show({ roles, bindings, lastRequest }: PermissionsState): PermissionView | null {
  if (lastRequest === null) return null
  const { id: _id, ...requestFields } = lastRequest
  const isInNamespace = ([key]: readonly [string, unknown]): boolean =>
    key.startsWith(`${lastRequest.namespace}/`)
  const allows = (list: readonly string[] | undefined, value: string): boolean =>
    list?.some((entry) => entry === value || entry === '*') === true
  const allowingRoles = Object.entries(roles)
    .filter(isInNamespace)
    .flatMap(([, { metadata, rules = [] }]) =>
      rules
        .filter(
          ({ verbs, resources }) =>
            allows(verbs, lastRequest.verb) && allows(resources, lastRequest.resource),
        )
        .map(({ verbs }) => ({ name: metadata.name, verbs })),
    )
  const userBindings = Object.entries(bindings)
    .filter(isInNamespace)
    .flatMap(([, roleBinding]) =>
      roleBinding.subjects?.some(({ name }) => name === lastRequest.user) ? roleBinding : [],
    )
  const findBinding = (name: string) => userBindings.find(({ roleRef }) => roleRef?.name === name)
  const role = allowingRoles.find(({ name }) => findBinding(name) !== undefined) ?? allowingRoles[0]
  const binding = role === undefined ? userBindings[0] : findBinding(role.name)
  return { ...requestFields, role: role ?? null, binding: binding?.metadata.name ?? null }
}

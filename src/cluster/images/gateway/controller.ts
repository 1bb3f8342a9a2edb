// One reconciliation pass of the NGINX Gateway Fabric controller. It reads the Gateway API objects, writes
// the routing rules to a file for the gateway's proxy, and updates the objects' status. HTTPRoute is the only
// supported route kind.

import { tryReadFile, tryWriteFile } from '../../../linux/shell/file-steps.ts'
import type { LongProgram } from '../../../linux/shell/program.ts'
import { request, step } from '../../../linux/shell/system.ts'
import { parseJson, semanticEqual } from '../../../simulator/json.ts'
import type { Task } from '../../../simulator/task.ts'
import { GATEWAY_SERVICE_TYPE_ANNOTATION } from '../../api/add-ons.ts'
import type { Labels } from '../../api/objects.ts'
import { SERVICE_ACCOUNT_PATH } from '../../api/service-account.ts'
import type { Gateway, GatewayClass, HttpRoute, ReferenceGrant } from './objects.ts'
import { CONTROLLER_NAME, GATEWAY_API_PATH, REFERENCE_GRANTS_PATH, RULES_FILE } from './objects.ts'
import type { ClusterState } from './route-attachment.ts'
import { buildGatewayStatus, buildRouteStatus, CLASS_STATUS } from './route-attachment.ts'
import { buildGatewayRules } from './rules.ts'

const TOKEN_PATH = `${SERVICE_ACCOUNT_PATH}/token`

interface GatewayService extends NamedObject {
  readonly metadata: NamedObject['metadata'] & { readonly annotations?: Labels }
  readonly spec: { readonly type?: string }
  readonly status?: { readonly loadBalancer?: { readonly ingress?: readonly { readonly ip?: string }[] } }
}

/**
 * Once a Gateway exists, changes each Service in the controller's namespace to the type that its annotation
 * specifies. Returns the address that clients connect to: the load balancer IP, or otherwise the Pod IP.
 */
function* ensureGatewayAddress(
  services: readonly GatewayService[],
  hasGateways: boolean,
  token: string,
): Task<string> {
  const namespaceFile = yield* tryReadFile(`${SERVICE_ACCOUNT_PATH}/namespace`)
  const localServices = services.filter(
    ({ metadata }) => 'text' in namespaceFile && metadata.namespace === namespaceFile.text.trim(),
  )
  for (const { metadata, spec } of localServices) {
    const type = metadata.annotations?.[GATEWAY_SERVICE_TYPE_ANNOTATION]
    if (hasGateways && type !== undefined && type !== '' && spec.type !== type)
      yield* callApi('PATCH', `/api/v1/namespaces/${metadata.namespace}/services/${metadata.name}`, token, {
        spec: { type },
      })
  }
  const loadBalancerIps = localServices.flatMap(({ status }) => status?.loadBalancer?.ingress?.[0]?.ip ?? [])
  return loadBalancerIps[0] ?? (yield* step((system) => system.address))
}

interface NamedObject {
  readonly metadata: { readonly name: string; readonly namespace?: string; readonly labels?: Labels }
  readonly status?: object
}

/** Returns the response body, or an empty string if the request fails. */
function* callApi(method: string, path: string, token: string, body?: object): Task<string> {
  const response = yield* request({
    host: 'kubernetes.default.svc',
    port: 443,
    protocol: 'http',
    method,
    path,
    timeoutSeconds: 30,
    headers: { authorization: `Bearer ${token}`, 'content-type': 'application/merge-patch+json' },
    ...(body === undefined ? {} : { body: JSON.stringify(body) }),
  })
  return response.kind === 'answered' && response.status < 300 ? response.body : ''
}

/** Returns an empty list if the request fails, for example because the kind is not installed. */
function* list<T>(path: string, token: string): Task<readonly T[]> {
  const result = parseJson(yield* callApi('GET', path, token)) as
    | { readonly items?: readonly T[] }
    | undefined
  return result?.items ?? []
}

const keysOf = (objects: readonly NamedObject[]): ReadonlySet<string> =>
  new Set(objects.map(({ metadata }) => `${metadata.namespace}/${metadata.name}`))

/** Patches the status if it has changed. */
function* patchStatus(plural: string, object: NamedObject, status: object, token: string): Task<void> {
  const { name, namespace } = object.metadata
  if (semanticEqual(object.status, status)) return
  const namespacePath = namespace === undefined ? '' : `/namespaces/${namespace}`
  yield* callApi('PATCH', `${GATEWAY_API_PATH}${namespacePath}/${plural}/${name}/status`, token, { status })
}

type StatusUpdate = readonly [plural: string, object: NamedObject, status: object]

interface ObservedState {
  readonly classes: readonly GatewayClass[]
  readonly gateways: readonly Gateway[]
  readonly routes: readonly HttpRoute[]
  readonly clusterState: ClusterState
  readonly address: string
}

/**
 * Returns null if an object has a field of the wrong type, which is possible because users can install their
 * own CRDs for these kinds.
 */
function computeDesiredState({
  routes,
  clusterState,
  address,
  ...observed
}: ObservedState): { readonly rules: string; readonly statusUpdates: readonly StatusUpdate[] } | null {
  try {
    const classes = observed.classes.filter(({ spec }) => spec.controllerName === CONTROLLER_NAME)
    const names = new Set(classes.map(({ metadata }) => metadata.name))
    const gateways = observed.gateways.filter(({ spec }) => names.has(spec.gatewayClassName))
    return {
      rules: JSON.stringify(buildGatewayRules(gateways, routes, clusterState)),
      statusUpdates: [
        ...classes.map((gatewayClass): StatusUpdate => ['gatewayclasses', gatewayClass, CLASS_STATUS]),
        ...gateways.map(
          (gateway): StatusUpdate => [
            'gateways',
            gateway,
            buildGatewayStatus(gateway, routes, address, clusterState),
          ],
        ),
        ...routes.map(
          (route): StatusUpdate => ['httproutes', route, buildRouteStatus(route, gateways, clusterState)],
        ),
      ],
    }
  } catch (error) {
    if (error instanceof TypeError) return null
    throw error
  }
}

export const gatewayController: LongProgram = function* ({ streams }) {
  const tokenFile = yield* tryReadFile(TOKEN_PATH)
  const token = 'text' in tokenFile ? tokenFile.text : ''
  const services = yield* list<GatewayService>('/api/v1/services', token)
  const gateways = yield* list<Gateway>(`${GATEWAY_API_PATH}/gateways`, token)
  const desiredState = computeDesiredState({
    address: yield* ensureGatewayAddress(services, gateways.length > 0, token),
    classes: yield* list<GatewayClass>(`${GATEWAY_API_PATH}/gatewayclasses`, token),
    gateways,
    routes: yield* list<HttpRoute>(`${GATEWAY_API_PATH}/httproutes`, token),
    clusterState: {
      services: keysOf(services),
      grants: yield* list<ReferenceGrant>(REFERENCE_GRANTS_PATH, token),
      secrets: keysOf(yield* list<NamedObject>('/api/v1/secrets', token)),
      namespaces: new Map(
        (yield* list<NamedObject>('/api/v1/namespaces', token)).map(({ metadata }) => [
          metadata.name,
          metadata.labels ?? {},
        ]),
      ),
    },
  })
  if (desiredState === null) {
    yield* streams.stderr.write('failed to list objects: json: cannot unmarshal a field of a wrong type\n')
    return 1
  }
  // Write the rules first, so that they are in place when a Gateway reports that it is ready.
  const writeError = yield* tryWriteFile(RULES_FILE, desiredState.rules)
  if (writeError !== '') return 1
  for (const [plural, object, status] of desiredState.statusUpdates)
    yield* patchStatus(plural, object, status, token)
  return 0
}

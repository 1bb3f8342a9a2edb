// The environment variables for the Services that exist when a container starts. Models getServiceEnvVarMap
// and pkg/kubelet/envvars. A real kubelet watches all Services, which would be expensive to simulate on every
// node. This one lists them only if a container may read the variables on startup (`listLinkedServices`).
// For `exec`, it keeps the Services that kube-proxy knew at that time (`saveServicesAtStart`).

import { getOwn } from '../../../../simulator/json.ts'
import type { Context } from '../../../../simulator/process.ts'
import type { Task } from '../../../../simulator/task.ts'
import type { KubeList, Pod, Service } from '../../../api/objects.ts'
import { SERVICES } from '../../../api/resources.ts'
import { getKubeletPodUid, isStaticPod } from '../../../api/static-pods.ts'
import { requests } from '../../../client/index.ts'
import type { KubeletState } from '../kubelet-state.ts'
import { readWithCacheFallback } from '../pods/cached-read.ts'

interface EnvVar {
  readonly name: string
  readonly value: string
}

export function buildServiceEnvVars(services: readonly Service[]): readonly EnvVar[] {
  return services.flatMap((service) => {
    const { clusterIP = 'None', ports = [] } = service.spec
    const [firstPort] = ports
    if (clusterIP === 'None' || clusterIP === '' || firstPort === undefined) return []
    const prefix = service.metadata.name.toUpperCase().replaceAll('-', '_')
    const envVar = (name: string, value: string | number): EnvVar => ({
      name: `${prefix}_${name}`,
      value: String(value),
    })
    return [
      envVar('SERVICE_HOST', clusterIP),
      envVar('SERVICE_PORT', firstPort.port),
      ...ports.flatMap(({ name, port }) =>
        name === undefined || name === ''
          ? []
          : [envVar(`SERVICE_PORT_${name.toUpperCase().replaceAll('-', '_')}`, port)],
      ),
      // The remaining variables imitate Docker's container links.
      envVar('PORT', `${(firstPort.protocol ?? 'TCP').toLowerCase()}://${clusterIP}:${firstPort.port}`),
      ...ports.flatMap(({ port, protocol = 'TCP' }) => {
        const portPrefix = `PORT_${port}_${protocol}`
        const address = `${protocol.toLowerCase()}://${clusterIP}:${port}`
        return [
          envVar(portPrefix, address),
          envVar(`${portPrefix}_PROTO`, protocol.toLowerCase()),
          envVar(`${portPrefix}_PORT`, port),
          envVar(`${portPrefix}_ADDR`, clusterIP),
        ]
      }),
    ]
  })
}

const isApiService = ({ metadata }: Service): boolean =>
  metadata.namespace === 'default' && metadata.name === 'kubernetes'

/**
 * Returns the Services that the Pod gets environment variables for: `default/kubernetes` and, unless
 * `enableServiceLinks` is false, those in its namespace.
 */
export function* listLinkedServices(pod: Pod): Task<readonly Service[]> {
  // A static Pod must start without the apiserver, because it may be the apiserver.
  if (isStaticPod(pod)) return []
  const namespaceServices = pod.spec.enableServiceLinks === false ? [] : yield* listNamespaceServices(pod)
  const includesApiService = namespaceServices.some(isApiService)
  if (includesApiService) return namespaceServices
  const result = yield* readWithCacheFallback<Service>(pod, requests.get(SERVICES, 'default', 'kubernetes'))
  return result.ok ? [result.object, ...namespaceServices] : namespaceServices
}

function* listNamespaceServices(pod: Pod): Task<readonly Service[]> {
  const result = yield* readWithCacheFallback<KubeList<Service>>(
    pod,
    requests.list(SERVICES, pod.metadata.namespace),
  )
  return result.ok ? result.object.items : []
}

/** Saves the current Services for a new container. The list is shared, so this copies no Services. */
export function saveServicesAtStart(
  { disk }: KubeletState,
  uid: string,
  container: string,
  context: Context,
): void {
  const services = context.localDisk('kube-proxy')?.services
  if (services === undefined) return
  disk.servicesAtStart.set(uid, Object.freeze({ ...disk.servicesAtStart.get(uid), [container]: services }))
}

/** Returns the Service variables that the container's latest instance started with. */
export function buildServiceEnvVarsAtStart(
  { disk }: KubeletState,
  pod: Pod,
  container: string,
): readonly EnvVar[] {
  const servicesByContainer = disk.servicesAtStart.get(getKubeletPodUid(pod))
  const services = servicesByContainer === undefined ? [] : (getOwn(servicesByContainer, container) ?? [])
  const hasServiceLinks = pod.spec.enableServiceLinks !== false
  const isLinked = (service: Service): boolean =>
    isApiService(service) || (hasServiceLinks && service.metadata.namespace === pod.metadata.namespace)
  return buildServiceEnvVars(services.filter(isLinked))
}

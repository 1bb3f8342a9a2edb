// Resolves a Service's ports for one Pod. Models getEndpointPorts in k8s.io/endpointslice.

import type { EndpointPort, Pod, Service, ServicePort } from '../objects.ts'

export function getEndpointPorts(service: Service, pod: Pod): readonly EndpointPort[] {
  const ports: EndpointPort[] = []
  for (const port of service.spec.ports ?? []) {
    const number = resolveTargetPort(port, pod)
    if (number === undefined) continue
    const { appProtocol } = port
    const basePort = { name: port.name ?? '', port: number, protocol: port.protocol ?? 'TCP' }
    ports.push((appProtocol === undefined ? basePort : { ...basePort, appProtocol }) as EndpointPort)
  }
  return ports
}

/** A named port is resolved per Pod, so the Pods of one Service can use different port numbers. */
function resolveTargetPort(
  { targetPort: target, port, protocol = 'TCP' }: ServicePort,
  pod: Pod,
): number | undefined {
  if (target === undefined || target === '') return port
  if (typeof target === 'number') return target
  const { containers, initContainers = [] } = pod.spec
  const sidecars = initContainers.filter(({ restartPolicy }) => restartPolicy === 'Always')
  for (const container of [...containers, ...sidecars]) {
    for (const candidate of container.ports ?? []) {
      if (candidate.name === target && (candidate.protocol ?? 'TCP') === protocol)
        return candidate.containerPort
    }
  }
  return undefined
}

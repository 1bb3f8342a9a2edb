// Describers for Services, Endpoints and EndpointSlices. Models their counterparts in kubectl/pkg/describe.

import { ENDPOINT_SLICES } from '../../../cluster/api/resources.ts'
import { api } from '../../../cluster/client/index.ts'
import type { Json, JsonObject } from '../../../simulator/json.ts'
import type { Task } from '../../../simulator/task.ts'
import {
  asJsonObject,
  getArray,
  getField,
  getMap,
  getString,
  nameOf,
  namespaceOf,
} from '../../shared/fields.ts'
import type { Describer } from './describer.ts'
import { formatMetadataLines, formatPairs, line, orNone } from './formatting.ts'

export const describeService: Describer = function* (service) {
  const slices = yield* listEndpointSlices(service)
  const healthCheckNodePort = getString(service, 'spec', 'healthCheckNodePort')
  const joinSpecList = (field: string): string => getArray(service, 'spec', field).join(',')
  const optionalLine = (title: string, value: string): string =>
    value === '' ? '' : line(0, `${title}:\t${value}`)
  const specLine = (title: string, field: string): string =>
    optionalLine(title, getString(service, 'spec', field))
  return [
    formatMetadataLines(service),
    line(0, `Selector:\t${formatPairs(getMap(service, 'spec', 'selector'))}`),
    line(0, `Type:\t${getString(service, 'spec', 'type')}`),
    specLine('IP Family Policy', 'ipFamilyPolicy'),
    line(0, `IP Families:\t${orNone(joinSpecList('ipFamilies'))}`),
    line(0, `IP:\t${getString(service, 'spec', 'clusterIP')}`),
    line(0, `IPs:\t${orNone(joinSpecList('clusterIPs'))}`),
    optionalLine('External IPs', joinSpecList('externalIPs')),
    specLine('Desired LoadBalancer IP', 'loadBalancerIP'),
    specLine('External Name', 'externalName'),
    optionalLine('LoadBalancer Ingress', formatLoadBalancerIngress(service)),
    ...getArray(service, 'spec', 'ports').map((port) => describePort(port, slices)),
    line(0, `Session Affinity:\t${getString(service, 'spec', 'sessionAffinity')}`),
    specLine('External Traffic Policy', 'externalTrafficPolicy'),
    specLine('Internal Traffic Policy', 'internalTrafficPolicy'),
    // A port of 0 means unset.
    healthCheckNodePort === '0' ? '' : optionalLine('HealthCheck NodePort', healthCheckNodePort),
    optionalLine('LoadBalancer Source Ranges', joinSpecList('loadBalancerSourceRanges')),
    specLine('Traffic Distribution', 'trafficDistribution'),
  ].join('')
}

export function* listEndpointSlices(service: JsonObject): Task<readonly JsonObject[]> {
  const result = yield* api.list(ENDPOINT_SLICES, namespaceOf(service), {
    labelSelector: `kubernetes.io/service-name=${nameOf(service)}`,
  })
  return result.ok ? result.object.items.map((slice) => asJsonObject(slice)) : []
}

const formatLoadBalancerIngress = (service: JsonObject): string =>
  getArray(service, 'status', 'loadBalancer', 'ingress')
    .map((ingress) => {
      const mode = getString(ingress, 'ipMode')
      return getString(ingress, 'ip') === ''
        ? getString(ingress, 'hostname')
        : `${getString(ingress, 'ip')}${mode === '' ? '' : ` (${mode})`}`
    })
    .join(', ')

function describePort(port: Json, slices: readonly JsonObject[]): string {
  const name = getString(port, 'name') || '<unset>'
  const protocol = getString(port, 'protocol')
  const nodePort = getString(port, 'nodePort')
  return [
    line(0, `Port:\t${name}\t${getString(port, 'port')}/${protocol}`),
    line(0, `TargetPort:\t${getString(port, 'targetPort')}/${protocol}`),
    nodePort === '' || nodePort === '0' ? '' : line(0, `NodePort:\t${name}\t${nodePort}/${protocol}`),
    line(0, `Endpoints:\t${formatEndpoints(slices, getString(port, 'name'))}`),
  ].join('')
}

const MAX_LISTED_ENDPOINTS = 3

/**
 * Formats the ready endpoints of the named port as `host:port`. If a slice has no ports, which is allowed for
 * a headless Service, only its addresses are printed.
 */
export function formatEndpoints(slices: readonly JsonObject[], portName: string): string {
  if (slices.length === 0) return '<none>'
  const addresses = slices.flatMap((slice) => {
    const ready = getArray(slice, 'endpoints')
      .filter((endpoint) => getField(endpoint, 'conditions', 'ready') !== false)
      .map((endpoint) => getString(endpoint, 'addresses', 0))
    const ports = getArray(slice, 'ports')
    if (ports.length === 0) return ready
    return ports
      .filter((port) => getString(port, 'name') === portName)
      .flatMap((port) => ready.map((address) => `${bracketIpv6(address)}:${getString(port, 'port')}`))
  })
  const omittedCount = addresses.length - MAX_LISTED_ENDPOINTS
  return `${addresses.slice(0, MAX_LISTED_ENDPOINTS).join(',')}${omittedCount > 0 ? ` + ${omittedCount} more...` : ''}`
}

const bracketIpv6 = (address: string): string => (address.includes(':') ? `[${address}]` : address)

export const describeEndpoints: Describer = (endpoints) => {
  const subsets = getArray(endpoints, 'subsets').map((subset) => {
    const formatAddresses = (addressField: string): string =>
      orNone(
        getArray(subset, addressField)
          .map((address) => getString(address, 'ip'))
          .join(','),
      )
    const ports = getArray(subset, 'ports').map((port) =>
      line(
        2,
        `${getString(port, 'name') || '<unset>'}\t${getString(port, 'port')}\t${getString(port, 'protocol')}`,
      ),
    )
    return [
      line(1, `Addresses:\t${formatAddresses('addresses')}`),
      line(1, `NotReadyAddresses:\t${formatAddresses('notReadyAddresses')}`),
      ...(ports.length === 0
        ? []
        : [line(1, 'Ports:'), line(2, 'Name\tPort\tProtocol'), line(2, '----\t----\t--------'), ...ports]),
      '\n',
    ].join('')
  })
  return [formatMetadataLines(endpoints), line(0, 'Subsets:'), ...subsets].join('')
}

export const describeEndpointSlice: Describer = (slice) => {
  const orUnset = (value: string): string => (value === '' ? '<unset>' : value)
  const ports = getArray(slice, 'ports').map((port) =>
    line(
      1,
      `${orUnset(getString(port, 'name'))}\t${orUnset(getString(port, 'port'))}\t${getString(port, 'protocol')}`,
    ),
  )
  const endpoints = getArray(slice, 'endpoints').map((endpoint) => {
    const target = getField(endpoint, 'targetRef')
    return [
      line(1, `- Addresses:\t${orNone(getArray(endpoint, 'addresses').join(', '))}`),
      line(2, 'Conditions:'),
      line(3, `Ready:\t${orUnset(getString(endpoint, 'conditions', 'ready'))}`),
      line(2, `Hostname:\t${orUnset(getString(endpoint, 'hostname'))}`),
      target === undefined
        ? ''
        : line(2, `TargetRef:\t${getString(target, 'kind')}/${getString(target, 'name')}`),
      line(2, `NodeName:\t${orUnset(getString(endpoint, 'nodeName'))}`),
      line(2, `Zone:\t${orUnset(getString(endpoint, 'zone'))}`),
    ].join('')
  })
  return [
    formatMetadataLines(slice),
    line(0, `AddressType:\t${getString(slice, 'addressType')}`),
    ports.length === 0
      ? line(0, 'Ports: <unset>')
      : line(0, 'Ports:') +
        line(1, 'Name\tPort\tProtocol') +
        line(1, '----\t----\t--------') +
        ports.join(''),
    endpoints.length === 0 ? line(0, 'Endpoints: <none>') : line(0, 'Endpoints:') + endpoints.join(''),
  ].join('')
}

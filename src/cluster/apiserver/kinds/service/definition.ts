// Service. Models kubernetes/pkg/registry/core/service and its printer. The apiserver allocates the cluster
// IP when it stores the object.

import { isDNS1035Label } from '../../../api/formats/name-formats.ts'
import type { Service, ServicePort, ServiceSpec } from '../../../api/objects.ts'
import { SERVICES } from '../../../api/resources.ts'
import { defineKind, maskTrailingHyphen } from '../../strategy/kind-definition.ts'
import {
  AGE_COLUMN,
  ageOf,
  formatLabelsCell,
  NAME_COLUMN,
  orNone,
  textColumn,
  wideColumn,
} from '../shared/columns.ts'
import { defaultService } from './defaults.ts'
import { isHeadless } from './service-types.ts'
import { prepareServiceForUpdate } from './service-update.ts'
import { serviceValidation } from './validation.ts'

export const serviceKind = defineKind(SERVICES, {
  shortNames: ['svc'],
  categories: ['all'],
  subresources: ['status', 'proxy'],
  allowCreateOnUpdate: true,
  nameRule: (name, isPrefix) => isDNS1035Label(maskTrailingHyphen(name, isPrefix)),
  selectableFields: {
    'spec.clusterIP': (service) => service.spec.clusterIP ?? '',
    'spec.type': (service) => service.spec.type ?? '',
  },
  columns: [
    NAME_COLUMN,
    textColumn('Type'),
    textColumn('Cluster-IP'),
    textColumn('External-IP'),
    textColumn('Port(s)'),
    AGE_COLUMN,
    wideColumn('Selector'),
  ],
  applyDefaults: defaultService,
  prepareForCreate: (service) => ({ ...service, status: { loadBalancer: {} } }),
  prepareForUpdate: (service, old) => prepareServiceForUpdate(service, old),
  prepareForStatusUpdate: (service, old) => ({ ...service, spec: old.spec, status: service.status ?? {} }),
  ...serviceValidation,
  warnings: ({ spec }) => getServiceWarnings(spec),
  row: (service, now) => [
    service.metadata.name,
    service.spec.type ?? '',
    orNone(service.spec.clusterIP),
    formatExternalIP(service),
    formatPorts(service.spec.ports ?? []),
    ageOf(service, now),
    formatLabelsCell(service.spec.selector),
  ],
})

function formatExternalIP({ spec, status }: Service): string {
  const externalIPs = spec.externalIPs ?? []
  switch (spec.type) {
    case 'ExternalName':
      return spec.externalName ?? ''
    case 'LoadBalancer': {
      const ingressAddresses = (status.loadBalancer?.ingress ?? []).map(
        (entry) => entry.ip || entry.hostname || '',
      )
      const ingress = new Set(ingressAddresses.filter((address) => address !== '').sort())
      const addresses = [...ingress, ...externalIPs]
      return addresses.length === 0 ? '<pending>' : addresses.join(',')
    }
    default:
      return externalIPs.length === 0 ? '<none>' : externalIPs.join(',')
  }
}

function formatPorts(ports: readonly ServicePort[]): string {
  if (ports.length === 0) return '<none>'
  return ports
    .map(
      (port) => `${port.port}${(port.nodePort ?? 0) > 0 ? `:${port.nodePort}` : ''}/${port.protocol ?? ''}`,
    )
    .join(',')
}

/** Returns warnings about deprecated values and about fields that this type of Service ignores. */
function getServiceWarnings(spec: ServiceSpec): readonly string[] {
  const { type, externalIPs, externalName, loadBalancerIP, sessionAffinity } = spec
  const headlessIgnoredFields = isHeadless(spec)
    ? {
        loadBalancerIP,
        externalIPs,
        SessionAffinity: sessionAffinity === 'None' ? undefined : sessionAffinity,
      }
    : {}
  const warnings = Object.entries(headlessIgnoredFields).flatMap(([field, value]) =>
    value === undefined ? [] : [`spec.${field} is ignored for headless services`],
  )
  if (type === 'ExternalName' && externalIPs !== undefined)
    warnings.push('spec.externalIPs is ignored when spec.type is "ExternalName"')
  if (type !== 'ExternalName' && externalName !== undefined)
    warnings.push('spec.externalName is ignored when spec.type is not "ExternalName"')
  if (spec.trafficDistribution === 'PreferClose')
    warnings.push('spec.trafficDistribution: "PreferClose" is deprecated; use "PreferSameZone"')
  return warnings
}

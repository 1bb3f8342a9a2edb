// Applies defaults to Pod specs and Pod templates. Models kubernetes/pkg/apis/core/v1/defaults.go. As in
// upstream, admission sets the tolerations, the service account and the priority.

import { deepFreeze } from '../../../simulator/plain-data.ts'
import { formatQuantity } from '../../api/formats/quantity.ts'
import type {
  Container,
  Pod,
  PodSpec,
  PodTemplateSpec,
  Probe,
  ResourceRequirements,
  Volume,
} from '../../api/objects.ts'
import { fillDefaults, mapCopyOnWrite, withField } from '../strategy/defaulting.ts'
import type { SpecWithResources } from './resources-validation.ts'
import { aggregateContainerRequests } from './resources-validation.ts'

const NO_RESOURCES: ResourceRequirements = Object.freeze({})
const EMPTY_SECURITY_CONTEXT = Object.freeze({})
const DEFAULT_FILE_MODE = 0o644
const TOKEN_EXPIRATION_SECONDS = 3600
const HTTP_GET_DEFAULTS = { path: '/', scheme: 'HTTP' }

/**
 * @param alreadyDefaulted a Pod that has its defaults. Defaulting is skipped if `pod` has the same spec
 * object.
 */
export function defaultPod(pod: Pod, alreadyDefaulted?: Pod): Pod {
  if (alreadyDefaulted !== undefined && pod.spec === alreadyDefaulted.spec) return pod
  return withField(pod, 'spec', applyPodDefaults(pod.spec))
}

// cache: the defaulted Pod spec for each template spec. All Pods of a ReplicaSet share one entry.
const defaultedSpecCache = new WeakMap<PodSpec, PodSpec>()

function applyPodDefaults(input: PodSpec | undefined): PodSpec {
  const cached = input === undefined ? undefined : defaultedSpecCache.get(input)
  if (cached !== undefined) return cached
  const spec = defaultPodSpec(input)
  const withRequests = mapContainers(
    spec,
    spec.hostNetwork === true ? defaultHostNetworkContainer : defaultRequestsFromLimits,
  )
  const withServiceLinks = fillDefaults(withPodRequests(withRequests), { enableServiceLinks: true })
  const defaulted =
    (withServiceLinks.terminationGracePeriodSeconds ?? 0) < 0
      ? { ...withServiceLinks, terminationGracePeriodSeconds: 1 }
      : withServiceLinks
  if (input !== undefined && Object.isFrozen(input)) defaultedSpecCache.set(input, deepFreeze(defaulted))
  return defaulted
}

/**
 * If a Pod sets Pod-level limits, each Pod-level request defaults to the containers' total request, or to the
 * limit if no container requests that resource.
 */
function withPodRequests(spec: SpecWithResources): SpecWithResources {
  const { resources } = spec
  if (resources?.limits === undefined) return spec
  const defaultRequests = { ...resources.limits }
  for (const name of ['cpu', 'memory']) {
    const containerTotal = aggregateContainerRequests(spec, name)
    if (containerTotal !== undefined) defaultRequests[name] = formatQuantity(containerTotal)
  }
  return withField(
    spec,
    'resources',
    withField(resources, 'requests', fillDefaults(resources.requests ?? {}, defaultRequests)),
  )
}

export function defaultPodTemplate(template: PodTemplateSpec | undefined): PodTemplateSpec {
  const spec = defaultPodSpec(template?.spec)
  return template === undefined ? { spec } : withField(template, 'spec', spec)
}

/**
 * Applies the defaults that Pods and templates share. A missing spec is treated as empty, like the zero value
 * of a Go struct.
 */
function defaultPodSpec(input: PodSpec | undefined): PodSpec {
  const base: PodSpec = input?.containers === undefined ? { ...input, containers: [] } : input
  let spec = fillDefaults(base, {
    dnsPolicy: 'ClusterFirst',
    restartPolicy: 'Always',
    schedulerName: 'default-scheduler',
    securityContext: EMPTY_SECURITY_CONTEXT,
    terminationGracePeriodSeconds: 30,
  })
  // Keep the deprecated `serviceAccount` field in sync for clients that still read it.
  const account = spec.serviceAccountName || spec.serviceAccount
  if (account !== undefined)
    spec = withField(withField(spec, 'serviceAccountName', account), 'serviceAccount', account)
  if (spec.volumes !== undefined)
    spec = withField(spec, 'volumes', mapCopyOnWrite(spec.volumes, defaultVolume))
  return mapContainers(spec, defaultContainer)
}

function mapContainers(spec: PodSpec, map: (container: Container) => Container): PodSpec {
  let mapped = withField(spec, 'containers', mapCopyOnWrite(spec.containers, map))
  if (mapped.initContainers !== undefined) {
    mapped = withField(mapped, 'initContainers', mapCopyOnWrite(mapped.initContainers, map))
  }
  const { ephemeralContainers: ephemeral } = mapped
  if (ephemeral !== undefined)
    mapped = withField(
      mapped,
      'ephemeralContainers',
      mapCopyOnWrite(ephemeral, (container) => ({ ...container, ...map(container) })),
    )
  return mapped
}

/**
 * With `hostNetwork`, `hostPort` defaults to `containerPort`. This default applies to Pods but not to
 * templates.
 */
function defaultHostNetworkContainer(input: Container): Container {
  const container = defaultRequestsFromLimits(input)
  if (container.ports === undefined) return container
  const ports = mapCopyOnWrite(container.ports, (port) =>
    (port.hostPort ?? 0) === 0 ? { ...port, hostPort: port.containerPort } : port,
  )
  return withField(container, 'ports', ports)
}

function defaultContainer(input: Container): Container {
  let container = fillDefaults(input, {
    imagePullPolicy: defaultPullPolicy(input.image ?? ''),
    resources: NO_RESOURCES,
    terminationMessagePath: '/dev/termination-log',
    terminationMessagePolicy: 'File',
  })
  if (container.ports !== undefined) {
    container = withField(
      container,
      'ports',
      mapCopyOnWrite(container.ports, (port) => fillDefaults(port, { protocol: 'TCP' })),
    )
  }
  if (container.env !== undefined)
    container = withField(container, 'env', mapCopyOnWrite(container.env, defaultEnvVar))
  for (const name of ['livenessProbe', 'readinessProbe', 'startupProbe'] as const) {
    const probe = container[name]
    if (probe !== undefined) container = withField(container, name, defaultProbe(probe))
  }
  for (const name of ['postStart', 'preStop'] as const) {
    const { lifecycle } = container
    const hook = lifecycle?.[name]
    if (lifecycle !== undefined && hook?.httpGet !== undefined)
      container = withField(
        container,
        'lifecycle',
        withField(lifecycle, name, withField(hook, 'httpGet', fillDefaults(hook.httpGet, HTTP_GET_DEFAULTS))),
      )
  }
  return container
}

const PROBE_DEFAULTS = [
  ['timeoutSeconds', 1],
  ['periodSeconds', 10],
  ['successThreshold', 1],
  ['failureThreshold', 3],
] as const

function defaultProbe(input: Probe): Probe {
  let probe = input
  // For these fields, 0 also means unset.
  for (const [field, defaultValue] of PROBE_DEFAULTS)
    if ((probe[field] ?? 0) === 0) probe = withField(probe, field, defaultValue)
  if (probe.httpGet !== undefined) {
    return withField(probe, 'httpGet', fillDefaults(probe.httpGet, HTTP_GET_DEFAULTS))
  }
  return probe.grpc === undefined
    ? probe
    : withField(probe, 'grpc', fillDefaults(probe.grpc, { service: '' }))
}

type EnvVar = NonNullable<Container['env']>[number]

const defaultEnvVar = (variable: EnvVar): EnvVar =>
  withField(variable, 'valueFrom', variable.valueFrom && defaultReferences(variable.valueFrom))

type References = Pick<NonNullable<EnvVar['valueFrom']>, 'fieldRef' | 'resourceFieldRef'>

function defaultReferences<T extends References>(input: T): T {
  const { fieldRef, resourceFieldRef } = input
  const withFieldRef = withField<References, 'fieldRef'>(
    input,
    'fieldRef',
    fieldRef && fillDefaults(fieldRef, { apiVersion: 'v1' }),
  )
  return withField(
    withFieldRef,
    'resourceFieldRef',
    resourceFieldRef && fillDefaults(resourceFieldRef, { divisor: '0' }),
  ) as T
}

const defaultDownwardAPI = (input: NonNullable<Volume['downwardAPI']>): typeof input =>
  withField(input, 'items', input.items && mapCopyOnWrite(input.items, defaultReferences))

/**
 * Images with the `latest` tag are always pulled. Other images are pulled only if they are not on the node.
 */
function defaultPullPolicy(image: string): 'Always' | 'IfNotPresent' {
  return imageTag(image) === 'latest' ? 'Always' : 'IfNotPresent'
}

/** Returns the image's tag. Without one, returns `latest`, or an empty string if the image has a digest. */
function imageTag(image: string): string {
  const digestStart = image.indexOf('@')
  const name = digestStart < 0 ? image : image.slice(0, digestStart)
  const colon = name.lastIndexOf(':')
  if (colon > name.lastIndexOf('/')) return name.slice(colon + 1)
  return digestStart < 0 ? 'latest' : ''
}

function defaultRequestsFromLimits(container: Container): Container {
  const limits = container.resources?.limits
  if (limits === undefined) return container
  const requests = fillDefaults(container.resources?.requests ?? {}, limits)
  return requests === container.resources?.requests
    ? container
    : { ...container, resources: { ...container.resources, requests } }
}

function defaultVolume(volume: Volume): Volume {
  if (volume.secret !== undefined)
    return withField(volume, 'secret', fillDefaults(volume.secret, { defaultMode: DEFAULT_FILE_MODE }))
  if (volume.configMap !== undefined) {
    return withField(volume, 'configMap', fillDefaults(volume.configMap, { defaultMode: DEFAULT_FILE_MODE }))
  }
  if (volume.downwardAPI !== undefined) {
    return withField(
      volume,
      'downwardAPI',
      fillDefaults(defaultDownwardAPI(volume.downwardAPI), { defaultMode: DEFAULT_FILE_MODE }),
    )
  }
  if (volume.hostPath !== undefined)
    return withField(volume, 'hostPath', fillDefaults(volume.hostPath, { type: '' }))
  if (volume.iscsi !== undefined)
    return withField(volume, 'iscsi', fillDefaults(volume.iscsi, { iscsiInterface: 'default' }))
  if (volume.rbd !== undefined)
    return withField(
      volume,
      'rbd',
      fillDefaults(volume.rbd, { pool: 'rbd', user: 'admin', keyring: '/etc/ceph/keyring' }),
    )
  if (volume.projected !== undefined)
    return withField(volume, 'projected', defaultProjected(volume.projected))
  const { ephemeral: { volumeClaimTemplate: claim } = {} } = volume
  if (claim !== undefined) {
    const spec = fillDefaults(claim.spec ?? {}, { volumeMode: 'Filesystem' })
    const defaulted = withField(fillDefaults(claim, { metadata: {} }), 'spec', spec)
    return defaulted === claim ? volume : { ...volume, ephemeral: { volumeClaimTemplate: defaulted } }
  }
  const { name: _name, ...source } = volume
  return Object.keys(source).length === 0 ? { ...volume, emptyDir: {} } : volume
}

function defaultProjected(input: NonNullable<Volume['projected']>): NonNullable<Volume['projected']> {
  const projected = fillDefaults(input, { defaultMode: DEFAULT_FILE_MODE })
  const sources = mapCopyOnWrite(projected.sources ?? [], (source) =>
    source.serviceAccountToken === undefined
      ? withField(source, 'downwardAPI', source.downwardAPI && defaultDownwardAPI(source.downwardAPI))
      : withField(
          source,
          'serviceAccountToken',
          fillDefaults(source.serviceAccountToken, { expirationSeconds: TOKEN_EXPIRATION_SECONDS }),
        ),
  )
  return projected.sources === undefined ? projected : withField(projected, 'sources', sources)
}

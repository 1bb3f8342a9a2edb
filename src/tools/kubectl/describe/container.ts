// Describes the containers of Pods and Pod templates. Models describeContainers in kubectl/pkg/describe.

import { milliValue, unitValue } from '../../../cluster/api/formats/quantity.ts'
import type { Json, JsonObject } from '../../../simulator/json.ts'
import { byStringField, getArray, getField, getMap, getNumber, getString } from '../../shared/fields.ts'
import { formatResourceList, formatRfc1123Time, formatSeccompProfile, line, orNone } from './formatting.ts'

/** Describes the containers of a Pod, including their statuses. */
export function describePodContainers(
  title: string,
  pod: JsonObject,
  containerField: 'containers' | 'initContainers' | 'ephemeralContainers',
): string {
  const containers = getArray(pod, 'spec', containerField)
  if (containers.length === 0) return ''
  const statuses = getArray(pod, 'status', `${containerField.slice(0, -1)}Statuses`)
  return (
    line(0, `${title}:`) +
    containers.map((container) => describeContainer(container, '  ', statuses, pod)).join('')
  )
}

/** Describes the containers of a Pod template. Names are indented by three spaces to match upstream. */
export function describeTemplateContainers(title: string, containers: readonly Json[]): string {
  if (containers.length === 0) return ''
  return (
    line(1, `${title}:`) + containers.map((container) => describeContainer(container, '   ', [], {})).join('')
  )
}

function describeContainer(
  container: Json,
  indent: string,
  statuses: readonly Json[],
  pod: JsonObject,
): string {
  const name = getString(container, 'name')
  const status = statuses.find((candidate) => getString(candidate, 'name') === name)
  const formatPorts = (field: 'containerPort' | 'hostPort'): string =>
    getArray(container, 'ports')
      .map((port) => {
        const portName = getString(port, 'name')
        return `${getString(port, field) || '0'}/${getString(port, 'protocol')}${portName === '' ? '' : ` (${portName})`}`
      })
      .join(', ')
  const portLine = (title: string, text: string): string =>
    line(2, `${title}${text.includes(',') ? 's' : ''}:\t${orNone(text)}`)
  const formatArgs = (field: string, title: string): string => {
    const args = getArray(container, field)
    const lines = args.flatMap((arg) => String(arg).split('\n'))
    return args.length === 0 ? '' : line(2, `${title}:`) + lines.map((arg) => line(3, arg)).join('')
  }
  return [
    `${indent}${name}:\n`,
    status === undefined ? '' : line(2, `Container ID:\t${getString(status, 'containerID')}`),
    line(2, `Image:\t${getString(container, 'image')}`),
    status === undefined ? '' : line(2, `Image ID:\t${getString(status, 'imageID')}`),
    portLine('Port', formatPorts('containerPort')),
    portLine('Host Port', formatPorts('hostPort')),
    formatSeccompProfile(2, container, 3),
    formatArgs('command', 'Command'),
    formatArgs('args', 'Args'),
    status === undefined ? '' : describeStatus(status),
    formatResourceList(2, 'Limits', getMap(container, 'resources', 'limits')),
    formatResourceList(2, 'Requests', getMap(container, 'resources', 'requests')),
    describeProbe('Liveness', getField(container, 'livenessProbe')),
    describeProbe('Readiness', getField(container, 'readinessProbe')),
    describeProbe('Startup', getField(container, 'startupProbe')),
    describeEnvFrom(container),
    describeEnvVars(container, pod),
    describeMounts(container),
    describeDevices(container),
  ].join('')
}

const isOptional = (source: Json | undefined): boolean => getField(source, 'optional') === true

function describeEnvFrom(container: Json): string {
  const sources = getArray(container, 'envFrom')
  if (sources.length === 0) return ''
  const rows = sources.map((source) => {
    const [kind, reference] =
      getField(source, 'configMapRef') === undefined
        ? ['Secret', getField(source, 'secretRef')]
        : ['ConfigMap', getField(source, 'configMapRef')]
    const prefix = getString(source, 'prefix')
    const from = prefix === '' ? kind : `${kind} with prefix '${prefix}'`
    return line(3, `${getString(reference, 'name')}\t${from}\tOptional: ${isOptional(reference)}`)
  })
  return line(2, 'Environment Variables from:') + rows.join('')
}

function describeEnvVars(container: Json, pod: JsonObject): string {
  const variables = getArray(container, 'env')
  if (variables.length === 0) return line(2, 'Environment:\t<none>')
  return (
    line(2, 'Environment:') + variables.map((variable) => describeEnvVar(variable, container, pod)).join('')
  )
}

function describeEnvVar(variable: Json, container: Json, pod: JsonObject): string {
  const name = getString(variable, 'name')
  const from = getMap(variable, 'valueFrom')
  if (from.fieldRef !== undefined) {
    const path = getString(from, 'fieldRef', 'fieldPath')
    const version = getString(from, 'fieldRef', 'apiVersion') || 'v1'
    return line(3, `${name}:\t${resolveFieldPath(pod, path)} (${version}:${path})`)
  }
  if (from.resourceFieldRef !== undefined) {
    const resource = getString(from, 'resourceFieldRef', 'resource')
    const divisor = getString(from, 'resourceFieldRef', 'divisor')
    const value = resolveResourceField(container, resource, divisor)
    const unlimited = value === 0 && (resource === 'limits.cpu' || resource === 'limits.memory')
    return line(3, `${name}:\t${unlimited ? 'node allocatable' : value} (${resource})`)
  }
  for (const [reference, sourceLabel] of [
    ['secretKeyRef', 'in secret'],
    ['configMapKeyRef', 'of config map'],
  ] as const) {
    const source = from[reference]
    if (source !== undefined)
      return line(
        3,
        `${name}:\t<set to the key '${getString(source, 'key')}' ${sourceLabel} '${getString(source, 'name')}'>\tOptional: ${isOptional(source)}`,
      )
  }
  const [first = '', ...otherLines] = getString(variable, 'value').split('\n')
  return line(3, `${name}:\t${first}`) + otherLines.map((part) => line(3, `\t${part}`)).join('')
}

/** Returns a resource such as `limits.cpu` as a multiple of `divisor`, rounded up. */
function resolveResourceField(container: Json, resource: string, divisor: string): number {
  const [requirementField = '', ...name] = resource.split('.')
  const parseAmount = resource.endsWith('.cpu') ? milliValue : unitValue
  const amount = getString(container, 'resources', requirementField, name.join('.')) || '0'
  // A divisor that is unset or zero means 1.
  const unit = parseAmount(divisor || '1') || parseAmount('1')
  return Math.ceil(parseAmount(amount) / unit)
}

/** Resolves a downward API path such as `metadata.name` or `metadata.labels['app']`. */
function resolveFieldPath(pod: JsonObject, path: string): string {
  const entry = /^metadata\.(labels|annotations)\['(.*)'\]$/.exec(path)
  if (entry !== null) return getString(pod, 'metadata', entry[1] ?? '', entry[2] ?? '')
  // kubectl resolves only metadata, so `status.podIP` and `spec.nodeName` appear empty.
  return path.startsWith('metadata.') ? getString(pod, ...path.split('.')) : ''
}

function describeMounts(container: Json): string {
  const mounts = [...getArray(container, 'volumeMounts')].sort(byStringField('mountPath'))
  if (mounts.length === 0) return line(2, 'Mounts:\t<none>')
  const rows = mounts.map((mount) => {
    const path = getString(mount, 'subPath')
    const mode = getField(mount, 'readOnly') === true ? 'ro' : 'rw'
    const mountFlags = path === '' ? mode : `${mode},path=${JSON.stringify(path)}`
    return line(3, `${getString(mount, 'mountPath')} from ${getString(mount, 'name')} (${mountFlags})`)
  })
  return line(2, 'Mounts:') + rows.join('')
}

function describeDevices(container: Json): string {
  const rows = getArray(container, 'volumeDevices')
    .toSorted(byStringField('devicePath'))
    .map((device) => line(3, `${getString(device, 'devicePath')} from ${getString(device, 'name')}`))
  return rows.length === 0 ? '' : line(2, 'Devices:') + rows.join('')
}

function describeProbe(title: string, probe: Json | undefined): string {
  if (probe === undefined) return ''
  const [delay, timeout, period] = ['initialDelaySeconds', 'timeoutSeconds', 'periodSeconds'].map((field) =>
    getNumber(probe, field),
  )
  const thresholds = `#success=${getNumber(probe, 'successThreshold')} #failure=${getNumber(probe, 'failureThreshold')}`
  return line(
    2,
    `${title}:\t${formatProbeAction(probe)} delay=${delay}s timeout=${timeout}s period=${period}s ${thresholds}`,
  )
}

function formatProbeAction(probe: Json): string {
  if (getField(probe, 'exec') !== undefined)
    return `exec [${getArray(probe, 'exec', 'command').map(String).join(' ')}]`
  const http = getField(probe, 'httpGet')
  if (http !== undefined) {
    const scheme = (getString(http, 'scheme') || 'HTTP').toLowerCase()
    const path = getString(http, 'path')
    const slash = path === '' || path.startsWith('/') ? '' : '/'
    return `http-get ${scheme}://${getString(http, 'host')}:${getString(http, 'port')}${slash}${path}`
  }
  const tcp = getField(probe, 'tcpSocket')
  if (tcp !== undefined) return `tcp-socket ${getString(tcp, 'host')}:${getString(tcp, 'port')}`
  return `grpc <pod>:${getString(probe, 'grpc', 'port')} ${getString(probe, 'grpc', 'service')}`
}

function describeStatus(status: Json): string {
  const lastState = getMap(status, 'lastState')
  return [
    describeState('State', getMap(status, 'state')),
    lastState.terminated === undefined ? '' : describeState('Last State', lastState),
    line(2, `Ready:\t${getField(status, 'ready') === true ? 'True' : 'False'}`),
    line(2, `Restart Count:\t${getNumber(status, 'restartCount')}`),
  ].join('')
}

function describeState(title: string, state: JsonObject): string {
  if (state.running !== undefined)
    return (
      line(2, `${title}:\tRunning`) +
      line(3, `Started:\t${formatRfc1123Time(getString(state, 'running', 'startedAt'))}`)
    )
  if (state.terminated !== undefined) {
    const { terminated } = state
    const [reason, message] = [getString(terminated, 'reason'), getString(terminated, 'message')]
    return [
      line(2, `${title}:\tTerminated`),
      reason === '' ? '' : line(3, `Reason:\t${reason}`),
      message === '' ? '' : line(3, `Message:\t${message}`),
      line(3, `Exit Code:\t${getNumber(terminated, 'exitCode')}`),
      getNumber(terminated, 'signal') > 0 ? line(3, `Signal:\t${getNumber(terminated, 'signal')}`) : '',
      line(3, `Started:\t${formatRfc1123Time(getString(terminated, 'startedAt'))}`),
      line(3, `Finished:\t${formatRfc1123Time(getString(terminated, 'finishedAt'))}`),
    ].join('')
  }
  const reason = getString(state, 'waiting', 'reason')
  return line(2, `${title}:\tWaiting`) + (reason === '' ? '' : line(3, `Reason:\t${reason}`))
}

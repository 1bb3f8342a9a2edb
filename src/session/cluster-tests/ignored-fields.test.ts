// Tests each row of `IGNORED_FIELDS`, the fields that the simulator accepts but does not implement. A value
// that would change a real cluster's behavior produces a warning when it is submitted, and a harmless value
// does not.

import { beforeAll, describe, expect, test } from 'vitest'
import {
  formatIgnoredFieldWarning,
  IGNORED_FIELDS,
  splitPathAndDefault,
} from '../../cluster/api/ignored-fields.ts'
import { KUBELET_CONFIG_PATH } from '../../cluster/api/kubelet-config.ts'
import { openPage } from '../testing/page.ts'

let page: Awaited<ReturnType<typeof openPage>>
beforeAll(async () => {
  page = await openPage('lab')
  page.wait(20)
  page.type(
    'apply -f https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.2.1/standard-install.yaml',
  )
  page.wait(2)
})

const extractWarnings = (output: string): readonly string[] => output.match(/Vitrine: .*/g) ?? []

function submitAndGetWarnings(object: object, verb = 'create --dry-run=server'): readonly string[] {
  const output = page.type(`${verb} -f one.json`, { 'one.json': JSON.stringify(object) })
  expect(output).toMatch(/ (?:created|configured)/)
  return extractWarnings(output)
}

const metadata = { name: 'web', labels: { app: 'web' } }
const podSpec = (spec: object, container = {}) => ({
  containers: [{ name: 'web', image: 'nginx', ...container }],
  ...spec,
})
const pod = (spec: object, container = {}) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata,
  spec: podSpec(spec, container),
})
const podWithContainer = (fields: object, spec = {}) => pod(spec, fields)
const podWithVolume = (source: object) => pod({ volumes: [{ name: 'data', ...source }] })
const workload = (kind: string, spec: object, podFields = {}) => ({
  apiVersion: 'apps/v1',
  kind,
  metadata,
  spec: {
    selector: { matchLabels: metadata.labels },
    template: { metadata, spec: podSpec(podFields) },
    ...spec,
  },
})
const claimSpec = (spec: object) => ({
  accessModes: ['ReadWriteOnce'],
  resources: { requests: { storage: '1Gi' } },
  ...spec,
})
const claim = (spec: object) => ({
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata,
  spec: claimSpec(spec),
})
const service = (spec: object) => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata,
  spec: { type: 'LoadBalancer', selector: metadata.labels, ports: [{ port: 80 }], ...spec },
})
const autoscaler = (metric: object) => ({
  apiVersion: 'autoscaling/v2',
  kind: 'HorizontalPodAutoscaler',
  metadata,
  spec: {
    maxReplicas: 3,
    scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' },
    metrics: [metric],
  },
})
const runtimeClass = (handler: string) => ({
  apiVersion: 'node.k8s.io/v1',
  kind: 'RuntimeClass',
  metadata,
  handler,
})
const ingress = (annotation: string, pathType = 'ImplementationSpecific') => ({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'Ingress',
  metadata: { name: 'web', annotations: { [`nginx.ingress.kubernetes.io/${annotation}`]: 'true' } },
  spec: {
    rules: [
      {
        http: {
          paths: [
            { path: '/web(.*)', pathType, backend: { service: { name: 'web', port: { number: 80 } } } },
          ],
        },
      },
    ],
  },
})
const podWithoutCapabilities = (runAsUser: number) =>
  podWithContainer({ securityContext: { runAsUser, capabilities: { drop: ['ALL'] } } })
const podWithSysctl = (name: string) => pod({ securityContext: { sysctls: [{ name, value: '1' }] } })
const podWithProbe = (host: string, spec = {}) =>
  podWithContainer({ livenessProbe: { httpGet: { host, port: 80 } } }, spec)
const podWithHostPort = (hostIP: string) =>
  podWithContainer({ ports: [{ containerPort: 80, hostPort: 80, hostIP }] })
const rollingStatefulSet = (maxUnavailable: number) =>
  workload('StatefulSet', { updateStrategy: { rollingUpdate: { maxUnavailable } } })

const LOCALHOST_PROFILE = {
  securityContext: { appArmorProfile: { type: 'Localhost', localhostProfile: 'strict' } },
}
const RUNTIME_DEFAULT_PROFILE = { securityContext: { appArmorProfile: { type: 'RuntimeDefault' } } }
const ENV_FROM_FILE = { name: 'A', valueFrom: { fileKeyRef: { volumeName: 'data', path: 'env', key: 'A' } } }
const CLONE = { dataSource: { kind: 'PersistentVolumeClaim', name: 'other' } }
const TARGET = { type: 'AverageValue', averageValue: '1' }
const WINDOWS = { os: { name: 'windows' } }

const inGroup = (group: string) => (kind: string, fields: object) => ({
  apiVersion: `${group}.k8s.io/v1`,
  kind,
  metadata,
  ...fields,
})
const gatewayObject = inGroup('gateway.networking')
const flowControlObject = inGroup('flowcontrol.apiserver')
const storageObject = inGroup('storage')
const route = (rule: object) => gatewayObject('HTTPRoute', { spec: { rules: [rule] } })

/** In the same order as `IGNORED_FIELDS`. A kind that is only stored has no harmless example. */
const EXAMPLES: readonly (readonly [path: string, significant: object, harmless?: object])[] = [
  ['metadata.annotations', ingress('ssl-passthrough'), ingress('use-regex')],
  ['spec.rules[0].http.paths[0].pathType', ingress('use-regex', 'Prefix'), ingress('use-regex')],
  [
    'spec.containers[0].securityContext.capabilities.drop',
    podWithoutCapabilities(0),
    podWithoutCapabilities(101),
  ],
  ['spec.resources.requests', pod({ resources: { requests: { cpu: '1' } } }), pod({ resources: {} })],
  [
    'spec.resourceClaims',
    pod({ resourceClaims: [{ name: 'gpu', resourceClaimName: 'gpu' }] }),
    pod({ resourceClaims: [] }),
  ],
  ['spec.os.name', pod(WINDOWS), pod({ os: { name: 'linux' } })],
  [
    'spec.securityContext.sysctls[0].name',
    podWithSysctl('net.core.somaxconn'),
    podWithSysctl('net.ipv4.tcp_syncookies'),
  ],
  [
    'spec.securityContext.appArmorProfile.localhostProfile',
    pod(LOCALHOST_PROFILE),
    pod(RUNTIME_DEFAULT_PROFILE),
  ],
  [
    'spec.volumes[0].image',
    podWithVolume({ image: { reference: 'nginx' } }),
    podWithVolume({ emptyDir: {} }),
  ],
  [
    'spec.volumes[0].csi',
    podWithVolume({ csi: { driver: 'secrets-store.csi.k8s.io' } }),
    podWithVolume({ emptyDir: {} }),
  ],
  [
    'spec.volumes[0].nfs',
    podWithVolume({ nfs: { server: 'files', path: '/' } }),
    podWithVolume({ hostPath: { path: '/' } }),
  ],
  [
    'spec.containers[0].securityContext.appArmorProfile.localhostProfile',
    podWithContainer(LOCALHOST_PROFILE),
    podWithContainer(RUNTIME_DEFAULT_PROFILE),
  ],
  [
    'spec.containers[0].env[0].valueFrom.fileKeyRef',
    podWithContainer({ env: [ENV_FROM_FILE] }, { volumes: [{ name: 'data', emptyDir: {} }] }),
    podWithContainer({ env: [{ name: 'A', value: 'a' }] }),
  ],
  [
    'spec.containers[0].livenessProbe.httpGet.host',
    podWithProbe('localhost'),
    podWithProbe('localhost', { hostNetwork: true }),
  ],
  [
    'spec.containers[0].lifecycle.preStop.httpGet.host',
    podWithContainer({ lifecycle: { preStop: { httpGet: { host: 'example.com', port: 80 } } } }),
    podWithContainer({ lifecycle: { preStop: { httpGet: { port: 80 } } } }),
  ],
  ['spec.containers[0].ports[0].hostIP', podWithHostPort('127.0.0.1'), podWithHostPort('0.0.0.0')],
  ['spec.dataSource', claim(CLONE), claim({})],
  [
    'spec.volumeAttributesClassName',
    claim({ volumeAttributesClassName: 'fast' }),
    claim({ volumeAttributesClassName: '' }),
  ],
  ['spec.updateStrategy.rollingUpdate.maxUnavailable', rollingStatefulSet(2), rollingStatefulSet(1)],
  [
    'spec.loadBalancerSourceRanges',
    service({ loadBalancerSourceRanges: ['10.0.0.0/8'] }),
    service({ loadBalancerSourceRanges: ['0.0.0.0/0'] }),
  ],
  ['spec.loadBalancerIP', service({ loadBalancerIP: '198.51.100.7' }), service({ loadBalancerIP: '' })],
  [
    'spec.metrics[0].external',
    autoscaler({ type: 'External', external: { metric: { name: 'queue' }, target: TARGET } }),
    autoscaler({ type: 'Resource', resource: { name: 'cpu', target: TARGET } }),
  ],
  ['handler', runtimeClass('kata'), runtimeClass('runc')],
  [
    'spec.addresses',
    gatewayObject('Gateway', { spec: { addresses: [{ value: '10.0.0.1' }] } }),
    gatewayObject('Gateway', { spec: { gatewayClassName: 'nginx' } }),
  ],
  [
    'spec.rules[0].filters[0].requestMirror',
    route({ filters: [{ type: 'RequestMirror', requestMirror: { backendRef: { name: 'copy' } } }] }),
    route({ filters: [{ type: 'URLRewrite', urlRewrite: { hostname: 'a.test' } }] }),
  ],
  ['spec.rules[0].timeouts', route({ timeouts: { request: '1s' } }), route({})],
  ['spec', gatewayObject('GRPCRoute', { spec: { hostnames: ['a.test'] } })],
  ['spec', gatewayObject('BackendTLSPolicy', { spec: { validation: { hostname: 'a.test' } } })],
  ['spec', flowControlObject('FlowSchema', { spec: { priorityLevelConfiguration: { name: 'exempt' } } })],
  [
    'spec',
    flowControlObject('PriorityLevelConfiguration', {
      spec: { type: 'Limited', limited: { limitResponse: { type: 'Reject' } } },
    }),
  ],
  ['spec.cidrs', inGroup('networking')('ServiceCIDR', { spec: { cidrs: ['10.200.0.0/24'] } })],
  ['metadata.name', storageObject('CSIDriver', { spec: {} })],
  [
    'spec',
    storageObject('VolumeAttachment', {
      spec: { attacher: 'a.test', nodeName: 'node-1', source: { persistentVolumeName: 'data' } },
    }),
  ],
  [
    'spec.drivers[0].allocatable',
    storageObject('CSINode', {
      spec: { drivers: [{ name: 'a.test', nodeID: 'a', allocatable: { count: 1 } }] },
    }),
  ],
  ['capacity', storageObject('CSIStorageCapacity', { storageClassName: 'standard', capacity: '1Gi' })],
  ['parameters', storageObject('VolumeAttributesClass', { driverName: 'a.test', parameters: { iops: '1' } })],
]

const extractPaths = (warnings: readonly string[]): readonly (string | undefined)[] =>
  warnings.map((warning) => warning.split(' ')[1])

describe('the apiserver', () => {
  test.each(IGNORED_FIELDS.filter(({ scope }) => scope !== 'kubelet').map((row, index) => ({ row, index })))(
    'warns about $row.fields in $row.scope',
    ({ row, index }) => {
      const [path = 'no example', significant = {}, harmless] = EXAMPLES[index] ?? []
      expect(submitAndGetWarnings(significant)).toEqual([formatIgnoredFieldWarning(path, row)])
      if (harmless !== undefined) expect(submitAndGetWarnings(harmless)).toEqual([])
    },
  )

  test('warns about fields inside templates', () => {
    const template = { spec: podSpec({ ...WINDOWS, restartPolicy: 'Never' }) }
    const cronJob = {
      apiVersion: 'batch/v1',
      kind: 'CronJob',
      metadata,
      spec: { schedule: '@daily', jobTemplate: { spec: { template } } },
    }
    const objects = [
      workload('DaemonSet', {}, WINDOWS),
      cronJob,
      workload('StatefulSet', { volumeClaimTemplates: [{ metadata, spec: claimSpec(CLONE) }] }),
      podWithVolume({ ephemeral: { volumeClaimTemplate: { spec: claimSpec(CLONE) } } }),
    ]
    expect(extractPaths(objects.flatMap((object) => submitAndGetWarnings(object)))).toEqual([
      'spec.template.spec.os.name',
      'spec.jobTemplate.spec.template.spec.os.name',
      'spec.volumeClaimTemplates[0].spec.dataSource',
      'spec.volumes[0].ephemeral.volumeClaimTemplate.spec.dataSource',
    ])
  })

  test('warns when a field is added, but not on later updates', () => {
    const restrictedSpec = { loadBalancerSourceRanges: ['10.0.0.0/8'] }
    const versions = [{}, restrictedSpec, { ...restrictedSpec, sessionAffinity: 'ClientIP' }]
    expect(versions.map((spec) => extractPaths(submitAndGetWarnings(service(spec), 'apply')))).toEqual([
      [],
      ['spec.loadBalancerSourceRanges'],
      [],
    ])
  })
})

describe('the kubelet', () => {
  const FLAGS_PATH = '/etc/default/kubelet'

  /** Restarts the kubelet with additional config lines and flags, and returns the warnings. */
  function restart(lines: readonly string[], flags: readonly string[] = []): readonly string[] {
    const script = [
      `cp -n ${KUBELET_CONFIG_PATH} /root/first.yaml; cp /root/first.yaml ${KUBELET_CONFIG_PATH}`,
      ...lines.map((line) => `echo '${line}' >> ${KUBELET_CONFIG_PATH}`),
      `echo 'KUBELET_EXTRA_ARGS=${flags.join(' ')}' > ${FLAGS_PATH}`,
      'systemctl restart kubelet',
    ]
    return extractWarnings(page.type('ssh node-1 < script', { script: script.join('\n') }))
  }

  test.each(IGNORED_FIELDS.filter(({ scope }) => scope === 'kubelet'))('warns about $fields', (row) => {
    const fields = row.fields.map(splitPathAndDefault)
    const restartWithValues = (value: (harmless: string | undefined) => string): readonly string[] =>
      restart(
        fields.flatMap(([name, harmless]) => (name.startsWith('--') ? [] : [`${name}: ${value(harmless)}`])),
        fields.flatMap(([name, harmless]) => (name.startsWith('--') ? [`${name}=${value(harmless)}`] : [])),
      )
    expect(restartWithValues(() => '7')).toEqual(fields.map(([name]) => formatIgnoredFieldWarning(name, row)))
    expect(restartWithValues((harmless) => harmless ?? '')).toEqual([])
  })

  test('reads nested values and flags, and keeps the warnings in its journal', () => {
    const lines = [
      'serverTLSBootstrap: true',
      'evictionHard:',
      '  memory.available: 1Gi',
      'syncFrequency: 0s',
      'featureGates: {} # none',
    ]
    const warnings = restart(lines, ['--max-pods 20'])
    expect(extractPaths(warnings)).toEqual(['serverTLSBootstrap', 'evictionHard', '--max-pods'])
    page.wait(5)
    expect(extractWarnings(page.type('ssh node-1 journalctl -u kubelet'))).toEqual(warnings)
    expect(page.type('ssh node-1 systemctl start kubelet')).toBe('')
  })
})

import { describe, expect, test } from 'vitest'
import { findEntryService } from './entry-service.ts'
import { fitApplication, readApplication } from './load-application.ts'
import {
  findLoadedObject,
  getAssumptionSubjects,
  getErrorLocations,
  object,
  subjectsOf,
  toManifestYaml,
  withAntiAffinity,
  withRequests,
  workload,
} from './testing/manifests.ts'

const readObjects = (...objects: readonly object[]) =>
  readApplication({ 'app.yaml': toManifestYaml(...objects) })

const widgetCrd = object(
  'CustomResourceDefinition',
  'widgets.example.com',
  {
    spec: {
      group: 'example.com',
      scope: 'Namespaced',
      names: { kind: 'Widget', plural: 'widgets' },
      versions: [{ name: 'v1' }],
    },
  },
  'apiextensions.k8s.io/v1',
)

describe('files', () => {
  test('sorts objects in dependency order', () => {
    const application = readObjects(
      object('ValidatingWebhookConfiguration', 'gate', {}, 'admissionregistration.k8s.io/v1'),
      object('Widget', 'one', {}, 'example.com/v1'),
      workload('web', { namespace: 'shop' }),
      object('PersistentVolumeClaim', 'disk'),
      object('StorageClass', 'fast', {}, 'storage.k8s.io/v1'),
      widgetCrd,
    )
    expect(subjectsOf(application)).toEqual([
      'CustomResourceDefinition widgets.example.com',
      'Namespace shop',
      'StorageClass fast',
      'PersistentVolumeClaim disk',
      'Deployment web',
      'Widget one',
      'ValidatingWebhookConfiguration gate',
    ])
  })

  test('reports an error with its file and line, and skips only that document', () => {
    const application = readApplication({
      'a.yaml': `${toManifestYaml(object('ConfigMap', 'first'))}---\nkind: ConfigMap\n  x: 1\n---\n${toManifestYaml(object('ConfigMap', 'last'))}`,
      'b.yaml':
        '# old\nkind: Ingress\napiVersion: extensions/v1beta1\nmetadata: { name: old }\n---\nkind: Service\n',
      'values.yaml': 'replicas: 3\n',
      'README.md': '# : :',
    })
    expect(subjectsOf(application)).toEqual(['ConfigMap first', 'ConfigMap last'])
    expect(getErrorLocations(application)).toEqual(['a.yaml:7', 'b.yaml:3', 'b.yaml:6'])
    expect(application.mistakes[1]?.text.en).toContain('networking.k8s.io/v1')
    expect(getAssumptionSubjects(application, 'other-file')).toEqual(['values.yaml'])
    expect(application.objects.map(({ origin }) => origin.line)).toEqual([1, 9])
  })

  test('skips unknown kinds and Helm test hooks, but keeps install hooks', () => {
    const hook = (name: string, events: string) =>
      object('ConfigMap', name, { metadata: { name, annotations: { 'helm.sh/hook': events } } })
    const application = readObjects(
      object('Widget', 'one', {}, 'example.com/v1'),
      hook('check', 'test'),
      hook('seed', 'pre-install'),
    )
    expect(subjectsOf(application)).toEqual(['ConfigMap seed'])
    expect([
      getAssumptionSubjects(application, 'unknown-kind'),
      getAssumptionSubjects(application, 'hook'),
    ]).toEqual([['Widget one'], ['ConfigMap check']])
  })

  test('strips server-populated fields and owned objects from an export', () => {
    const ownedMetadata = {
      name: 'web-1',
      uid: '2',
      ownerReferences: [{ kind: 'Deployment', name: 'web', controller: true }],
    }
    const items = [
      {
        ...workload('web'),
        metadata: { name: 'web', uid: '1', resourceVersion: '7' },
        status: { replicas: 1 },
      },
      object('ReplicaSet', '', { metadata: ownedMetadata }, 'apps/v1'),
      object('Service', '', { metadata: { name: 'web', uid: '3' }, spec: { clusterIP: '172.20.0.9' } }),
    ]
    const application = readObjects({ apiVersion: 'v1', kind: 'List', items })
    expect(subjectsOf(application)).toEqual(['Service web', 'Deployment web'])
    expect(JSON.stringify(application.objects.map((entry) => entry.object))).not.toMatch(
      /uid|resourceVersion|status|172/,
    )
  })

  test.each<[unknown]>([[null], [7], ['text'], [[null]], [{ a: [1] }], [-1e308]])(
    'tolerates %j in any field and leaves validation to the apiserver',
    (invalidValue) => {
      const pod = {
        ...withAntiAffinity('web', 'kubernetes.io/hostname'),
        volumes: [{ name: 'a', secret: { secretName: 'b' } }],
      }
      const validObjects = [
        workload('web', { replicas: 2, pod, container: withRequests('1') }),
        widgetCrd,
        object('Secret', 'a', { data: { a: 'YQ==' } }),
      ]
      const generateVariants = (value: unknown): readonly unknown[] =>
        typeof value !== 'object' || value === null
          ? [invalidValue]
          : [
              invalidValue,
              ...Object.entries(value).flatMap(([key, child]) =>
                generateVariants(child).map((variant) =>
                  Object.assign(structuredClone(value), { [key]: variant }),
                ),
              ),
            ]
      for (const variant of validObjects.flatMap(generateVariants)) {
        const { machines } = fitApplication(readApplication({ 'app.json': JSON.stringify(variant) }))
        expect(machines.nodes).toBeGreaterThanOrEqual(3)
        expect(machines.nodes).toBeLessThan(10)
      }
    },
  )

  test('rejects too many files', () => {
    const files = Object.fromEntries(Array.from({ length: 501 }, (_, index) => [`${index}.yaml`, '']))
    expect(() => readApplication(files)).toThrow('500 files')
  })
})

describe('references', () => {
  test('creates placeholders for missing referenced objects, with the required keys', () => {
    const variable = (key: string, overrides = {}) => ({
      name: key,
      valueFrom: { secretKeyRef: { name: 'keys', key, ...overrides } },
    })
    const container = {
      env: [variable('a'), variable('b'), variable('c', { name: 'extra', optional: true })],
      envFrom: [{ configMapRef: { name: 'settings' } }, { configMapRef: { name: 'present' } }],
    }
    const application = readObjects(
      workload('web', { container, pod: { serviceAccountName: 'robot' } }),
      object('ConfigMap', 'present'),
    )
    expect(getAssumptionSubjects(application, 'missing-object')).toEqual([
      'Secret keys',
      'ConfigMap settings',
      'ServiceAccount robot',
    ])
    expect(Object.keys(findLoadedObject(application, 'Secret keys')?.stringData ?? {})).toEqual(['a', 'b'])
  })

  const binding = object(
    'ClusterRoleBinding',
    'robot',
    { subjects: [{ kind: 'ServiceAccount', name: 'robot', namespace: 'tools' }] },
    'rbac.authorization.k8s.io/v1',
  )
  const account = object('ServiceAccount', 'robot')
  const namespacedAccount = { ...account, metadata: { name: 'robot', namespace: 'tools' } }

  test.each([
    ['uses the namespace of a binding subject', [binding, account], 'tools'],
    [
      'uses the namespace of the Pods’ ServiceAccount',
      [namespacedAccount, workload('agent', { pod: { serviceAccountName: 'robot' } })],
      'tools',
    ],
    ['uses default if no reference implies one', [binding, namespacedAccount], 'default'],
  ])('objects without a namespace: %s', (_case, others, namespace) => {
    expect(findLoadedObject(readObjects(workload('web'), ...others), 'Deployment web')).toMatchObject({
      metadata: { namespace },
    })
  })
})

describe('tools', () => {
  const chart = {
    'c/Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
    'c/values.yaml': 'colour: red\n',
    'c/templates/settings.yaml':
      'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: {{ .Release.Name }}-{{ .Values.colour }}\n',
  }

  test('renders a chart and records the source template of each object', () => {
    const application = readApplication(chart)
    expect(subjectsOf(application)).toEqual(['ConfigMap shop-red'])
    expect(application.objects[0]?.origin).toMatchObject({
      file: 'c/templates/settings.yaml',
      renderer: { tool: 'helm', folder: 'c/' },
    })
  })

  test('reports that a chart’s random values are fixed', () => {
    const saltedTemplate = `${chart['c/templates/settings.yaml']}data:\n  salt: {{ randAlphaNum 5 | quote }}\n`
    expect(
      getAssumptionSubjects(
        readApplication({ ...chart, 'c/templates/settings.yaml': saltedTemplate }),
        'random-value',
      ),
    ).toEqual(['shop'])
    expect(getAssumptionSubjects(readApplication(chart), 'random-value')).toBeUndefined()
  })

  test('reports a template error with its line and still loads the other files', () => {
    const application = readApplication({
      ...chart,
      'c/templates/bad.yaml': '\n\n{{ nope }}',
      'web.yaml': toManifestYaml(workload('web')),
    })
    expect([getErrorLocations(application), subjectsOf(application)]).toEqual([
      ['c/templates/bad.yaml:3'],
      ['Deployment web'],
    ])
  })

  test.each(['{{ range .Values.word }}{{ end }}', '{{ tpl (printf "{{ %s }}" .Values.word) . }}'])(
    'the error for %s does not leak a chart value',
    (template) => {
      const { mistakes: errors } = readApplication({
        ...chart,
        'c/values.yaml': 'word: hunter22',
        'c/templates/bad.yaml': template,
      })
      expect(errors.map(({ file }) => file)).toContain('c/templates/bad.yaml')
      expect(JSON.stringify(errors)).not.toContain('hunter22')
    },
  )

  const overlays = {
    'k/base/kustomization.yaml': 'resources: [web.yaml]\n',
    'k/base/web.yaml': `# web\n${toManifestYaml(workload('web'))}`,
    'k/dev/kustomization.yaml': 'resources: [../base]\nnamePrefix: dev-\n',
    'k/prod/kustomization.yaml': 'resources: [../base]\nnamePrefix: prod-\npatches: [{ path: more.yaml }]\n',
    'k/prod/more.yaml': toManifestYaml(object('Deployment', 'web', { spec: { replicas: 4 } }, 'apps/v1')),
  }

  test('builds one overlay and maps its objects to lines in the base', () => {
    const application = readApplication(overlays)
    expect(application.objects).toMatchObject([
      {
        object: { metadata: { name: 'prod-web' }, spec: { replicas: 4 } },
        origin: { file: 'k/base/web.yaml', line: 2 },
      },
    ])
    expect(getAssumptionSubjects(application, 'other-overlay')).toEqual(['k/dev/kustomization.yaml'])
  })

  test('a kustomization that lists a missing file loads its other files', () => {
    const application = readApplication({
      ...overlays,
      'k/base/kustomization.yaml': 'resources:\n  - web.yaml\n  - gone.yaml\n',
    })
    expect([getErrorLocations(application), subjectsOf(application)]).toEqual([
      ['k/base/kustomization.yaml:3'],
      ['Deployment web'],
    ])
  })
})

describe('machines', () => {
  const hostPort = { ports: [{ containerPort: 80, hostPort: 80 }] }
  const agent = workload('agent', { kind: 'DaemonSet', container: withRequests('1') })

  test.each([
    [
      'twelve CPUs fill three nodes',
      [workload('a', { replicas: 12, container: withRequests('1') })],
      [3, 1, 4],
    ],
    [
      'thirteen CPUs need a fourth node',
      [workload('a', { replicas: 13, container: withRequests('1') })],
      [4, 1, 4],
    ],
    [
      'a DaemonSet reduces the capacity of every node',
      [workload('a', { replicas: 12, container: withRequests('1') }), agent],
      [4, 1, 4],
    ],
    ['a large Pod needs large nodes', [workload('a', { container: withRequests('1', '16Gi') })], [3, 1, 8]],
    [
      'many Pods get larger nodes to limit the node count',
      [workload('a', { replicas: 80, container: withRequests('1') })],
      [10, 1, 8],
    ],
    [
      'hostname anti-affinity needs one node per Pod',
      [workload('a', { replicas: 5, pod: withAntiAffinity('a', 'kubernetes.io/hostname') })],
      [5, 1, 4],
    ],
    ['a host port needs one node per Pod', [workload('a', { replicas: 4, container: hostPort })], [4, 1, 4]],
    [
      'zone anti-affinity needs one zone per Pod',
      [workload('a', { replicas: 3, pod: withAntiAffinity('a', 'topology.kubernetes.io/zone') })],
      [3, 3, 4],
    ],
    [
      'a Pod that is too large for any machine is ignored',
      [workload('a', { container: withRequests('500') })],
      [3, 1, 4],
    ],
  ])('%s', (_case, objects, expected) => {
    const { nodes, zones, nodeCpu } = fitApplication(readObjects(...objects)).machines
    expect([nodes, zones, nodeCpu]).toEqual(expected)
  })

  test('keeps the user’s machine settings and derives the rest', () => {
    const application = readObjects(workload('a', { replicas: 12, container: withRequests('1') }))
    expect(fitApplication(application, { nodes: 1 }).machines).toMatchObject({ nodes: 1, nodeCpu: 16 })
    expect(fitApplication(application, { nodeCpu: 2 }).machines).toMatchObject({ nodes: 6, nodeCpu: 2 })
    expect(getAssumptionSubjects(fitApplication(application, { nodeCpu: '500m' }), 'too-large')).toEqual([
      'Deployment a',
    ])
  })

  test('removes only the node constraints that no node satisfies', () => {
    const nodeSelector = { pool: 'fast', 'kubernetes.io/os': 'linux' }
    const windows = workload('agent', {
      kind: 'DaemonSet',
      pod: { nodeSelector: { 'kubernetes.io/os': 'windows' } },
    })
    const application = fitApplication(readObjects(workload('a', { pod: { nodeSelector } }), windows))
    expect(getAssumptionSubjects(application, 'node-rule')).toEqual(['Deployment a: pool=fast'])
    expect(JSON.stringify(findLoadedObject(application, 'Deployment a'))).toContain(
      '"nodeSelector":{"kubernetes.io/os":"linux"}',
    )
  })
})

test('an egress policy does not restrict the entry Service', () => {
  const service = object('Service', 'web', { spec: { type: 'LoadBalancer', ports: [{ port: 80 }] } })
  const policy = (policyTypes: readonly string[]) =>
    object('NetworkPolicy', 'deny', { spec: { podSelector: {}, policyTypes } }, 'networking.k8s.io/v1')
  expect(findEntryService(readObjects(service, policy(['Egress'])))).not.toBeNull()
  expect(findEntryService(readObjects(service, policy([])))).toBeNull()
})

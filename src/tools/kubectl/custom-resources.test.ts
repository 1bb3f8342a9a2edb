// Tests custom resources with the examples from the Kubernetes documentation on CustomResourceDefinitions.
import { expect, test } from 'vitest'
import { Terminal } from '../terminal/testing/terminal.ts'

const crdManifest = (extraVersionFields = ''): string => `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: crontabs.stable.example.com}
spec:
  group: stable.example.com
  scope: Namespaced
  names: {plural: crontabs, singular: crontab, kind: CronTab, shortNames: [ct]}
  versions:
  - name: v1
    served: true
    storage: true
    ${extraVersionFields}
    schema:
      openAPIV3Schema:
        type: object
        properties:
          metadata: {type: object}
          spec:
            type: object
            required: [cronSpec]
            properties:
              cronSpec: {type: string}
              image: {type: string}
              replicas: {type: integer, minimum: 1, maximum: 10, default: 2}
              size: {type: string, enum: [small, large]}
          status: {type: object, properties: {phase: {type: string}}}
`
const cronTabManifest = (spec: string, name = 'mine'): string =>
  `apiVersion: stable.example.com/v1\nkind: CronTab\nmetadata: {name: ${name}}\nspec: {${spec}}\n`

function createTerminalWithCrd(extraVersionFields?: string): Terminal {
  const terminal = new Terminal(1)
  terminal.type('kubectl apply -f crd.yaml', { 'crd.yaml': crdManifest(extraVersionFields) })
  terminal.run(1)
  return terminal
}

test('a custom resource can be created, read, patched and discovered like a built-in one', () => {
  const terminal = createTerminalWithCrd()
  const type = (line: string, files = {}) => terminal.type(`kubectl ${line}`, files)
  expect(type('get crd').stdout).toContain('crontabs.stable.example.com')
  expect(type('wait --for=condition=Established crd/crontabs.stable.example.com').exitCode ?? 0).toBe(0)
  const files = { 'a.yaml': cronTabManifest('cronSpec: "* * * * */5", colour: red') }
  expect(type('apply -f a.yaml', files).stderr).toContain(
    'strict decoding error: unknown field "spec.colour"',
  )
  expect(type('apply -f a.yaml --validate=false', files).stdout).toBe(
    'crontab.stable.example.com/mine created\n',
  )
  expect(type('get ct mine -o jsonpath={.spec}').stdout).toBe('{"cronSpec":"* * * * */5","replicas":2}')
  expect(type(`patch crontab mine --type=merge -p '{"spec":{"replicas":5}}'`).stdout).toContain('patched')
  expect(type('get crontabs.stable.example.com mine -o jsonpath={.metadata.generation}').stdout).toBe('2')
  expect(type('api-resources --api-group=stable.example.com').stdout).toMatch(
    /crontabs +ct +stable.example.com\/v1/,
  )
})

test.each([
  [
    'cronSpec: 5',
    'spec.cronSpec: Invalid value: "integer": spec.cronSpec in body must be of type string: "integer"',
  ],
  ['image: x', 'spec.cronSpec: Required value'],
  [
    'cronSpec: x, replicas: 20',
    'spec.replicas: Invalid value: 20: spec.replicas in body should be less than or equal to 10',
  ],
  ['cronSpec: x, size: huge', 'spec.size: Unsupported value: "huge": supported values: "small", "large"'],
])('%s is rejected', (spec, expectedError) => {
  const { stderr } = createTerminalWithCrd().type('kubectl apply -f a.yaml', {
    'a.yaml': cronTabManifest(spec),
  })
  expect(stderr).toContain(`The CronTab "mine" is invalid: ${expectedError}`)
})

test('custom resources support printer columns and status, and are deleted with their namespace or CRD', () => {
  const columns =
    'additionalPrinterColumns: [{name: Spec, type: string, jsonPath: ".spec.*"}, {name: Phase, type: string, jsonPath: .status.phase}]'
  const terminal = createTerminalWithCrd(`subresources: {status: {}}\n    ${columns}`)
  const kubectl = (line: string, files = {}): string => terminal.type(`kubectl ${line}`, files).stdout
  kubectl('create namespace team')
  kubectl('apply -f a.yaml -n team', { 'a.yaml': cronTabManifest('cronSpec: daily') })
  kubectl('apply -f b.yaml', { 'b.yaml': cronTabManifest('cronSpec: hourly', 'other') })
  kubectl(`patch ct other --subresource=status --type=merge -p '{"status":{"phase":"Ready"}}'`)
  expect(kubectl('get ct').split('\n').slice(0, 2)).toEqual([
    'NAME    SPEC     PHASE',
    'other   hourly   Ready',
  ])
  kubectl('delete namespace team')
  expect(kubectl('get ct -A --no-headers').trim().split('\n')).toHaveLength(1)
  kubectl('delete crd crontabs.stable.example.com')
  expect(terminal.type('kubectl get ct').stderr).toContain(`the server doesn't have a resource type "ct"`)
  kubectl('apply -f crd.yaml', { 'crd.yaml': crdManifest() })
  terminal.run(1)
  expect(terminal.type('kubectl get ct').stderr).toContain('No resources found')
})

test('explain lists the fields of a custom resource', () => {
  const terminal = createTerminalWithCrd()
  const { stdout } = terminal.type('kubectl explain crontab.spec')
  expect(stdout).toContain('KIND:       CronTab\nVERSION:    v1\n\nFIELD: spec <Object>\n')
  expect(stdout).toContain('  cronSpec\t<string> -required-\n    <no description>\n\n  image\t<string>\n')
  expect(terminal.type('kubectl explain crontab.nothing').stderr).toBe(
    'error: field "nothing" does not exist\n',
  )
})

test('explain needs no permission to read the CRD, and includes the standard fields', () => {
  const terminal = createTerminalWithCrd()
  const explain = (path: string): string => terminal.type(`kubectl explain ${path} --as=dev`).stdout
  expect(explain('crontab')).toMatch(
    / {2}kind\t<string>\n.* {2}metadata\t<ObjectMeta>\n.* {2}spec\t<Object>/s,
  )
  expect(explain('crontab.metadata')).toContain('  labels\t<map[string]string>\n')
})

test('a custom resource with a scale subresource can be scaled manually and by an HPA', () => {
  const scale = `{specReplicasPath: .spec.size.replicas, statusReplicasPath: .status.replicas, labelSelectorPath: .status.selector}`
  const size = `{type: object, default: {}, properties: {replicas: {type: integer, default: 2}}}`
  const crd = crdManifest(`subresources: {scale: ${scale}, status: {}}`)
    .replace('size: {type: string, enum: [small, large]}', `size: ${size}`)
    .replace('{phase: {type: string}}', '{replicas: {type: integer}, selector: {type: string}}')
  const terminal = new Terminal(1)
  const kubectl = (line: string, files = {}) => terminal.type(`kubectl ${line}`, files)
  kubectl('apply -f crd.yaml', { 'crd.yaml': crd })
  terminal.run(1)
  kubectl('apply -f a.yaml', { 'a.yaml': cronTabManifest('cronSpec: "* * * * */5"') })
  const replicas = (): string => kubectl('get ct mine -o jsonpath={.spec.size.replicas}').stdout
  // Defaults are applied recursively: `size` defaults to `{}`, and then `size.replicas` defaults to 2.
  expect(replicas()).toBe('2')
  expect(kubectl('scale ct/mine --replicas=4').stdout).toBe('crontab.stable.example.com/mine scaled\n')
  expect(replicas()).toBe('4')
  const autoscaler = `apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: mine}
spec:
  minReplicas: 6
  maxReplicas: 9
  scaleTargetRef: {apiVersion: stable.example.com/v1, kind: CronTab, name: mine}
`
  kubectl('apply -f hpa.yaml', { 'hpa.yaml': autoscaler })
  terminal.run(40)
  expect(replicas()).toBe('6')
})

test.each([
  ['', ''],
  [' --cascade=foreground', ''],
  [' --cascade=orphan', 'podtemplate/part\n'],
])('garbage collection handles a PodTemplate owned by a custom resource: delete%s', (flag, remaining) => {
  const terminal = createTerminalWithCrd()
  terminal.type('kubectl apply -f a.yaml', { 'a.yaml': cronTabManifest('cronSpec: x') })
  const uid = terminal.type('kubectl get ct mine -o jsonpath={.metadata.uid}').stdout
  const dependent = `apiVersion: v1
kind: PodTemplate
metadata:
  name: part
  ownerReferences: [{apiVersion: stable.example.com/v1, kind: CronTab, name: mine, uid: ${uid}}]
template: {spec: {containers: [{name: c, image: nginx}]}}
`
  terminal.type('kubectl create -f part.yaml', { 'part.yaml': dependent })
  terminal.run(1)
  terminal.type(`kubectl delete ct mine${flag}`)
  terminal.run(3)
  expect(terminal.type('kubectl get podtemplates -o name').stdout).toBe(remaining)
})

/** Creates the Widget `a`. Its kind is stored as v1, but v2 is preferred. */
function createTerminalWithTwoVersions(): Terminal {
  const terminal = new Terminal(1)
  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } }
  const crd = {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: 'ws.x.test' },
    spec: {
      group: 'x.test',
      scope: 'Namespaced',
      names: { plural: 'ws', kind: 'Widget', categories: ['parts'] },
      versions: ['v1', 'v2'].map((name) => ({ name, served: true, storage: name === 'v1', schema })),
    },
  }
  const files = {
    'crd.json': JSON.stringify(crd),
    'a.yaml': 'apiVersion: x.test/v1\nkind: Widget\nmetadata: {name: a}\n',
  }
  terminal.type('kubectl create -f crd.json; sleep 1; kubectl create -f a.yaml', files)
  return terminal
}

test('a resource name can select a version other than the preferred one', () => {
  const terminal = createTerminalWithTwoVersions()
  const getVersion = (line: string): string =>
    terminal.type(`kubectl ${line} -o jsonpath={..apiVersion}`).stdout.match(/x\.test\/v\d/)?.[0] ?? ''
  for (const line of ['get ws.v1.x.test', 'get Widget.v1.x.test/a', 'label ws.v1.x.test a b=c'])
    expect(getVersion(line), line).toBe('x.test/v1')
  for (const line of ['get ws', 'get ws.x.test a']) expect(getVersion(line), line).toBe('x.test/v2')
  expect(terminal.type('kubectl get parts -o name').stdout).toBe('widget.x.test/a\n')
  expect(terminal.type('kubectl get ws.v3.x.test').stderr).toContain("doesn't have a resource type")
  expect(terminal.type('kubectl delete ws.v1.x.test a').exitCode).toBe(0)
})

test('the garbage collector watches the preferred version, so it needs the conversion webhook', () => {
  const terminal = createTerminalWithTwoVersions()
  const patch = (object: string, body: object): unknown =>
    terminal.type(`kubectl patch ${object} --type=merge -p '${JSON.stringify(body)}'`)
  const exists = (): boolean =>
    terminal.type('kubectl get --raw /apis/x.test/v1/namespaces/default/ws/a').exitCode === 0
  const uid = terminal.type('kubectl create configmap owner -o jsonpath={.metadata.uid}').stdout
  patch('ws/a', {
    metadata: { ownerReferences: [{ apiVersion: 'v1', kind: 'ConfigMap', name: 'owner', uid }] },
  })
  const clientConfig = { service: { namespace: 'default', name: 'absent' } }
  const webhook = { conversionReviewVersions: ['v1'], clientConfig }
  patch('crd/ws.x.test', { spec: { conversion: { strategy: 'Webhook', webhook } } })
  terminal.type('ssh control-plane-1 systemctl restart kube-controller-manager; sleep 30')
  terminal.type('kubectl delete configmap owner; sleep 50')
  expect(exists()).toBe(true)
  patch('crd/ws.x.test', { spec: { conversion: { strategy: 'None', webhook: null } } })
  terminal.run(90)
  expect(exists()).toBe(false)
})

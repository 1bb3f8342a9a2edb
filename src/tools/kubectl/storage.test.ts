// Tests PersistentVolumes, claims and the Pods that mount them, using manifests and kubectl.
import { expect, test } from 'vitest'
import { seconds } from '../../simulator/micros.ts'
import { Simulator } from '../../simulator/simulator.ts'
import { Terminal } from '../terminal/testing/terminal.ts'

const volume = (name: string, spec: string, extraMetadata = ''): string => `apiVersion: v1
kind: PersistentVolume
metadata: { name: ${name}${extraMetadata} }
spec:
  capacity: { storage: 5Gi }
  accessModes: [ReadWriteOnce]
  ${spec}
`
const claim = (name: string, spec: string): string => `apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: ${name} }
spec:
  accessModes: [ReadWriteOnce]
  resources: { requests: { storage: 1Gi } }
  ${spec}
`
const pod = (
  name: string,
  source: string,
  command = 'sleep 10000',
  mount = '',
  spec = '',
): string => `apiVersion: v1
kind: Pod
metadata: { name: ${name} }
spec:
  terminationGracePeriodSeconds: 0
  volumes: [{ name: v, ${source} }]
  containers:
  - { name: a, image: busybox, command: [sh, -c, "${command}"], volumeMounts: [{ name: v, mountPath: /data${mount} }] }
  ${spec}
`
const claimSource = (name: string): string => `persistentVolumeClaim: { claimName: ${name} }`

function setup(nodes = 2) {
  const terminal = new Terminal(nodes)
  const kubectl = (line: string): string => {
    const { stdout, stderr } = terminal.type(`kubectl ${line}`)
    return stdout + stderr
  }
  const apply = (...manifests: readonly string[]): string => {
    const { stdout, stderr } = terminal.type('kubectl apply -f all.yaml', {
      'all.yaml': manifests.join('---\n'),
    })
    return stdout + stderr
  }
  const getColumns = (resource: string, ...names: readonly string[]): readonly string[] =>
    kubectl(`get ${resource} -o custom-columns=${names.map((name) => `X:${name}`).join()} --no-headers`)
      .trimEnd()
      .split('\n')
      .map((line) => line.trim().replace(/ +/g, ' '))
  const getEvents = (name: string): string =>
    kubectl(`get events --field-selector involvedObject.name=${name} -o custom-columns=R:.reason,M:.message`)
  return { terminal, kubectl, apply, getColumns, getEvents, wait: (seconds: number) => terminal.run(seconds) }
}

const PHASE = '.status.phase'

test('PV and PVC phases track binding, release and deletion', () => {
  const { kubectl, apply, getColumns, getEvents, wait } = setup()
  apply(
    volume('kept', 'storageClassName: manual\n  hostPath: { path: /mnt/kept }'),
    claim('data', 'storageClassName: manual'),
  )
  wait(1)
  expect(getColumns('pv,pvc', '.metadata.name', PHASE)).toEqual(['kept Bound', 'data Bound'])
  kubectl('delete pvc data')
  wait(1)
  expect(getColumns('pv', PHASE)).toEqual(['Released'])
  // A released volume may still contain data, so it is unavailable until the user removes `claimRef`.
  apply(claim('next', 'storageClassName: manual'))
  wait(20)
  expect(getColumns('pvc', PHASE)).toEqual(['Pending'])
  expect(getEvents('next')).toMatch(/ProvisioningFailed +storageclass.storage.k8s.io "manual" not found/)
  kubectl(`patch pv kept --type=json -p '[{"op":"remove","path":"/spec/claimRef"}]'`)
  wait(20)
  expect(getColumns('pv,pvc', PHASE)).toEqual(['Bound', 'Bound'])
  // Force-deleting the volume moves its claim to the Lost phase.
  kubectl('delete pv kept --wait=false')
  kubectl(`patch pv kept --type=merge -p '{"metadata":{"finalizers":null}}'`)
  wait(5)
  expect(getColumns('pvc', PHASE)).toEqual(['Lost'])
  expect(getEvents('next')).toContain('ClaimLost')
})

test('the Delete reclaim policy fails for a hostPath outside /tmp', () => {
  const { kubectl, apply, getColumns, getEvents, wait } = setup()
  const deletePolicySpec = 'storageClassName: manual\n  persistentVolumeReclaimPolicy: Delete\n  hostPath:'
  apply(volume('mine', `${deletePolicySpec} { path: /mnt/mine }`), claim('data', 'storageClassName: manual'))
  wait(1)
  kubectl('delete pvc data')
  wait(1)
  expect(getColumns('pv', PHASE)).toEqual(['Failed'])
  expect(getEvents('mine')).toContain(
    'host_path deleter only supports /tmp/.+ but received provided /mnt/mine',
  )
})

test('a recycled volume is empty when the next claim binds it', () => {
  const { terminal, kubectl, apply, getColumns, getEvents, wait } = setup(1)
  apply(
    volume(
      'shared',
      'storageClassName: manual\n  persistentVolumeReclaimPolicy: Recycle\n  hostPath: { path: /mnt/shared }',
    ),
    claim('data', 'storageClassName: manual'),
    pod('writer', claimSource('data'), 'echo secret > /data/file; sleep 1000'),
  )
  wait(20)
  kubectl('delete pod writer')
  kubectl('delete pvc data')
  wait(20)
  expect(getColumns('pv', PHASE)).toEqual(['Available'])
  expect(getEvents('shared')).toContain('Volume recycled')
  expect(terminal.type('kubectl get pods').stdout).not.toContain('recycler-for')
  apply(
    claim('next', 'storageClassName: manual'),
    pod('reader', claimSource('next'), 'ls /data | wc -l; sleep 1000'),
  )
  wait(20)
  expect(kubectl('logs reader')).toBe('0\n')
})

test.each([
  ['a volume that is too small', 'resources: { requests: { storage: 9Gi } }', 'requested PV is too small'],
  ['a volume of another class', 'storageClassName: slow', 'storageClassName does not match'],
])('a claim stays Pending if it requests %s', (_label, spec, reason) => {
  const { apply, getColumns, getEvents, wait } = setup()
  const lines = `volumeName: disk\n  ${spec}\n`
  const claimSpec = spec.startsWith('storage') ? lines : `storageClassName: manual\n  ${lines}`
  apply(
    volume('disk', 'storageClassName: manual\n  hostPath: { path: /mnt/disk }'),
    claim('data', claimSpec).replace(/ {2}resources: .*1Gi.*\n/, spec.startsWith('resources') ? '' : '$&'),
  )
  wait(1)
  expect(getColumns('pvc', PHASE)).toEqual(['Pending'])
  expect(getEvents('data')).toContain(`VolumeMismatch   Cannot bind to requested volume "disk": ${reason}`)
})

test('a Pod is scheduled to the node of its volume and sees the data of the previous Pod', () => {
  const { kubectl, apply, getColumns, wait } = setup()
  const appendHostname = 'hostname >> /data/log; cat /data/log; sleep 10000'
  apply(claim('data', ''), pod('one', claimSource('data'), appendHostname))
  wait(10)
  const [node = ''] = getColumns('pod one', '.spec.nodeName')
  kubectl('delete pod one')
  apply(pod('two', claimSource('data'), appendHostname))
  wait(10)
  expect(getColumns('pod two', '.spec.nodeName')).toEqual([node])
  expect(kubectl('logs two')).toBe('one\ntwo\n')
  const otherNode = node === 'node-1' ? 'node-2' : 'node-1'
  apply(
    pod(
      'three',
      claimSource('data'),
      appendHostname,
      '',
      `nodeSelector: { kubernetes.io/hostname: ${otherNode} }`,
    ),
  )
  wait(2)
  expect(kubectl('describe pod three')).toMatch(/1 node\(s\) didn't match PersistentVolume's node affinity/)
  // `nodeName` bypasses the scheduler, but the kubelet does not start a Pod whose volume is on another node.
  apply(pod('four', claimSource('data'), appendHostname, '', `nodeName: ${otherNode}`))
  wait(5)
  expect(kubectl('describe pod four')).toContain('no matching NodeSelectorTerms')
  expect(getColumns('pod four', PHASE)).toEqual(['Pending'])
})

test('a Pod stays Pending until its claim exists, even if it bypasses the scheduler', () => {
  const { kubectl, apply, getColumns, wait } = setup()
  apply(
    pod('scheduled', claimSource('data')),
    pod('placed', claimSource('data'), 'sleep 1000', '', 'nodeName: node-1'),
  )
  wait(130)
  expect(getColumns('pods', PHASE)).toEqual(['Pending', 'Pending'])
  expect(kubectl('describe pod scheduled')).toContain('persistentvolumeclaim "data" not found')
  expect(kubectl('describe pod placed')).toContain(
    'error processing PVC default/data: failed to fetch PVC from API server: persistentvolumeclaims "data" not found',
  )
  apply(volume('disk', 'hostPath: { path: /mnt }'), claim('data', "storageClassName: ''"))
  wait(30)
  expect(getColumns('pods', PHASE)).toEqual(['Running', 'Running'])
})

test('a Pod is not scheduled until its immediate-binding claim is bound', () => {
  const { kubectl, apply, wait } = setup()
  apply(claim('data', "storageClassName: ''"), pod('app', claimSource('data')))
  wait(2)
  expect(kubectl('describe pod app')).toContain('pod has unbound immediate PersistentVolumeClaims')
  apply(volume('disk', 'hostPath: { path: /mnt }'))
  wait(30)
  expect(kubectl('get pod app')).toContain('Running')
})

test('a claim binds a local volume on a node where its Pod can run', () => {
  const { kubectl, apply, getColumns, wait } = setup()
  const nodeAffinity = (node: string): string =>
    `required: { nodeSelectorTerms: [{ matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [${node}] }] }] }`
  const localVolume = (node: string): string =>
    volume(
      `on-${node}`,
      `storageClassName: local\n  local: { path: /mnt }\n  nodeAffinity: { ${nodeAffinity(node)} }`,
    )
  apply(
    `apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: { name: local }
provisioner: kubernetes.io/no-provisioner
volumeBindingMode: WaitForFirstConsumer
`,
    localVolume('node-1'),
    localVolume('node-2'),
    claim('data', 'storageClassName: local'),
  )
  wait(20)
  expect(getColumns('pvc', PHASE)).toEqual(['Pending'])
  apply(pod('app', claimSource('data'), 'sleep 1000', '', 'nodeSelector: { kubernetes.io/hostname: node-2 }'))
  wait(20)
  expect(getColumns('pvc', '.spec.volumeName', PHASE)).toEqual(['on-node-2 Bound'])
  expect(getColumns('pod', PHASE)).toEqual(['Running'])
  apply(claim('more', 'storageClassName: local'))
  apply(
    pod('late', claimSource('more'), 'sleep 1000', '', 'nodeSelector: { kubernetes.io/hostname: node-2 }'),
  )
  wait(5)
  expect(kubectl('describe pod late')).toContain("1 node(s) didn't find available persistent volumes to bind")
})

test.each([
  ['{ path: /nowhere, type: Directory }', 'hostPath type check failed: /nowhere is not a directory'],
  ['{ path: /etc, type: File }', 'hostPath type check failed: /etc is not a file'],
])('hostPath: %s', (hostPath, message) => {
  const { kubectl, apply, wait } = setup()
  apply(pod('app', `hostPath: ${hostPath}`))
  wait(5)
  expect(kubectl('get pod app')).toContain('ContainerCreating')
  expect(kubectl('describe pod app')).toContain(`MountVolume.SetUp failed for volume "v" : ${message}`)
})

test('a ConfigMap update reaches mounted volumes after about a minute, except for subPath mounts', () => {
  const { kubectl, apply, wait } = setup()
  kubectl('create configmap settings --from-literal=colour=red')
  const source = 'configMap: { name: settings }'
  apply(pod('whole', source), pod('part', source, 'sleep 10000', '/colour, subPath: colour'))
  wait(10)
  const readColors = (): string =>
    kubectl('exec whole -- cat /data/colour') + kubectl('exec part -- cat /data/colour')
  expect(readColors()).toBe('redred')
  kubectl(`patch configmap settings -p '{"data":{"colour":"blue"}}'`)
  wait(5)
  expect(readColors()).toBe('redred')
  wait(90)
  expect(readColors()).toBe('bluered')
})

test('a subPath mount picks up a ConfigMap update when the container restarts', () => {
  const { kubectl, apply, wait } = setup()
  kubectl('create configmap settings --from-literal=colour=red')
  apply(pod('part', 'configMap: { name: settings }', 'sleep 120', '/colour, subPath: colour'))
  wait(10)
  kubectl(`patch configmap settings -p '{"data":{"colour":"blue"}}'`)
  wait(100)
  expect(kubectl('exec part -- cat /data/colour')).toBe('red')
  wait(30)
  expect(kubectl('exec part -- cat /data/colour')).toBe('blue')
})

test('a claim can be expanded only if its StorageClass allows it', () => {
  const { kubectl, apply, wait } = setup()
  apply(claim('data', ''), pod('app', claimSource('data')))
  wait(10)
  const expandCommand = `patch pvc data -p '{"spec":{"resources":{"requests":{"storage":"2Gi"}}}}'`
  expect(kubectl(expandCommand)).toContain(
    'persistentvolumeclaims "data" is forbidden: only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize',
  )
  kubectl(`patch sc standard -p '{"allowVolumeExpansion":true}'`)
  expect(kubectl(expandCommand)).toBe('persistentvolumeclaim/data patched\n')
  wait(2)
  expect(kubectl('describe pvc data')).toContain('waiting for an external controller to expand this PVC')
})

test('local-path-provisioner retries a ReadWriteMany claim after 15 seconds, and then after 30', () => {
  const { apply, getColumns, wait } = setup(1)
  const getFailureCounts = () => getColumns('events --field-selector reason=ProvisioningFailed', '.count')
  apply(claim('data', '').replace('ReadWriteOnce', 'ReadWriteMany'), pod('app', claimSource('data')))
  wait(10)
  expect(getFailureCounts()).toEqual(['1'])
  wait(30)
  expect(getFailureCounts()).toEqual(['2'])
  wait(15)
  expect(getFailureCounts()).toEqual(['3'])
})

test('local-path-provisioner rejects a claim for a block volume', () => {
  const { apply, getColumns, getEvents, wait } = setup(1)
  apply(claim('data', 'volumeMode: Block'), pod('app', claimSource('data')))
  wait(10)
  expect(getColumns('pvc', PHASE)).toEqual(['Pending'])
  expect(getEvents('data')).toContain('rancher.io/local-path does not support block volume provisioning')
})

test('an ephemeral volume is created and deleted with its Pod', () => {
  const { kubectl, apply, getColumns, wait } = setup()
  const spec = 'spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }'
  apply(pod('app', `ephemeral: { volumeClaimTemplate: { ${spec} } }`))
  wait(20)
  expect(getColumns('pod,pvc', '.metadata.name', PHASE)).toEqual(['app Running', 'app-v Bound'])
  kubectl('delete pod app')
  wait(10)
  expect(kubectl('get pvc')).toContain('No resources found')
})

test('checkpoints taken during volume provisioning replay to the same digest', () => {
  const { terminal, kubectl, apply } = setup()
  kubectl('create configmap settings --from-literal=colour=red')
  apply(claim('data', ''), pod('app', claimSource('data'), 'date > /data/now; sleep 1000'))
  apply(pod('other', 'configMap: { name: settings }'))
  const checkpoints = Array.from({ length: 12 }, () => {
    terminal.run(0.7)
    return terminal.simulator.checkpoint()
  })
  const end = seconds(terminal.simulator.now / 1_000_000 + 100)
  terminal.simulator.runUntil(end)
  for (const checkpoint of checkpoints) {
    const restored = Simulator.restore(terminal.options, checkpoint)
    restored.runUntil(end)
    expect(restored.digest).toBe(terminal.simulator.digest)
  }
})

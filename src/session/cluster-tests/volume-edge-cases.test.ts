// Tests binding, scheduling and protection where claims and volumes compete or disappear.
import { expect, test } from 'vitest'
import { startWith } from '../testing/kubectl-driver.ts'

const HOLD = ', finalizers: [example.com/hold]'
const claimSpec = (size: string, fields = ''): string =>
  `{storageClassName: manual, accessModes: [ReadWriteOnce], resources: {requests: {storage: ${size}}}${fields}}`
const claim = (name: string, size = '1Gi', fields = ''): string =>
  `---\n{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: ${name}}, spec: ${claimSpec(size, fields)}}\n`
const volume = (name: string, { size = '1Gi', metadata = '', fields = '' } = {}): string => `---
{apiVersion: v1, kind: PersistentVolume, metadata: {name: ${name}${metadata}}, spec: {storageClassName: manual,
  accessModes: [ReadWriteOnce], capacity: {storage: ${size}}, hostPath: {path: /tmp/${name}}${fields}}}
`
const pod = (volumes: string, metadata = ''): string => `---
{apiVersion: v1, kind: Pod, metadata: {name: app${metadata}},
  spec: {containers: [{name: app, image: "nginx:1.27"}], volumes: [${volumes}]}}
`
const mount = (name: string): string => `{name: ${name}, persistentVolumeClaim: {claimName: ${name}}}`
const delayedClass = (provisioner: string): string => `---
{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: manual}, provisioner: ${provisioner},
  volumeBindingMode: WaitForFirstConsumer}
`
const SCHEDULING_MESSAGE = `get pod app -o jsonpath='{.status.conditions[?(@.type=="PodScheduled")].message}'`

test('a volume that was provisioned for a claim that has bound another one is released', () => {
  const { apply, list } = startWith(volume('first') + claim('data'))
  apply(
    volume('late', {
      metadata: ', annotations: {pv.kubernetes.io/provisioned-by: example.com/slow}',
      fields: `, persistentVolumeReclaimPolicy: Delete,
        claimRef: {namespace: default, name: data, uid: ${list('pvc', '.metadata.uid')[0]}}`,
    }),
  )
  expect(list('pv', '.status.phase')).toEqual(['Bound', 'Released'])
})

test('a claim doesn’t bind the terminating volume that it names', () => {
  const { run, apply, list } = startWith(volume('old', { metadata: HOLD }))
  run('delete pv old --wait=false')
  apply(claim('data', '1Gi', ', volumeName: old'))
  expect(list('pvc', '.status.phase')).toEqual(['Pending'])
  expect(run('events --for pvc/data')).toContain('the volume is marked for deletion "old"')
})

test('a Pod that only a finalizer keeps still protects its claim, but not its ephemeral one', () => {
  const ephemeral = `{name: scratch, ephemeral: {volumeClaimTemplate: {spec: ${claimSpec('1Gi')}}}}`
  const { run, list } = startWith(
    volume('a') + volume('b') + claim('data') + pod(`${mount('data')}, ${ephemeral}`, HOLD),
  )
  run('delete pod app --wait=false')
  run('delete pvc --all --wait=false')
  expect(list('pvc')).toEqual(['data'])
  run(`patch pod app -p '{"metadata":{"finalizers":null}}'`)
  expect(list('pvc')).toEqual([])
})

test('a Pod is unschedulable while an unrelated claim has the name of its ephemeral one', () => {
  const { run, apply } = startWith(volume('a') + claim('app-scratch'))
  apply(pod(`{name: scratch, ephemeral: {volumeClaimTemplate: {spec: ${claimSpec('1Gi')}}}}`))
  expect(run(SCHEDULING_MESSAGE)).toContain(
    'PVC default/app-scratch was not created for pod default/app (pod is not owner)',
  )
})

test('the scheduler matches a Pod’s smallest claim first', () => {
  const { apply, list } = startWith(
    delayedClass('kubernetes.io/no-provisioner') +
      volume('five', { size: '5Gi' }) +
      volume('nine', { size: '9Gi' }) +
      claim('large', '2Gi') +
      claim('small', '1Gi'),
  )
  apply(pod(`${mount('large')}, ${mount('small')}`))
  expect(list('pvc', '.spec.volumeName')).toEqual(['nine', 'five'])
})

test('volume binding fails at once if the selected node is deleted', () => {
  const { run, list } = startWith(delayedClass('example.com/slow') + claim('data') + pod(mount('data')))
  const [node] = list('pvc', '.metadata.annotations.volume\\.kubernetes\\.io/selected-node')
  run(`delete node ${node}`, 5)
  expect(run('events --for pod/app')).toContain(
    `binding volumes: failed to get node "${node}": node "${node}" not found`,
  )
})

test('volume binding fails at once if the claim is deleted', () => {
  const { run } = startWith(delayedClass('example.com/slow') + claim('data') + pod(mount('data')))
  run('delete pvc data', 5)
  expect(run('events --for pod/app')).toContain(
    'binding volumes: failed to check provisioning pvc: persistentvolumeclaims "default/data" not found',
  )
})

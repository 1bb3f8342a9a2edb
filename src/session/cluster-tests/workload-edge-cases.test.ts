// Tests how the workload controllers treat unusual names, held Pods, edited labels and adopted Pods.
import { expect, test } from 'vitest'
import { startWith } from '../testing/kubectl-driver.ts'

const workload = (kind: string, { name = 'app', fields = '', memory = '64Mi' } = {}): string => `
apiVersion: apps/v1
kind: ${kind}
metadata: {name: ${name}}
spec: {${fields}selector: {matchLabels: {app: app}}, template: {metadata: {labels: {app: app}},
  spec: {containers: [{name: app, image: "nginx:1.27", resources: {requests: {memory: "${memory}"}}}]}}}
`

test('a Deployment with the longest name gets a ReplicaSet with a shortened name', () => {
  const { list } = startWith(workload('Deployment', { name: 'a'.repeat(253) }))
  expect(list('rs')).toEqual([expect.stringMatching(/^(?=.{253}$)a+-\w+$/)])
  expect(list('pods', '.status.phase')).toEqual(['Running'])
})

test('a DaemonSet that surges deletes the old Pod on a node that accepts no new one', () => {
  const fields = 'updateStrategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}, '
  const { run, list } = startWith(workload('DaemonSet', { fields }))
  run('taint node node-1 full=yes:NoSchedule')
  expect(list('pods')).toHaveLength(2)
  run('set image ds/app app=nginx:1.28', 60)
  expect(list('pods', '.spec.nodeName')).toEqual(['node-2'])
  expect(list('pods', '.spec.containers[0].image')).toEqual(['nginx:1.28'])
})

test('a DaemonSet replaces a stopped Pod that a finalizer holds', () => {
  const { run, list } = startWith(workload('DaemonSet'))
  const [held] = list('pods')
  run(`patch pod ${held} -p '{"metadata":{"finalizers":["example.com/hold"]}}'`)
  run(`delete pod ${held} --wait=false`)
  expect(list('pods')).toHaveLength(3)
  expect(list('ds', '.status.numberReady')).toEqual(['2'])
})

test('a DaemonSet keeps Pods of the current template generation, whatever their hash', () => {
  const { run, apply, list } = startWith(workload('DaemonSet'))
  const pods = list('pods')
  run(`label pod ${pods[0]} controller-revision-hash=edited --overwrite`)
  apply(workload('DaemonSet', { memory: '67108864' }))
  expect(list('pods')).toEqual(pods)
  expect(list('ds', '.status.updatedNumberScheduled')).toEqual(['2'])
})

test('a StatefulSet stops at an adopted Pod that lacks a claim, until that Pod is deleted', () => {
  const { run, apply, list } = startWith(workload('StatefulSet'))
  run('delete sts app --cascade=orphan')
  const fields = `replicas: 2, volumeClaimTemplates: [{metadata: {name: data},
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}], `
  apply(workload('StatefulSet', { fields }))
  expect([list('pods'), list('pvc')]).toEqual([['app-0'], ['data-app-0']])
  expect(run('events --for sts/app')).toMatch(
    /FailedUpdate .*update Pod app-0 in StatefulSet app failed error: Pod "app-0" is invalid: spec: Forbidden/,
  )
  run('delete pod app-0', 60)
  expect(list('pods', '.spec.volumes[0].persistentVolumeClaim.claimName')).toEqual([
    'data-app-0',
    'data-app-1',
  ])
})

test('a Job with lower parallelism deletes its youngest Pod, whatever the deletion cost', () => {
  const { run, list } =
    startWith(`{apiVersion: batch/v1, kind: Job, metadata: {name: app}, spec: {completions: 9,
    template: {spec: {restartPolicy: Never, containers: [{name: app, image: "nginx:1.27"}]}}}}`)
  const [oldest] = list('pods')
  run(`annotate pod ${oldest} controller.kubernetes.io/pod-deletion-cost=-100`)
  run(`patch job app -p '{"spec":{"parallelism":2}}'`)
  run(`patch job app -p '{"spec":{"parallelism":1}}'`)
  expect(list('pods')).toEqual([oldest])
})

test('the node controller restores a node’s beta labels from the stable ones', () => {
  const { run, list } = startWith(workload('Deployment'))
  run('label node node-1 beta.kubernetes.io/os- kubernetes.io/arch=arm64 --overwrite')
  expect(list('nodes -l beta.kubernetes.io/os=linux,beta.kubernetes.io/arch=arm64')).toEqual(['node-1'])
})

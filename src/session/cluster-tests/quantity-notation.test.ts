// Tests updates that only rewrite a quantity in another notation, such as `1Gi` as `1073741824`.
import { expect, test } from 'vitest'
import { openPage } from '../testing/page.ts'

const podSpec = (memory: string): string => `{containers: [{name: app, image: "nginx:1.27",
  resources: {requests: {memory: "${memory}"}}, env: [{name: A, value: "1Gi"}]}],
  volumes: [{name: scratch, emptyDir: {sizeLimit: "${memory}"}}]}`
const workload = (kind: string, memory: string, fields = ''): string => `apiVersion: apps/v1
kind: ${kind}
metadata: {name: app}
spec: {${fields}selector: {matchLabels: {app: app}}, template: {metadata: {labels: {app: app}}, spec: ${podSpec(memory)}}}
`

async function applyInTurn(...manifests: readonly string[]) {
  const page = await openPage('lab')
  const outputs = manifests.map((manifest) => {
    const output = page.type('apply -f app.yaml', { 'app.yaml': manifest })
    page.wait(15)
    return output
  })
  return { page, output: outputs.at(-1) }
}

test('a Deployment keeps its ReplicaSet, and kubectl still finds it', async () => {
  const { page } = await applyInTurn(workload('Deployment', '1Gi'), workload('Deployment', '1073741824'))
  expect(page.type('get rs -l app=app -o name')).toMatch(/^replicaset\S+\n$/)
  expect(page.type('describe deployment app')).toMatch(/NewReplicaSet: +app-\w+ \(1\/1/)
})

test('a Deployment rolls out if the amount changes, or a text that only looks like one', async () => {
  const { page } = await applyInTurn(
    workload('Deployment', '1Gi'),
    workload('Deployment', '1G'),
    workload('Deployment', '1G').replace('value: "1Gi"', 'value: "1073741824"'),
  )
  expect(page.type('get rs -l app=app -o name').trim().split('\n')).toHaveLength(3)
})

test.for(['ReplicaSet', 'DaemonSet', 'StatefulSet'])('a %s keeps its generation', async (kind) => {
  const { page } = await applyInTurn(workload(kind, '1Gi'), workload(kind, '1073741824'))
  expect(page.type(`get ${kind} app -o jsonpath={.metadata.generation}`)).toBe('1')
})

test.for([
  ['Pod', (size: string) => `{apiVersion: v1, kind: Pod, metadata: {name: app}, spec: ${podSpec(size)}}`],
  [
    'Job',
    (size: string) => `{apiVersion: batch/v1, kind: Job, metadata: {name: app},
      spec: {template: {spec: ${podSpec(size).replace('{', '{restartPolicy: Never, ')}}}}`,
  ],
  [
    'StatefulSet',
    (size: string) =>
      workload(
        'StatefulSet',
        '1Gi',
        `volumeClaimTemplates: [{metadata: {name: data},
          spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: "${size}"}}}}], `,
      ),
  ],
] as const)('an immutable field of a %s accepts the same amount, and no other', async ([, manifest]) => {
  const { page, output } = await applyInTurn(manifest('1Gi'), manifest('1073741824'))
  expect(output).toMatch(/ configured\n$/)
  expect(page.type('apply -f app.yaml', { 'app.yaml': manifest('1G') })).toContain('is invalid')
})

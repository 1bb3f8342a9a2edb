// Tests what `helm` changes in a cluster for its releases, and what it leaves unchanged.
import { beforeAll, expect, test } from 'vitest'
import type { Output } from '../terminal/testing/terminal.ts'
import { Terminal } from '../terminal/testing/terminal.ts'

let terminal: Terminal
const type = (line: string): Output => terminal.type(line)
const stdoutOf = (line: string): string => type(line).stdout

beforeAll(() => {
  terminal = new Terminal(1)
  type('helm create web')
})

test('install, upgrade and rollback each create a revision stored in a Secret', () => {
  expect(stdoutOf('helm install web web --set replicaCount=2 --wait')).toContain(
    'STATUS: deployed\nREVISION: 1\n',
  )
  expect(stdoutOf('helm upgrade web web --set replicaCount=3')).toContain('has been upgraded')
  expect(stdoutOf('helm rollback web')).toBe('Rollback was a success! Happy Helming!\n')
  expect(stdoutOf(`helm history web -o json | jq -c '.[] | [.revision, .status, .description]'`)).toBe(
    '[1,"superseded","Install complete"]\n[2,"superseded","Upgrade complete"]\n[3,"deployed","Rollback to 1"]\n',
  )
  expect(stdoutOf('kubectl get deploy web -o jsonpath={.spec.replicas}')).toBe('2')
  expect(stdoutOf('kubectl get secrets -o name')).toBe(
    [1, 2, 3].map((version) => `secret/sh.helm.release.v1.web.v${version}\n`).join(''),
  )
})

test('an upgrade reverts drift in fields that the chart sets and preserves other fields', () => {
  type('kubectl scale deploy web --replicas=5')
  type(`kubectl patch deploy web -p '{"spec":{"minReadySeconds":1}}'`)
  expect(stdoutOf('helm get manifest web')).toContain('replicas: 2')
  type('helm upgrade web web --reuse-values --set image.tag=1.27')
  expect(stdoutOf('kubectl get deploy web -o jsonpath={.spec.replicas}/{.spec.minReadySeconds}')).toBe('2/1')
  expect(stdoutOf('helm get values web')).toBe(
    'USER-SUPPLIED VALUES:\nimage:\n  tag: "1.27"\nreplicaCount: 2\n',
  )
})

test('install does not adopt an existing object that Helm did not create', () => {
  type('kubectl create deployment own-web --image=nginx')
  expect(type('helm install own web')).toMatchObject({
    stderr: expect.stringContaining(
      'Deployment "own-web" in namespace "default" exists and cannot be imported',
    ),
    exitCode: 1,
  })
})

test('a failed hook aborts the installation', () => {
  const job =
    'apiVersion: batch/v1\nkind: Job\nmetadata:\n  name: early\n  annotations: {helm.sh/hook: pre-install}\nspec:\n  backoffLimit: 0\n  template:\n    spec: {restartPolicy: Never, containers: [{name: a, image: busybox, command: [sh, -c, exit 1]}]}\n'
  terminal.type('helm create hooked', { 'hooked/templates/job.yaml': job })
  expect(type('helm install hooked hooked').stderr).toBe(
    'Error: INSTALLATION FAILED: failed pre-install: 1 error occurred:\n\t* job early failed: BackoffLimitExceeded\n\n\n',
  )
  expect(stdoutOf('helm -n default list -q --failed')).toBe('hooked\n')
  expect(stdoutOf('kubectl get deploy hooked -o name --ignore-not-found')).toBe('')
})

test('--atomic rolls back an upgrade that never becomes ready', () => {
  const { stderr } = type('helm upgrade web web --set image.tag=none --atomic --timeout 20s')
  expect(stderr).toBe(
    'Error: UPGRADE FAILED: release web failed, and has been rolled back due to atomic being set: context deadline exceeded\n',
  )
  expect(stdoutOf('kubectl get deploy web -o jsonpath={..image}')).toBe('nginx:1.27')
})

test("uninstall deletes a release's objects and keeps its history only with --keep-history", () => {
  expect(stdoutOf('helm uninstall web --keep-history')).toBe('release "web" uninstalled\n')
  expect(stdoutOf('kubectl get deploy,svc,sa -l app.kubernetes.io/instance=web -o name')).toBe('')
  expect(stdoutOf('helm status web')).toContain('STATUS: uninstalled')
  expect(stdoutOf('helm uninstall web')).toBe('release "web" uninstalled\n')
  expect(type('helm status web').stderr).toBe('Error: release: not found\n')
})

test('a repository serves any chart version up to the latest', () => {
  type('helm repo add argo https://argoproj.github.io/argo-helm')
  const getChartLabel = (version: string): string =>
    stdoutOf(`helm template cd argo/argo-cd --version ${version} | grep -m1 helm.sh/chart`)
  expect(getChartLabel('7.7.5')).toContain('argo-cd-7.7.5')
  expect(getChartLabel('1.0.0')).toContain('argo-cd-1.0.0')
  expect(type('helm template cd argo/argo-cd --version 99.0.0').stderr).toContain('no chart version found')
})

test.each(['install', 'upgrade --install'])(
  '%s adopts the objects of a release whose Secret is lost',
  (verb) => {
    type('helm install lost web; kubectl delete secret -l name=lost; kubectl delete service lost-web')
    const uid = stdoutOf('kubectl get deploy lost-web -o jsonpath={.metadata.uid}')
    expect(stdoutOf(`helm ${verb} lost web --set replicaCount=2`)).toContain(
      'STATUS: deployed\nREVISION: 1\n',
    )
    expect(stdoutOf('kubectl get deploy lost-web -o jsonpath={.metadata.uid}/{.spec.replicas}')).toBe(
      `${uid}/2`,
    )
    expect(type('kubectl get service lost-web && helm uninstall lost').exitCode).toBe(0)
  },
)

/** Returns the flag that makes Helm act as the user. */
function grant(user: string, verbs: string, resources: string): string {
  type(`kubectl create role ${user} --verb=${verbs} --resource=${resources}`)
  type(`kubectl create rolebinding ${user} --role=${user} --user=${user}; sleep 1`)
  return `--kube-as-user=${user}`
}

// The next two tests expect the results of Helm 3.17 against a real kube-apiserver.
test('without permission to update Secrets, install succeeds but stays pending, and upgrade fails', () => {
  const asUser = grant('creator', 'get,list,create,patch', 'secrets,sa,svc,deploy')
  expect(type(`helm install stuck web ${asUser}`)).toEqual({
    stdout: expect.stringContaining('STATUS: deployed'),
    stderr: '',
    exitCode: 0,
  })
  expect(stdoutOf('helm status stuck')).toContain('STATUS: pending-install')
  type('helm install working web')
  expect(type(`helm upgrade working web ${asUser}`).stderr).toContain('working.v2" is forbidden')
  expect(type(`helm rollback working 1 ${asUser}`).stderr).toContain('working.v3" is forbidden')
})

test('without access to the objects, install and uninstall fail', () => {
  const asUser = grant('keeper', 'get,list,create,update,delete', 'secrets')
  expect(type(`helm install guarded web ${asUser}`).stderr).toContain('could not get information about')
  type('helm install guarded web')
  expect(type(`helm uninstall guarded ${asUser}`).stderr).toBe('Error: failed to delete release: guarded\n')
  expect(stdoutOf('helm status guarded')).toContain('STATUS: uninstalling')
})

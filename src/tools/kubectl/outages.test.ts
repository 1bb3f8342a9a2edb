// Tests the commands that wait while kube-apiserver restarts. As upstream, those that use an informer carry on, and
// those that poll or watch without one end.
import { expect, test } from 'vitest'
import { Terminal } from '../terminal/testing/terminal.ts'

const terminal = new Terminal(1)
const manageApiserver = (action: string): unknown =>
  terminal.type(`ssh control-plane-1 systemctl ${action} kube-apiserver`)

const CHART = {
  'app/Chart.yaml': 'apiVersion: v2\nname: app\nversion: 1.0.0\n',
  'app/templates/pod.yaml':
    'apiVersion: v1\nkind: Pod\nmetadata: {name: "{{ .Release.Name }}"}\nspec: {containers: [{name: a, image: nginx}]}\n',
}
const createHeldConfigMap = (name: string): string =>
  `kubectl create configmap ${name}; kubectl patch configmap ${name} -p '{"metadata":{"finalizers":["x.test/hold"]}}'`
const release = (object: string): string => `kubectl patch ${object} -p '{"metadata":{"finalizers":null}}'`

/** The node is cordoned, so no Pod starts before the outage is over. */
function runAcrossOutage(line: string, outageSeconds: number, afterward = 'true') {
  terminal.type('kubectl cordon node-1')
  const command = terminal.start(line, CHART)
  terminal.run(3)
  manageApiserver('stop')
  terminal.run(outageSeconds)
  const duringOutage = { ...terminal.output(command) }
  manageApiserver('start')
  terminal.type(`sleep 2; kubectl uncordon node-1; ${afterward}`)
  terminal.run(45)
  return { duringOutage, output: terminal.output(command) }
}

test.each([
  [
    'kubectl create deployment web --image=nginx; kubectl rollout status deployment web',
    'true',
    /successfully rolled out\n$/,
  ],
  [
    'kubectl run a --image=nginx; kubectl wait --for=condition=Ready pod/a --timeout=2m',
    'true',
    /condition met\n$/,
  ],
  [`${createHeldConfigMap('b')}; kubectl delete configmap b`, release('configmap/b'), /"b" deleted/],
  [
    `${createHeldConfigMap('c')}; kubectl wait --for=delete configmap/c --timeout=2m`,
    `${release('configmap/c')}; kubectl delete configmap c`,
    /condition met\n$/,
  ],
  ['kubectl run d --image=busybox --restart=Never --attach -- echo hello', 'true', /hello\n/],
  ['helm install e ./app --wait', 'true', /STATUS: deployed/],
])('`%s` outlasts the restart', (line, afterward, stdout) => {
  const { duringOutage, output } = runAcrossOutage(line, 5, afterward)
  expect(duringOutage.exitCode).toBeUndefined()
  expect(output).toMatchObject({ exitCode: 0, stdout: expect.stringMatching(stdout) })
})

test.each([
  ['kubectl get configmaps --watch', 5, 0, /^$/],
  ['kubectl wait --for=create configmap/f', 5, 1, /was refused/],
  [
    'kubectl wait --for=condition=Never pod/a --timeout=8s',
    6,
    1,
    /^error: timed out waiting for the condition/,
  ],
  ['helm install g ./app --wait', 70, 1, /refused/],
  [
    `kubectl patch pod a -p '{"metadata":{"finalizers":["x.test/hold"]}}'; kubectl drain node-1 --force --pod-selector=run=a`,
    5,
    1,
    /error when waiting for pod "a" in namespace "default" to terminate: .*connection refused/,
  ],
])('`%s` ends during an outage of %i s', (line, outageSeconds, exitCode, stderr) => {
  expect(runAcrossOutage(line, outageSeconds).duringOutage).toMatchObject({
    exitCode,
    stderr: expect.stringMatching(stderr),
  })
})

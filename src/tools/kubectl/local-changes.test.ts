// Tests modifying objects before creation with `--local` and `--edit`, and the `set` subcommands that do not
// target Pod templates.
import { beforeAll, expect, test } from 'vitest'
import { Terminal } from '../terminal/testing/terminal.ts'

const terminal = new Terminal(1)
const run = (line: string): string => {
  const { stdout, stderr } = terminal.type(line)
  return stderr + stdout
}

beforeAll(() => {
  terminal.type('kubectl create service clusterip here --tcp=80')
  terminal.type('kubectl create rolebinding readers --clusterrole=view --user=jane')
})

test.each([
  [
    'kubectl create deploy one --image=nginx -o yaml --dry-run=client | kubectl label --local -f - env=qa -o yaml | kubectl create -f -',
    'deployment.apps/one created\n',
  ],
  ['kubectl get deploy -l env=qa -o name', 'deployment.apps/one\n'],
  [
    "kubectl create svc clusterip new --clusterip=None -o yaml --dry-run=client | kubectl set selector --local -f - 'env=qa' -o yaml | kubectl create -f -",
    'service/new created\n',
  ],
  ["kubectl get svc new -o jsonpath='{.spec.selector}'", '{"env":"qa"}'],
  [
    'kubectl get deploy one -o yaml | kubectl set image --local -f - nginx=nginx:1.29 -o jsonpath={..image}',
    'nginx:1.29',
  ],
  ['kubectl label --local deploy one a=b', 'error: --local changes objects of files: name one with -f\n'],
  ['kubectl set selector svc here app=other', 'service/here selector updated\n'],
  ["kubectl get svc here -o jsonpath='{.spec.selector}'", '{"app":"other"}'],
  ['kubectl set selector deploy one app=other', 'error: cannot set a selector on Deployment\n'],
  [
    'kubectl set subject rolebinding readers --user=john --group=staff',
    'rolebinding.rbac.authorization.k8s.io/readers subjects updated\n',
  ],
  ["kubectl get rolebinding readers -o jsonpath='{.subjects[*].name}'", 'jane john staff'],
])('%s', (line, output) => {
  expect(run(line)).toBe(output)
})

test('kubectl create --edit creates the edited object', () => {
  terminal.type('kubectl create cm edited --from-literal=a=1 -o yaml --dry-run=client > cm.yaml')
  terminal.type('kubectl create --edit -f cm.yaml')
  const { name, text } = terminal.lastEditorBuffer
  expect(terminal.type('wq', { [name]: text.replace('"1"', '"2"') }).stdout).toBe(
    'configmap/edited created\n',
  )
  expect(run("kubectl get cm edited -o jsonpath='{.data.a}'")).toBe('2')
})

test('kubectl cluster-info dump prints objects and logs, or writes them to files', () => {
  terminal.type('kubectl run talker --image=busybox --restart=Never -- echo hello')
  terminal.run(8)
  expect(run('kubectl cluster-info dump')).toMatch(
    /"kind": "NodeList"[\s\S]*START logs for container talker of pod default\/talker ====\nhello\n==== END/,
  )
  expect(run('kubectl cluster-info dump --output-directory=state')).toBe('Cluster info dumped to state\n')
  expect(run('cat state/default/talker/logs.txt')).toContain('hello')
  const { stderr } = terminal.type('kubectl cluster-info dump --output-directory=.kube/config')
  expect(stderr).toContain('error: open /home/learner/.kube/config/nodes.json: ')
})

test('set changes the Pod template of a CronJob', () => {
  run('kubectl create cronjob nightly --image=busybox --schedule="0 0 1 1 *"')
  run('kubectl set image cronjob/nightly nightly=alpine; kubectl set env cronjob/nightly A=b')
  expect(run('kubectl get cronjob nightly -o jsonpath="{..image} {..env[0].value}"')).toBe('alpine b')
})

test('run applies overrides as a JSON patch', () => {
  const patch = '[{"op":"replace","path":"/spec/containers/0/image","value":"redis"}]'
  const flags = `--override-type=json --overrides='${patch}' --dry-run=client -o jsonpath={..image}`
  expect(run(`kubectl run a --image=nginx ${flags}`)).toBe('redis')
})

test('run rejects an unknown override type', () => {
  const flags = "--override-type=yaml --overrides='{}' --dry-run=client"
  expect(run(`kubectl run a --image=nginx ${flags}`)).toBe('error: invalid override type: yaml\n')
})

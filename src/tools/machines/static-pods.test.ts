// A kubelet runs the manifests in its directory as static Pods.
import { expect, test } from 'vitest'
import { processId } from '../../simulator/process.ts'
import { Terminal } from '../terminal/testing/terminal.ts'

const terminal = new Terminal(2)
const run = (line: string): string => {
  const { stdout, stderr } = terminal.type(line)
  return stderr + stdout
}
const getPods = (): string => run('kubectl get pods --no-headers')

test('a static Pod is created from its manifest, recreated after deletion, and removed with the file', () => {
  run(
    'kubectl run web --image=nginx:1.28 --dry-run=client -o yaml | ssh node-2 "cat > /etc/kubernetes/manifests/web.yaml"',
  )
  terminal.run(10)
  expect(getPods()).toMatch(/^web-node-2 +1\/1 +Running +0 +\d+s\n$/)
  expect(run('kubectl get pod web-node-2 -o yaml')).toMatch(
    /kubernetes\.io\/config\.mirror: \w{32}\n[\s\S]*kubernetes\.io\/config\.source: file\n[\s\S]*kind: Node\n {4}name: node-2\n/,
  )
  expect(run('kubectl delete pod web-node-2')).toMatch(/^pod "web-node-2" deleted/)
  terminal.run(10)
  expect(getPods()).toMatch(/^web-node-2 +1\/1 +Running +0 +\d+s\n$/)
  run('ssh node-2 sed -i s/1.28/1.29/ /etc/kubernetes/manifests/web.yaml')
  terminal.run(15)
  expect(run("kubectl get pod web-node-2 -o jsonpath='{.spec.containers[0].image}'")).toBe('nginx:1.29')
  run('ssh node-2 rm /etc/kubernetes/manifests/web.yaml')
  terminal.run(15)
  expect(getPods()).toBe('No resources found in default namespace.\n')
})

test('the kubelet uses the configured staticPodPath and logs invalid manifests', () => {
  run('ssh node-1')
  run(
    'mkdir /etc/pods; sed -i s,/etc/kubernetes/manifests,/etc/pods, /var/lib/kubelet/config.yaml; systemctl restart kubelet',
  )
  run(
    'cat > /etc/pods/tool.yaml <<EOF\napiVersion: v1\nkind: Pod\nmetadata: {name: tool}\nspec:\n  containers: [{name: tool, image: busybox, command: [sleep, 1d]}]\nEOF',
  )
  run(
    'cat > /etc/pods/wrong.yaml <<EOF\napiVersion: v1\nkind: Pod\nmetadata: {name: wrong}\nspec: {containers: []}\nEOF',
  )
  run(
    "echo '{kind: Pod, metadata: 5, spec: {tolerations: 7, containers: x}}' > /etc/pods/odd.yaml; echo '{' > /etc/pods/open.yaml",
  )
  terminal.run(15)
  const journal = run('journalctl -u kubelet | grep manifest')
  expect(journal).toContain(
    'err="invalid pod: [spec.containers: Required value]" path="/etc/pods/wrong.yaml"',
  )
  expect(journal).toContain("odd.yaml: couldn't parse as pod(json: cannot unmarshal")
  expect(journal).toContain("open.yaml: couldn't parse as pod(")
  run('exit')
  expect(getPods()).toMatch(/^tool-node-1 +1\/1 +Running/)
})

test.each(['5', '[null]', '{a: 1}', '[5]', '[{image: 5}]'])(
  'a manifest with containers set to %s leaves the node Ready',
  (containers) => {
    const manifest = `{kind: Pod, metadata: {name: odd}, spec: {containers: ${containers}}}`
    run(`ssh node-2 "echo '${manifest}' > /etc/kubernetes/manifests/odd.yaml"`)
    terminal.run(12)
    expect(run('kubectl get nodes')).toMatch(/node-2 +Ready/)
  },
)

test('static Pods start and stop without the apiserver', () => {
  // `practice` builds a cluster like those in exams, and `stacked` runs etcd on the control plane node.
  const practiceTerminal = new Terminal(1, { practice: true, kubeadm: true, stacked: true })
  const runOnControlPlane = (line: string): string =>
    practiceTerminal.type(`ssh controlplane "${line}"`).stdout
  const manifests = '/etc/kubernetes/manifests'
  runOnControlPlane(`systemctl restart kubelet; mv ${manifests}/*.yaml /root`)
  practiceTerminal.run(20)
  expect(runOnControlPlane('crictl ps')).not.toMatch(/etcd|kube-(?:api|sch|con)/)
  expect(runOnControlPlane('tail -n 1 /var/log/syslog')).toMatch(
    /^\w+ \d+ [\d:]+ controlplane kubelet\[\d+\]: /,
  )
  runOnControlPlane(`mv /root/*.yaml ${manifests}; systemctl restart kubelet`)
  practiceTerminal.run(20)
  expect(practiceTerminal.type('kubectl get pods -n kube-system').stdout).toMatch(
    /kube-apiserver-controlplane +1\/1 +Running/,
  )
})

const CONTAINER = { name: 'app', image: 'nginx' }
const withVolume = (source: object) => ({ volumes: [{ name: 'data', ...source }] })
const CLAIM = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } }

function writeManifest(file: string, spec: object, metadata: object = { name: file }): void {
  const manifest = { apiVersion: 'v1', kind: 'Pod', metadata, spec: { containers: [CONTAINER], ...spec } }
  run(`echo '${JSON.stringify(manifest)}' | ssh node-2 "cat > /etc/kubernetes/manifests/${file}.json"`)
}

// The messages in the following tests are those of Kubernetes 1.34.3.
test.each([
  ['serviceaccounts', { serviceAccountName: 'default' }],
  ['serviceaccounts', { serviceAccount: 'default' }],
  ['secrets', { imagePullSecrets: [{ name: 'x' }] }],
  ['secrets', withVolume({ secret: { secretName: 'x' } })],
  ['configmaps', withVolume({ configMap: { name: 'x' } })],
  ['configmaps', withVolume({ projected: { sources: [{ configMap: { name: 'x' } }] } })],
  [
    'configmaps',
    { containers: [{ ...CONTAINER, envFrom: [{ configMapRef: { name: 'x', optional: true } }] }] },
  ],
  ['resourceclaims', { resourceClaims: [{ name: 'a', resourceClaimName: 'b' }] }],
  ['persistentvolumeclaims', withVolume({ persistentVolumeClaim: { claimName: 'x' } })],
  [
    'persistentvolumeclaims (via ephemeral volumes)',
    withVolume({ ephemeral: { volumeClaimTemplate: { spec: CLAIM } } }),
  ],
  ['csidrivers (via CSI volumes)', withVolume({ csi: { driver: 'x.io' } })],
])('a static Pod may not reference %s: %j', (resource, spec) => {
  writeManifest('odd', spec)
  terminal.run(1)
  expect(run('ssh node-2 journalctl -u kubelet | grep odd.json | tail -n 1')).toContain(
    `err="static pods may not reference ${resource}"`,
  )
  expect(getPods()).not.toContain('odd')
})

test('a static Pod needs a name', () => {
  writeManifest('odd', {}, {})
  expect(run('ssh node-2 journalctl -u kubelet')).toContain('invalid pod: name is needed for the pod')
})

test('a static Pod may use the downward API, and gets its NoExecute toleration only once', () => {
  const tolerations = [{ effect: 'NoExecute', operator: 'Exists' }]
  writeManifest('odd', { tolerations, ...withVolume({ downwardAPI: {} }) })
  terminal.run(10)
  expect(JSON.parse(run('kubectl get pod odd-node-2 -o json'))).toMatchObject({
    spec: { tolerations },
    status: { phase: 'Running' },
  })
})

const MIRROR = 'kubernetes.io/config.mirror'
const createMirror = (spec: object): string =>
  `run m --image=nginx --annotations=${MIRROR}=x --overrides='${JSON.stringify({ spec: { nodeName: 'node-1', ...spec } })}'`

test.each([
  ['debug tool-node-1 --image=busybox', '[]: Forbidden: static pods do not support ephemeral containers'],
  [`annotate pod tool-node-1 ${MIRROR}-`, 'Forbidden: may not remove or update mirror pod annotation'],
  [`annotate pod tool-node-1 ${MIRROR}=x --overwrite`, 'may not remove or update mirror pod annotation'],
  [`run plain --image=nginx; kubectl annotate pod plain ${MIRROR}=x`, 'may not add mirror pod annotation'],
  [createMirror({ serviceAccountName: 'default' }), 'a mirror pod may not reference service accounts'],
  [createMirror({ imagePullSecrets: [{ name: 'x' }] }), 'a mirror pod may not reference secrets'],
  [
    createMirror(withVolume({ projected: { sources: [{ serviceAccountToken: { path: 't' } }] } })),
    'a mirror pod may not use ServiceAccountToken volume projections',
  ],
])('the apiserver refuses kubectl %s', (line, message) => {
  expect(run(`kubectl ${line}`)).toContain(message)
})

test('a static Pod is critical, so it isn’t evicted for exceeding its storage limit', () => {
  const command = ['sh', '-c', 'dd if=/dev/zero of=/big bs=1M count=20; sleep 1d']
  const resources = { limits: { 'ephemeral-storage': '1Mi' } }
  writeManifest('big', { containers: [{ name: 'app', image: 'busybox', command, resources }] })
  terminal.run(40)
  expect(getPods()).toMatch(/big-node-2 +1\/1 +Running/)
})

test('a node under memory pressure neither evicts nor rejects a static Pod', () => {
  const process = processId('node-2/kubelet')
  const impairment = { op: 'impair', id: 'memory', process, name: 'memory-available', value: 50 } as const
  terminal.simulator.inject('node-memory-pressure', 'node-2', [impairment], [], null)
  terminal.run(40)
  writeManifest('late', {})
  terminal.run(20)
  expect(run('kubectl describe node node-2')).toMatch(/MemoryPressure +True/)
  expect(getPods()).toMatch(/big-node-2 +1\/1 +Running[\s\S]*late-node-2 +1\/1 +Running/)
})

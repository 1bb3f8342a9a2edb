// Tests `etcdctl` and `kubeadm` on control plane machines, and inspecting kube-proxy's rules on a node.
import { expect, test } from 'vitest'
import { Terminal } from '../terminal/testing/terminal.ts'

const terminal = new Terminal(1)
const runOn = (machine: string, line: string): string => {
  const { stdout, stderr } = terminal.type(`ssh ${machine} '${line}'`)
  return stderr + stdout
}

test.each([
  [
    'etcd-1',
    'etcdctl member list',
    /^\w{16}, started, etcd-1, https:\/\/etcd-1:2380, https:\/\/etcd-1:2379, false\n$/,
  ],
  [
    'etcd-1',
    'etcdctl endpoint health',
    /^127\.0\.0\.1:2379 is healthy: successfully committed proposal: took = [\d.]+ms\n$/,
  ],
  [
    'etcd-1',
    'etcdctl endpoint status -w table',
    /\| +ENDPOINT +\| +ID +\| VERSION \|[^\n]*\n[^\n]*\n\| 127\.0\.0\.1:2379 \| \w{16} \|.* \| true +\|/,
  ],
  ['etcd-1', 'etcdctl get /registry/minions/ --prefix --keys-only', /^\/registry\/minions\/node-1\n\n$/],
  ['etcd-1', 'etcdctl get /registry/secrets/default/pass | grep -o aHVudGVyMg', /^aHVudGVyMg\n$/],
  ['control-plane-1', 'etcdctl --endpoints=https://etcd-1:2379 get / --prefix --count-only', /^\d\d\n$/],
  [
    'control-plane-1',
    'etcdctl endpoint health',
    /^127\.0\.0\.1:2379 is unhealthy.*\nError: unhealthy cluster\n$/,
  ],
  ['control-plane-1', 'kubeadm version -o short', /^v1\.35\.0\n$/],
  ['control-plane-1', 'kubeadm reset', /is not available here/],
  ['node-1', 'kubeadm token list', /open \/etc\/kubernetes\/admin\.conf: no such file/],
  ['node-1', 'iptables-save', /-j DNAT --to-destination 172\.18\.0\.2:6443$/m],
])('%s: %s', (machine, line, output) => {
  terminal.type('kubectl create secret generic pass --from-literal=pass=hunter2')
  expect(runOn(machine, line)).toMatch(output)
})

test('an etcd snapshot contains all keys and can only be restored to an empty data directory', () => {
  const certificates = '--cacert=/etc/ca.crt --cert=/etc/server.crt --key=/etc/server.key'
  const save = `ETCDCTL_API=3 etcdctl --endpoints=https://127.0.0.1:2379 ${certificates} snapshot save /opt/backup.db`
  expect(runOn('etcd-1', save)).toMatch(
    /"msg":"saved","path":"\/opt\/backup\.db"}\nSnapshot saved at \/opt\/backup\.db\nServer version 3\.6\.6\n$/,
  )
  const keyCount = runOn('etcd-1', 'etcdctl get "" --prefix --count-only').trim()
  expect(runOn('etcd-1', 'etcdctl snapshot status /opt/backup.db')).toMatch(
    new RegExp(`^\\w{8}, \\d+, ${keyCount}, [\\d.]+ kB\\n$`),
  )
  const restore = 'etcdutl snapshot restore /opt/backup.db --data-dir /var/lib/etcd-backup'
  expect(
    runOn('etcd-1', `${restore} > /dev/null 2>&1; ls /var/lib/etcd-backup/member/snap; ${restore}`),
  ).toBe('Error: data-dir "/var/lib/etcd-backup" not empty or could not be read\ndb\n')
  expect(runOn('etcd-1', 'systemctl restart etcd; sleep 10')).toContain(
    'etcd-backup/member/snap/db has no effect',
  )
  expect(runOn('etcd-1', 'etcdctl snapshot status /etc/hostname')).toBe(
    'Error: snapshot file integrity check failed\n',
  )
})

test.each([
  ['--bump-revision 5', '--mark-compacted required if --revision-bump > 0\n128'],
  ['--mark-compacted', '--mark-compacted required if --revision-bump > 0\n128'],
  ['--bump-revision=5 --mark-compacted=false', '--mark-compacted required if --revision-bump > 0\n128'],
  [
    '--bump-revision=-1',
    'invalid argument "-1" for "--bump-revision" flag: strconv.ParseUint: parsing "-1": invalid syntax\n1',
  ],
  [
    '--bump-revision=9007199254740992 --mark-compacted',
    'a --bump-revision above 1000000000000000 is not simulated\n1',
  ],
])('a restore rejects %s', (flags, output) => {
  expect(runOn('etcd-1', `etcdutl snapshot restore /opt/backup.db ${flags}; echo $?`)).toBe(
    `Error: ${output}\n`,
  )
})

test('a bootstrap token is stored as a Secret', () => {
  const join =
    /^kubeadm join 172\.18\.0\.2:6443 --token (\w{6})\.\w{16} --discovery-token-ca-cert-hash sha256:\w{64} \n$/
  const [, id = ''] = join.exec(runOn('control-plane-1', 'kubeadm token create --print-join-command')) ?? []
  expect(runOn('control-plane-1', 'kubeadm token list')).toMatch(
    new RegExp(`^TOKEN +TTL .*\\n${id}\\.\\w{16} +23h `),
  )
  expect(terminal.type('kubectl -n kube-system get secrets -o name').stdout).toContain(
    `secret/bootstrap-token-${id}\n`,
  )
})

test('process and socket listings show the flags and ports of control plane components', () => {
  const kubeadmTerminal = new Terminal(1, { kubeadm: true, practice: true, stacked: true })
  const runOnControlPlane = (line: string): string =>
    kubeadmTerminal.type(`ssh controlplane '${line}'`).stdout
  expect(runOnControlPlane('ps aux | grep kube-apiserver')).toContain(' --authorization-mode=Node,RBAC ')
  const ports = [...runOnControlPlane('ss -tuln').matchAll(/:(\d+) /g)].map(([, port]) => Number(port))
  for (const port of [2379, 2380, 6443, 10250, 10259]) expect(ports).toContain(port)
  expect(runOnControlPlane('netstat -tulpn | grep :2379')).toContain('/etcd')
  expect(runOnControlPlane('lsof -i :6443')).toMatch(/\nkube-apis +\d+ root .* TCP \*:6443 \(LISTEN\)\n$/)
  expect(runOnControlPlane('pgrep -c kube-apiserver; pgrep -f no-such-flag; echo $?')).toBe('1\n1\n')
})

test('Secrets are encrypted in etcd after encryption at rest is configured', () => {
  const kubeadmTerminal = new Terminal(0, { kubeadm: true, practice: true, stacked: true })
  const runOnControlPlane = (line: string): string =>
    kubeadmTerminal.type(`ssh controlplane '${line}'`).stdout
  const readStoredSecret = (name: string): string =>
    runOnControlPlane(`etcdctl get /registry/secrets/default/${name} --print-value-only`)
  kubeadmTerminal.type('kubectl create secret generic old --from-literal=a=b')
  const providers = '[{aescbc: {keys: [{name: key1, secret: c2VjcmV0}]}}, {identity: {}}]'
  runOnControlPlane(
    `echo "resources: [{resources: [secrets], providers: ${providers}}]" > /etc/kubernetes/pki/enc.yaml`,
  )
  const flag = '--encryption-provider-config=/etc/kubernetes/pki/enc.yaml'
  runOnControlPlane(
    `sed -i "s|^    - kube-apiserver$|&\\n    - ${flag}|" /etc/kubernetes/manifests/kube-apiserver.yaml`,
  )
  kubeadmTerminal.run(60)
  kubeadmTerminal.type('kubectl create secret generic new --from-literal=a=b')
  expect(readStoredSecret('old')).toMatch(/^\{/)
  expect(readStoredSecret('new')).toMatch(/^k8s:enc:aescbc:v1:key1:/)
  kubeadmTerminal.type('kubectl get secret old -o json | kubectl replace -f -')
  expect(readStoredSecret('old')).toMatch(/^k8s:enc:aescbc:v1:key1:/)
})

test('components that lose their Leases leave a restart count, a last state and a previous log', () => {
  const cluster = new Terminal(1, { kubeadm: true, stacked: true, practice: true })
  cluster.run(20)
  cluster.type('ssh controlplane mv /etc/kubernetes/manifests/etcd.yaml /root')
  cluster.run(90)
  cluster.type('ssh controlplane mv /root/etcd.yaml /etc/kubernetes/manifests')
  cluster.run(150)
  for (const component of ['kube-scheduler', 'kube-controller-manager']) {
    const pod = `-n kube-system ${component}-controlplane`
    const [status] = JSON.parse(cluster.type(`kubectl get pod ${pod} -o json`).stdout).status
      .containerStatuses
    expect(status).toMatchObject({
      restartCount: 1,
      lastState: { terminated: { exitCode: 1, reason: 'Error' } },
    })
    expect(cluster.type(`kubectl logs --previous ${pod}`).stdout).toMatch(/"leaderelection lost"\n$/i)
    expect(cluster.type(`kubectl logs ${pod}`).stdout.match(/successfully acquired/g)).toHaveLength(1)
  }
})

test('only the leader logs that it acquired the Lease', () => {
  const cluster = new Terminal(1, { kubeadm: true, controlPlanes: 3 })
  const { stdout } = cluster.type('kubectl logs -n kube-system -l component=kube-scheduler')
  expect([/attempting/g, /successfully acquired/g].map((text) => stdout.match(text)?.length)).toEqual([3, 1])
})

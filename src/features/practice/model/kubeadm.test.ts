// Tests kubeadm workflows: upgrading a cluster, renewing its certificates, and creating one from scratch.
import { expect, test } from 'vitest'
import { Terminal } from '../../../tools/terminal/testing/terminal.ts'

class SshTerminal extends Terminal {
  constructor() {
    super(1, { practice: true, kubeadm: true, stacked: true })
  }

  runOn(machine: string, line: string): string {
    const command = this.start(`ssh ${machine} '${line}'`)
    for (
      let elapsedSeconds = 0;
      this.output(command).exitCode === undefined && elapsedSeconds < 600;
      elapsedSeconds++
    )
      this.run(1)
    const { stdout, stderr } = this.output(command)
    return stdout + stderr
  }
}

const HELD_PACKAGES_ERROR = 'Held packages were changed'

test('a cluster is upgraded, machine by machine', () => {
  const terminal = new SshTerminal()
  const runOnControlPlane = (line: string): string => terminal.runOn('controlplane', line)
  expect(runOnControlPlane('kubeadm upgrade plan')).toMatch(
    /^kube-apiserver +controlplane +v1\.35\.0 +v1\.35\.5$/m,
  )
  expect(runOnControlPlane('kubeadm upgrade apply -y v1.35.1')).toContain(
    'is higher than the kubeadm version "v1.35.0"',
  )
  expect(runOnControlPlane('apt-cache madison kubeadm')).toContain(
    'kubeadm | 1.35.1-1.1 | https://pkgs.k8s.io/',
  )
  expect(runOnControlPlane('apt-get install -y kubeadm=1.40.0-1.1')).toContain(
    "Version '1.40.0-1.1' for 'kubeadm' was not found",
  )
  expect(runOnControlPlane('apt-mark hold kubeadm; apt-get install -y kubeadm=1.35.1-1.1')).toContain(
    HELD_PACKAGES_ERROR,
  )
  runOnControlPlane('apt-mark unhold kubeadm; apt-get install -y kubeadm=1.35.1-1.1')
  expect(runOnControlPlane('kubeadm upgrade apply -y v1.35.1')).toContain('SUCCESS!')
  expect(runOnControlPlane('kubectl version')).toContain('Server Version: v1.35.1')
  expect(runOnControlPlane('kubectl get nodes')).not.toContain('v1.35.1')
  for (const machine of ['controlplane', 'node01']) {
    terminal.runOn(machine, 'apt-get install -y kubelet=1.35.1-1.1; systemctl restart kubelet')
    terminal.run(10)
  }
  expect(runOnControlPlane('kubectl get nodes --no-headers').match(/ Ready .* v1\.35\.1$/gm)).toHaveLength(2)
  expect(runOnControlPlane('dpkg -l kubelet')).toMatch(/^ii +kubelet +1\.35\.1-1\.1/m)
})

test('renewed certificates are valid for another year from now', () => {
  const terminal = new SshTerminal()
  const runOnControlPlane = (line: string): string => terminal.runOn('controlplane', line)
  const expiryCommand = 'openssl x509 -noout -enddate -in /etc/kubernetes/pki/apiserver.crt'
  const before = runOnControlPlane(expiryCommand)
  expect(runOnControlPlane('kubeadm certs check-expiration')).toMatch(
    /^apiserver +\w+ \d+, 2027 .* 364d +ca +no$/m,
  )
  expect(runOnControlPlane('kubeadm certs renew all')).toContain('certificate for apiserver renewed')
  expect(runOnControlPlane(expiryCommand)).not.toBe(before)
  expect(runOnControlPlane('kubectl get nodes')).toContain('Ready')
})

test('a kubeadm phase regenerates its missing files', () => {
  const terminal = new SshTerminal()
  const runOnControlPlane = (line: string): string => terminal.runOn('controlplane', line)
  const listPods = (): string => runOnControlPlane('kubectl get pods -n kube-system')
  runOnControlPlane(
    'rm /etc/kubernetes/pki/apiserver.crt /etc/kubernetes/manifests/kube-scheduler.yaml /var/lib/kubelet/config.yaml',
  )
  terminal.run(25)
  expect(listPods()).not.toContain('kube-scheduler')
  expect(runOnControlPlane('kubeadm init phase certs all')).toContain(
    '[certs] Generating "apiserver" certificate and key',
  )
  expect(runOnControlPlane('kubeadm init phase certs all')).toContain(
    '[certs] Using existing apiserver certificate',
  )
  expect(runOnControlPlane('kubeadm init phase control-plane scheduler')).toContain(
    'static Pod manifest for "kube-scheduler"',
  )
  expect(
    runOnControlPlane(
      'kubeadm upgrade node phase kubelet-config; grep -c staticPodPath /var/lib/kubelet/config.yaml',
    ),
  ).toMatch(/^1$/m)
  terminal.run(25)
  expect(listPods()).toMatch(/^kube-scheduler-controlplane +1\/1 +Running/m)
  expect(runOnControlPlane('kubeadm init phase nothing')).toContain('not available here')
})

test('init and join rebuild a cluster after a reset', () => {
  const terminal = new SshTerminal()
  const runOnControlPlane = (line: string): string => terminal.runOn('controlplane', line)
  runOnControlPlane('kubectl create deployment old --image=nginx')
  terminal.runOn('node01', 'kubeadm reset -f; rm -rf /etc/cni/net.d')
  runOnControlPlane('kubeadm reset -f; rm -rf /etc/cni/net.d ~/.kube')
  expect(runOnControlPlane('crictl ps -q')).toBe('')
  expect(runOnControlPlane('kubeadm init')).toContain('[ERROR NumCPU]')
  expect(runOnControlPlane('kubeadm init --ignore-preflight-errors=NumCPU')).toContain(
    'initialized successfully',
  )
  runOnControlPlane('mkdir -p ~/.kube; cp /etc/kubernetes/admin.conf ~/.kube/config')
  expect(runOnControlPlane('kubectl get nodes,deployments')).toMatch(
    /^node\/controlplane +NotReady[^\n]*\n$/m,
  )
  expect(runOnControlPlane('kubectl get deployments,daemonsets -n kube-system -o name')).toBe(
    'deployment.apps/coredns\ndaemonset.apps/kube-proxy\n',
  )
  runOnControlPlane(
    'kubectl apply -f https://raw.githubusercontent.com/projectcalico/calico/v3.27.4/manifests/calico.yaml',
  )
  const join = runOnControlPlane('kubeadm token create --print-join-command').trim()
  expect(terminal.runOn('node01', join.replace(/--token \S+/, '--token aaaaaa.bbbb'))).toContain(
    "couldn't validate the identity of the API Server",
  )
  expect(terminal.runOn('node01', `${join} --control-plane`)).toContain(
    "doesn't have a stable controlPlaneEndpoint",
  )
  expect(terminal.runOn('node01', join)).toContain('This node has joined the cluster')
  terminal.run(60)
  expect(runOnControlPlane('kubectl get nodes --no-headers').match(/ Ready /g)).toHaveLength(2)
})

// Tests backing up etcd and restoring it with each of the common methods.
import { describe, expect, test } from 'vitest'
import { lazyCode } from '../../../entrypoints/backend/lazy-code.ts'
import { clusterAt } from '../../../session/explanations/diagnosis/cluster-view.ts'
import { diagnose } from '../../../session/explanations/diagnosis/diagnose.ts'
import { collectRootCauses } from '../../../session/explanations/diagnosis/testing/roots.ts'
import { Session } from '../../../session/session.ts'
import { findViolations } from '../../../session/testing/find-violations.ts'
import { createWorld } from '../../../session/world.ts'
import { seconds } from '../../../simulator/micros.ts'
import { Terminal } from '../../../tools/terminal/testing/terminal.ts'
import { readExercise } from './format/read-exercise.ts'
import { exerciseFolder } from './format/testing/exercise-folder.ts'
import { buildExerciseScenario } from './practice.ts'

const MANIFEST = '/etc/kubernetes/manifests/etcd.yaml'
const PKI = '/etc/kubernetes/pki/etcd'
const SAVE = `ETCDCTL_API=3 etcdctl --endpoints=https://127.0.0.1:2379 --cacert=${PKI}/ca.crt --cert=${PKI}/server.crt --key=${PKI}/server.key snapshot save /opt/backup.db`
const PLAIN_RESTORE = 'etcdutl snapshot restore /opt/backup.db --data-dir'
const RESTORE =
  'etcdutl snapshot restore /opt/backup.db --bump-revision 10000000000 --mark-compacted --data-dir'
const RESTART_APISERVER = 'crictl stop $(crictl ps -q --name kube-apiserver)'
const USE_NEW_DIRECTORY = `sed -i s,/var/lib/etcd,/var/lib/new, ${MANIFEST}`

class ControlPlaneTerminal extends Terminal {
  constructor() {
    super(1, { practice: true, kubeadm: true, stacked: true })
  }

  runAsRoot(line: string, waitSeconds = 0): string {
    const { stdout, stderr } = this.type(`ssh controlplane '${line}'`)
    this.run(waitSeconds)
    return stdout + stderr
  }

  get podNames(): readonly string[] {
    return this.runAsRoot('kubectl get pods -o name').trim().split('\n')
  }
}

/** Creates a cluster whose backup contains the Pod `kept` but not the Pod `later`. */
function createClusterWithBackup(): ControlPlaneTerminal {
  const terminal = new ControlPlaneTerminal()
  terminal.runAsRoot('kubectl run kept --image=nginx', 10)
  expect(terminal.runAsRoot(SAVE)).toContain('Snapshot saved at /opt/backup.db')
  terminal.runAsRoot('kubectl delete pod kept --now; kubectl run later --image=nginx', 10)
  expect(terminal.podNames).toEqual(['pod/later'])
  return terminal
}

test.each([
  [
    'restore by pointing the volume at the restored directory',
    `${RESTORE} /var/lib/new; sed -i s,path:./var/lib/etcd$,path:\\ /var/lib/new, ${MANIFEST}`,
  ],
  [
    'restore by changing the volume, the mount and the flag',
    `${RESTORE} /var/lib/new; sed -i s,/var/lib/etcd,/var/lib/new, ${MANIFEST}`,
  ],
  [
    'restore by replacing the old data directory',
    `mv ${MANIFEST} /root; sleep 15; mv /var/lib/etcd /var/lib/lost; ${RESTORE} /var/lib/etcd; mv /root/etcd.yaml ${MANIFEST}`,
  ],
])('%s', (_method, lines) => {
  const terminal = createClusterWithBackup()
  terminal.runAsRoot(lines, 40)
  expect(terminal.podNames).toEqual(['pod/kept'])
  expect(terminal.runAsRoot('kubectl get pods')).toMatch(/^kept +1\/1 +Running/m)
  expect(terminal.runAsRoot('ssh node01 crictl ps')).not.toContain('later')
  // The restored cluster accepts new workloads.
  terminal.runAsRoot('kubectl create deployment web --image=nginx', 10)
  expect(terminal.runAsRoot('kubectl get deployment web')).toMatch(/^web +1\/1/m)
})

test('a data directory outside any volume starts empty, and the old one keeps its data', () => {
  const terminal = createClusterWithBackup()
  terminal.runAsRoot(`sed -i s,data-dir=/var/lib/etcd,data-dir=/var/lib/none, ${MANIFEST}`, 40)
  terminal.runAsRoot(RESTART_APISERVER, 20)
  expect(terminal.runAsRoot('kubectl get nodes')).toBe('No resources found\n')
  terminal.runAsRoot(`sed -i s,data-dir=/var/lib/none,data-dir=/var/lib/etcd, ${MANIFEST}`, 40)
  expect(terminal.podNames).toEqual(['pod/later'])
})

const whileEtcdIsStopped = (line: string): string =>
  `mv ${MANIFEST} /root; sleep 15; ${line}; mv /root/etcd.yaml ${MANIFEST}`

test('a cluster that loses its data has no add-ons until kubeadm installs them again', () => {
  const terminal = new ControlPlaneTerminal()
  const listAddons = (): string => terminal.runAsRoot('kubectl get deploy,ds,storageclass -A -o name')
  expect(listAddons()).toMatch(/coredns.*kube-proxy.*storageclass/s)
  terminal.runAsRoot(whileEtcdIsStopped('rm -r /var/lib/etcd/member'), 30)
  terminal.runAsRoot(RESTART_APISERVER, 60)
  expect(listAddons()).toBe('')
  terminal.runAsRoot('reboot', 90)
  expect(listAddons()).toBe('')
  terminal.runAsRoot('kubeadm init phase addon all')
  expect(listAddons()).toBe('deployment.apps/coredns\ndaemonset.apps/kube-proxy\n')
})

test('another controller manager does not repeat the setup when it becomes the leader', () => {
  const terminal = new Terminal(1, { controlPlanes: 2, kubeadm: true })
  const run = (line: string): string => terminal.type(`kubectl -n kube-system ${line}`).stdout
  const getLeader = (): string =>
    run('get lease kube-controller-manager -o jsonpath={.spec.holderIdentity}').split('_')[0] ?? ''
  expect(run('delete deployment/coredns configmap/kubeadm-config')).toContain('"coredns" deleted')
  const firstLeader = getLeader()
  terminal.type(`ssh ${firstLeader} sudo rm /etc/kubernetes/manifests/kube-controller-manager.yaml; sleep 50`)
  expect(getLeader()).not.toBe(firstLeader)
  expect(run('get deploy,ds -o name')).toBe('daemonset.apps/kube-proxy\n')
})

test('etcd panics on a corrupted database, and a backup repairs the cluster', () => {
  const terminal = createClusterWithBackup()
  const corrupt = 'dd if=/dev/zero of=/var/lib/etcd/member/snap/db bs=4096 count=2 conv=notrunc'
  terminal.runAsRoot(whileEtcdIsStopped(corrupt), 30)
  expect(terminal.runAsRoot('crictl logs $(crictl ps -a -q --name etcd | head -1)')).toContain(
    'invalid database',
  )
  expect(terminal.runAsRoot('kubectl get pods --request-timeout=5s')).not.toContain('later')
  terminal.runAsRoot(whileEtcdIsStopped(`rm -r /var/lib/etcd; ${RESTORE} /var/lib/etcd`), 120)
  expect(terminal.podNames).toEqual(['pod/kept'])
})

test('etcdctl works inside the etcd Pod', () => {
  const terminal = new ControlPlaneTerminal()
  const execInEtcd = (line: string): string =>
    terminal.runAsRoot(`kubectl exec -n kube-system etcd-controlplane -- ${line}`)
  expect(execInEtcd('etcdctl member list')).toMatch(
    /^\w{16}, started, controlplane, https:\/\/172\.30\.1\.2:2380,/,
  )
  expect(execInEtcd('etcdctl put colour green; etcdctl get colour; etcdctl del colour')).toBe(
    'OK\ncolour\ngreen\n1\n',
  )
  const getRevision = (): number =>
    JSON.parse(execInEtcd('etcdctl endpoint status -w json'))[0].Status.header.revision
  const before = getRevision()
  expect(execInEtcd(`etcdctl compact ${before}`)).toBe(`compacted revision ${before}\n`)
  expect(execInEtcd('etcdctl compact 2')).toContain('required revision has been compacted')
  expect(execInEtcd('etcdctl put /registry/pods/default/a green')).toContain('only kube-apiserver can write')
  execInEtcd('etcdctl snapshot save /tmp/own.db')
  expect(terminal.runAsRoot('kubectl cp kube-system/etcd-controlplane:/tmp/own.db ./own.db; ls own.db')).toBe(
    'own.db\n',
  )
  // The apiserver observes a deletion made directly in etcd.
  terminal.runAsRoot('kubectl run web --image=nginx', 5)
  expect(execInEtcd('etcdctl del /registry/pods/default/web')).toBe('1\n')
  terminal.run(5)
  expect(terminal.runAsRoot('kubectl get pods')).toContain('No resources found')
  expect(getRevision()).toBeGreaterThan(before)
})

test('a file that is not a snapshot and a modified snapshot are rejected', () => {
  const terminal = createClusterWithBackup()
  terminal.runAsRoot('sed s/kept/lost/g /opt/backup.db > /opt/changed.db')
  for (const file of ['/etc/hostname', '/opt/changed.db'])
    expect(terminal.runAsRoot(`etcdutl snapshot status ${file}`)).toContain(
      'snapshot file integrity check failed',
    )
})

function createSession() {
  const scenario = buildExerciseScenario(readExercise(exerciseFolder()))
  const session = new Session({ scenario, seed: 1, world: createWorld(scenario, 1, lazyCode) })
  const typeLine = (line: string, waitSeconds: number): void => {
    session.perform({ do: 'kubectl', line, files: {}, typed: true })
    session.goTo(session.cursor + seconds(waitSeconds))
  }
  const listPods = (): readonly string[] =>
    [...session.branch.diagram.at(session.length).pods.values()]
      .filter(({ namespace, existsInApi }) => namespace === 'default' && existsInApi)
      .map(({ name }) => name)
  session.goTo(seconds(60))
  typeLine(SAVE, 5)
  return { session, typeLine, listPods }
}

test('all invariants hold after a restore, and the session can rewind to before it', () => {
  const { session, typeLine, listPods } = createSession()
  typeLine('kubectl run later --image=nginx', 10)
  const before = session.cursor
  typeLine(`${RESTORE} /var/lib/new; ${USE_NEW_DIRECTORY}`, 40)
  expect(listPods()).toEqual([])
  typeLine('kubectl run last --image=nginx', 10)
  expect(listPods()).toEqual(['last'])
  expect(findViolations(session.branch)).toEqual([])
  session.goTo(before)
  expect(listPods()).toEqual(['later'])
})

test('the diagram, the diagnosis and the checks follow a revision that goes back', () => {
  const { session, typeLine, listPods } = createSession()
  const findRootCauses = () =>
    collectRootCauses(diagnose(clusterAt(session.branch, session.length, session.cursor)))
  typeLine('kubectl run later --image=nginx; for i in $(seq 600); do etcdctl put a $i; done', 80)
  typeLine(`${PLAIN_RESTORE} /var/lib/new; ${USE_NEW_DIRECTORY}`, 40)
  expect(listPods()).toEqual([])
  typeLine('kubectl run last --image=nginx', 70)
  expect(listPods()).toEqual(['last'])
  expect([...new Set(findRootCauses().map(({ kind }) => kind))]).toEqual(['stale-cache'])
  typeLine(`${RESTART_APISERVER}; sleep 15; ssh node01 reboot; reboot`, 150)
  expect(findRootCauses()).toEqual([])
  expect(findViolations(session.branch)).toEqual([])
})

describe('after 1,200 writes and a Service that the backup lacks', () => {
  function restore(command: string): ControlPlaneTerminal {
    const terminal = createClusterWithBackup()
    terminal.runAsRoot('for i in $(seq 1200); do etcdctl put a $i; done', 20)
    // A bookmark brings every watch to the current revision within a minute.
    terminal.runAsRoot('kubectl create service clusterip late --tcp=80', 70)
    terminal.runAsRoot(`${command} /var/lib/new; ${USE_NEW_DIRECTORY}`, 40)
    return terminal
  }

  const getRevision = (terminal: ControlPlaneTerminal): number =>
    JSON.parse(terminal.runAsRoot('etcdctl endpoint status -w json'))[0].Status.header.revision
  const listProxiedServices = (terminal: ControlPlaneTerminal): readonly string[] => [
    ...new Set(terminal.runAsRoot('ssh node01 iptables-save').match(/default\/(late|fresh)/g)),
  ]

  test('a plain restore leaves each component with a stale cache until it restarts', () => {
    const terminal = restore(PLAIN_RESTORE)
    expect(getRevision(terminal)).toBeLessThan(1200)
    // A list comes from the watch cache, and a GET from etcd.
    expect(terminal.runAsRoot('kubectl get services -o name')).toContain('service/late')
    expect(terminal.runAsRoot('kubectl get service late')).toContain('NotFound')
    terminal.runAsRoot(RESTART_APISERVER, 30)
    expect(terminal.runAsRoot('kubectl get services -o name')).not.toContain('service/late')
    terminal.runAsRoot('kubectl create service clusterip fresh --tcp=80', 60)
    expect(listProxiedServices(terminal)).toEqual(['default/late'])
    terminal.runAsRoot('ssh node01 reboot', 60)
    expect(listProxiedServices(terminal)).toEqual(['default/fresh'])
  })

  test('--bump-revision and --mark-compacted make every component list again', () => {
    const terminal = restore(RESTORE)
    expect(getRevision(terminal)).toBeGreaterThan(10_000_000_000)
    terminal.runAsRoot('kubectl create service clusterip fresh --tcp=80', 10)
    expect(listProxiedServices(terminal)).toEqual(['default/fresh'])
    expect(terminal.podNames).toEqual(['pod/kept'])
  })
})

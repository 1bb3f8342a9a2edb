// Tests the work that control plane components do when they are stopped cleanly, but not when they are killed.
import { describe, expect, test } from 'vitest'
import type { MemberState } from '../../cluster/etcd/member-state.ts'
import { Terminal } from '../terminal/testing/terminal.ts'

const getHolder = (terminal: Terminal, lease: string): string =>
  terminal.type(`kubectl get lease -n kube-system ${lease} -o jsonpath={.spec.holderIdentity}`).stdout

test.each([
  ['kube-scheduler', 'default-scheduler'],
  ['kube-controller-manager', 'kube-controller-manager'],
])('a new leader of %s records a LeaderElection Event', (component, source) => {
  const terminal = new Terminal(1)
  terminal.type(`ssh control-plane-1 systemctl restart ${component}; sleep 25`)
  const { stdout } = terminal.type('kubectl get events -n kube-system -o json')
  expect(JSON.parse(stdout).items).toMatchObject([
    {
      type: 'Normal',
      reason: 'LeaderElection',
      message: `${getHolder(terminal, component)} became leader`,
      source: { component: source },
      involvedObject: { kind: 'Lease', apiVersion: 'coordination.k8s.io/v1', name: component },
    },
  ])
})

describe('etcd', () => {
  function findLeader(terminal: Terminal): { readonly host: string; readonly term: number } | undefined {
    for (const { kind, host, state } of terminal.simulator.slots()) {
      const raft = kind === 'etcd' ? (state as MemberState | undefined)?.raft : undefined
      if (raft?.role === 'leader') return { host, term: raft.term }
    }
    return undefined
  }

  /** Runs a line on the leader's machine. Returns how long after the member's exit another one leads, in seconds. */
  function measureLeaderlessSeconds(terminal: Terminal, line: string): number {
    const { simulator } = terminal
    const host = findLeader(terminal)?.host
    terminal.start(`ssh ${host} '${line}'`)
    const deadline = simulator.now + 30_000_000
    const runWhile = (holds: () => boolean): number => {
      while (holds()) {
        if (simulator.now > deadline) throw new Error('the member did not exit, or has no successor')
        simulator.step()
      }
      return simulator.now
    }
    const exitedAt = runWhile(() =>
      simulator.slots().some((slot) => slot.host === host && slot.kind === 'etcd' && slot.up),
    )
    return (runWhile(() => findLeader(terminal) === undefined) - exitedAt) / 1_000_000
  }

  const UNITS = { etcd: 3 }
  const STATIC_PODS = { etcd: 3, controlPlanes: 3, kubeadm: true, stacked: true }

  test.each([
    ['systemctl stop etcd', UNITS],
    ['pkill etcd', UNITS],
    ['poweroff', UNITS],
    ['mv /etc/kubernetes/manifests/etcd.yaml /root', STATIC_PODS],
  ])('the leader hands over before it exits after `%s`', (line, topology) => {
    expect(measureLeaderlessSeconds(new Terminal(1, topology), line)).toBe(0)
  })

  test.each([
    ['a unit', UNITS],
    ['a static Pod', STATIC_PODS],
  ])('SIGKILL costs an election timeout in %s', (_name, topology) => {
    expect(measureLeaderlessSeconds(new Terminal(1, topology), 'pkill -9 etcd')).toBeGreaterThan(0.8)
  })

  test('systemctl waits for the handover, so that the next write succeeds', () => {
    const terminal = new Terminal(1, UNITS)
    const runOnLeader = (line: string): string =>
      terminal.type(`ssh ${findLeader(terminal)?.host} '${line}'`).stdout
    expect(runOnLeader('systemctl restart etcd; systemctl is-active etcd')).toBe('active\n')
    terminal.run(5)
    expect(runOnLeader('systemctl stop etcd; systemctl is-active etcd')).toBe('inactive\n')
    expect(terminal.type('kubectl create configmap a --request-timeout=200ms').exitCode).toBe(0)
    // The handover can't complete once the other members are down.
    for (const member of ['etcd-1', 'etcd-2', 'etcd-3'])
      expect(terminal.type(`ssh ${member} 'systemctl stop etcd; systemctl is-active etcd'`).stdout).toBe(
        'inactive\n',
      )
  })
})

test('the scheduler releases its Lease on SIGTERM, whereas the controller manager lets it expire', () => {
  const terminal = new Terminal(1)
  terminal.type('ssh control-plane-1 systemctl stop kube-scheduler kube-controller-manager')
  expect(getHolder(terminal, 'kube-scheduler')).toBe('')
  expect(getHolder(terminal, 'kube-controller-manager')).toMatch(/^control-plane-1_/)
  terminal.type('ssh control-plane-1 systemctl start kube-scheduler; sleep 1')
  expect(getHolder(terminal, 'kube-scheduler')).toMatch(/^control-plane-1_/)
})

test.each([
  ['systemctl stop kube-apiserver', 1],
  ['pkill -9 kube-apiserver', 2],
])('a second after `%s`, the kubernetes Service has %i of 2 endpoints', (line, count) => {
  const terminal = new Terminal(1, { controlPlanes: 2 })
  terminal.type(`ssh control-plane-2 ${line}; sleep 1`)
  const { stdout } = terminal.type('kubectl get endpointslice kubernetes -o json')
  expect(JSON.parse(stdout).endpoints).toHaveLength(count)
})

// Tests that a cluster's behavior depends on its profile and not on the names of its machines.
import { expect, test } from 'vitest'
import type { ClusterProfile } from '../cluster/api/profile.ts'
import { DEFAULT_PROFILE } from '../cluster/api/profile.ts'
import { PRACTICE_PROFILE } from '../cluster/profiles.ts'
import { Terminal } from '../tools/terminal/testing/terminal.ts'

function observeBehavior(profile: ClusterProfile, node: string) {
  const terminal = new Terminal(1, { kubeadm: true, stacked: true }, profile)
  const output = (line: string): string => terminal.type(line).stdout.trim()
  output('kubectl create service loadbalancer web --tcp=80')
  terminal.run(10)
  return {
    storageClass: output('kubectl get storageclass -o jsonpath={.items[0].metadata.name}'),
    cpus: output(`kubectl get node ${node} -o jsonpath={.status.capacity.cpu}`),
    balancer: output('kubectl get service web -o jsonpath={.status.loadBalancer.ingress[0].ip}'),
    hasMetrics: terminal.type('kubectl top nodes').exitCode === 0,
    device: output(`ssh ${node} ip route`).match(/dev (\w+)/)?.[1],
    hasSyslog: terminal.type(`ssh ${node} test -f /var/log/syslog`).exitCode === 0,
  }
}

test('the default profile behaves the same with compact node names (node01)', () => {
  expect(observeBehavior({ ...DEFAULT_PROFILE, naming: 'compact' }, 'node01')).toEqual({
    storageClass: 'standard',
    cpus: '2',
    balancer: '203.0.113.1',
    hasMetrics: true,
    device: 'eth0',
    hasSyslog: false,
  })
})

test('the practice profile behaves the same with numbered node names (node-1)', () => {
  expect(observeBehavior({ ...PRACTICE_PROFILE, naming: 'numbered' }, 'node-1')).toEqual({
    storageClass: 'local-path',
    cpus: '1',
    balancer: '',
    hasMetrics: false,
    device: 'enp1s0',
    hasSyslog: true,
  })
})

test('missingTagPattern selects which tags of unknown images fail to pull', () => {
  const terminal = new Terminal(1, {}, { ...DEFAULT_PROFILE, missingTagPattern: '^gone$' })
  for (const tag of ['gone', 'typo']) terminal.type(`kubectl run ${tag} --image=quay.io/shop/web:${tag}`)
  terminal.run(40)
  expect(terminal.type('kubectl get pod gone').stdout).toMatch(/ErrImagePull|ImagePullBackOff/)
  expect(terminal.type('kubectl get pod typo').stdout).toContain('Running')
})

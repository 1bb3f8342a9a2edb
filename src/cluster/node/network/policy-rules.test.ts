import { describe, expect, it } from 'vitest'
import { isInCidr } from '../../../linux/network/routes.ts'
import type { NetworkPolicy } from '../../api/groups/networking.ts'
import { makePod } from '../testing/runtime-builders.ts'
import type { ConnectionEndpoint } from './policy-rules.ts'
import { evaluatePolicies } from './policy-rules.ts'

const makeEndpoint = (app: string, namespace = 'default', address = '10.244.0.2'): ConnectionEndpoint => {
  const containers = [{ name: 'c', image: 'web', ports: [{ name: 'web', containerPort: 8080 }] }]
  return {
    address,
    pod: makePod({ containers }, { name: app, namespace, labels: { app } }),
    namespaceLabels: { 'kubernetes.io/metadata.name': namespace },
  }
}
const OUTSIDE: ConnectionEndpoint = { address: '192.168.1.20', pod: null, namespaceLabels: undefined }
const policy = (spec: object): NetworkPolicy =>
  ({ metadata: { name: 'p', namespace: 'default' }, spec: { podSelector: {}, ...spec } }) as never
const canConnect = (
  policies: readonly NetworkPolicy[],
  from: ConnectionEndpoint,
  to: ConnectionEndpoint,
  port = 8080,
  protocol = 'TCP',
) =>
  (['Egress', 'Ingress'] as const).every(
    (direction) => evaluatePolicies(policies, direction, { from, to, port, protocol })?.allowedBy !== null,
  )

const [A, B, OTHER_NAMESPACE_POD] = [makeEndpoint('a'), makeEndpoint('b'), makeEndpoint('a', 'far')]
const app = (name: string) => ({ podSelector: { matchLabels: { app: name } } })

describe('NetworkPolicy evaluation', () => {
  it.each([
    ['allows traffic if no policy selects the Pod', [], A, B, true],
    ['a policy without rules denies all ingress', [policy({})], A, B, false],
    ['a policy does not affect other namespaces', [policy({})], A, OTHER_NAMESPACE_POD, true],
    ['an empty rule allows all', [policy({ ingress: [{}] })], OUTSIDE, B, true],
    ['allows a Pod that matches the podSelector', [policy({ ingress: [{ from: [app('a')] }] })], A, B, true],
    ['denies a Pod with other labels', [policy({ ingress: [{ from: [app('x')] }] })], A, B, false],
    [
      'denies a Pod with matching labels in another namespace',
      [policy({ ingress: [{ from: [app('a')] }] })],
      OTHER_NAMESPACE_POD,
      B,
      false,
    ],
    [
      'allows a namespace that matches the namespaceSelector',
      [
        policy({
          ingress: [
            { from: [{ namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'far' } } }] },
          ],
        }),
      ],
      OTHER_NAMESPACE_POD,
      B,
      true,
    ],
    [
      'allows an address in the ipBlock',
      [policy({ ingress: [{ from: [{ ipBlock: { cidr: '192.168.0.0/16' } }] }] })],
      OUTSIDE,
      B,
      true,
    ],
    ['policies are additive', [policy({}), policy({ ingress: [{ from: [app('a')] }] })], A, B, true],
    [
      'an Egress policy without rules denies all egress',
      [policy({ policyTypes: ['Egress'] })],
      A,
      OTHER_NAMESPACE_POD,
      false,
    ],
    [
      'an Egress policy does not restrict ingress',
      [policy({ policyTypes: ['Egress'] })],
      OTHER_NAMESPACE_POD,
      B,
      true,
    ],
  ])('%s', (_name, policies, from, to, allowed) => {
    expect(canConnect(policies, from, to)).toBe(allowed)
  })

  it('matches ports by number, name, range and protocol', () => {
    const allowPort = (port: object) => [policy({ ingress: [{ ports: [port] }] })]
    expect(canConnect(allowPort({ port: 8080 }), A, B)).toBe(true)
    expect(canConnect(allowPort({ port: 80 }), A, B)).toBe(false)
    expect(canConnect(allowPort({ port: 'web' }), A, B)).toBe(true)
    expect(canConnect(allowPort({ port: 8000, endPort: 9000 }), A, B)).toBe(true)
    expect(canConnect(allowPort({ port: 53, protocol: 'UDP' }), A, B, 53, 'UDP')).toBe(true)
    expect(canConnect(allowPort({ port: 53, protocol: 'UDP' }), A, B, 53)).toBe(false)
  })
})

it.each([
  ['10.1.2.3', '10.0.0.0/8', true],
  ['11.1.2.3', '10.0.0.0/8', false],
  ['10.1.2.3', '0.0.0.0/0', true],
  ['', '0.0.0.0/0', false],
])('%s in %s: %s', (address, block, expected) => {
  expect(isInCidr(address, block)).toBe(expected)
})

// Tests requests end to end through DNS, Service rules, network links and servers, including failures at each
// stage.
import { beforeAll, expect, test } from 'vitest'
import { NetworkHarness } from '../testing/network-harness.ts'

const requestOutcome = (cluster: NetworkHarness, url: string, from?: string): string => {
  const response = cluster.get(url, from)
  return response.kind === 'answered' ? `${response.status}` : response.kind
}

const NODE_PORT_SERVICE = `apiVersion: v1
kind: Service
metadata: {name: door}
spec: {type: NodePort, selector: {app: web}, ports: [{port: 80, nodePort: 30080}]}
`

let cluster: NetworkHarness
beforeAll(() => {
  cluster = new NetworkHarness()
  cluster.kubectl('create deployment web --image=nginx:1.27 --replicas=2', {}, 10)
  cluster.kubectl('expose deployment web --port=80')
  cluster.kubectl('apply -f door.yaml', { 'door.yaml': NODE_PORT_SERVICE })
  cluster.kubectl('expose deployment web --name=cloud --type=LoadBalancer --port=80')
  cluster.kubectl('expose deployment web --name=members --cluster-ip=None --port=80')
  cluster.kubectl('create service clusterip empty --tcp=80')
  cluster.kubectl('create service externalname alias --external-name=web.default.svc.cluster.local')
  cluster.run(5)
})

test.each([
  ['web', '200'],
  ['web/index.html', '200'],
  ['web/nothing', '404'],
  // In iptables mode, no rule matches another port, and no machine has the ClusterIP.
  ['web:81', 'timed-out'],
  ['web.default', '200'],
  ['web.default.svc.cluster.local', '200'],
  ['members', '200'],
  ['alias', '200'],
  ['empty', 'refused'],
  ['nowhere', 'unknown-host'],
  ['web.other', 'unknown-host'],
  ['10.244.0.2', '200'],
  ['10.244.0.2:8080', 'refused'],
  ['10.244.1.77', 'timed-out'],
  ['172.18.0.12', 'refused'],
  ['172.18.0.13:30080', '200'],
  ['kubernetes:443/version', '200'],
  ['kubernetes:443/api/v1/pods?limit=1', '403'],
])('a request from a Pod to %s has the outcome %s', (url, outcome) => {
  expect(requestOutcome(cluster, url)).toBe(outcome)
})

test.each([
  ['172.18.0.12:30080', '200'],
  ['172.18.0.13:30080', '200'],
  ['node-2:30080', '200'],
  ['172.18.0.77:30080', 'timed-out'],
  ['172.18.0.12', 'refused'],
  ['203.0.113.1', '200'],
  ['203.0.113.9', 'timed-out'],
  ['10.244.0.2', 'timed-out'],
  ['web', 'unknown-host'],
  ['localhost', 'refused'],
])('an external request to %s has the outcome %s', (url, outcome) => {
  expect(requestOutcome(cluster, url, 'outside')).toBe(outcome)
})

test.each([
  ['web', 'A', /^web\.default\.svc\.cluster\.local A 10\.\d+\.\d+\.\d+$/],
  ['web', 'SRV', /^web\.default\.svc\.cluster\.local SRV 0 100 80 web\.default\.svc\.cluster\.local$/],
  ['members', 'A', /^members\S+ A 10\.244\.0\.2\nmembers\S+ A 10\.244\.1\.2$/],
  ['10-244-0-2.members', 'A', /^10-244-0-2\.members\.\S+ A 10\.244\.0\.2$/],
  ['alias', 'A', /^alias\S+ CNAME (web\S+)\n\1 A 10\.\S+$/],
  ['kubernetes.default', 'A', /A 10\.96\.0\.1$/],
  ['10-244-1-2.default.pod', 'A', /A 10\.244\.1\.2$/],
  ['web.other', 'A', /^no-such-name$/],
  ['nowhere.io', 'A', /^no-such-name$/],
] as const)('DNS lookup of %s (%s)', (name, type, expected) => {
  expect(cluster.lookUp(name, type)).toMatch(expected)
})

test.each([
  ['web', 6],
  ['door', 6],
  ['cloud', 6],
  ['members', 6],
  ['alias', 6],
])('generated traffic reaches Service %s without an explicit source', (name, responseCount) => {
  cluster.outcomes()
  cluster.do({ do: 'send-requests', service: `default/${name}`, perSecond: 2 })
  cluster.run(2.9)
  cluster.do({ do: 'stop-requests', service: `default/${name}` })
  expect(cluster.outcomes()).toEqual(Array.from({ length: responseCount }, () => '200'))
})

test.each([
  [{ service: 'default/nothing' }, 'there is no Service default/nothing'],
  [{ service: 'default/web', from: 'outside' }, 'it can’t be reached from outside the cluster'],
  [{ service: 'default/web', from: 'default/nobody' }, 'no node or running Pod "default/nobody"'],
])('rejects send-requests with an invalid Service or source: %j', (spec, message) => {
  expect(() => cluster.do({ do: 'send-requests', ...spec })).toThrow(message)
})

test('a request for a hostPort reaches its Pod, and belongs to no Service', () => {
  const ports = [{ containerPort: 80, hostPort: 8081 }]
  const spec = { nodeName: 'node-2', containers: [{ name: 'door', image: 'nginx:1.27', ports }] }
  const pod = JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'door' }, spec })
  cluster.kubectl('create -f pod.json', { 'pod.json': pod }, 8)
  expect(requestOutcome(cluster, '172.18.0.13:8081', 'outside')).toBe('200')
  expect(cluster.events.at(-1)).toMatchObject({ packet: { pod: 'default/door', service: '' } })
})

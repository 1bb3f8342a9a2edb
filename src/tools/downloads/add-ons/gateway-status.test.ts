// Tests that a Gateway serves only what its status reports as valid.
import { beforeAll, expect, test } from 'vitest'
import { Terminal } from '../../terminal/testing/terminal.ts'

const GROUP = 'gateway.networking.k8s.io'
const ADDRESS = '203.0.113.1'
const HTTP = 'port: 80, protocol: HTTP'
const BACKEND = 'backendRefs: [{name: web, port: 80}]'
const https = (ref: string): string => `port: 443, protocol: HTTPS, tls: {certificateRefs: [{${ref}}]}`

let terminal: Terminal
const type = (line: string): string => terminal.type(line).stdout

/** Returns kubectl's warnings and errors. */
function apply(kind: string, spec: string, namespace = 'default'): string {
  const version = kind === 'ReferenceGrant' ? 'v1beta1' : 'v1'
  const manifest = `apiVersion: ${GROUP}/${version}\nkind: ${kind}\nmetadata: {name: shop}\nspec: {${spec}}\n`
  return terminal.type(`kubectl apply -n ${namespace} -f shop.yaml; sleep 0.2`, { 'shop.yaml': manifest })
    .stderr
}

function configure(listener: string, rule = BACKEND): void {
  expect(apply('Gateway', `gatewayClassName: nginx, listeners: [{name: main, ${listener}}]`)).toBe('')
  expect(apply('HTTPRoute', `parentRefs: [{name: shop}], rules: [{${rule}}]`)).toBe('')
}

const listenerReasons = (): string =>
  type('kubectl get gateway shop -o jsonpath={.status.listeners[0].conditions[*].reason}')
const routeReasons = (): string =>
  type('kubectl get httproute shop -o jsonpath={.status.parents[0].conditions[*].reason}')
const fetchStatus = (url: string): string => type(`curl -sk -o /dev/null -w '%{http_code}' '${url}'`)

beforeAll(() => {
  terminal = new Terminal(1)
  type(`kubectl apply -f https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.2.0/standard-install.yaml
kubectl apply -f https://raw.githubusercontent.com/nginx/nginx-gateway-fabric/v1.6.2/deploy/default/deploy.yaml
kubectl run web --image=nginx --port=80 --expose
kubectl create namespace certs
openssl req -x509 -nodes -newkey rsa:2048 -keyout tls.key -out tls.crt -subj /CN=shop.test
for namespace in default certs; do kubectl create secret tls cert -n $namespace --cert=tls.crt --key=tls.key; done
kubectl create secret generic opaque --from-file=tls.crt --from-file=tls.key
kubectl create secret generic garbage --type=kubernetes.io/tls --from-literal=tls.crt=x --from-literal=tls.key=x
sleep 30`)
})

test('a certificate in another namespace is served only while a matching ReferenceGrant exists', () => {
  const probe = (): string => `${fetchStatus(`https://${ADDRESS}`)} ${listenerReasons()}`
  const grant = (from: string, to: string): string =>
    apply('ReferenceGrant', `from: [{namespace: default, ${from}}], to: [{group: '', ${to}}]`, 'certs')
  const denied = '000 RefNotPermitted Invalid RefNotPermitted'
  const fromGateway = `group: ${GROUP}, kind: Gateway`
  configure(https('name: cert, namespace: certs'))
  expect(probe()).toBe(denied)
  expect(routeReasons()).toBe('InvalidListener ResolvedRefs')
  for (const [from, to] of [
    [`group: ${GROUP}, kind: HTTPRoute`, 'kind: Secret'],
    ["group: '', kind: Gateway", 'kind: Secret'],
    [fromGateway, 'kind: Service'],
    [fromGateway, 'kind: Secret, name: other'],
  ] as const)
    expect(grant(from, to) + probe()).toBe(denied)
  grant(fromGateway, 'kind: Secret')
  expect(probe()).toBe('200 Accepted Programmed ResolvedRefs')
  type('kubectl delete referencegrant shop -n certs; sleep 0.2')
  expect(probe()).toBe(denied)
})

test.each([
  [https('name: missing'), 'InvalidCertificateRef'],
  [https('name: opaque'), 'InvalidCertificateRef'],
  [https('name: garbage'), 'InvalidCertificateRef'],
  [https('name: cert, kind: ConfigMap'), 'InvalidCertificateRef'],
  ['port: 80, protocol: TCP', 'UnsupportedProtocol'],
  ['port: 443, protocol: TLS, tls: {mode: Passthrough}', 'UnsupportedProtocol'],
  [`${HTTP}, allowedRoutes: {kinds: [{kind: TCPRoute}]}`, 'InvalidRouteKinds'],
  [`${HTTP}, allowedRoutes: {namespaces: {from: Selector}}`, 'UnsupportedValue'],
  [`${https('name: cert')}}, {name: other, port: 443, protocol: HTTP`, 'ProtocolConflict'],
])('the listener {%s} reports %s and serves nothing', (listener, reason) => {
  configure(listener)
  expect(listenerReasons()).toContain(`${reason} Invalid`)
  expect([`http://${ADDRESS}`, `https://${ADDRESS}`].map(fetchStatus)).toEqual(['000', '000'])
})

test.each([
  ['backendRefs: [{name: web, port: 81}]', '500 Accepted BackendNotFound'],
  ['backendRefs: [{name: web}]', '500 Accepted UnsupportedValue'],
  ['backendRefs: [{name: web, port: 80, kind: Pod}]', '500 Accepted InvalidKind'],
  [
    `${BACKEND}, matches: [{path: {type: RegularExpression, value: /.*}}]`,
    '404 UnsupportedValue ResolvedRefs',
  ],
  [
    `${BACKEND}}, {matches: [{headers: [{type: RegularExpression, name: a, value: b}]}]`,
    '200 Accepted UnsupportedValue ResolvedRefs',
  ],
  [`${BACKEND}, matches: [{queryParams: [{name: v, value: new}]}]`, '404 Accepted ResolvedRefs'],
  [`}, {${BACKEND}, matches: [{queryParams: [{name: v, value: old}]}]`, '200 Accepted ResolvedRefs'],
])('the rules [{%s}] result in %s', (rule, expected) => {
  configure(HTTP, rule)
  expect(`${fetchStatus(`http://${ADDRESS}/?v=old`)} ${routeReasons()}`).toBe(expected)
})

test('a client verifies the certificate and must use the protocol of the listener', () => {
  configure(`${https('name: cert')}}, {name: plain, ${HTTP}`)
  const curl = `curl --resolve shop.test:443:${ADDRESS} https://shop.test`
  expect(terminal.type(curl).exitCode).toBe(60)
  expect(type(`${curl} --cacert tls.crt`)).toContain('Welcome to nginx!')
  expect(fetchStatus(`http://${ADDRESS}:443`)).toBe('400')
  expect(terminal.type(`curl -k https://${ADDRESS}:80`).exitCode).toBe(35)
})

test.each([
  ['HTTPRoute', 'hostname: shop.test', 'unknown field "spec.hostname"'],
  ['HTTPRoute', 'rules: [{filters: [{type: URLRewrite, urlRewrite: {host: a}}]}]', 'urlRewrite.host"'],
  ['HTTPRoute', 'rules: [{matches: [{headers: [{name: a}]}]}]', 'value: Required value'],
  ['Gateway', 'listeners: [{name: a, port: 443, protocol: HTTPS, tls: {secretName: a}}]', 'tls.secretName"'],
  ['ReferenceGrant', 'from: [], to: [{kind: Secret}]', 'group: Required value'],
])('a %s with {%s} is rejected', (kind, spec, message) => {
  expect(apply(kind, spec, 'kube-public')).toContain(message)
})

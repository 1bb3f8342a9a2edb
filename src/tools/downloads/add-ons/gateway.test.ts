// End-to-end Gateway API tests, from installing the manifests by URL to the responses of the backend
// Services.
import { expect, test } from 'vitest'
import { Terminal } from '../../terminal/testing/terminal.ts'

const INSTALL_URLS = [
  'https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.2.0/standard-install.yaml',
  'https://raw.githubusercontent.com/nginx/nginx-gateway-fabric/v1.6.2/deploy/crds.yaml',
  'https://raw.githubusercontent.com/nginx/nginx-gateway-fabric/v1.6.2/deploy/default/deploy.yaml',
]

const OBJECTS = `
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: shop}
spec:
  gatewayClassName: nginx
  listeners: [{name: http, port: 80, protocol: HTTP, hostname: '*.example.com'}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: web}
spec:
  parentRefs: [{name: shop}]
  hostnames: [web.example.com]
  rules:
  - matches: [{path: {value: /old}}]
    filters: [{type: RequestRedirect, requestRedirect: {path: {type: ReplacePrefixMatch, replacePrefixMatch: /new}}}]
  - matches: [{path: {value: /idle}}]
    backendRefs: [{name: idle, port: 80}]
  - matches: [{path: {value: /missing}}]
    backendRefs: [{name: missing, port: 80}]
  - backendRefs: [{name: web, port: 80}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: elsewhere}
spec:
  parentRefs: [{name: shop}]
  hostnames: [web.example.org]
  rules: [{backendRefs: [{name: web, port: 80}]}]
`

test('a Gateway serves matching routes and reports the result in their status', () => {
  const terminal = new Terminal()
  const type = (line: string): string => terminal.type(line).stdout
  for (const url of INSTALL_URLS) type(`kubectl apply -f ${url}`)
  type('kubectl create deployment web --image=nginx')
  type('kubectl expose deployment web --port=80')
  type('kubectl create service clusterip idle --tcp=80')
  type('kubectl rollout status deployment web')
  type('kubectl rollout status deployment nginx-gateway -n nginx-gateway')
  type(`kubectl apply -f - <<'END'\n${OBJECTS}END`)
  expect(type('kubectl wait --for=condition=Programmed gateway/shop --timeout=30s')).toContain(
    'condition met',
  )
  expect(type('kubectl get gateway shop')).toMatch(
    /^NAME +CLASS +ADDRESS +PROGRAMMED +AGE\nshop +nginx +[\d.]+ +True /,
  )
  type('sleep 6')
  const reasons = (route: string): string =>
    type(`kubectl get httproute ${route} -o jsonpath='{.status.parents[0].conditions[*].reason}'`)
  expect(reasons('web')).toBe('Accepted BackendNotFound')
  expect(reasons('elsewhere')).toBe('NoMatchingListenerHostname ResolvedRefs')

  const gatewayIP = type(
    "kubectl get service nginx-gateway -n nginx-gateway -o jsonpath='{.status.loadBalancer.ingress[0].ip}'",
  )
  const request = (path: string, host = 'web.example.com'): string =>
    type(`curl -si -H 'Host: ${host}' http://${gatewayIP}${path}`)
  expect(request('/')).toContain('Welcome to nginx!')
  expect(request('/old/page')).toContain('Location: http://web.example.com/new/page')
  expect(request('/idle')).toContain('503 Service Temporarily Unavailable')
  expect(request('/missing')).toContain('500 Internal Server Error')
  expect(request('/', 'web.example.org')).toContain('404 Not Found')
})

test('a listener accepts routes only from namespaces that match its selector', () => {
  const terminal = new Terminal()
  const type = (line: string): string => terminal.type(line).stdout
  for (const url of INSTALL_URLS) type(`kubectl apply -f ${url}`)
  for (const name of ['friends', 'strangers']) type(`kubectl create namespace ${name}`)
  const allowed = '{from: Selector, selector: {matchLabels: {kubernetes.io/metadata.name: friends}}}'
  const route = (namespace: string): string => `---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: web, namespace: ${namespace}}
spec:
  parentRefs: [{name: shop, namespace: default}]
`
  const gateway = `apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: shop}
spec:
  gatewayClassName: nginx
  listeners: [{name: http, port: 80, protocol: HTTP, allowedRoutes: {namespaces: ${allowed}}}]
`
  type(`kubectl apply -f - <<'END'\n${gateway}${route('friends')}${route('strangers')}END`)
  type('kubectl rollout status deployment nginx-gateway -n nginx-gateway')
  type('sleep 10')
  const reason = (namespace: string): string =>
    type(`kubectl get httproute web -n ${namespace} -o jsonpath='{.status.parents[0].conditions[0].reason}'`)
  expect(reason('friends')).toBe('Accepted')
  expect(reason('strangers')).toBe('NotAllowedByListeners')
})

test('a route to a Service in another namespace requires a ReferenceGrant', () => {
  const terminal = new Terminal()
  const type = (line: string): string => terminal.type(line).stdout
  for (const url of INSTALL_URLS) type(`kubectl apply -f ${url}`)
  type('kubectl create namespace blog')
  type('kubectl create deployment blog -n blog --image=nginx')
  type('kubectl expose deployment blog -n blog --port=80')
  const objects = `apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: shop}
spec: {gatewayClassName: nginx, listeners: [{name: http, port: 80, protocol: HTTP}]}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: town}
spec:
  parentRefs: [{name: shop}]
  rules: [{backendRefs: [{name: blog, namespace: blog, port: 80}]}]
`
  const grant = `apiVersion: gateway.networking.k8s.io/v1beta1
kind: ReferenceGrant
metadata: {name: town, namespace: blog}
spec:
  from: [{group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: default}]
  to: [{group: '', kind: Service}]
`
  type(`kubectl apply -f - <<'END'\n${objects}END`)
  type('kubectl rollout status deployment nginx-gateway -n nginx-gateway')
  const probeRoute = (): string => {
    type('sleep 12')
    const gatewayIP = type(
      "kubectl get service nginx-gateway -n nginx-gateway -o jsonpath='{.status.loadBalancer.ingress[0].ip}'",
    )
    const conditionMessage = type(
      "kubectl get httproute town -o jsonpath='{.status.parents[0].conditions[1].message}'",
    )
    return `${type(`curl -s -o /dev/null -w '%{http_code}' http://${gatewayIP}/`)} ${conditionMessage}`
  }
  expect(probeRoute()).toBe(
    '500 spec.rules[0].backendRefs[0].namespace: Forbidden: Backend ref to Service blog/blog not permitted by any ReferenceGrant',
  )
  type(`kubectl apply -f - <<'END'\n${grant}END`)
  expect(probeRoute()).toBe('200 All references are resolved')
})

test('installs the CRDs from a GitHub kustomization and the controller from a Helm chart', () => {
  const terminal = new Terminal(1)
  const type = (line: string): string => terminal.type(line).stdout
  const folder = 'https://github.com/nginx/nginx-gateway-fabric/config/crd/gateway-api/standard?ref=v1.6.2'
  expect(type(`kubectl kustomize "${folder}" | kubectl apply -f -`)).toContain(
    'httproutes.gateway.networking',
  )
  terminal.type('mkdir own', { 'own/kustomization.yaml': `resources: ['${folder}']\n` })
  expect(type('kubectl apply -k own')).toContain('httproutes.gateway.networking.k8s.io unchanged')
  const chart = 'oci://ghcr.io/nginx/charts/nginx-gateway-fabric'
  expect(type(`helm install ngf ${chart} -n nginx-gateway --create-namespace --wait`)).toContain('deployed')
  expect(type('kubectl wait --for=condition=Accepted gatewayclass/nginx --timeout=30s')).toContain('met')
})

test('a misspelled field or value is rejected', () => {
  const terminal = new Terminal(1)
  terminal.type(`kubectl apply -f ${INSTALL_URLS[0]}; sleep 2`)
  const objects = OBJECTS.replace('HTTP,', 'HTTP, allowedRoutes: {namespaces: {from: all}},').replace(
    'name: idle,',
    'name: idle, weigth: 1,',
  )
  const { stderr } = terminal.type('kubectl apply -f objects.yaml', { 'objects.yaml': objects })
  expect(stderr).toContain('Unsupported value: "all"')
  expect(stderr).toContain('unknown field "spec.rules[1].backendRefs[0].weigth"')
})

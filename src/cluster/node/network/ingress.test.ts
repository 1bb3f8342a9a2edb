import { expect, test } from 'vitest'
import type { NetworkRequest } from '../../../linux/sockets/requests.ts'
import type { Ingress } from '../../api/groups/networking.ts'
import type { Service } from '../../api/objects.ts'
import { decodeAndDefault } from '../../apiserver/kinds/testing/objects.ts'
import { routeThroughIngress } from './ingress.ts'

const service = decodeAndDefault('Service', {
  spec: { clusterIP: '10.96.0.9', ports: [{ port: 80 }] },
}) as Service

function ingress(path: string, annotations: Readonly<Record<string, string>> = {}): Ingress {
  const prefixedAnnotations = Object.entries(annotations).map(([name, value]) => [
    `nginx.ingress.kubernetes.io/${name}`,
    value,
  ])
  const backend = { service: { name: 'web', port: { number: 80 } } }
  const spec = { rules: [{ host: 'shop.com', http: { paths: [{ path, pathType: 'Prefix', backend }] } }] }
  return decodeAndDefault(
    'Ingress',
    { spec },
    { annotations: Object.fromEntries(prefixedAnnotations) },
  ) as Ingress
}

const REWRITE_TO_GROUP = { 'rewrite-target': '/$2' }

test.each<
  [
    path: string,
    annotations: Readonly<Record<string, string>>,
    requestPath: string,
    forwardedPath: string | null,
  ]
>([
  ['/cart', {}, '/cart/1?a=b', '/cart/1?a=b'],
  ['/cart', {}, '/carton', null],
  ['/cart', { 'rewrite-target': '/' }, '/cart/1?a=b', '/?a=b'],
  ['/cart', { 'rewrite-target': '/$1' }, '/cart', '/'],
  ['/cart(/|$)(.*)', REWRITE_TO_GROUP, '/cart', '/'],
  ['/cart(/|$)(.*)', REWRITE_TO_GROUP, '/cart/a/b?c', '/a/b?c'],
  ['/cart(/|$)(.*)', REWRITE_TO_GROUP, '/carton', null],
  ['/v[0-9]+', { 'use-regex': 'true' }, '/V12/x', '/V12/x'],
  ['/v[0-9]+', {}, '/v12', null],
  ['/(', REWRITE_TO_GROUP, '/', null],
])('the path %s with %j forwards %s as %s', (path, annotations, requestPath, forwardedPath) => {
  const request: NetworkRequest = {
    host: 'shop.com',
    port: 80,
    protocol: 'http',
    path: requestPath,
    timeoutSeconds: 1,
  }
  const { next } = routeThroughIngress([ingress(path, annotations)], request, () => service)
  expect('kind' in next ? null : next.request.path).toBe(forwardedPath)
})

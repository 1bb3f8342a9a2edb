import { expect, test } from 'vitest'
import { asJson, isJsonObject } from '../../../../simulator/json.ts'
import { formatFieldError } from '../../../api/schema/field-errors.ts'
import type { Tree } from '../testing/objects.ts'
import { createObject, decodeAndDefault, getKind, getValidationErrors } from '../testing/objects.ts'

const HTTP_PORT = { port: 80, protocol: 'TCP', targetPort: 80 }
const service = (spec: Tree): Tree => ({ spec: { ports: [{ port: 80 }], ...spec } })

test.each<[string, Tree, string[]]>([
  [
    'a headless Service with a different target port',
    { clusterIP: 'None', ports: [{ port: 80, targetPort: 8080 }] },
    [],
  ],
  [
    'an external name that ends in a dot',
    { type: 'ExternalName', externalName: 'example.com.', ports: [] },
    [],
  ],
  [
    'an ExternalName Service with a cluster IP',
    { type: 'ExternalName', externalName: 'example.com', clusterIP: '10.96.0.9' },
    ['spec.clusterIPs: Forbidden: may not be set for ExternalName services'],
  ],
  [
    'a headless NodePort Service',
    { type: 'NodePort', clusterIP: 'None' },
    ['spec.clusterIPs[0]: Invalid value: "None": may not be set to \'None\' for NodePort services'],
  ],
  [
    'one node port for two ports',
    {
      type: 'NodePort',
      ports: [
        { name: 'a', port: 80, nodePort: 30_080 },
        { name: 'b', port: 81, nodePort: 30_080 },
      ],
    },
    ['spec.ports[1].nodePort: Duplicate value: 30080'],
  ],
  [
    'externalTrafficPolicy on an internal Service',
    { externalTrafficPolicy: 'Local' },
    [
      'spec.externalTrafficPolicy: Invalid value: "Local": may only be set for externally-accessible services',
    ],
  ],
  [
    'healthCheckNodePort without the Local traffic policy',
    { type: 'LoadBalancer', healthCheckNodePort: 31_000 },
    [
      "spec.healthCheckNodePort: Invalid value: 31000: may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local'",
    ],
  ],
  [
    'loadBalancerClass on a NodePort Service',
    { type: 'NodePort', loadBalancerClass: 'example.com/x' },
    ["spec.loadBalancerClass: Forbidden: may only be used when `type` is 'LoadBalancer'"],
  ],
  [
    'loopback and unspecified external IPs',
    { externalIPs: ['127.0.0.1', '192.0.2.1', '0.0.0.0'] },
    [
      'spec.externalIPs[0]: Invalid value: "127.0.0.1": may not be in the loopback range (127.0.0.0/8, ::1/128)',
      'spec.externalIPs[2]: Invalid value: "0.0.0.0": may not be unspecified (0.0.0.0)',
    ],
  ],
])('validates %s: %j', (_, spec, expected) => {
  expect(getValidationErrors('Service', service(spec))).toEqual(expected)
})

test.each<[string, Tree, Tree, Tree]>([
  [
    'drops its node ports when it changes to ClusterIP',
    { type: 'NodePort', clusterIP: '10.96.0.9', ports: [{ port: 80, nodePort: 30_080 }] },
    { type: 'ClusterIP', clusterIP: '10.96.0.9', ports: [{ port: 80, nodePort: 30_080 }] },
    { clusterIP: '10.96.0.9', ports: [HTTP_PORT], externalTrafficPolicy: undefined },
  ],
  [
    'drops its cluster IP when it changes to ExternalName',
    { clusterIP: '10.96.0.9' },
    { type: 'ExternalName', externalName: 'example.com', clusterIP: '10.96.0.9' },
    { clusterIP: undefined, clusterIPs: undefined, ipFamilies: undefined, ipFamilyPolicy: undefined },
  ],
  [
    'keeps a node port when the port number changes',
    { type: 'NodePort', ports: [{ name: 'http', port: 80, nodePort: 30_080 }] },
    { type: 'NodePort', ports: [{ name: 'http', port: 8080 }] },
    { ports: [{ name: 'http', port: 8080, protocol: 'TCP', targetPort: 8080, nodePort: 30_080 }] },
  ],
])('an updated Service %s', (_, before, after, expected) => {
  const kind = getKind('Service')
  const old = createObject('Service', service(before))
  const updated = kind.prepareForUpdate(decodeAndDefault('Service', service(after)), old)
  const { spec } = asJson(updated)
  if (!isJsonObject(spec)) expect.fail('the Service has no spec')
  expect(Object.fromEntries(Object.keys(expected).map((key) => [key, spec[key]]))).toEqual(expected)
  expect(kind.validateUpdate(updated, old).map(formatFieldError)).toEqual([])
})

test('a headless Service without a selector defaults to dual-stack', () => {
  expect(createObject('Service', { spec: { clusterIP: 'None' } })).toMatchObject({
    spec: { ipFamilies: ['IPv4', 'IPv6'], ipFamilyPolicy: 'RequireDualStack' },
  })
})

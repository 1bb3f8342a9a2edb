// Tests the values that the kubelet passes to a container, and the termination message that it reads back.
import { expect, test } from 'vitest'
import type { Container } from '../api/objects.ts'
import { NodeWorld } from './testing/node-world.ts'

const busybox = (script: string): Container => ({
  name: 'app',
  image: 'busybox',
  command: ['sh', '-c', script],
})

test('an `env` value can refer to a Service variable, even if the container has no command', () => {
  const world = new NodeWorld()
  world.call('POST', '/api/v1/namespaces/default/services', {
    metadata: { name: 'dns' },
    spec: { clusterIP: '10.96.0.7', ports: [{ port: 53, protocol: 'UDP' }] },
  })
  const env = [{ name: 'RESOLVER', value: '$(DNS_PORT)' }]
  world.createPod('web', { containers: [{ name: 'app', image: 'nginx', env }] })
  world.runFor(20)
  const [container] = world.containerd.disk.containers.values()
  expect(container?.config?.env).toContainEqual({ name: 'RESOLVER', value: 'udp://10.96.0.7:53' })
})

test('the downward API reports the node’s allocatable amount for a missing limit', () => {
  const world = new NodeWorld()
  const resourceFieldRef = { containerName: 'app', resource: 'limits.memory', divisor: '1Mi' }
  const container = {
    ...busybox('echo $LIMIT `cat /etc/pod/limit`; sleep 1000'),
    env: [{ name: 'LIMIT', valueFrom: { resourceFieldRef } }],
    volumeMounts: [{ name: 'pod', mountPath: '/etc/pod' }],
  }
  const volumes = [{ name: 'pod', downwardAPI: { items: [{ path: 'limit', resourceFieldRef }] } }]
  world.createPod('web', { containers: [container], volumes })
  world.runFor(10)
  // The node has 4096 MiB, of which the eviction threshold reserves 100.
  expect(world.call('GET', '/api/v1/namespaces/default/pods/web/log').body).toBe('3996 3996\n')
})

test('a long termination message keeps its end', () => {
  const world = new NodeWorld()
  const script = `echo ${'x'.repeat(5000)}cause > /dev/termination-log`
  world.createPod('web', { restartPolicy: 'Never', containers: [busybox(script)] })
  world.runFor(10)
  const message = world.pod('web')?.status.containerStatuses?.[0]?.state?.terminated?.message
  expect(message).toBe('cause\n'.padStart(4096, 'x'))
})

test('a ConfigMap’s `binaryData` is decoded in a volume, and omitted from the environment', () => {
  const world = new NodeWorld()
  world.call('POST', '/api/v1/namespaces/default/configmaps', {
    metadata: { name: 'assets' },
    binaryData: { LOGO: 'aGkK' },
  })
  const container = {
    ...busybox('echo "[$LOGO]"; cat /assets/LOGO; sleep 1000'),
    envFrom: [{ configMapRef: { name: 'assets' } }],
    volumeMounts: [{ name: 'assets', mountPath: '/assets' }],
  }
  world.createPod('web', {
    containers: [container],
    volumes: [{ name: 'assets', configMap: { name: 'assets' } }],
  })
  world.runFor(10)
  expect(world.call('GET', '/api/v1/namespaces/default/pods/web/log').body).toBe('[]\nhi\n')
})

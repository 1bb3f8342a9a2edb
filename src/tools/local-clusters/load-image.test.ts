import { expect, test } from 'vitest'
import { processId } from '../../simulator/process.ts'
import { Terminal } from '../terminal/testing/terminal.ts'

test('an unpublished image runs after it is loaded onto the nodes', () => {
  const terminal = new Terminal()
  const status = (): string => terminal.type('kubectl get pods --no-headers').stdout
  terminal.type('kubectl create deployment shop --image=my-shop:1.0')
  terminal.run(5)
  expect(status()).toMatch(/0\/1 +(ErrImagePull|ImagePullBackOff)/)

  const { stdout, stderr, exitCode } = terminal.type('kind load docker-image my-shop:1.0')
  expect(stdout).toMatch(/"my-shop:1\.0" not yet present on node "node-1", loading/)
  expect({ stderr, exitCode }).toEqual({ stderr: '', exitCode: 0 })
  terminal.run(40)
  expect(status()).toMatch(/1\/1 +Running/)
})

test('an untagged image is still pulled from the registry after it is loaded', () => {
  const terminal = new Terminal()
  terminal.type('kubectl run shop --image=my-shop')
  expect(terminal.type('minikube image load my-shop').stderr).toMatch(
    /the kubelet asks the registry all the same/,
  )
  terminal.run(40)
  expect(terminal.type('kubectl get pod shop --no-headers').stdout).toMatch(/ImagePull/)
})

test('a loaded image appears in the Node’s status, and a full disk removes it after evicting its Pod', () => {
  const terminal = new Terminal(1)
  terminal.type('kind load docker-image my-shop:1.0')
  terminal.type('kubectl create deployment shop --image=my-shop:1.0 --dry-run=client -o yaml > shop.yaml')
  terminal.type(`sed -i 's/^\\( *\\)name: my-shop/&\\n\\1imagePullPolicy: Never/' shop.yaml`)
  terminal.type('kubectl apply -f shop.yaml')
  terminal.run(150)
  expect(terminal.type('kubectl get node node-1 -o jsonpath={.status.images}').stdout).toContain('my-shop')

  const processes = [processId('node-1/kubelet'), processId('node-1/containerd')]
  const fill = processes.map(
    (process) => ({ op: 'impair', id: process, process, name: 'disk-available', value: 1_024 }) as const,
  )
  const free = processes.map((process) => ({ op: 'recover', id: process, process }) as const)
  const fault = terminal.simulator.inject('full-disk', 'node-1', fill, free, null)
  terminal.run(60)
  terminal.simulator.heal(fault)
  terminal.run(360)
  expect(terminal.type('kubectl get pods').stdout).toContain('ErrImageNeverPull')
})

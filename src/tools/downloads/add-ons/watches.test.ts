// Tests that add-ons react to watch events, and send no requests while nothing changes.
import { expect, test } from 'vitest'
import type { ApiMessage } from '../../../cluster/api/messages.ts'
import { Terminal } from '../../terminal/testing/terminal.ts'

const ADDRESS = '-o jsonpath={.status.loadBalancer.ingress[0].ip}'

function listIdleRequests(terminal: Terminal): string {
  const paths: string[] = []
  terminal.onMessage = (delivery) => {
    const message = delivery.message as ApiMessage
    if (message.type === 'request') paths.push(message.request.path)
  }
  terminal.run(20)
  return paths.join('\n')
}

test('the Gateway controller watches, and catches up after a restart', () => {
  const terminal = new Terminal(1)
  const type = (line: string): string => terminal.type(line).stdout
  type(
    'kubectl apply -f https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.2.0/standard-install.yaml',
  )
  type('helm install ngf oci://ghcr.io/nginx/charts/nginx-gateway-fabric --wait; sleep 5')
  expect(listIdleRequests(terminal)).not.toContain('gateway.networking')
  const createGateway = (name: string): string =>
    type(`echo '---
      {apiVersion: gateway.networking.k8s.io/v1, kind: Gateway, metadata: {name: ${name}},
      spec: {gatewayClassName: nginx, listeners: [{name: http, port: 80, protocol: HTTP}]}}' |
      kubectl create -f -; sleep 0.2; kubectl get gateway ${name}`)
  expect(createGateway('first')).toContain('True')
  type('kubectl scale deployment --all --replicas=0; kubectl wait --for=delete pod --all')
  expect(createGateway('second')).not.toContain('True')
  type('kubectl scale deployment --all --replicas=2')
  expect(type('kubectl wait --for=condition=Programmed gateway/second; sleep 10')).toContain('condition met')
  expect(listIdleRequests(terminal)).not.toContain('gateway.networking')
})

test('the ingress controller watches IngressClasses', () => {
  const terminal = new Terminal(1)
  const type = (line: string): string => terminal.type(line).stdout
  type('minikube addons enable ingress; kubectl create ingress web --class=late --rule=/=web:80; sleep 30')
  expect(listIdleRequests(terminal)).not.toContain('ingressclasses')
  type("kubectl get ingressclass nginx -o yaml | sed 's/name: nginx/name: late/' | kubectl create -f -")
  expect(type(`sleep 3; kubectl get ingress web ${ADDRESS}`)).toMatch(/^[\d.]+$/)
  type('kubectl delete ingressclass late')
  expect(type(`sleep 3; kubectl get ingress web ${ADDRESS}`)).toBe('')
})

test('MetalLB watches its pools, and reassigns an address that is released', () => {
  const terminal = new Terminal(1, { practice: true, kubeadm: true, stacked: true })
  const type = (line: string): string => terminal.type(line).stdout
  type(
    'kubectl apply -f https://raw.githubusercontent.com/metallb/metallb/v0.14.9/config/manifests/metallb-native.yaml',
  )
  type('for name in a b; do kubectl create service loadbalancer $name --tcp=80; done; sleep 5')
  expect(listIdleRequests(terminal)).not.toContain('ipaddresspools')
  type(`kubectl create -f - <<END
apiVersion: metallb.io/v1beta1
kind: IPAddressPool
metadata: {name: pool, namespace: metallb-system}
spec: {addresses: [10.0.0.1/32]}
END`)
  expect(type(`sleep 0.2; kubectl get service a ${ADDRESS}`)).toBe('10.0.0.1')
  type('kubectl delete service a')
  expect(type(`sleep 0.2; kubectl get service b ${ADDRESS}`)).toBe('10.0.0.1')
})

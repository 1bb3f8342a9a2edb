// Tests the differences that the differential test's kubectl suite has found. The expectations follow kubectl 1.35.
import { beforeAll, expect, test } from 'vitest'
import { Terminal, webManifest } from '../terminal/testing/terminal.ts'

const terminal = new Terminal(1)
const toManifest = (apiVersion: string, kind: string, fields: string): string =>
  `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: {name: sample, annotations: {a: b}}\n${fields}`

beforeAll(() => {
  terminal.type('kubectl apply -f web.yaml', {
    'web.yaml': webManifest(),
    'new.yaml': webManifest('nginx:1.30'),
    'auth.json': '{}',
  })
  terminal.type('kubectl create clusterrole reader --verb=get,list --resource=pods,deployments,nodes')
  terminal.type('kubectl create clusterrolebinding reader --clusterrole=reader --user=dev')
  terminal.type('kubectl create secret generic login --from-literal=user=me --from-literal=password=old')
  terminal.run(40)
})

test.each([
  [
    'IngressClass',
    'networking.k8s.io/v1',
    'spec: {controller: a.example/b}',
    /a: b\nController: {3}a.example\/b\nEvents:/,
  ],
  [
    'NetworkPolicy',
    'networking.k8s.io/v1',
    'spec: {podSelector: {matchLabels: {a: b}}, ingress: [{ports: [{port: 80, endPort: 90}]}]}',
    /\+0000 UTC\n.*PodSelector: {5}a=b\n.*To Port Range: 80-90\/TCP/s,
  ],
  [
    'StorageClass',
    'storage.k8s.io/v1',
    'provisioner: a.example/b\nmountOptions: [hard]',
    /Annotations: +a=b\n.*MountOptions:\n {2}hard\n/s,
  ],
  [
    'HorizontalPodAutoscaler',
    'autoscaling/v1',
    'spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: none}, maxReplicas: 5, targetCPUUtilizationPercentage: 70}',
    /resource cpu on pods .*<unknown> \/ 70%/,
  ],
  ['PriorityClass', 'scheduling.k8s.io/v1', 'value: 1', /Annotations: +a=b\n/],
  ['ServiceCIDR', 'networking.k8s.io/v1', 'spec: {cidrs: [10.200.0.0/24]}', /^CIDRs: +10.200.0.0\/24$/m],
])('describes a %s', (kind, apiVersion, fields, expected) => {
  const files = { 'object.yaml': toManifest(apiVersion, kind, fields) }
  expect(
    terminal.type('kubectl create -f object.yaml && kubectl describe -f object.yaml', files).stdout,
  ).toMatch(expected)
})

test('describe says that it omits the source of a legacy volume', () => {
  const spec = 'spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], fc: {wwids: [a]}}'
  terminal.type('kubectl create -f pv.yaml', { 'pv.yaml': toManifest('v1', 'PersistentVolume', spec) })
  expect(terminal.type('kubectl describe pv sample').stderr).toContain('not simulated')
})

test('describe splits the field names of a CRD at hyphens', () => {
  const version =
    '{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-map-type: atomic}}}'
  const spec = `spec: {group: a.example, scope: Cluster, names: {plural: cats, kind: Cat}, versions: [${version}]}`
  const crd = toManifest('apiextensions.k8s.io/v1', 'CustomResourceDefinition', spec).replace(
    'sample',
    'cats.a.example',
  )
  terminal.type('kubectl create -f crd.yaml', { 'crd.yaml': crd })
  expect(terminal.type('kubectl describe crd').stdout).toContain('X - Kubernetes - Map - Type:')
})

test.each([
  [
    'kubectl set image --local -f web.yaml nginx=httpd -o yaml',
    0,
    /strategy: \{\}\n.*resources: \{\}\nstatus: \{\}\n$/s,
  ],
  ['kubectl diff -f new.yaml', 1, /^diff -u -N (\S+) (\S+)\n--- \1\t2026-.*\n\+\+\+ \2\t/],
  ['kubectl diff -f web.yaml', 0, /^$/],
  ['kubectl diff -f', 2, /See 'kubectl diff -h' for help/],
  ['mkdir empty; kubectl apply -k empty', 1, /unable to find one of 'kustomization.yaml'/],
  ['echo | kubectl replace -f -', 0, /^$/],
  ['kubectl create ingress', 1, /exactly one NAME is required/],
  ['kubectl auth whoami -o yaml', 0, /^metadata:.*\nstatus:/m],
  [
    'kubectl --as=dev drain node-1 --pod-selector=app=web',
    1,
    /^There are pending pods in node .*cannot create resource "pods\/eviction".*\npod\/web-/m,
  ],
  [
    "printf 'a:\\n  - b: 1\\n  c: 2\\n' | kubectl apply -f -",
    1,
    /yaml: line 2: did not find expected '-' indicator\n$/,
  ],
  [
    "printf 'a:\\n    - b: 1\\n  c: 2\\n' | kubectl apply -f -",
    1,
    /yaml: line 2: did not find expected key\n$/,
  ],
  ['kubectl diff -f missing.yaml', 2, /does not exist/],
  [
    'kubectl create secret generic login --from-literal=password=new --dry-run=client -o yaml | kubectl diff -f -',
    1,
    /password: '\*\*\* \(after\)'\n +user: '\*\*\*'/,
  ],
  ['kubectl create secret docker-registry pull --from-file=auth.json -o yaml', 0, /\.dockerconfigjson: e30=/],
  ["sed 's/name: web/name: later/' web.yaml | kubectl expose -f - --port=80", 0, /service\/later exposed/],
  ['kubectl explain pod.metadata.creationTimestamp', 0, /creationTimestamp <string>/],
  ['kubectl auth can-i approve cats.k8s.io', 0, /^Warning: [^\n]* 'cats' in group 'k8s.io'/],
  ['kubectl --as=dev attach deploy/web', 1, /^All commands and output/],
  ['kubectl config set-credentials me --client-key=.kube/me.key; cat .kube/config', 0, /client-key: me.key/],
  ['kubectl --as=dev exec deploy/web -- tar cf - /tmp | tar xf -', 2, /does not look like a tar archive/],
  ['kubectl --as=dev cordon node-1', 0, /^error: unable to cordon/],
  ['kubectl --as=dev describe deploy web', 0, /Events: +<none>\n$/],
  ['kubectl --as=dev edit deploy web --subresource=status', 1, /cannot get resource "deployments\/status"/],
  [
    'kubectl --as=dev scale deploy web --current-replicas=2 --replicas=3',
    1,
    /cannot get resource "deployments\/scale"/,
  ],
  ['kubectl --as=dev rollout restart deploy web', 1, /^error: failed to patch: /],
  ["kubectl --as=dev delete -f 'we*.yaml'", 1, /deleting "web.yaml"/],
  ['kubectl --as=dev rollout status deploy/web', 0, /^E.*"Failed to watch".*cannot watch.*\n.*rolled out\n$/],
  [
    'kubectl --as=dev wait deploy/web --for=condition=Available=false --timeout=2s',
    1,
    /^(E.*"Failed to watch".*\n){2}error: timed out/,
  ],
  [
    'kubectl --as=dev wait deploy/web --for=delete --timeout=2s',
    1,
    /^(E.*"Failed to watch".*\n){2}error: timed out/,
  ],
  ['kubectl --as=dev autoscale deploy web --max=3', 1, /incompatible with autoscaling\/v1: empty input\n$/],
  ['kubectl --as=dev autoscale deploy web --max=3 --cpu=500m', 1, /autoscaling\/v1: %!w\(<nil>\)\n$/],
  ['kubectl --as=dev autoscale deploy web --max=3 --cpu=50%', 1, /^Error from server \(Forbidden\)/],
  ['kubectl apply -f web.yaml --prune --all --dry-run=client', 0, /^W\d{4} .* prune.go:71\] Deprecated: /],
])('%s exits with %i', (line, expectedCode, expectedOutput) => {
  const { stdout, stderr, exitCode } = terminal.type(line)
  expect(stderr + stdout).toMatch(expectedOutput)
  expect(exitCode).toBe(expectedCode)
})

test('drain needs permission to read the DaemonSets that it ignores', () => {
  terminal.type("sed 's/Deployment/DaemonSet/; /replicas/d' web.yaml | kubectl create -f -; sleep 2")
  const { stderr } = terminal.type('kubectl --as=dev drain node-1 --ignore-daemonsets')
  expect(stderr).toContain('cannot get resource "daemonsets"')
})

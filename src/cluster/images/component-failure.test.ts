import { expect, test } from 'vitest'
import { findComponentFailure } from './component-failure.ts'

const FILES: Readonly<Record<string, string>> = {
  '/pki/ca.crt': '-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n',
  '/pki/truncated.crt': '-----BEGIN CERTIFICATE-----\nAA',
  '/corrupted/member/snap/db': 'garbage',
  '/right.conf': 'server: https://172.30.1.2:6443',
  '/empty.conf': '',
  '/wrong.conf': 'server: https://172.30.1.2:6444',
}

const REQUIRED_FLAGS = [
  '--etcd-servers=https://127.0.0.1:2379',
  '--service-account-issuer=https://kubernetes.default.svc.cluster.local',
  '--service-account-signing-key-file=/pki/ca.crt',
]

const findFailure = (line: string, image = line.split(' ')[0] ?? '') =>
  findComponentFailure({
    image: `registry.k8s.io/${image}:v1.35.0`,
    command: [...line.split(' '), ...(image === 'kube-apiserver' ? REQUIRED_FLAGS : [])],
    readFile: (path) => FILES[path],
    isLocalAddress: (host) => ['0.0.0.0', '127.0.0.1', '172.30.1.2'].includes(host),
    hasEtcd: (host, port) => ['127.0.0.1', '172.30.1.2'].includes(host) && port === 2379,
  })

test.each([
  'kube-apiserver --client-ca-file=/pki/ca.crt --authorization-mode=Node,RBAC --etcd-servers=https://127.0.0.1:2379',
  'kube-apiserver --etcd-servers=https://172.30.1.2:2379 --enable-admission-plugins=NodeRestriction,PodSecurity -v=2',
  'kube-controller-manager --controllers=*,bootstrapsigner --client-ca-file /pki/ca.crt --leader-elect --kubeconfig=/right.conf',
  '/usr/local/bin/kube-scheduler --v 4 --kubeconfig /right.conf',
  'etcd --data-dir=/var/lib/etcd-from-backup --trusted-ca-file=/pki/ca.crt',
])('%s runs', (line) => {
  expect(findFailure(line, /[\w-]+(?= )/.exec(line)?.[0])).toBeNull()
})

test.each([
  ['kube-apiserver --authorization-modus=RBAC', 'Error: unknown flag: --authorization-modus'],
  ['kube-apiserver --authorization-mode=RBAK', 'authorization-mode \\"RBAK\\" is not a valid mode'],
  ['kube-apiserver --enable-admission-plugins=NodeRestriktion', 'plugin \\"NodeRestriktion\\" is unknown'],
  ['kube-apiserver --client-ca-file=/pki/x.crt', 'open /pki/x.crt: no such file or directory'],
  ['kube-apiserver --etcd-servers=https://127.0.0.1:2380', 'context deadline exceeded'],
  ['kube-apiserver --etcd-servers=https://nowhere:2379', 'context deadline exceeded'],
  ['kube-apiserver --etcd-servers=http://127.0.0.1:2379', 'context deadline exceeded'],
  ['kube-apiserver --bind-address=172.30.1.9', 'bind: cannot assign requested address'],
  ['kube-apiserver --secure-port=x', 'invalid argument "x" for "--secure-port" flag'],
  ['kube-controller-manager --leader-elect=tru', 'strconv.ParseBool'],
  ['etcd --listen-client-urls=https://172.30.1.9:2379', 'listen tcp 172.30.1.9:2379: bind'],
  ['kube-scheduler --kubeconfig=/x.conf', 'stat /x.conf: no such file or directory'],
  ['kube-scheduler --kubeconfig=/empty.conf', 'no configuration has been provided'],
  ['kube-scheduler --leader-elect=true', 'no configuration has been provided'],
  ['etcd --cert-file=/pki/server.crt', 'open /pki/server.crt: no such file or directory'],
  ['etcd --data-dir=/corrupted', 'invalid database'],
  ['etcd --cert-file=/pki/truncated.crt', 'failed to find any PEM data'],
  ['kube-apiserver --tls-private-key-file=/empty.conf', 'failed to find any PEM data'],
  ['etcd --data-directory=/var/lib/etcd', 'flag provided but not defined: -data-directory'],
])('%s exits with an error', (line, output) => {
  expect(findFailure(line)?.output).toContain(output)
})

test.each([
  ['kube-apiserver --secure-port=6444', 'Serving securely on [::]:6444'],
  ['kube-scheduler --kubeconfig=/wrong.conf', 'dial tcp 172.30.1.2:6444: connect: connection refused'],
])('%s keeps running but does not work', (line, output) => {
  expect(findFailure(line)).toMatchObject({ exitAfterSeconds: null, output: expect.stringContaining(output) })
})

test('a program that the image doesn’t have cannot start', () => {
  expect(findFailure('kube-schedulerr', 'kube-scheduler')?.startError).toBe(
    'exec: "kube-schedulerr": executable file not found in $PATH',
  )
})

test('other images are not checked', () => {
  expect(findFailure('nginx --wrong')).toBeNull()
})

test('a second scheduler needs no kubeconfig, as its Pod has a token', () => {
  const readFile = (path: string): string | undefined => (path.endsWith('/token') ? 'a token' : undefined)
  const invocation = {
    image: 'registry.k8s.io/kube-scheduler:v1.35.0',
    command: ['kube-scheduler'],
    readFile,
  }
  expect(findComponentFailure({ ...invocation, isLocalAddress: () => true, hasEtcd: () => true })).toBeNull()
})

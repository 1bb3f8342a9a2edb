// Tests the user that a container runs as and the ownership of its files: runAsUser, runAsGroup, fsGroup and
// runAsNonRoot.
import { beforeAll, describe, expect, test } from 'vitest'
import { Terminal } from './testing/terminal.ts'

const terminal = new Terminal(1)
const run = (line: string): string => {
  const { stdout, stderr } = terminal.type(line)
  return stdout + stderr
}
const podManifest = (
  name: string,
  podSecurityContext: string,
  containerSecurityContext = '{}',
  image = 'busybox',
): string => `apiVersion: v1
kind: Pod
metadata: { name: ${name} }
spec:
  securityContext: ${podSecurityContext}
  volumes: [{ name: data, emptyDir: {} }]
  containers:
  - name: main
    image: ${image}
    command: [sleep, 1d]
    securityContext: ${containerSecurityContext}
    volumeMounts: [{ name: data, mountPath: /data }]
---
`

beforeAll(() => {
  const manifests = [
    podManifest('owner', '{ runAsUser: 1000, runAsGroup: 3000, fsGroup: 2000 }'),
    podManifest('other', '{ runAsUser: 1000 }', '{ runAsUser: 2000 }'),
    podManifest('careful', '{ runAsNonRoot: true }'),
    podManifest('named', '{ runAsNonRoot: true }', '{ runAsUser: 1000 }'),
  ].join('')
  terminal.type('kubectl apply -f pods.yaml', { 'pods.yaml': manifests })
  terminal.run(8)
})

describe('a container that runs as a non-root user', () => {
  test.each([
    ['owner', 'id', 'uid=1000 gid=3000 groups=2000,3000\n'],
    ['owner', 'id -u', '1000\n'],
    ['owner', 'ps', 'PID   USER     TIME  COMMAND\n    1 1000      0:00 sleep 1d\n    7 1000      0:00 ps\n'],
    ['other', 'id', 'uid=2000 gid=0(root) groups=0(root)\n'],
    ['other', 'whoami', 'whoami: unknown uid 2000\ncommand terminated with exit code 1\n'],
    ['other', 'touch /etc/x', 'touch: /etc/x: Permission denied\ncommand terminated with exit code 1\n'],
    ['other', 'touch /tmp/x', ''],
  ])('%s: %s', (name, command, output) => {
    expect(run(`kubectl exec ${name} -- ${command}`)).toBe(output)
  })

  test('creates files in a volume with the fsGroup as their group', () => {
    run("kubectl exec owner -- sh -c 'echo hello > /data/file'")
    expect(run('kubectl exec owner -- ls -l / ')).toMatch(/^drwxrwsrwx +2 root +2000 .* data$/m)
    expect(run('kubectl exec owner -- ls -l /data')).toMatch(/^-rw-r--r-- +1 1000 +2000 .* file$/m)
  })

  test('shows a non-root shell prompt', () => {
    expect(run('kubectl exec -it owner -- sh')).toMatch(/\$ $/)
    run('exit')
  })
})

test('runAsNonRoot blocks an image that runs as root', () => {
  expect(run('kubectl get pods careful named')).toMatch(
    /CreateContainerConfigError[\s\S]*named +1\/1 +Running/,
  )
  expect(run('kubectl describe pod careful')).toContain(
    'Error: container has runAsNonRoot and image will run as root (pod: "careful_default(',
  )
})

test('a Localhost seccomp profile must exist on the node, and the kernel logs its SCMP_ACT_LOG syscalls', () => {
  const seccompProfile = '{ seccompProfile: { type: Localhost, localhostProfile: audit.json } }'
  terminal.type('kubectl apply -f pod.yaml', { 'pod.yaml': podManifest('audited', seccompProfile) })
  terminal.run(5)
  const profileDirectory = '/var/lib/kubelet/seccomp'
  expect(run('kubectl get pod audited')).toContain('CreateContainerError')
  expect(run('kubectl describe pod audited')).toContain(
    `Error: failed to create containerd container: cannot load seccomp profile "${profileDirectory}/audit.json": open ${profileDirectory}/audit.json: no such file or directory`,
  )
  const profile =
    '{"defaultAction":"SCMP_ACT_ALLOW","syscalls":[{"names":["execve"],"action":"SCMP_ACT_LOG"}]}'
  run(`ssh node-1 "mkdir -p ${profileDirectory}; cat > ${profileDirectory}/audit.json" <<< '${profile}'`)
  terminal.run(30)
  expect(run('kubectl get pod audited')).toContain('Running')
  expect(run('ssh node-1 journalctl -k')).toMatch(
    /^\w+ \d+ [\d:]+ node-1 kernel: audit: type=1326 .* comm="sleep" .* syscall=59 .*\n$/,
  )
  expect(run('ssh node-1 dmesg')).toMatch(/\] audit: type=1326 /)
})

const serverManifest = (
  name: string,
  image: string,
  directories: readonly string[],
): string => `apiVersion: v1
kind: Pod
metadata: { name: ${name} }
spec:
  volumes: [{ name: data, emptyDir: {} }]
  containers:
  - name: main
    image: ${image}
    securityContext: { readOnlyRootFilesystem: true }
    volumeMounts: [${directories.map((path) => `{ name: data, mountPath: ${path} }`).join(', ')}]
---
`

test('servers with a read-only root need volumes for the files that they write', () => {
  const manifests = [
    serverManifest('apache', 'httpd', []),
    serverManifest('open-apache', 'httpd', ['/usr/local/apache2/logs']),
    serverManifest('nginx', 'nginx', []),
    serverManifest('half-nginx', 'nginx', ['/var/cache/nginx']),
    serverManifest('open-nginx', 'nginx', ['/var/cache/nginx', '/var/run']),
  ].join('')
  terminal.type('kubectl apply -f servers.yaml', { 'servers.yaml': manifests })
  terminal.run(12)
  const list = run('kubectl get pods --no-headers')
  for (const name of ['open-apache', 'open-nginx'])
    expect(list).toMatch(new RegExp(`^${name} +1/1 +Running`, 'm'))
  for (const name of ['apache', 'nginx', 'half-nginx'])
    expect(list).toMatch(new RegExp(`^${name} +0/1 +(?:Error|CrashLoopBackOff)`, 'm'))
  expect(run('kubectl logs apache')).toMatch(
    /^\[\w{3} \w{3} \d\d [\d:]{8}\.\d{6} 2026\] \[core:error\] .*Read-only file system: AH00099: could not create/,
  )
  expect(run('kubectl logs half-nginx')).toContain(
    'nginx: [emerg] open() "/run/nginx.pid" failed (30: Read-only file system)',
  )
})

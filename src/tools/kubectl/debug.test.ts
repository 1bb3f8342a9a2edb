// Tests `kubectl debug` with ephemeral containers, Pod copies and node debugging Pods.
import { beforeAll, describe, expect, test } from 'vitest'
import { failed, Terminal } from '../terminal/testing/terminal.ts'

const terminal = new Terminal(2)
const run = (line: string): string => {
  const { stdout, stderr } = terminal.type(line)
  return stderr + stdout
}

beforeAll(() => {
  terminal.type('kubectl run web --image=nginx:1.28 --labels=app=web')
  terminal.run(8)
})

describe('an ephemeral container', () => {
  test('shares the Pod network and sees the processes of its target', () => {
    const output = run('kubectl debug -it web --image=busybox --target=web -c look')
    expect(output).toMatch(/^If you don't see a command prompt[\s\S]*^Targeting container "web"\./m)
    expect(run('ps')).toMatch(/^ +1 root +0:00 nginx[\s\S]* sh$/m)
    expect(run('wget -qO- localhost')).toContain('Welcome to nginx!')
    expect(run('exit')).toContain("may be reattached using 'kubectl attach web -c look -i -t'")
  })

  test('appears in describe, and the Pod keeps running after it exits', () => {
    terminal.run(2)
    expect(run('kubectl describe pod web')).toMatch(
      /^Ephemeral Containers:\n {2}look:\n[\s\S]*State: +Terminated/m,
    )
    expect(run('kubectl get pod web')).toMatch(/^web +1\/1 +Running +0 /m)
  })

  test('keeps its logs after it exits', () => {
    terminal.type('kubectl debug web --image=busybox -c names -- hostname')
    terminal.run(5)
    expect(run('kubectl logs web -c names')).toBe('web\n')
  })

  test('must have a unique name and cannot be removed', () => {
    expect(run('kubectl debug web --image=busybox -c web')).toContain('Duplicate value: "web"')
    const patch = `'[{"op":"remove","path":"/spec/ephemeralContainers/0"}]'`
    expect(run(`kubectl patch pod web --subresource=ephemeralcontainers --type=json -p ${patch}`)).toContain(
      'existing ephemeral containers "look" may not be removed',
    )
  })
})

describe('a Pod copy', () => {
  test('shares one process namespace and drops the labels', () => {
    run('kubectl debug web -it --image=busybox --copy-to=other --profile=general')
    expect(run('ps')).toMatch(/\/pause\n[\s\S]*nginx[\s\S]*sh\n/)
    run('exit')
    expect(run('kubectl get pod other --show-labels')).toMatch(/^other .* <none>$/m)
  })

  test('can override images or the command', () => {
    run('kubectl debug web --copy-to=newer --set-image=*=nginx:1.29')
    expect(run("kubectl get pod newer -o jsonpath='{.spec.containers[*].image}'")).toBe('nginx:1.29')
    run('kubectl debug web --copy-to=idle --container=web -- sleep 1d')
    expect(run("kubectl get pod idle -o jsonpath='{.spec.containers[*].command}'")).toBe('["sleep","1d"]')
  })
})

test('--set-image and --env accept comma-separated pairs', () => {
  run('kubectl debug web --copy-to=pairs -c extra --image=busybox --set-image=web=httpd,x=y --env=A=1,B=2')
  expect(run("kubectl get pod pairs -o jsonpath='{.spec.containers[*].image} {..env[*].value}'")).toBe(
    'httpd busybox 1 2',
  )
})

test.each([
  ['', ''],
  ['general', '{"capabilities":{"add":["SYS_PTRACE"]}}'],
  ['netadmin', '{"capabilities":{"add":["NET_ADMIN","NET_RAW"]}}'],
  ['sysadmin', '{"privileged":true}'],
])('the profile "%s" sets the security context %s', (profile, securityContext) => {
  const output = run(`kubectl debug web --image=busybox ${profile === '' ? '' : `--profile=${profile}`}`)
  expect(output.includes('--profile=legacy is deprecated')).toBe(profile === '')
  expect(run("kubectl get pod web -o jsonpath='{.spec.ephemeralContainers[-1].securityContext}'")).toBe(
    securityContext,
  )
})

test('a warning explains why runAsNonRoot blocks the debug container, and --custom fixes it', () => {
  const strict = new Terminal(1)
  const container = {
    name: 'app',
    image: 'busybox',
    args: ['sleep', '1d'],
    securityContext: { runAsUser: 1 },
  }
  const spec = { securityContext: { runAsNonRoot: true }, containers: [container] }
  strict.type(`kubectl run app --image=busybox --overrides='${JSON.stringify({ spec })}'`)
  strict.run(8)
  strict.type('kubectl debug app --image=busybox -c fixed --custom=user.yaml -- id -u', {
    'user.yaml': 'securityContext: {runAsUser: 1000}',
  })
  strict.run(5)
  expect(strict.type('kubectl logs app -c fixed').stdout).toBe('1000\n')
  const command = strict.start('kubectl debug app -it --image=busybox -c root')
  // The kubelet reports the failure when it retries.
  strict.run(30)
  expect(strict.output(command).stderr).toContain('Warning: container root: container has runAsNonRoot')
})

test('a node debugging Pod mounts the node filesystem at /host', () => {
  expect(run('kubectl debug node/node-2 -it --image=busybox')).toMatch(
    /Creating debugging pod node-debugger-node-2-\w{5} with container debugger on node node-2\./,
  )
  expect(run('ls /host')).toMatch(/^etc$/m)
  run('chroot /host')
  expect(run('ls /etc/kubernetes; grep -c clientCAFile /var/lib/kubelet/config.yaml')).toMatch(
    /^kubelet\.conf\nmanifests\npki\n1\n/,
  )
  run('exit')
  expect(run('ls -d /host')).toMatch(/^\/host\n/)
  run('exit')
})

test.each([
  ['kubectl debug web', 'error: you must specify --image when not using --copy-to.\n'],
  ['kubectl debug', 'error: you must specify --image when not using --copy-to.\n'],
  ['kubectl debug --image=busybox', 'error: NAME or filename is required for debug\n'],
  [
    'kubectl debug nobody --image=busybox --profile=general',
    'Error from server (NotFound): pods "nobody" not found\n',
  ],
  [
    'kubectl debug web --copy-to=x --target=web --image=busybox',
    'error: --target is incompatible with --copy-to. Use --share-processes instead.\n',
  ],
])('%s', (line, stderr) => {
  expect(terminal.type(line)).toEqual(failed(stderr))
})

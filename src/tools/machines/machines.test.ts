// Tests logging in to a machine with `ssh` and running node administration commands.
import { describe, expect, test } from 'vitest'
import { hostName } from '../../simulator/process.ts'
import { Simulator } from '../../simulator/simulator.ts'
import { Terminal } from '../terminal/testing/terminal.ts'

const terminal = new Terminal(2)
const run = (line: string, targetTerminal = terminal): string => {
  const { stdout, stderr } = targetTerminal.type(line)
  return stderr + stdout
}

describe('running a single command on a machine', () => {
  test.each([
    ['ssh node-1 hostname', 'node-1\n'],
    ['ssh root@node-2 "hostname; whoami"', 'node-2\nroot\n'],
    ['ssh -o StrictHostKeyChecking=no -i key node01 hostname -I', '172.18.0.12\n'],
    ['ssh 172.18.0.13 hostname', 'node-2\n'],
    ['echo "uname -n; pwd" | ssh node-1', 'node-1\n/root\n'],
    ['ssh node-1 cat /etc/hostname > name; cat name', 'node-1\n'],
    ['ssh etcd-1 systemctl is-active etcd', 'active\n'],
    [
      'ssh node-1 "systemctl list-unit-files --type service | grep kubelet"',
      /^kubelet\.service +enabled +enabled\n$/,
    ],
    [
      'ssh node-1 "apt-mark hold kubelet kubeadm; apt-mark hold kubelet"',
      /^kubelet set on hold\.\n.*\n.* already set/,
    ],
    ['ssh node-1 "sudo apt-mark unhold kubeadm; apt-mark showhold"', 'Canceled hold on kubeadm.\nkubelet\n'],
    ['ssh node-1 "echo deb > /etc/apt/sources.list.d/k.list; cat /etc/apt/sources.list.d/k.list"', 'deb\n'],
    ['ssh control-plane-1 "kubectl get nodes -o name"', 'node/node-1\nnode/node-2\n'],
    ['ssh node-1 kubectl get nodes', /^The connection to the server localhost:8080 was refused/],
    ['docker exec kind-worker2 hostname', 'node-2\n'],
    ['docker exec kind-worker2 echo "a; b"', 'a; b\n'],
    ['minikube ssh "uname -n; whoami"', 'node-1\nroot\n'],
    ['minikube ssh -- hostname', 'node-1\n'],
    ['minikube ssh -- uname -n', 'node-1\n'],
    ['minikube ssh -n node-2 -- uname -n', 'node-2\n'],
    ['ssh node-1 "snap install jq yq; snap list"', /Publisher\njq .*\nyq .*\n$/],
    ['ssh node-1 ssh node-2 hostname', 'node-2\n'],
    ['ssh nobody', 'ssh: Could not resolve hostname nobody: Name or service not known\n'],
    ['ssh node-1 ls /etc/kubernetes', 'kubelet.conf\nmanifests\npki\n'],
    ['ssh node-1 df / | tail -n 1', /^\/dev\/sda1 .* \/\n$/],
    ['ssh node-1 "exit 3"; echo $?', '3\n'],
    ['ssh node-1 kubelet --version', 'Kubernetes v1.35.0\n'],
    ['ssh node-1 curl -s http://localhost:10248/healthz', 'ok'],
    ['ssh control-plane-1 curl -sk https://localhost:6443/livez', 'ok'],
    [
      'ssh control-plane-1 "netstat -plnt | grep scheduler"',
      /^tcp +0 +0 127\.0\.0\.1:10259 .* LISTEN +\d+\/kube-scheduler\n$/,
    ],
    ['ssh node-1 "ss -tlnp | grep -c kubelet"', '2\n'],
    ['echo mine > one; scp one node-1:/tmp/; scp node-1:/tmp/one back; cat back', 'mine\n'],
    [
      'mkdir -p own/in; echo a > own/in/a; scp -r -o StrictHostKeyChecking=no own node-1:/tmp/; ssh node-1 cat /tmp/own/in/a',
      'a\n',
    ],
    ['scp /tmp node-1:/tmp/', 'scp: /tmp: not a regular file\n'],
    ['scp node-1:/nothing .', 'scp: node-1:/nothing: No such file or directory\n'],
  ])('%s', (line, output) => {
    if (typeof output === 'string') expect(run(line)).toBe(output)
    else expect(run(line)).toMatch(output)
  })
})

test('an SSH session keeps its working directory and variables until logout', () => {
  expect(run('ssh node-1')).toBe('root@node-1:~# ')
  expect(run('cd /var/lib/kubelet; note=kept')).toBe('root@node-1:/var/lib/kubelet# ')
  expect(run('ls; echo $note; echo mine > /tmp/mine')).toBe(
    'config.yaml\ndevice-plugins\nkubeadm-flags.env\npki\nplugins\nplugins_registry\npods\nkept\nroot@node-1:/var/lib/kubelet# ',
  )
  expect(run('ssh node-2')).toBe('root@node-2:~# ')
  expect(run('cat /tmp/mine')).toContain('No such file')
  expect(run('exit')).toBe('logout\nConnection to node-2 closed.\nroot@node-1:/var/lib/kubelet# ')
  terminal.start('journalctl -f -u kubelet')
  terminal.run(2)
  run('\u0003')
  expect(run('cat /tmp/mine')).toBe('mine\nroot@node-1:/var/lib/kubelet# ')
  expect(run('sudo -i')).toBe('root@node-1:~# ')
  expect(run('logout')).toBe('logout\nroot@node-1:/var/lib/kubelet# ')
  expect(run('\u0004')).toBe('logout\nConnection to node-1 closed.\n')
  expect(run('pwd')).toBe('/home/learner\n')
})

test('containers can read hostPath files, and their processes and logs are visible on the node', () => {
  const freshTerminal = new Terminal(1)
  freshTerminal.type('kubectl run web --image=nginx:1.28')
  freshTerminal.run(8)
  expect(run('ssh node-1 "ps aux | grep -c [n]ginx; ls /var/log/pods"', freshTerminal)).toMatch(
    /^1\ndefault_web_\S+\n$/,
  )
  expect(run('ssh node-1 "tail -n 1 /var/log/containers/web_default_*"', freshTerminal)).toMatch(
    /Z stdout F .*start/,
  )
  run('ssh node-1 "mkdir /data; echo here > /data/file"', freshTerminal)
  freshTerminal.type(
    `kubectl run reader --image=busybox --restart=Never --overrides='{"spec":{"volumes":[{"name":"d","hostPath":{"path":"/data"}}],"containers":[{"name":"reader","image":"busybox","command":["cat","/d/file"],"volumeMounts":[{"name":"d","mountPath":"/d"}]}]}}'`,
  )
  freshTerminal.run(8)
  expect(run('kubectl logs reader', freshTerminal)).toBe('here\n')
})

const getNodeStatus = (node: string, targetTerminal: Terminal): string | undefined =>
  new RegExp(`^${node} +(\\S+)`, 'm').exec(run('kubectl get nodes', targetTerminal))?.[1]

test('a node whose kubelet is stopped is NotReady until the kubelet is started again', () => {
  const freshTerminal = new Terminal(2)
  run('ssh node-1 systemctl stop kubelet', freshTerminal)
  freshTerminal.run(30)
  expect(getNodeStatus('node-1', freshTerminal)).toBe('Ready')
  freshTerminal.run(30)
  expect(getNodeStatus('node-1', freshTerminal)).toBe('NotReady')
  const status = freshTerminal.type('ssh node-1 systemctl status kubelet')
  expect(status.stdout).toMatch(
    /^○ kubelet\.service.*\n.*enabled.*\n +Active: inactive \(dead\) since .*; 1min ago\n/,
  )
  expect(status.exitCode).toBe(3)
  expect(run('ssh node-1 "service kubelet start; systemctl is-active kubelet"', freshTerminal)).toBe(
    'active\n',
  )
  freshTerminal.run(15)
  expect(getNodeStatus('node-1', freshTerminal)).toBe('Ready')
})

test('restarting the kubelet manually clears an injected fault', () => {
  const freshTerminal = new Terminal(1)
  const kubelet = 'node-1/kubelet' as never
  const primitives = [{ op: 'crash', process: kubelet, reason: 'killed' }] as const
  freshTerminal.simulator.inject(
    'process-down',
    kubelet,
    primitives,
    [{ op: 'start', process: kubelet }],
    null,
  )
  freshTerminal.run(60)
  expect(run('ssh node-1 "systemctl is-active kubelet; systemctl restart kubelet"', freshTerminal)).toBe(
    'inactive\n',
  )
  freshTerminal.run(15)
  expect(getNodeStatus('node-1', freshTerminal)).toBe('Ready')
  expect(freshTerminal.simulator.faults).toEqual([])
})

test.each([
  [
    'sed -i s/ca.crt/WRONG.crt/ /var/lib/kubelet/config.yaml',
    /unable to load client CA file \/etc\/kubernetes\/pki\/WRONG\.crt: open .*: no such file/,
    'sed -i s/WRONG.crt/ca.crt/ /var/lib/kubelet/config.yaml',
  ],
  [
    'sed -i s,/usr/bin/kubelet,/usr/local/bin/kubelet, /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf',
    /Unable to locate executable '\/usr\/local\/bin\/kubelet'/,
    'sed -i s,/usr/local/bin/kubelet,/usr/bin/kubelet, /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf; systemctl daemon-reload; systemctl restart kubelet',
  ],
])(
  'a misconfigured kubelet crash-loops, logs the error, and recovers once fixed: %s',
  (breakCommand, expectedLog, fixCommand) => {
    const freshTerminal = new Terminal(1)
    run('ssh node-1', freshTerminal)
    run(breakCommand, freshTerminal)
    run('systemctl restart kubelet', freshTerminal)
    expect(run('systemctl status kubelet', freshTerminal)).toContain(
      'Active: activating (auto-restart) (Result: exit-code)',
    )
    freshTerminal.run(45)
    expect(run('journalctl -u kubelet --no-pager -n 20', freshTerminal)).toMatch(expectedLog)
    run(fixCommand, freshTerminal)
    freshTerminal.run(25)
    expect(run('systemctl is-active kubelet', freshTerminal)).toMatch(/^active\n/)
    run('exit', freshTerminal)
    expect(getNodeStatus('node-1', freshTerminal)).toBe('Ready')
  },
)

test('a machine and its Pods restart after a reboot', () => {
  const freshTerminal = new Terminal(1)
  run('kubectl run web --image=nginx', freshTerminal)
  freshTerminal.run(5)
  run('ssh node-1', freshTerminal)
  expect(run('sudo reboot', freshTerminal)).toBe('client_loop: send disconnect: Broken pipe\n')
  freshTerminal.run(1)
  expect(run('ssh node-1 uptime', freshTerminal)).toContain('No route to host')
  freshTerminal.run(40)
  expect(run('kubectl get pod web', freshTerminal)).toMatch(/1\/1 +Running +1 /)
  expect(run('ssh node-1 systemctl reboot', freshTerminal)).toBe(
    'Connection to node-1 closed by remote host.\n',
  )
})

test('powering off a machine makes it unreachable and closes its SSH session', () => {
  const freshTerminal = new Terminal(2)
  run('ssh node-1', freshTerminal)
  const primitives = [{ op: 'power-off', host: hostName('node-1') }] as const
  freshTerminal.simulator.inject(
    'host-down',
    'node-1',
    primitives,
    [{ op: 'power-on', host: hostName('node-1') }],
    null,
  )
  expect(run('pwd', freshTerminal)).toBe('client_loop: send disconnect: Broken pipe\n')
  expect(run('ssh node-1', freshTerminal)).toBe('ssh: connect to host node-1 port 22: No route to host\n')
})

test('a disabled service does not start at boot', () => {
  const freshTerminal = new Terminal(1)
  expect(run('ssh node-1 systemctl disable kubelet', freshTerminal)).toMatch(/^Removed /)
  const host = hostName('node-1')
  const fault = freshTerminal.simulator.inject(
    'host-down',
    host,
    [{ op: 'power-off', host }],
    [{ op: 'power-on', host }],
    null,
  )
  freshTerminal.run(5)
  freshTerminal.simulator.heal(fault)
  freshTerminal.run(5)
  expect(run('ssh node-1 "systemctl is-active kubelet containerd"', freshTerminal)).toBe('inactive\nactive\n')
  expect(
    run('ssh node-1 "systemctl enable --now kubelet; systemctl is-active kubelet"', freshTerminal),
  ).toMatch(/active\n$/)
})

test('commands on a machine replay deterministically from a checkpoint', () => {
  const freshTerminal = new Terminal(1)
  const { simulator, options } = freshTerminal
  run('ssh node-1', freshTerminal)
  const before = simulator.checkpoint()
  for (const line of ['echo one > /tmp/one', 'systemctl restart containerd', 'cat /tmp/one'])
    freshTerminal.start(line)
  freshTerminal.run(1)
  const during = simulator.checkpoint()
  freshTerminal.run(10)
  const restored = Simulator.restore(options, during)
  restored.runUntil(simulator.now)
  expect(restored.digest).toBe(simulator.digest)
  // `slots()` lists the simulator's processes, so equal lengths show that the commands left no extra process.
  expect(Simulator.restore(options, before).slots()).toHaveLength(simulator.slots().length)
})

test('long loops and background jobs keep the user of the login', () => {
  const session = new Terminal(1)
  for (const line of ['ssh node-1', 'useradd -m ann', 'su ann']) session.type(line)
  expect(run('i=0; while [ $i -lt 101 ]; do i=$((i+1)); done; whoami', session)).toMatch(/^ann\n/)
  expect(run('whoami & wait', session)).toMatch(/^ann$/m)
  expect(run('ssh node-1 "whoami & wait"', session)).toMatch(/^root$/m)
})

test("sudo and su run a command as root from another user's shell", () => {
  const session = new Terminal(1)
  for (const line of ['ssh node-1', 'useradd -m ann', 'su ann']) session.type(line)
  expect(run('sudo whoami; su -c whoami; whoami', session)).toMatch(/^root\nroot\nann\n/)
})

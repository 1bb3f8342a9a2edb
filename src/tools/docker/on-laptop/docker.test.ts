// Tests the `docker` command against the daemon on the Docker host outside the cluster.
import { expect, test } from 'vitest'
import { buildClusterInventory } from '../../../cluster/faults/shared/cluster-inventory.ts'
import { hostName } from '../../../simulator/process.ts'
import { formatHumanDuration } from '../../shared/print/human-units.ts'
import { Terminal } from '../../terminal/testing/terminal.ts'

const terminalWithDocker = (): Terminal => new Terminal(1, { docker: true })
const RUN_SHOP = 'docker run -d --name shop --restart=always -p 8080:80 nginx:1.28'

/** Makes the `shop` container exit with an error, as the `container-crash` fault does. */
function crash(terminal: Terminal, exitCode = 1): void {
  const pod = buildClusterInventory(terminal.simulator).findPod?.('docker-host/shop')
  if (pod === undefined) throw new Error('no shop Pod is running')
  const exitMessage = { type: 'process-ended', podUid: pod.uid, container: 'shop', exitCode, reason: 'Error' }
  terminal.simulator.command(pod.runtime, exitMessage as never)
}

test.each(['docker ps', 'docker exec -it shop sh'])(
  '"%s" reports a connection error if there is no daemon',
  (line) => {
    const { stderr, exitCode } = new Terminal(1).type(line)
    expect(stderr).toContain('Cannot connect to the Docker daemon')
    expect(exitCode).toBe(1)
  },
)

test('a container can be run, reached on its port, inspected, stopped, started and removed', () => {
  const terminal = terminalWithDocker()
  const type = (line: string): string => terminal.type(line).stdout
  expect(type(RUN_SHOP)).toMatch(/^[0-9a-f]{64}\n$/)
  terminal.run(1)
  expect(type('docker ps')).toMatch(/nginx:1\.28 .* Up 1 second +0\.0\.0\.0:8080->80\/tcp +shop\n$/)
  expect(type('curl localhost:8080 | grep title')).toContain('Welcome to nginx!')
  expect(type('curl -s docker-host:8080 | wc -l')).not.toBe('0\n')
  expect(type('docker logs --tail 1 shop')).toContain('GET / HTTP/1.1')
  type('docker exec shop sh -c "echo mine > /usr/share/nginx/html/index.html"')
  expect(type('docker stop shop; docker ps -q; docker start shop')).toBe('shop\nshop\n')
  terminal.run(1)
  expect(type('curl localhost:8080')).toBe('mine\n')
  expect(terminal.type('docker rm shop').stderr).toContain('container is running')
  expect(terminal.type('docker rm -f "$NOTHING"').stderr).toContain('No such container: ')
  expect(type('docker rm -f shop; docker ps -aq')).toBe('shop\n')
  expect(terminal.type('curl localhost:8080').exitCode).toBe(7)
})

test.each([
  ['docker run busybox sh -c "echo hi; exit 3"', 'hi\n', 'Unable to find image', 3],
  ['docker run -e WHO=you busybox sh -c \'echo "$WHO"\'', 'you\n', '', 0],
  ['docker run --rm hello-world | head -n 2 | tail -n 1', 'Hello from Docker!\n', '', 0],
  ['docker run nginxx', '', 'pull access denied for nginxx', 125],
  ['docker run nginx:1.161', '', 'manifest for nginx:1.161 not found', 125],
  ['docker run nginx nosuch', '', 'executable file not found in $PATH', 125],
  ['docker run --restart=sometimes nginx', '', "unknown policy 'sometimes'", 125],
  ['docker logs nobody', '', 'No such container: nobody', 1],
  ['docker build .', '', '"build" is not available here', 1],
  ['docker image prune', '', '"image prune" is not available here; supported: image ls', 1],
  ['docker container pull nginx', '', '"container pull" is not available here', 1],
  ['docker image', '', 'a command is missing', 1],
  ['docker container ls -q | wc -l', '0\n', '', 0],
])('%s', (line, stdout, stderr, exitCode) => {
  const result = terminalWithDocker().type(line)
  expect(result).toMatchObject({ stdout, exitCode })
  expect(result.stderr).toContain(stderr)
})

test('docker image ls applies its flags and its repository argument', () => {
  const terminal = terminalWithDocker()
  terminal.type('docker image pull nginx:1.28; docker image pull busybox:1.37')
  expect(terminal.type('docker image ls -q').stdout).toMatch(/^(?:[0-9a-f]{12}\n){2,}$/)
  expect(terminal.type("docker image ls --format '{{.Tag}}' nginx").stdout).toBe('1.28\n')
  expect(terminal.type("docker images --format '{{.Tag}}' 'ngin*'").stdout).toBe('1.28\n')
  expect(terminal.type('docker image ls -q nginx:1.27').stdout).toBe('')
})

test('docker image rm reports that it is unavailable and keeps a container with that name', () => {
  const terminal = terminalWithDocker()
  terminal.type(RUN_SHOP)
  expect(terminal.type('docker image rm -f shop')).toMatchObject({
    stderr: expect.stringContaining('"image rm" is not available here'),
    exitCode: 1,
  })
  expect(terminal.type("docker ps -a --format '{{.Names}}'").stdout).toBe('shop\n')
})

test.each([
  ['all', 'a\nb\n'],
  ['-1', 'a\nb\n'],
  ['1', 'b\n'],
])('docker logs --tail=%s prints %j', (tail, expected) => {
  const terminal = terminalWithDocker()
  terminal.type('docker run --name box busybox sh -c "echo a; echo b"')
  expect(terminal.type(`docker logs --tail=${tail} box`).stdout).toBe(expected)
})

test('rejects duplicate container names and host ports', () => {
  const terminal = terminalWithDocker()
  terminal.type(RUN_SHOP)
  expect(terminal.type(RUN_SHOP).stderr).toContain('The container name "/shop" is already in use')
  expect(terminal.type('docker run -p 8080:80 nginx').stderr).toContain('port is already allocated')
})

test('restarts a crashed container with exponential backoff, but not a stopped one', () => {
  const terminal = terminalWithDocker()
  const status = (): string => terminal.type('docker ps -a').stdout
  terminal.type(RUN_SHOP)
  const results = [0.1, 0.2, 0.4].map((backoffSeconds) => {
    crash(terminal)
    terminal.run(backoffSeconds * 0.9)
    const before = status()
    terminal.run(backoffSeconds * 0.2 + 1)
    return [before.includes('Restarting (1)'), status().includes('Up ')]
  })
  expect(results).toEqual([
    [true, true],
    [true, true],
    [true, true],
  ])
  terminal.type('docker stop shop')
  terminal.run(100)
  expect(status()).toContain('Exited (0)')
})

test('containers are unreachable during a power outage and then restart according to their restart policy', () => {
  const terminal = terminalWithDocker()
  terminal.type(RUN_SHOP)
  expect(
    terminal.type('docker run -d --name other -p 80:80 httpd; sleep 1; curl localhost').stdout,
  ).toContain('It works!')
  terminal.type('docker run -d --name once nginx')
  const host = hostName('docker-host')
  const [off, on] = [{ op: 'power-off', host } as const, { op: 'power-on', host } as const]
  const fault = terminal.simulator.inject('host-down', host, [off], [on], null)
  expect(terminal.type('curl -m 2 docker-host:8080').exitCode).toBe(28)
  expect(terminal.type('docker ps').stderr).toContain('Cannot connect')
  terminal.simulator.heal(fault)
  terminal.run(20)
  expect(terminal.type('docker ps').stdout).toMatch(/Up .* shop\n$/)
  expect(terminal.type('docker ps -a').stdout).toMatch(/Exited \(255\).* once\n/)
})

test.each([
  [0.5, 'Less than a second'],
  [59, '59 seconds'],
  [60, 'About a minute'],
  [200, '3 minutes'],
  [4_000, 'About an hour'],
  [200_000, '2 days'],
])('formats %d seconds as %s', (seconds, expected) =>
  expect(formatHumanDuration(seconds * 1_000_000)).toBe(expected),
)

test('supports interactive shells with docker exec and docker run', () => {
  const terminal = terminalWithDocker()
  terminal.type('docker run -d --name shop nginx:1.28')
  terminal.run(1)
  const typeLines = (lines: readonly string[]) => lines.map((line) => terminal.type(line).stdout)
  expect(
    typeLines(['docker exec -it shop bash', 'X=5', 'echo $X; cat /etc/nginx/nginx.conf | wc -l', 'exit']),
  ).toEqual([
    expect.stringMatching(/# $/),
    expect.stringMatching(/# $/),
    expect.stringMatching(/^5\n\d+\n.*# $/),
    '',
  ])
  expect(terminal.type('docker exec -it nobody sh')).toMatchObject({
    stderr: 'Error response from daemon: No such container: nobody\n',
    exitCode: 1,
  })
  const [, echoOutput, exitOutput] = typeLines([
    'docker run -it --rm --name box busybox:1.37',
    'echo here',
    'exit',
  ])
  expect(echoOutput).toContain('here\n')
  expect(exitOutput).toBe('')
  terminal.run(2)
  expect(terminal.type('docker ps -a --format "{{.Names}}"').stdout).toBe('shop\n')
})

test('a non-interactive program run with -it prints its output and exits', () => {
  const terminal = terminalWithDocker()
  expect(terminal.type('docker run -it --rm busybox:1.37 echo hi').stdout).toBe('hi\n')
  expect(terminal.type('docker run -it --name done busybox:1.37 sh -c "echo no; exit 3"')).toMatchObject({
    stdout: 'no\n',
    exitCode: 3,
  })
  expect(terminal.type('docker exec -it done sh').stderr).toContain('is not running')
})

test('--format prints the named columns and rejects an invalid template', () => {
  const terminal = terminalWithDocker()
  terminal.type('docker run -d --name shop nginx:1.28')
  expect(terminal.type("docker ps --format 'table {{.Names}}\\t{{.Image}}'").stdout).toBe(
    'NAMES     IMAGE\nshop      nginx:1.28\n',
  )
  expect(terminal.type("docker ps --format '{{'")).toMatchObject({
    stderr: expect.stringContaining('unclosed action'),
    exitCode: 1,
  })
})

test.each([
  ['', /Exited \(0\)/],
  ['--rm ', /^CONTAINER ID.*\n$/],
])('Ctrl+C stops the container of `docker run %s`', (flag, expectedListing) => {
  const terminal = terminalWithDocker()
  terminal.start(`docker run ${flag}nginx:1.28`)
  terminal.run(20)
  terminal.type('\u0003')
  terminal.run(2)
  expect(terminal.type('docker ps -a').stdout).toMatch(expectedListing)
})

test('docker stop sends SIGTERM, and SIGKILL to a process that has no handler', () => {
  const terminal = terminalWithDocker()
  terminal.type(`docker run -d --name polite busybox sh -c 'trap "echo term; exit 0" TERM; sleep 999 & wait'`)
  terminal.type('docker run -d --name deaf busybox sleep 999')
  terminal.type('docker stop polite deaf')
  expect(terminal.type('docker logs polite').stdout).toBe('term\n')
  const { stdout } = terminal.type('docker ps -a')
  expect(stdout).toMatch(/Exited \(0\).*polite/)
  expect(stdout).toMatch(/Exited \(137\).*deaf/)
})

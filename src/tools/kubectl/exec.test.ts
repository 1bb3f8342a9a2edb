// Tests the output of commands that run in containers and on the user's machine.
import { describe, expect, test } from 'vitest'
import { Terminal } from '../terminal/testing/terminal.ts'

const terminal = new Terminal(1)
const MANIFEST = `apiVersion: v1
kind: ConfigMap
metadata: { name: game }
data: { level: "3", game.properties: "lives=9\\n" }
---
apiVersion: v1
kind: Secret
metadata: { name: login }
stringData: { password: s3cret }
---
apiVersion: v1
kind: Pod
metadata: { name: full, labels: { tier: test } }
spec:
  volumes:
  - { name: shared, emptyDir: {} }
  - { name: conf, configMap: { name: game } }
  - { name: login, secret: { secretName: login } }
  - { name: about, downwardAPI: { items: [{ path: labels, fieldRef: { fieldPath: metadata.labels } }] } }
  containers:
  - name: app
    image: nginx
    volumeMounts: [{ name: shared, mountPath: /usr/share/nginx/html }]
  - name: tool
    image: busybox
    command: [sh, -c, 'echo "level $LEVEL of $(NAME)" | tee /data/index.html; sleep 3600']
    env:
    - { name: LEVEL, valueFrom: { configMapKeyRef: { name: game, key: level } } }
    - { name: NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
    - { name: IP, valueFrom: { fieldRef: { fieldPath: status.podIP } } }
    - { name: HELLO, value: "hello $(NAME)" }
    - { name: CPU, valueFrom: { resourceFieldRef: { resource: limits.cpu, divisor: 1m } } }
    envFrom: [{ secretRef: { name: login }, prefix: LOGIN_ }]
    resources: { limits: { cpu: 250m, memory: 64Mi } }
    volumeMounts:
    - { name: shared, mountPath: /data }
    - { name: conf, mountPath: /etc/game }
    - { name: conf, mountPath: /etc/one.properties, subPath: game.properties }
    - { name: login, mountPath: /etc/login }
    - { name: about, mountPath: /etc/about }
`
terminal.type('kubectl run box --image=busybox -- sleep 3600')
terminal.type('kubectl apply -f full.yaml', { 'full.yaml': MANIFEST })
terminal.run(20)

describe('in a container', () => {
  test.each<[line: string, stdout: string | RegExp]>([
    ['kubectl exec box -- hostname', 'box\n'],
    ['kubectl exec box -- sh -c "echo hi > /tmp/a; cat /tmp/a"', 'hi\n'],
    ['kubectl exec full -c app -- cat /usr/share/nginx/html/index.html', 'level 3 of full\n'],
    ['kubectl logs full -c tool', 'level 3 of full\n'],
    ['kubectl exec full -c tool -- sh -c "echo $HELLO $LOGIN_password $CPU"', '\n'],
    [`kubectl exec full -c tool -- sh -c 'echo $HELLO $LOGIN_password $CPU'`, 'hello full s3cret 250\n'],
    [`kubectl exec full -c tool -- sh -c '[ $IP = $(hostname -i) ] && echo same'`, 'same\n'],
    ['kubectl exec full -c tool -- ls /etc/game', 'game.properties\nlevel\n'],
    ['kubectl exec full -c tool -- cat /etc/one.properties /etc/login/password', 'lives=9\ns3cret'],
    ['kubectl exec full -c tool -- cat /etc/about/labels', 'tier="test"'],
    ['kubectl exec box -- env', /KUBERNETES_SERVICE_HOST=10\.96\.0\.1\n/],
    ['kubectl exec box -- cat /var/run/secrets/kubernetes.io/serviceaccount/namespace; echo', 'default\n'],
    ['kubectl exec full -c app -- /bin/bash -c "echo {1..3}"', '1 2 3\n'],
    ['echo abc | kubectl exec -i box -- tr a-z A-Z', 'ABC\n'],
  ])('%s', (line, stdout) => {
    const expected = typeof stdout === 'string' ? stdout : expect.stringMatching(stdout)
    expect(terminal.type(line)).toEqual({ stdout: expected, stderr: expect.anything(), exitCode: 0 })
  })

  test.each<[line: string, stderr: string | RegExp, exitCode: number]>([
    ['kubectl exec box -- sh -c "exit 3"', 'command terminated with exit code 3\n', 3],
    ['kubectl exec box -- bash', /exec: "bash": executable file not found in \$PATH: unknown\n$/, 1],
    ['kubectl exec nobody -- ls', 'Error from server (NotFound): pods "nobody" not found\n', 1],
    ['kubectl exec box', /^error: you must specify at least one command for the container\n/, 1],
    [
      `kubectl exec full -c tool -- sh -c 'echo x > /etc/game/level'`,
      /can't create \/etc\/game\/level: Read-only file system/,
      1,
    ],
  ])('%s fails with an error message', (line, stderr, exitCode) => {
    const expected = typeof stderr === 'string' ? stderr : expect.stringMatching(stderr)
    expect(terminal.type(line)).toEqual({ stdout: '', stderr: expected, exitCode })
  })

  test('an interactive shell keeps its working directory and variables until it exits', () => {
    const lines = [
      'kubectl exec -it box -- sh',
      'cd /tmp; X=5',
      'for i in 1 2',
      'do echo $X$i; done',
      'exit 2',
    ]
    const outputs = lines.map((line) => terminal.type(line))
    expect(outputs.map(({ stdout }) => stdout)).toEqual(['/ # ', '/tmp # ', '> ', '51\n52\n/tmp # ', ''])
    expect(outputs.at(-1)).toMatchObject({ exitCode: 2, stderr: 'command terminated with exit code 2\n' })
    expect(terminal.type('hostname').stdout).toBe('laptop\n')
  })

  test('killing PID 1 of a server restarts its container', () => {
    terminal.type('kubectl run web --image=nginx')
    terminal.run(10)
    terminal.type('kubectl exec web -- sh -c "kill 1"')
    terminal.run(5)
    expect(terminal.type('kubectl get pod web --no-headers').stdout).toMatch(/^web +1\/1 +Running +1 /)
  })

  test('kubectl cp copies files and directories in both directions', () => {
    const copyFile = 'echo new > f.txt; kubectl cp f.txt box:/tmp; kubectl exec box -- cat /tmp/f.txt'
    expect(terminal.type(copyFile).stdout).toBe('new\n')
    const notice = "tar: removing leading '/' from member names\n"
    expect(terminal.type('kubectl cp box:/tmp/f.txt g.txt && cat g.txt').stdout).toBe(`${notice}new\n`)
    const copyDirectory =
      'mkdir -p d/e; echo in > d/e/f; kubectl cp d box:/tmp/d; kubectl exec box -- ls /tmp/d'
    expect(terminal.type(copyDirectory).stdout).toBe('e\n')
    expect(terminal.type('kubectl cp box:/tmp/d back && cat back/e/f').stdout).toBe(`${notice}in\n`)
    for (const invalidArgs of ['box:/nothing x', 'nothing box:/tmp', 'd box:/no/such/place/d/e/f/'])
      expect(terminal.type(`kubectl cp ${invalidArgs}`), invalidArgs).toMatchObject({ exitCode: 1 })
    // The destination is the path of the copy, not its parent directory.
    expect(terminal.type('kubectl cp box:/tmp/f.txt .').stderr).toBe('error: open .: is a directory\n')
    expect(terminal.type('kubectl cp box:/tmp/d back && ls back').stdout).toBe(`${notice}e\n`)
  })
})

test('kubectl run --rm prints the output of the command and deletes the Pod', () => {
  const line =
    'kubectl run once --image=busybox -it --rm --restart=Never -- sh -c "echo from $HOSTNAME; hostname"'
  expect(terminal.type(line).stdout).toBe('from laptop\nonce\npod "once" deleted from default namespace\n')
  expect(terminal.type('kubectl get pod once').exitCode).toBe(1)
})

test.each<[image: string, command: string, port: number, page: string]>([
  [
    'busybox',
    'sh -c "mkdir /w; echo home > /w/index.html; httpd -h /w -p 8081; sleep infinity"',
    8081,
    'home\n',
  ],
  ['busybox', 'sh -c "while :; do echo told | nc -l -p 8082; done"', 8082, 'told\n'],
  ['hashicorp/http-echo', '-text=hello', 5678, 'hello\n'],
])('%s -- %s serves the configured content', (image, command, port, page) => {
  const name = `server-${port}`
  terminal.type(`kubectl run ${name} --image=${image} -- ${command}`)
  terminal.run(4)
  const address = `$(kubectl get pod ${name} -o jsonpath={.status.podIP}):${port}`
  expect(terminal.type(`kubectl exec box -- wget -qO- ${address}`).stdout).toBe(page)
})

test('Service variables keep their values until the container restarts', () => {
  terminal.type('kubectl create service clusterip db --tcp=5432')
  terminal.type('kubectl run linked --image=nginx')
  terminal.run(10)
  const printPort = () => terminal.type('kubectl exec linked -- printenv DB_SERVICE_PORT').stdout
  terminal.type('kubectl delete service db')
  expect(printPort()).toBe('5432\n')
  terminal.type('kubectl create service clusterip db --tcp=3306')
  expect(printPort()).toBe('5432\n')
  terminal.type('kubectl exec linked -- sh -c "kill 1"')
  terminal.run(8)
  expect(printPort()).toBe('3306\n')
})

test('attach fails while the container is waiting to restart', () => {
  terminal.type('kubectl run crash --image=busybox -- sh -c "echo failed; exit 1"')
  terminal.run(30)
  const { stdout, stderr } = terminal.type('kubectl attach crash')
  expect(stderr).toContain(
    'error: unable to upgrade connection: container crash not found in pod crash_default',
  )
  expect(stdout).not.toContain('failed')
})

test('`tail -F` waits for a file', () => {
  terminal.type('kubectl run reader --image=busybox -- tail -F /later')
  terminal.run(4)
  terminal.type('kubectl exec reader -- sh -c "echo now > /later"')
  terminal.run(2)
  expect(terminal.type('kubectl logs reader').stdout).toContain(
    'has appeared; following end of new file\nnow\n',
  )
})

test('logs -f streams through a pipe until the container exits', () => {
  const script = 'for i in 1 2 3 4; do echo line $i; sleep 5; done'
  terminal.type(`kubectl run count --image=busybox --restart=Never -- sh -c '${script}'`)
  terminal.run(4)
  const logsCommand = terminal.start('kubectl logs -f count | grep -v 2')
  terminal.run(8)
  expect(terminal.output(logsCommand)).toMatchObject({ stdout: 'line 1\nline 3\n', exitCode: undefined })
  terminal.run(12)
  expect(terminal.output(logsCommand)).toMatchObject({ stdout: 'line 1\nline 3\nline 4\n', exitCode: 0 })
})

test.each<[line: string, stdout: string | RegExp]>([
  ['kubectl get nodes --no-headers | wc -l', '1\n'],
  ['k get pod box -o yaml > box.yaml; grep -c "image: busybox" box.yaml', '1\n'],
  ['export do="--dry-run=client -o yaml"; k run x --image=redis $do | grep image:', '  - image: redis\n'],
  ['alias kg="kubectl get"; kg pod box -o name', 'pod/box\n'],
  [`for p in $(kubectl get pods -o name | grep box); do echo "<$p>"; done`, '<pod/box>\n'],
  [`kubectl get pod box -o jsonpath='{.spec.containers[0].image}'; echo`, 'busybox\n'],
  [
    'cat <<EOF | kubectl apply -f -\napiVersion: v1\nkind: Namespace\nmetadata: { name: typed }\nEOF',
    'namespace/typed created\n',
  ],
  ['kubectl get pod nobody > /dev/null 2>&1 || echo missing', 'missing\n'],
])('on the laptop: %s', (line, stdout) => {
  const expected = typeof stdout === 'string' ? stdout : expect.stringMatching(stdout)
  expect(terminal.type(line)).toEqual({ stdout: expected, stderr: '', exitCode: 0 })
})

test('fork bombs and infinite loops do not block other commands', () => {
  const bomb = 'kubectl exec box -- sh -c "bomb() { bomb | bomb & }; bomb; echo over"'
  expect(terminal.type(bomb).exitCode).toBeDefined()
  const busyLoop = terminal.start('kubectl exec box -- sh -c "while true; do :; done"')
  const endlessOutput = terminal.start('kubectl exec box -- yes')
  terminal.run(60)
  expect(terminal.output(busyLoop).exitCode).toBeUndefined()
  expect(terminal.output(endlessOutput).stdout.length).toBeLessThan(3_000_000)
  expect(terminal.type('kubectl exec full -c tool -- echo fine').stdout).toBe('fine\n')
})

test('the piped text "terminal" is ordinary input', () => {
  terminal.type('kubectl run piped --image=nginx')
  terminal.run(20)
  expect(terminal.type('printf terminal | kubectl exec -i piped -- cat').stdout).toBe('terminal')
})

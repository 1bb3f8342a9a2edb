// Tests that signals reach container processes as they do on Linux. The bash and dash cases were verified
// against the real shells.

import { beforeAll, expect, test } from 'vitest'
import { stubNotice } from '../../linux/shell/unknown-program.ts'
import { Terminal } from '../terminal/testing/terminal.ts'

const NGINX = 'nginx -g "daemon off;"'
const TRAP = 'trap "echo term; exit 0"'
const LOOP = 'while true; do sleep 1; done'

interface Case {
  readonly image?: string
  readonly shell?: string
  readonly preStop?: string
  /** A command to run in the container instead of deleting the Pod. */
  readonly exec?: string
  /** A command to run on the node instead of deleting the Pod. */
  readonly onNode?: string
  readonly spec?: object
}

const nginx: Case = { image: 'nginx' }
const bash: Case = { image: 'nginx', shell: 'bash' }

/** Exit code 137 means that the container was killed when the grace period expired. */
const CASES: readonly (readonly [script: string, exitCode: number, log: string, options?: Case])[] = [
  [`exec ${NGINX}`, 0, '', nginx],
  [`echo up; set -- ${NGINX}; exec "$@"`, 0, 'up\n', nginx],
  [
    `printf '#!/bin/sh\\nexec "$@"' >/e; chmod +x /e; exec /e env A=b redis-server`,
    0,
    '',
    { image: 'redis' },
  ],
  [`printf '#!/bin/sh\\nexec "$@"' >/e; chmod +x /e; /e redis-server`, 137, '', { image: 'redis' }],
  [`exec /docker-entrypoint.sh /usr/sbin/${NGINX}`, 0, '', nginx],
  ['exec httpd-foreground', 0, '', { image: 'httpd' }],
  ['exec gunicorn app', 0, `${stubNotice('gunicorn')}\n`, { image: 'example.com/app' }],
  [NGINX, 137, '', nginx],
  [`echo up && ${NGINX}`, 0, 'up\n', bash],
  [`${NGINX} 2>&1`, 137, '', bash],
  [`${NGINX}; echo over`, 137, '', bash],
  [`if true; then ${NGINX}; fi`, 0, '', { image: 'nginx:alpine' }],
  ['exec sleep 999', 137, ''],
  ['exec httpd -f', 137, ''],
  [`${TRAP} TERM; exec sleep 999`, 137, ''],
  [`${TRAP} TERM; sleep 999`, 137, ''],
  [`${TRAP} TERM; sleep 999 & wait`, 0, 'term\n'],
  [`${TRAP} INT SIGTERM; ${LOOP}`, 0, 'term\n'],
  [`${TRAP} 15; while :; do sleep 1 | cat; done`, 0, 'term\n', bash],
  [`${TRAP} INT; ${LOOP}`, 137, ''],
  [`trap "echo term" TERM; ${LOOP}`, 137, 'term\n'],
  ['trap "echo term" TERM; sleep 999 & wait $!', 143, 'term\n'],
  ['trap "" TERM; sleep 999 & wait', 137, ''],
  ['trap "echo bye" EXIT; trap "exit 3" TERM; tail -f /dev/null & wait', 3, 'bye\n'],
  ['trap "echo bye" EXIT; sleep 999', 143, 'bye\n', bash],
  ['trap "echo bye" EXIT; sleep 999', 137, '', nginx],
  [`sh -c '${TRAP} TERM; ${LOOP}'; echo over`, 137, ''],
  [`exec sh -c '${TRAP} TERM; ${LOOP}'`, 0, 'term\n'],
  [`trap 'kill -TERM $p; wait $p; exit $?' TERM; redis-server & p=$!; wait`, 0, '', { image: 'redis' }],
  [`trap 'kill $(jobs -p); wait $!; exit $?' TERM; sleep 999 & wait`, 143, '', bash],
  [`trap 'kill $!; wait' TERM; (${TRAP} TERM; ${LOOP}) & wait; echo over`, 0, 'term\nover\n'],
  [`${TRAP} USR1; (sleep 1; kill -USR1 $$) & wait`, 0, 'term\n'],
  ['sleep 999', 143, '', { spec: { shareProcessNamespace: true } }],
  [`${NGINX}; echo over`, 0, 'over\n', { ...nginx, preStop: 'nginx -s quit' }],
  [`${TRAP} TERM; ${LOOP}`, 0, 'term\n', { exec: 'kill 1' }],
  ['sleep 999; echo $?', 0, '143\n', { exec: 'pkill sleep' }],
  ['sleep 777; echo $?', 0, '143\n', { onNode: 'pkill -f "sleep 777"' }],
  [`${TRAP} USR2; sleep 666 & wait`, 0, 'term\n', { onNode: 'pkill -USR2 -f "USR2;"' }],
]

const buildPodManifest = ([script, , , options = {}]: (typeof CASES)[number], index: number): string => {
  const { image = 'busybox', shell = 'sh', preStop, exec, onNode, spec } = options
  const hook =
    preStop === undefined ? {} : { lifecycle: { preStop: { exec: { command: preStop.split(' ') } } } }
  // Kubernetes reads `$$` as an escaped dollar sign.
  const command = [shell, '-c', script.replaceAll('$$', () => '$$$$')]
  return JSON.stringify({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name: `p${index}`,
      labels: { deleted: String((exec ?? onNode) === undefined) },
      // Keeps the deleted Pod in the API, so that the test can read its exit code.
      finalizers: ['a.b/keep'],
    },
    spec: { ...spec, restartPolicy: 'Never', containers: [{ name: 'c', image, command, ...hook }] },
  })
}

const terminal = new Terminal(1)
const logCommandIds: number[] = []

beforeAll(() => {
  terminal.type('kubectl apply -f all.yaml', { 'all.yaml': CASES.map(buildPodManifest).join('\n---\n') })
  terminal.run(40)
  for (const [index, [, , , { exec, onNode } = {}]] of CASES.entries()) {
    logCommandIds.push(terminal.start(`kubectl logs -f p${index}`, {}, ''))
    terminal.run(0.1)
    if (exec !== undefined) terminal.type(`kubectl exec p${index} -- ${exec}`)
    if (onNode !== undefined) terminal.type(`ssh node-1 '${onNode}'`)
  }
  terminal.type('kubectl delete pods -l deleted=true --wait=false')
  terminal.run(45)
})

test.each(CASES.map(([script, exitCode, log], index) => ({ script, exitCode, log, index })))(
  '$index: $script exits with $exitCode',
  ({ exitCode, log, index }) => {
    const path = '{.status.containerStatuses[0].state.terminated.exitCode}'
    expect(terminal.type(`kubectl get pod p${index} -o jsonpath='${path}'`).stdout).toBe(String(exitCode))
    expect(terminal.output(logCommandIds[index] ?? 0).stdout).toBe(log)
  },
)

test.each([
  ['busybox', 'exec sh', '/ # '],
  ['busybox', 'command -v bash >/dev/null && exec bash || exec sh', '/ # '],
  ['nginx', 'command -v bash >/dev/null && exec bash || exec sh', 'root@nginx:/# '],
  ['nginx', 'cd /tmp; (zsh || bash || sh) 2>/dev/null', 'root@nginx:/tmp# '],
])('a shell that a script starts on a TTY is interactive: %s, %s', (image, script, prompt) => {
  terminal.type(
    `kubectl run ${image} --image=${image} -- sleep 999; kubectl wait --for=condition=Ready pod/${image}`,
  )
  expect(terminal.type(`kubectl exec -it ${image} -- sh -c '${script}'`).stdout).toBe(prompt)
  expect(terminal.type('echo $((6 * 7))').stdout).toBe(`42\n${prompt}`)
  expect(terminal.type('exit').exitCode).toBe(0)
})

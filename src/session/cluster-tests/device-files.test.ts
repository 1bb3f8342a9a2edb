// Tests programs that write to /dev/null, /dev/stdout and /dev/stderr by name, wherever a shell runs.
import { describe, expect, test } from 'vitest'
import { startWith } from '../testing/kubectl-driver.ts'
import { shareInSuite } from '../testing/share-in-suite.ts'

const pod = (name: string, image: string, fields = ''): string => `---
{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {containers: [{name: app, image: "${image}"${fields}}]}}
`
const getCluster = shareInSuite(() =>
  startWith(pod('web', 'nginx:1.27') + pod('tools', 'nicolaka/netshoot', ', command: [sleep, "3600"]')),
)

/** Each script writes the word `Welcome` to the file `$F`. */
const WRITERS = [
  'echo Welcome > in; cp in $F',
  'echo Welcome | tee $F | tail -n +2 > out && cat out',
  'echo Welcome | dd of=$F',
  'echo Welcome | sort -o $F',
  'echo Welcome | uniq - $F',
  'echo Welcome | sed -n "w $F"',
]
const DOWNLOADERS = ['curl -s -o $F $URL', 'wget -q -O $F $URL']

describe.each([
  ['on a node', (script: string) => `ssh node-1 '${script}'`, [...WRITERS, ...DOWNLOADERS]],
  [
    'as a user on a node',
    (script: string) => `ssh node-1 '${script}'`,
    ['echo Welcome | sudo -u nobody dd of=$F'],
  ],
  [
    'in a container',
    (script: string) => `kubectl exec tools -- sh -c '${script}'`,
    [...WRITERS, ...DOWNLOADERS],
  ],
  ['in the terminal', (script: string) => `(${script})`, WRITERS],
])('%s', (_place, wrap, scripts) => {
  test.each(scripts)('%s', (script) => {
    const { terminal, list } = getCluster()
    const [address] = list('pods --field-selector metadata.name=web', '.status.podIP')
    const results = ['null', 'stdout', 'stderr'].map((device) => {
      const { stdout, stderr, exitCode } = terminal.type(wrap(`F=/dev/${device}; URL=${address}; ${script}`))
      return [exitCode, stdout.includes('Welcome'), stderr.includes('Welcome')]
    })
    expect(results).toEqual([
      [0, false, false],
      [0, true, false],
      [0, false, true],
    ])
  })
})

// Tests that infinite loops and unbounded memory use stop at a limit with an error message.
import { expect, test } from 'vitest'
import { Computer } from './testing/computer.ts'

const BASH = { flavor: 'gnu', sh: 'bash' } as const
const TOO_LONG = 'out of memory: a string is limited to 4194304 characters here\n'
const TOO_DEEP = 'too deep: at most 100 functions and subshells can be nested here\n'

test.each([
  ['a variable that doubles', 'x=a; while true; do x=$x$x; done', TOO_LONG],
  ['a pipe of 100 MB', 'yes | head -c 100000000 | wc -c', TOO_LONG],
  ['an infinite command substitution', 'x=$(yes)', TOO_LONG],
  ['a replacement that grows', 'x=$(seq 100000); y=${x//1/$x}', TOO_LONG],
  ['a function that calls itself', 'f() { f; }; f', TOO_DEEP],
  ['a function that calls itself twice', 'f() { f | f; }; f', TOO_DEEP],
  ['a script that runs itself', 'echo "sh /tmp/a" > /tmp/a; sh /tmp/a', TOO_DEEP],
  [
    'an infinite loop in a function',
    'f() { while true; do :; done; }; f',
    'too long: at most 100000 commands run here per command line; only a top-level while loop can run indefinitely\n',
  ],
])('terminates %s', (_name, script, message) => {
  const result = new Computer({}, BASH).sh(`${script}; echo never`)
  expect(result).toEqual({ stdout: '', stderr: `sh: line 1: ${message}`, exitCode: 2 })
})

test('terminates a script that sources itself', () => {
  const result = new Computer({}, BASH).sh('echo ". /tmp/a" > /tmp/a; . /tmp/a; echo never')
  expect(result).toEqual({ stdout: '', stderr: `/tmp/a: line 1: ${TOO_DEEP}`, exitCode: 2 })
})

test.each([
  [
    'echo $(echo aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaac | grep -E "(a*)*b")',
    'grep: Regular expression too big\n',
  ],
  ['awk \'BEGIN { x = "a"; while (1) x = x x }\'', `awk: ${TOO_LONG}`],
  [
    "echo a | sed 's/a/aaaaaaaaaa/g;s/a/aaaaaaaaaa/g;s/a/aaaaaaaaaa/g;s/a/aaaaaaaaaa/g;s/a/aaaaaaaaaa/g;s/a/aaaaaaaaaa/g;s/a/aaaaaaaaaa/g'",
    `sed: ${TOO_LONG}`,
  ],
  ['seq 1000000000 | wc -l', 'seq: out of memory: at most 1000000 numbers here\n'],
  ['echo a | grep -E "("', 'grep: Unmatched ( or \\(\n'],
  ['echo $((2 ** -1))', 'sh: line 1: exponent less than 0\n'],
])('reports an error for %s', (script, stderr) => {
  expect(new Computer({}, BASH).sh(script)).toMatchObject({ stderr })
})

test('printf consumes all of its arguments', () => {
  expect(new Computer().sh('printf "%s\\n" $(seq 20000) | tail -n 1').stdout).toBe('20000\n')
})

test('brace expansion fails above 10,000 words', () => {
  const run = (word: string) => new Computer({}, BASH).sh(`echo ${word} | wc -w`)
  expect(run('{1..100}{1..100}').stdout).toBe('10000\n')
  for (const word of ['{1..10001}', '{1..10000}{1..10000}{1..10000}'])
    expect(run(word).stderr).toContain('brace expansion: more than 10000 words')
})

test('a write beyond the maximum file size fails, and the script continues', () => {
  const { stdout, stderr } = new Computer({}, BASH).sh('yes > /tmp/f; echo $?; wc -c < /tmp/f')
  expect(stderr).toBe('sh: line 1: yes: write error: No space left on device\n')
  expect(stdout).toBe('1\n4194200\n')
  // The error message doesn't fit in the file either, so it is lost.
  expect(new Computer().sh('{ yes; yes; yes; } > /tmp/f 2>&1').exitCode).toBe(141)
})

test('writes fail once the disk is full', () => {
  const { stderr } = new Computer().sh(
    'yes | head -c 4000000 > /tmp/0; for i in $(seq 40); do cp /tmp/0 /tmp/$i || break; done',
  )
  expect(stderr).toBe("cp: '/tmp/0': No space left on device\n")
})

test('a pipe writer stops when the reader exits', () => {
  const computer = new Computer()
  expect(computer.sh('yes | head -3').stdout).toBe('y\ny\ny\n')
  expect(computer.sh('while true; do echo on; done | head -n 1').stdout).toBe('on\n')
  expect(computer.now).toBeLessThan(1_000_000)
})

test('a pipeline streams each line as it is written', () => {
  const script = 'for i in 1 2 3; do echo a$i; sleep 1; done | grep a | while read x; do date +%T$x; done'
  expect(new Computer().sh(script).stdout).toBe('00:00:00a1\n00:00:01a2\n00:00:02a3\n')
})

test('an interactive loop continues in a new task and keeps its variables', () => {
  const computer = new Computer()
  computer.inputQueue.push('n=0; while [ $n -lt 250 ]; do n=$((n+1)); done; echo $n\n', 'echo on $n\n')
  const { stdout } = computer.run({
    command: ['sh'],
    environment: [['PATH', '/bin']],
    directory: '/',
    input: 'open',
    terminal: true,
  })
  expect(stdout).toBe('250\non 250\n')
  expect(computer.taskCount).toBe(3)
})

test('a loop that continues in a new task keeps its position in stdin', () => {
  const computer = new Computer()
  const lines = Array.from({ length: 250 }, (_, i) => `${i}\n`).join('')
  const { stdout } = computer.run({
    command: ['sh', '-c', 'while read x; do echo $x; done'],
    environment: [['PATH', '/bin']],
    directory: '/',
    input: lines,
    terminal: false,
  })
  expect(stdout).toBe(lines)
  expect(computer.taskCount).toBe(3)
})

test('each awk run has its own step budget', () => {
  expect(new Computer().sh(`echo ${'a'.repeat(5000)} | awk '/a*b/'`).stderr).toContain('too big')
  expect(new Computer().sh("echo ab | awk '/a*b/'").stdout).toBe('ab\n')
})

test.each([
  ['xargs -n0', '', 1],
  ['xargs -L0', '', 1],
  ['fold -w0', '', 1],
  ['xxd -c-1', '', 1],
  ['xxd -p -c0', '610a\n', 0],
])('%s terminates with a size below 1', (command, stdout, exitCode) => {
  expect(new Computer({}, BASH).sh(`echo a | ${command}`)).toMatchObject({ stdout, exitCode })
})

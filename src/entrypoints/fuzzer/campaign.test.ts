// Tests the example Job that distributes fuzzing over a cluster: its Pods cover every seed exactly once, the
// simulated cluster accepts its Pod template, and the results are aggregated.
import { execFileSync, spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { fuzz } from '../cli/fuzz.ts'
import { runTestCase } from './run-test-case.ts'
import type { TestCase } from './test-case.ts'

const example = join(import.meta.dirname, '../../../examples/fuzz-campaign')
const job = parse(readFileSync(join(example, 'job.yaml'), 'utf8'))
const pod = job.spec.template.spec
const [container] = pod.containers

/** Returns the command-line arguments in the Pod with the given completion index. */
function getArgsForIndex(index: number): string[] {
  const values = container.env.map(({ name, value }: { name: string; value: string }) => [name, value])
  const env = { ...process.env, ...Object.fromEntries(values), JOB_COMPLETION_INDEX: String(index) }
  const script = container.args[0].replace('exec node /vitrine/main.js', 'printf "%s\\n"')
  return execFileSync('sh', ['-c', script], { env, encoding: 'utf8' }).trimEnd().split('\n')
}

test('the Indexed Job assigns consecutive seed ranges to its Pods', () => {
  expect(job).toMatchObject({ apiVersion: 'batch/v1', kind: 'Job', spec: { completionMode: 'Indexed' } })
  let nextSeed = 1
  for (const index of [0, 1, 2, job.spec.completions - 1]) {
    const args = getArgsForIndex(index)
    expect(args[0]).toBe('fuzz')
    for (const option of args.filter((arg) => arg.startsWith('--'))) expect(fuzz.help).toContain(option)
    const getOptionValue = (option: string): number => Number(args[args.indexOf(option) + 1])
    if (index < 3) expect(getOptionValue('--from')).toBe(nextSeed)
    nextSeed = getOptionValue('--from') + getOptionValue('--seeds')
  }
  expect(nextSeed).toBe(10_001)
  expect(job.spec.maxFailedIndexes).toBe(job.spec.completions)
})

test('the simulated cluster accepts the Pod template', () => {
  const manifest = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'fuzz', ...job.spec.template.metadata },
    spec: pod,
  }
  const files = { 'pod.json': JSON.stringify(manifest) }
  const testCase: TestCase = {
    seed: 1,
    profile: 'calm',
    startupMillis: 20_000,
    endMillis: 5_000,
    mustConverge: false,
    topology: { controlPlanes: 1, etcd: 1, nodes: 1 },
    steps: [{ at: 0, action: { kubectl: 'create -f pod.json', files } }],
  }
  const output: unknown[] = []
  runTestCase(testCase, {
    onEvent: (event) => {
      if (event.type === 'output' && 'stdout' in event) output.push(event.stdout, event.stderr)
    },
  })
  expect(output.join('')).toBe('pod/fuzz created\n')
})

test('aggregates the logs of all Pods into one result', () => {
  const gather = (input: string) => {
    const { status, stdout } = spawnSync(process.execPath, [join(example, 'gather.mjs')], {
      input,
      encoding: 'utf8',
    })
    return { status, stdout }
  }
  const report = (seeds: number, ...violations: object[]): string =>
    JSON.stringify({ seeds, virtualSeconds: 3600, wallSeconds: 9, violations })
  const violation = { seed: 7, check: 'etcd-durable', message: 'it is lost', again: 'vitrine fuzz --from 7' }
  expect(gather(`${report(10)}\n[pod/fuzz-1] ${report(20)}\n`)).toEqual({
    status: 0,
    stdout: '2 reports, 30 seeds, 2.0 h of virtual time in 18 s of computing: 0 violations\n',
  })
  expect(gather(report(10, violation))).toEqual({
    status: 1,
    stdout: expect.stringContaining('FAIL seed 7  etcd-durable: it is lost\n     vitrine fuzz --from 7\n'),
  })
  expect(gather('Error from server\n').status).toBe(2)
})

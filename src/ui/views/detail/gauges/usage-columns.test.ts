// Tests that the chart columns follow the kubelet's samples and the container's lifetime.

import { expect, test } from 'vitest'
import { buildUsageColumns } from './usage-columns.ts'

const SECOND = 1_000_000
const samples = [
  { at: 92 * SECOND, cpu: 1, memory: 3, throttled: false },
  { at: 95 * SECOND, cpu: 2, memory: 5, throttled: true },
]
const resourceUsage = { used: 5, request: 0, limit: 9 }
const usage = {
  cpu: resourceUsage,
  memory: resourceUsage,
  samples,
  throttled: false,
  answerMillis: 0,
  qosClass: '',
}
const makeContainer = (runIntervalSeconds: readonly number[], endReason = '') => ({
  runIntervals: runIntervalSeconds.map((at) => at * SECOND),
  endReason,
  ...(endReason === 'OOMKilled' && { oomKillBytes: resourceUsage.limit }),
  usage,
})

/** Formats each column as its usage, followed by `~` if it was throttled or `!` if it was OOM-killed. */
const formatLastColumns = (container: ReturnType<typeof makeContainer>, resource: 'cpu' | 'memory'): string =>
  buildUsageColumns(container, resource, 100 * SECOND)
    .slice(-6)
    .map(({ used, isThrottled, isKilled }) => `${used}${isThrottled ? '~' : ''}${isKilled ? '!' : ''}`)
    .join(' ')

test.each([
  [
    'usage starts with the container and holds until the next sample',
    makeContainer([91]),
    'cpu',
    '0 1 1 2~ 2~ 2~',
  ],
  [
    'an OOM kill is drawn at the limit and followed by no usage',
    makeContainer([91, 97], 'OOMKilled'),
    'memory',
    '0 3 3 5 9! 0',
  ],
  [
    'a restarted container does not inherit the previous usage',
    makeContainer([91, 96.5, 97]),
    'memory',
    '0 3 3 5 0 0',
  ],
] as const)('%s', (_name, container, resource, expected) => {
  expect(formatLastColumns(container, resource)).toBe(expected)
})

import { expect, test } from 'vitest'
import { isServiceFailing } from './failing-services.ts'

const makeBucket = (at: number, ok: number, lost: number) => ({ second: at, ok, lost, pods: {} })
const pod = { namespace: 'default', existsInApi: true, deleting: false, node: 'node-1' }
const running = () => [{ ...pod, status: 'Running' }]
const starting = () => [{ ...pod, status: 'ContainerCreating' }]

test('a Service that serves no requests is failing unless its Pods are still starting', () => {
  const allFailed = { successRate: 0, seconds: [makeBucket(1, 0, 5), makeBucket(2, 0, 5)] }
  expect(isServiceFailing(allFailed, 'default', starting)).toBe(false)
  expect(isServiceFailing(allFailed, 'default', running)).toBe(true)
  expect(isServiceFailing(allFailed, 'other', starting)).toBe(true)
})

test('counts only the failures after the first successful request', () => {
  const startupSeconds = [makeBucket(1, 0, 5), makeBucket(2, 3, 2), makeBucket(3, 5, 0)]
  expect(isServiceFailing({ successRate: 53, seconds: startupSeconds }, 'default', running)).toBe(false)
  expect(
    isServiceFailing(
      { successRate: 60, seconds: [...startupSeconds, makeBucket(4, 3, 2)] },
      'default',
      running,
    ),
  ).toBe(true)
})

test('a Service is not failing if all requests succeed or there are none', () => {
  expect(isServiceFailing({ successRate: 100, seconds: [makeBucket(1, 5, 0)] }, 'default', running)).toBe(
    false,
  )
  expect(isServiceFailing({ successRate: null, seconds: [] }, 'default', running)).toBe(false)
})

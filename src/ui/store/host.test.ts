// A page draws its buttons before it has opened its session.
import { expect, test } from 'vitest'
import { startWorker } from '../../hosts/worker/testing/start-worker.ts'
import { call, connect, request } from './host.ts'
import { connectWorker } from './host-connection.ts'
import { useNotices } from './notices.ts'

connect(connectWorker(await startWorker()))

test('calls that come before the first session wait for it, and others do not', async () => {
  request('pause')
  const added = call('addNode')
  expect(await call('catalogue')).not.toEqual([])
  await expect(call('open', { scenario: 'none' })).rejects.toThrow()
  await call('open', { scenario: 'lab' })
  expect(await added).toEqual({ name: 'node-4' })
  expect(useNotices.getState().notices).toEqual([])
  await expect(call('skipWait')).rejects.toMatchObject({ code: 'NotOpen' })
})

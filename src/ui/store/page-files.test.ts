// Tests how a missing asset is distinguished from a server failure.

import { afterEach, expect, test, vi } from 'vitest'
import { readPageFile } from './page-files.ts'

afterEach(() => {
  vi.unstubAllGlobals()
})

function readWithStatus(status: number): Promise<Blob | null> {
  vi.stubGlobal('fetch', () => Promise.resolve(new Response('', { status })))
  return readPageFile('verify.sh')
}

test.each([403, 404])('status %i means that the file is missing', async (status) => {
  expect(await readWithStatus(status)).toBeNull()
})

test.each([429, 500, 503])('status %i is an error', async (status) => {
  await expect(readWithStatus(status)).rejects.toThrow(`verify.sh: HTTP ${status}`)
})

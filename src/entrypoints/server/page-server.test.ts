import { expect, onTestFinished, test } from 'vitest'
import { servePage } from './page-server.ts'

test('other sites can neither frame the page nor read the opened file', async () => {
  const server = await servePage(import.meta.dirname, { file: 'name: private' }, 0)
  onTestFinished(() => server.close())
  const { headers } = await fetch(new URL('page-server.ts', server.address))
  expect(headers.get('content-security-policy')).toBe("frame-ancestors 'self'")
  const fetchFile = (site: string) =>
    fetch(new URL('opened.txt', server.address), { headers: { 'sec-fetch-site': site } })
  expect((await fetchFile('same-origin')).status).toBe(200)
  expect((await fetchFile('cross-site')).status).toBe(403)
})

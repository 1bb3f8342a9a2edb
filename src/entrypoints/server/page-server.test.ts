import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import type { PageContent, PageServer } from './page-server.ts'
import { serveOnUsualPort, servePage } from './page-server.ts'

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

describe('without a port', () => {
  const LINK = { scenario: 'lab', link: 'abc' }

  /** `other` has the page's usual port, until it is closed. */
  async function setUp() {
    const sharedFolder = mkdtempSync(join(tmpdir(), 'vitrine-served-'))
    onTestFinished(() => rmSync(sharedFolder, { recursive: true }))
    const other = await servePage(import.meta.dirname, LINK, 0)
    onTestFinished(() => other.close())
    const open = async (content: PageContent) => {
      const server = await serveOnUsualPort(import.meta.dirname, content, sharedFolder, other.port)
      onTestFinished(() => server.close())
      return server
    }
    return { sharedFolder, other, open }
  }

  const fetchOpenedFile = ({ address }: PageServer, site = 'same-origin') =>
    fetch(new URL(new URL(address).searchParams.get('file')!, address), {
      headers: { 'sec-fetch-site': site },
    })

  test('commands share one origin, also after the first has stopped', async () => {
    const { sharedFolder, other, open } = await setUp()
    await other.close()
    const servers = [await open({ file: 'first' }), await open({ file: 'second' }), await open(LINK)] as const
    const [first, second, link] = servers
    expect(servers.map(({ port }) => port)).toEqual([other.port, other.port, other.port])
    expect(await (await fetchOpenedFile(first)).text()).toBe('first')
    expect(await (await fetchOpenedFile(second)).text()).toBe('second')
    expect((await fetchOpenedFile(second, 'cross-site')).status).toBe(403)
    expect(await (await fetch(link.shortUrl)).text()).toContain('url=/?scenario=lab#abc')
    await first.close()
    await vi.waitFor(async () => expect(await (await fetchOpenedFile(second)).text()).toBe('second'), 60_000)
    await Promise.all(servers.map((server) => server.close()))
    expect(readdirSync(sharedFolder)).toEqual([])
  })

  test('another program’s port is left alone, and the next one is used each time', async () => {
    const { other, open } = await setUp()
    const [first, second] = [await open(LINK), await open(LINK)]
    expect(first.port).toBeGreaterThan(other.port)
    expect(second.port).toBe(first.port)
  })
})

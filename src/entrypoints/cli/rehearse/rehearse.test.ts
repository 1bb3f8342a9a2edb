import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { Readable } from 'node:stream'
import { afterAll, afterEach, expect, test, vi } from 'vitest'
import type { RehearsalSummary } from '../../../features/rehearsals/shared/summary.ts'
import { readCompressedLink } from '../../../session/share-links/compressed-link.ts'
import { loadScenarios } from '../../backend/built-in-scenarios.ts'
import { TestBackend } from '../../backend/testing/test-backend.ts'
import { vitrine } from '../testing/vitrine.ts'

await loadScenarios()

const tempRoot = mkdtempSync(join(tmpdir(), 'rehearse-'))
afterAll(() => rmSync(tempRoot, { recursive: true }))
afterEach(() => vi.restoreAllMocks())

function createFolder(files: Readonly<Record<string, string | Uint8Array>>): string {
  const folder = mkdtempSync(join(tempRoot, 'app-'))
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), content)
  }
  return folder
}

const rehearse = (...args: readonly string[]) =>
  vitrine('rehearse', '--nodes', '2', '--seeds', '1', '--only', 'drain', ...args)

const PASSWORD = 'Zq8xw-hunter2'
const ENCODED_PASSWORD = btoa(PASSWORD)
const SECRET_HEADER = 'apiVersion: v1\nkind: Secret\nmetadata: { name: db }\n'
const SECRET = `${SECRET_HEADER}data: { password: ${ENCODED_PASSWORD} }\n`
const WEB = `apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 1
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
        - { name: web, image: 'web:1', env: [{ name: DB, value: 'postgres://web:${PASSWORD}@db' }] }
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec: { selector: { app: web }, ports: [{ port: 80 }] }
`

function expectNoSecret(output: string): void {
  for (const part of [PASSWORD.slice(0, 5), PASSWORD.slice(-7), ENCODED_PASSWORD])
    expect(output).not.toContain(part)
}

test('--json prints the public fields, a patch and a replayable link, without Secret values', async () => {
  const folder = createFolder({
    'web/app.yaml': WEB,
    'db.yaml': SECRET,
    'node_modules/broken.yaml': '{',
    'notes.md': '{',
  })
  const { code, stdout, stderr } = await rehearse(folder, '--json', '--links', '--namespace', 'shop')
  const report: RehearsalSummary = JSON.parse(stdout)
  const [anyString, anyNumber] = [expect.any(String), expect.any(Number)]
  const service = {
    service: 'shop/web',
    served: anyNumber,
    failed: anyNumber,
    downSeconds: anyNumber,
    recovered: true,
  }
  expect(report).toEqual({
    workloads: [{ subject: 'Deployment/shop/web', ready: true }],
    rehearsals: ['node-1', 'node-2'].map((target) => ({
      kind: 'drain',
      target,
      seed: 1,
      outcome: anyString,
      services: [service],
    })),
    findings: expect.arrayContaining([
      {
        cause: 'single-replica',
        subjects: ['Deployment/shop/web'],
        kinds: ['drain'],
        text: { en: anyString, 'zh-CN': anyString },
        link: expect.stringMatching(/^#~/),
        patch: expect.stringContaining('replicas: 2'),
      },
    ]),
    unknown: [],
  })
  expect([code, stderr]).toEqual([1, expect.stringContaining('Finished 1 of 2 runs')])
  const links = report.findings.map(({ link = '' }) => link.slice(1))
  const unpacked = JSON.stringify(links.map(readCompressedLink))
  expect(unpacked).toContain('kind: Secret')
  expectNoSecret(stdout + stderr + unpacked)
  const { replay } = await new TestBackend().call('open', { scenario: 'lab', shared: links[0] ?? '' })
  expect(replay).toEqual({ history: 'same', skipped: [] })
})

test('reads standard input, prints a table, and passes if the finding is ignored', async () => {
  const stdin = Readable.from([Buffer.from(`${WEB}---\n${SECRET}`)])
  vi.spyOn(process.stdin, Symbol.asyncIterator).mockReturnValue(stdin[Symbol.asyncIterator]())
  const { code, stdout, stderr } = await rehearse(
    '-',
    '--ignore',
    'single-replica:web',
    '--ignore',
    'recreate',
  )
  expect(code).toBe(0)
  expect(stdout).toMatch(/^ +drain +node-\d +outage +down \d+ s: web$/m)
  for (const part of [
    'Accepted with --ignore',
    'Suggested fix',
    'Trade-off: ',
    'replicas: 2',
    'were replaced',
  ])
    expect(stdout).toContain(part)
  expect(stderr).toContain('--ignore recreate matches no finding')
  expectNoSecret(stdout + stderr)
})

test('--json embeds no manifests without --links', async () => {
  const { stdout } = await rehearse(createFolder({ 'app.yaml': WEB }), '--json')
  expect(stdout).toContain('"patch"')
  expect(stdout).not.toContain('#~')
})

test('--markdown embeds no manifests without --links', async () => {
  const { stdout } = await rehearse(
    createFolder({ 'app.yaml': WEB }),
    '--markdown',
    '--site',
    'https://example.org/v/',
  )
  expect(stdout).toContain('Suggested fix')
  expect(stdout).not.toContain('#~')
})

test('--markdown prints a table, absolute links and collapsible patches, even for files with the same name', async () => {
  const paths = [WEB, SECRET].map((text) => join(createFolder({ 'app.yaml': text }), 'app.yaml'))
  const { code, stdout } = await rehearse(
    ...paths,
    '--markdown',
    '--links',
    '--site',
    'https://example.org/v/',
    '--fail-on',
    'stuck',
  )
  expect(code).toBe(0)
  expect(stdout).toMatch(/^\| drain \| `node-\d` \| outage \|/m)
  expect(stdout).toContain('(<https://example.org/v/#~')
  expect(stdout).toMatch(/<details><summary>Suggested fix.*```yaml/s)
  expectNoSecret(stdout)
})

test('fails if a workload never becomes ready, regardless of --fail-on', async () => {
  const folder = createFolder({ 'web.yaml': WEB, 'images.txt': 'web: { missing: true }' })
  const { code, stdout } = await rehearse(
    folder,
    '--images',
    join(folder, 'images.txt'),
    '--json',
    '--fail-on',
    'stuck',
  )
  expect([code, JSON.parse(stdout).workloads]).toEqual([
    1,
    [{ subject: 'Deployment/default/web', ready: false }],
  ])
})

const BILLION_LAUGHS = Array.from(
  { length: 12 },
  (_, index) => `a${index + 1}: &a${index + 1} [${`*a${index},`.repeat(9)}]`,
).join('\n')

test.each<[string, string | Uint8Array, RegExp]>([
  ['no content', '', /app\.yaml: .*workload/],
  ['no workload', SECRET, /app\.yaml: .*workload/],
  ['only a Service', WEB.slice(WEB.indexOf('---')), /app\.yaml: .*workload/],
  ['binary content', new Uint8Array([0x7f, 0x45, 0, 1, 0xff]), /app\.yaml`? isn’t valid UTF-8/],
  ['an alias bomb', `a0: &a0 x\n${BILLION_LAUGHS}`, /app\.yaml:\d: .*excessive aliasing/],
  ['deeply nested lists', '['.repeat(100_000), /app\.yaml:1: nested deeper/],
  ['oversized content', '#'.repeat(9 << 20), /app\.yaml: .*8 MiB/],
  [
    'a template',
    WEB.replace('replicas: 1', 'replicas: {{ .Values.replicas }}'),
    /app\.yaml:5: .*helm template/s,
  ],
  [
    'an invalid object',
    WEB.replace('replicas: 1', 'replicas: -1'),
    /app\.yaml:5: Deployment web: spec\.replicas/,
  ],
  [
    'an escape sequence',
    WEB.replace('name: web', 'name: "w\\e[2J"'),
    /app\.yaml:3: Deployment w\\u001b\[2J: /,
  ],
  ['invalid base64 in a Secret', `${SECRET_HEADER}data:\n  password: ${PASSWORD}`, /app\.yaml:5: .*base64/],
  ['a Secret in a wrong field', `${SECRET_HEADER}password: ${PASSWORD}`, /app\.yaml:4: .*unknown field/],
  ...['*', '|', '>', ']', '!a!', '"\\U'].map((prefix): [string, string, RegExp] => [
    `a password prefixed with ${prefix}`,
    `${SECRET_HEADER}stringData:\n  password: ${prefix}${PASSWORD}${prefix.startsWith('"') ? '"' : ''}\n`,
    /app\.yaml:\d: /,
  ]),
])('rejects a file with %s', async (_label, content, expectedError) => {
  const { code, stdout, stderr } = await rehearse(join(createFolder({ 'app.yaml': content }), 'app.yaml'))
  expect({ code, stdout, stderr }).toEqual({
    code: 2,
    stdout: '',
    stderr: expect.stringMatching(expectedError),
  })
  expect(stderr).not.toContain('Finished')
  expectNoSecret(stderr)
})

test('rejects a kustomization with an invalid env file without leaking its passwords', async () => {
  const kustomization = 'resources: [web.yaml]\nsecretGenerator: [{ name: db, envs: [db.env] }]'
  const { code, stderr } = await rehearse(
    createFolder({ 'kustomization.yaml': kustomization, 'web.yaml': WEB, 'db.env': PASSWORD }),
  )
  expect([code, stderr]).toEqual([2, expect.stringMatching(/kustomization\.yaml.*expected key=value/)])
  expectNoSecret(stderr)
})

test('rejects an empty folder and a symlink loop', async () => {
  const folder = createFolder({})
  expect(await rehearse(folder)).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('no manifests found in'),
  })
  symlinkSync(folder, join(folder, 'again'), 'junction')
  expect(await rehearse(folder)).toMatchObject({ code: 2, stderr: expect.stringMatching(/again: .* loop/) })
})

test.each([
  [[], 'specify a file, a folder'],
  [['no\nfile'], 'cannot read no\\u000afile: there is no such file'],
  [['a', '--only', 'drian'], '--only drian: expected one of node-loss, '],
  [['a', '--fail-on', 'bad'], '--fail-on bad: '],
  [['a', '--ignore', 'luck:web'], '--ignore luck: '],
  [['a', '--site', 'javascript:1'], '--site javascript:1: '],
  [['a', '--namespace', 'Shop'], '--namespace Shop: '],
  [['-', '--from', '-'], 'can be read only once'],
  [['a', '--json', '--markdown'], 'are mutually exclusive'],
])('rejects rehearse %j', async (args, expectedError) => {
  expect(await rehearse(...args)).toEqual({
    code: 2,
    stdout: '',
    stderr: expect.stringContaining(expectedError),
  })
})

test('reports manifests that only an operator would act on as unknown, not as passed', async () => {
  const folder = createFolder({
    'db.yaml': 'apiVersion: postgresql.cnpg.io/v1\nkind: Cluster\nmetadata: { name: db }\n',
  })
  const { code, stdout, stderr } = await rehearse(folder, '--json')
  expect([code, stderr]).toEqual([1, expect.stringContaining('Failed: nothing could be rehearsed')])
  expect(JSON.parse(stdout)).toMatchObject({ rehearsals: [], unknown: [{ subject: 'Cluster/default/db' }] })
})

test('fails if a rehearsal doesn’t finish, whatever the threshold', async () => {
  const folder = createFolder({
    'app.yaml': `apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 3
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
        - { name: web, image: 'web:1', readinessProbe: { tcpSocket: { port: 8080 }, initialDelaySeconds: 400 } }
`,
  })
  const { code, stderr } = await rehearse(folder, '--only', 'rollout', '--fail-on', 'stuck')
  expect([code, stderr]).toEqual([1, expect.stringMatching(/Failed: .*1 didn’t finish/)])
})

test.each([
  ['has no replicas', WEB.replace('replicas: 1', 'replicas: 0')],
  [
    'is a Job that has completed',
    `{apiVersion: batch/v1, kind: Job, metadata: {name: once}, spec: {template: {spec: {restartPolicy: Never,
      containers: [{name: once, image: busybox, command: ["true"]}]}}}}`,
  ],
])('fails if the only workload %s, because nothing can be told', async (_label, manifest) => {
  const { code, stderr } = await rehearse(createFolder({ 'app.yaml': manifest }))
  expect([code, stderr]).toEqual([1, expect.stringContaining('Failed: nothing could be rehearsed')])
})

test('--from adds a release rehearsal with a replayable link that contains no Secret from either release', async () => {
  const running = createFolder({ 'app.yaml': `${WEB}---\n${SECRET}` })
  const next = createFolder({ 'app.yaml': `${WEB.replace('web:1', 'web:2')}---\n${SECRET}` })
  const { stdout, stderr } = await vitrine(
    'rehearse',
    next,
    '--from',
    running,
    '--only',
    'release',
    '--seeds',
    '1',
    '--json',
    '--links',
  )
  const { rehearsals, findings }: RehearsalSummary = JSON.parse(stdout)
  expect(rehearsals).toMatchObject([{ kind: 'release', target: 'all', outcome: 'outage' }])
  const shared = findings[0]?.link?.slice(1) ?? ''
  expectNoSecret(stdout + stderr + JSON.stringify(readCompressedLink(shared)))
  const { replay } = await new TestBackend().call('open', { scenario: 'lab', shared })
  expect(replay).toEqual({ history: 'same', skipped: [] })
})

test.each([
  ['broken YAML', `${SECRET_HEADER}stringData:\n  password: *${PASSWORD}\n`, /old\.yaml:\d: /],
  [
    'an invalid object',
    WEB.replace('replicas: 1', 'replicas: -1'),
    /old\.yaml:5: Deployment web: spec\.replicas/,
  ],
  ['an empty file', '', /--from: .*old\.yaml/],
])('rejects --from with %s', async (_label, content, expectedError) => {
  const folder = createFolder({ 'old.yaml': content, 'new.yaml': WEB })
  const { code, stdout, stderr } = await rehearse(
    join(folder, 'new.yaml'),
    '--from',
    join(folder, 'old.yaml'),
    '--only',
    'release',
  )
  expect({ code, stdout, stderr }).toEqual({
    code: 2,
    stdout: '',
    stderr: expect.stringMatching(expectedError),
  })
  expectNoSecret(stderr)
})

test('--fail-on unknown fails on the unknown objects counted in the headline', async () => {
  const folder = createFolder({
    'app.yaml': WEB.replace('    spec:\n', '    spec:\n      nodeSelector: { pool: a }\n'),
  })
  const flags = ['--ignore', 'single-replica']
  const [defaultResult, strictResult] = [
    await rehearse(folder, ...flags),
    await rehearse(folder, ...flags, '--fail-on', 'unknown'),
  ]
  expect([defaultResult.code, strictResult.code]).toEqual([0, 1])
  expect(strictResult.stdout).toMatch(/^Will it survive\? Failed: \d+ of \d+ runs? [^.]*1\s+object\s+unknown/)
})

test('a large report fits on one screen with one patch per finding, and --patches writes all patches', async () => {
  const names = ['a', 'b', 'c', 'd', 'redis']
  const folder = createFolder(
    Object.fromEntries(names.map((name) => [`${name}.yaml`, WEB.replace(/web(?!:\/)/g, name)])),
  )
  const patches = join(tempRoot, 'patches')
  const { stdout } = await rehearse(folder, '--only', 'rollout', '--patches', patches)
  expect(stdout.trimEnd().split('\n').length).toBeLessThanOrEqual(80)
  expect(stdout.indexOf('1. ')).toBeLessThan(stdout.indexOf('What happened'))
  expect(stdout.match(/replicas: 2/g)).toHaveLength(1)
  expect(readdirSync(patches)).toContain('single-replica.yaml')
  expect(readFileSync(join(patches, 'single-replica.yaml'), 'utf8').match(/replicas: 2/g)).toHaveLength(4)
})

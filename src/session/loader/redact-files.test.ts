import { expect, test, vi } from 'vitest'
import { encodeBase64 } from '../../linux/encodings/base64.ts'
import { textToBytes } from '../../linux/encodings/byte-text.ts'
import { SizeBudget } from '../../linux/encodings/decompress.ts'
import { createChartArchive } from '../../tools/helm/commands/charts.ts'
import { readApplication, redactFiles } from './load-application.ts'

const SECRET = 'apiVersion: v1\nkind: Secret\nmetadata: { name: db }\n'
const pod = (container: string): string =>
  `apiVersion: v1\nkind: Pod\nmetadata: { name: postgres }\nspec:\n  containers:\n    - name: web\n      image: postgres:17\n      ${container}\n`

/** `«…»` marks a value that must be replaced, and `‹…›` one that is written in base64. */
const CASES: Record<string, Record<string, string>> = {
  'a Secret and its copy in a URL': {
    'db.yaml': `# The database\n${SECRET}stringData:\n  password: «hunter2»  # rotate it\n\n  user: "«app»"\n`,
    'web.yaml': pod('env: [{ name: URL, value: "postgres://app:«hunter2»@db/app" }]'),
  },
  'base64 data and a copy in an argument': {
    'a.yaml': `${SECRET}data: { a: ‹hunter2›, b: '‹x›' }\n---\n${pod('args: [-x«hunter2»]')}`,
  },
  'a block scalar, with CRLF': {
    'a.yaml':
      `${SECRET}stringData:\n  conf: |\n    «a: 1\n    # b»\n  port: '«5432»'\ntype: Opaque\n`.replaceAll(
        '\n',
        '\r\n',
      ),
  },
  'a List in JSON, whose ConfigMap stays': {
    'a.json': JSON.stringify(
      {
        apiVersion: 'v1',
        kind: 'List',
        items: [
          { apiVersion: 'v1', data: { a: 'YWJj' }, kind: 'ConfigMap', metadata: { name: 'a' } },
          { apiVersion: 'v1', data: { a: '‹xyz›' }, kind: 'Secret', metadata: { name: 'a' } },
        ],
      },
      null,
      2,
    ),
  },
  'a password that is also a name': {
    'a.yaml': pod(
      'env:\n        - name: POSTGRES_PASSWORD\n          value: «postgres»\n        - name: ALLOW_EMPTY_PASSWORD\n          value: "yes"',
    ),
  },
  'passwords in the lists of a command': {
    'a.yaml': pod('command: [redis-cli]\n      args: [-a, «hunter2», --tls-pass, «swordfish»]'),
  },
  'a Secret with a syntax error': { 'a.yaml': `${SECRET}stringData:\n\tcode: «hunter2»\nfoo: [` },
  'a kustomization': {
    'kustomization.yaml':
      'resources: [pod.yaml]\nsecretGenerator:\n  - name: db\n    literals: [a=«one-1-one»]\n    envs: [.env]\n    files: [pin]\n',
    'pod.yaml': pod('args: [«one-1-one»]'),
    '.env': '# Local\nUSER=«bob»\n',
    pin: '«1234»\n',
  },
  'a chart': {
    'Chart.yaml': 'apiVersion: v2\nname: db\nversion: 1.0.0\n',
    'values.yaml': 'login: «hunter2» # ours\nexistingSecret: other\n',
    'templates/secret.yaml': `${SECRET}data:\n  {{- if .Values.login }}\n  password: {{ .Values.login | b64enc }}\n  {{- end }}\n`,
  },
}

const fill = (files: Record<string, string>, choose: (value: string) => string): Record<string, string> =>
  Object.fromEntries(
    Object.entries(files).map(([path, text]) => [
      path,
      text
        .replace(/«(.*?)»/gs, (_mark, value: string) => choose(value))
        .replace(/‹(.*?)›/g, (_mark, value: string) => encodeBase64(choose(value))),
    ]),
  )

test.each(Object.entries(CASES))('replaces only the secrets in %s', (_title, marked) => {
  const files = fill(marked, (value) => value)
  const expected = fill(marked, () => 'replaced-by-vitrine')
  expect(redactFiles(files)).toEqual(expected)
  expect(redactFiles(expected)).toEqual(expected)
  const load = (source: Record<string, string>) => readApplication(source).objects.map(({ object }) => object)
  expect(load(files)).toEqual(load(expected))
})

const pack = (name: string, files: Record<string, string>): string =>
  createChartArchive(
    { name },
    Object.entries(files).map(([path, text]) => ({ name: path, text })),
  )

test('replaces the secrets inside a chart’s archive, and in that of its subchart', () => {
  const build = (choose: (value: string) => string) => ({
    'shop.tgz': textToBytes(
      pack('shop', {
        'Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
        'values.yaml': `url: postgres://app:${choose('swordfish')}@db/app\n`,
        'charts/db-1.0.0.tgz': pack('db', fill(CASES['a chart']!, choose)),
      }),
    ),
  })
  const expected = build(() => 'replaced-by-vitrine')
  expect(redactFiles(build((value) => value))).toEqual(expected)
  expect(redactFiles(expected)).toEqual(expected)
  expect(readApplication(expected).objects.map(({ object }) => object.kind)).toContain('Secret')
})

const packChart = (files: Record<string, string> = {}): string =>
  pack('db', { ...fill(CASES['a chart']!, (value) => value), ...files })

test('unpacks an archive once to redact it, besides rendering its chart', () => {
  const files = { 'db.tgz': textToBytes(packChart()) }
  const spend = vi.spyOn(SizeBudget.prototype, 'spend')
  const countBytes = (read: typeof readApplication | typeof redactFiles): number => {
    spend.mockClear()
    read(files)
    return spend.mock.calls.reduce((sum, [bytes]) => sum + bytes, 0)
  }
  const [rendered, redacted] = [countBytes(readApplication), countBytes(redactFiles)]
  spend.mockRestore()
  expect(redacted / rendered).toBe(2)
})

test.each(
  Object.entries({
    'exceeds the unpacking limit': () => packChart({ 'padding.txt': ' '.repeat(17 * 1024 * 1024) }),
    'is cut off': () => packChart().slice(0, -6),
    'nests too deeply': () =>
      Array.from({ length: 17 }).reduce<string>(
        (inner) => pack('db', { 'charts/db.tgz': inner }),
        packChart(),
      ),
  }),
)('replaces a whole archive that %s', (_title, build) => {
  const redacted = redactFiles({ 'db.tgz': textToBytes(build()), 'notes.txt': 'kept' })
  expect(redacted).toEqual({ 'db.tgz': 'replaced-by-vitrine', 'notes.txt': 'kept' })
  expect(redactFiles(redacted)).toEqual(redacted)
  expect(readApplication(redacted).mistakes).toMatchObject([{ file: 'db.tgz' }])
})

test('keeps an archive that can’t be unpacked', () => {
  const files = { 'broken.tgz': new Uint8Array([0x1f, 0x8b, 0xff]) }
  expect(redactFiles(files)).toEqual(files)
})

// Each of these once took a minute, which exceeds the test's timeout.
test.each(['data:\n', '- value: a'])('a file that repeats %j is searched in linear time', (unit) => {
  const files = { 'a.txt': unit.repeat(100_000), 'b.txt': '' }
  expect(redactFiles(files)).toEqual(files)
})

test('replaces the generator inputs of an overlay that is not built, including a binary file', () => {
  const overlay = 'resources: [../../base]\nsecretGenerator:\n  - name: db\n'
  const redacted = redactFiles({
    'base/kustomization.yaml': 'resources: [pod.yaml]\n',
    'base/pod.yaml': pod('args: [a]'),
    'overlays/prod/kustomization.yaml': `${overlay}    literals: [a=b]\n`,
    'overlays/staging/kustomization.yaml': `${overlay}    literals: [x=hunter2]\n    envs: [.env]\n    files: [pin, k=store.p12]\n`,
    'overlays/staging/.env': 'LOGIN=hunter3\n',
    'overlays/staging/pin': 'hunter4\n',
    'overlays/staging/store.p12': new Uint8Array([0x30, 0x82, 0xff]),
  })
  expect(JSON.stringify(redacted)).not.toContain('hunter')
  expect(redacted['overlays/staging/store.p12']).toBe('replaced-by-vitrine')
})

test.each(['.dockerconfigjson', '.dockercfg'])(
  '%s has the same placeholder in the file and in the cluster',
  (key) => {
    const build = (value: string) => ({ 'a.yaml': `${SECRET}data: { ${key}: ${encodeBase64(value)} }\n` })
    const files = build('{"auths":{"hub":{"auth":"YTpi"}}}')
    expect(redactFiles(files)).toEqual(build('{}'))
    expect(readApplication(files).objects[0]?.object.data).toEqual({ [key]: encodeBase64('{}') })
  },
)

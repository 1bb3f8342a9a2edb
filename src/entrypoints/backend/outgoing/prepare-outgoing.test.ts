import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { encodeBase64 } from '../../../linux/encodings/base64.ts'
import { SECRETS_REMAIN } from '../../../session/protocol/calls.ts'
import { START_SCENARIO } from '../../../session/protocol/walkthrough-link.ts'
import { readCompressedLink } from '../../../session/share-links/compressed-link.ts'
import { TestBackend } from '../testing/test-backend.ts'

type Command =
  | string
  | { readonly line: string; readonly files?: Record<string, string>; readonly typed?: true }

async function run(page: TestBackend, commands: readonly Command[]): Promise<TestBackend> {
  for (const command of commands)
    await page.call('kubectl', typeof command === 'string' ? { line: command } : command)
  return page
}

const openLab = async (...commands: Command[]) => run(await TestBackend.open({ scenario: 'lab' }), commands)

/** Returns the text with everything in it that base64 can decode, at any alignment. */
function decodeAll(text: string, depth = 2): string {
  if (depth === 0) return text
  const words = [...new Set(text.match(/[\w+/-]{8,}/g))]
  const decoded = words.flatMap((word) =>
    [0, 1, 2, 3].map((skip) => Buffer.from(word.slice(skip), 'base64').toString()),
  )
  return `${text}\n${decodeAll(decoded.join('\n'), depth - 1)}`
}

const decodeLink = (link: string): string =>
  link.startsWith('~') ? JSON.stringify(readCompressedLink(link)) : Buffer.from(link, 'base64url').toString()

const quote = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`
const secret = (name: string, body: string): string =>
  `apiVersion: v1\nkind: Secret\nmetadata:\n  name: ${name}\n${body}\n`
const pod = (name: string, container: string): string =>
  `apiVersion: v1\nkind: Pod\nmetadata: { name: ${name} }\nspec:\n  containers:\n    - name: web\n      image: nginx\n      ${container}\n`
const apply = (text: string): Command => ({ line: 'kubectl apply -f a.yaml', files: { 'a.yaml': text } })
const create = (name: string): string => `kubectl create secret generic ${name}`
const json = JSON.stringify

/** The ways to bring the password `p` into a cluster. `n` is an unused name. */
const PLANTS: Record<string, (p: string, n: string) => readonly Command[]> = {
  literal: (p, n) => [`${create(n)} --from-literal=a=${quote(p)}`],
  quotedLiteral: (p, n) => [`${create(n)} --from-literal ${quote(`a=${p}`)} --from-literal=user=bob`],
  deleted: (p, n) => [`P=${quote(p)}; ${create(n)} --from-literal=a="$P"; kubectl delete secret ${n}`],
  rejected: (p, n) => [`P=${quote(p)}; ${create(n)} -n missing --from-literal=a="$P"`],
  dryRun: (p, n) => [`${create(n)} --from-literal=a=${quote(p)} --dry-run=client -o yaml`],
  file: (p, n) => [{ line: `${create(n)} --from-file=a=f.txt`, files: { 'f.txt': `${p}\n` } }],
  writtenFile: (p, n) => [`echo -n ${quote(p)} > ${n}.txt`, `${create(n)} --from-file=${n}.txt`],
  envFile: (p, n) => [
    { line: `${create(n)} --from-env-file=.env`, files: { '.env': `# db\nA=${p}\nB=2\n` } },
  ],
  heredoc: (p, n) => [`kubectl apply -f - <<'EOF'\n${secret(n, `stringData:\n  a: ${json(p)}`)}EOF`],
  typedHeredoc: (p, n) =>
    `kubectl apply -f - <<'EOF'\n${secret(n, `data:\n  a: ${encodeBase64(p)}`)}EOF`
      .split('\n')
      .map((line) => ({ line, typed: true })),
  data: (p, n) => [apply(secret(n, `data: { a: ${encodeBase64(`${p}\n`)} }`))],
  block: (p, n) => [apply(secret(n, `stringData:\n  conf: |\n    host = db\n    login = ${p}`))],
  json: (p, n) => [
    apply(json({ apiVersion: 'v1', data: { a: encodeBase64(p) }, kind: 'Secret', metadata: { name: n } })),
  ],
  malformed: (p, n) => [apply(secret(n, `stringData:\n  a: ${json(p)}\n oops: [`))],
  encoded: (p, n) => [`echo -n ${quote(p)} | base64`, apply(secret(n, `data:\n  a: ${encodeBase64(p)}`))],
  substituted: (p, n) => [
    `kubectl apply -f - <<EOF\n${secret(n, `data:\n  a: $(printf %s ${quote(p)} | base64)`)}EOF`,
  ],
  mergePatch: (p, n) => [create(n), `kubectl patch secret ${n} -p ${quote(json({ stringData: { a: p } }))}`],
  jsonPatch: (p, n) => [
    `${create(n)} --from-literal=a=b`,
    `kubectl patch secret ${n} --type=json -p ${quote(json([{ op: 'replace', path: '/data/a', value: encodeBase64(p) }]))}`,
  ],
  registry: (p, n) => [
    `kubectl create secret docker-registry ${n} --docker-username=ann --docker-password ${quote(p)}`,
  ],
  copy: (p, n) => [
    `kubectl create configmap ${n} --from-literal=b=${quote(p)}`,
    `${create(n)} --from-literal=a=${quote(p)}`,
  ],
  runEnv: (p, n) => [`kubectl run ${n} --image=nginx --env=${quote(`DB_PASSWORD=${p}`)}`],
  setEnv: (p, n) => [
    `kubectl create deployment ${n} --image=nginx`,
    `kubectl set env deploy/${n} API_TOKEN=${quote(p)}`,
  ],
  manifestEnv: (p, n) => [apply(pod(n, `env:\n        - name: PGPASSWORD\n          value: ${json(p)}`))],
  url: (p, n) => [apply(pod(n, `args: ["postgres://app:${encodeURIComponent(p)}@db/app"]`))],
  variable: (p) => [`export MYSQL_PWD=${quote(p)}`, 'echo "$MYSQL_PWD"'],
  kustomize: (p, n) => [
    {
      line: `kubectl apply -k ${n}`,
      files: {
        [`${n}/kustomization.yaml`]: `secretGenerator:\n  - name: ${n}\n    literals: [${json(`a=${p}`)}]\n`,
      },
    },
  ],
  helm: (p, n) => [
    {
      line: `helm install ${n} ./chart --set login=${quote(p)}`,
      files: {
        'chart/Chart.yaml': 'apiVersion: v2\nname: chart\nversion: 1.0.0\n',
        'chart/templates/s.yaml': secret('{{ .Release.Name }}', 'data:\n  a: {{ .Values.login | b64enc }}'),
      },
    },
  ],
}

/** Every password contains this, so that a partly replaced one is found too. */
const CORE = 'Zq7xK'
const passwords = fc
  .tuple(
    fc.constantFrom('', 'h', 'p@', 'a b', '密码'),
    fc.constantFrom('2', '!9', '$x', "'s", '"#', '&(', '/+='),
  )
  .map(([prefix, suffix]) => prefix + CORE + suffix)

async function expectNoPassword(page: TestBackend): Promise<void> {
  const link = await page.call('share')
  const recipient = new TestBackend()
  expect((await recipient.call('open', { scenario: 'lab', shared: link })).replay?.history).toBe('same')
  const { draft } = await page.call('recordLesson')
  const trace = await recipient.call('export', 'ndjson', { includeSecrets: true })
  expect(trace).toContain('"type":"command"')
  const outputs = [
    decodeLink(link),
    // The cluster's boot is the same in every session.
    trace.slice(trace.indexOf('"type":"command"')),
    await page.call('export', 'test'),
    decodeLink(await page.call('writeDraft', { draft, as: 'link' })),
  ]
  for (const output of outputs) expect(decodeAll(output).includes(CORE), outputs[0]).toBe(false)
}

describe('a planted password is in no output, even after decoding and replaying it', () => {
  // The plants are dealt out in turn, so that each one runs. Each gets its own password, so that none covers for another.
  const SESSION_COUNT = 4
  const [order = []] = fc.sample(
    fc.shuffledSubarray(Object.keys(PLANTS), { minLength: Object.keys(PLANTS).length }),
    { seed: 129, numRuns: 1 },
  )
  const samples = fc.sample(passwords, { seed: 129, numRuns: order.length })
  const sessions = Array.from({ length: SESSION_COUNT }, (_, session) =>
    order.filter((_name, index) => index % SESSION_COUNT === session),
  )
  test.each(sessions.map((names) => [names.join(', '), names] as const))('%s', async (_title, names) => {
    const commands = names.flatMap((name) => {
      const index = order.indexOf(name)
      return PLANTS[name]?.((samples[index] ?? '').replace(CORE, `${CORE}${index}`), `plant-${index}`) ?? []
    })
    await expectNoPassword(await openLab(...commands))
  })
})

test('every format of an export omits the password, unless the user includes it', async () => {
  const page = await openLab(`${create('s')} --from-literal=password=hunter2`, 'kubectl get secret s -o yaml')
  for (const format of ['history', 'scenario', 'ndjson', 'chrome-trace', 'mermaid'] as const)
    expect(decodeAll(await page.call('export', format)).includes('hunter2'), format).toBe(false)
  expect(await page.call('redactTexts', ['it is hunter2'])).toEqual(['it is replaced-by-vitrine'])
  expect(decodeLink(await page.call('share', { includeSecrets: true }))).toContain('hunter2')
})

test('a short value is replaced where it is a secret, and a name that equals it stays', async () => {
  const page = await openLab(
    'kubectl create deployment web --image=nginx',
    `${create('s')} --from-literal=a=web --from-literal=pin=12`,
  )
  const link = decodeLink(await page.call('share'))
  expect(link).toContain('create deployment web ')
  expect(link).toContain('--from-literal=a=replaced-by-vitrine --from-literal=pin=replaced-by-vitrine-2')
})

test.each([
  ['a value survives', [`A=hun; ${create('s')} --from-literal=a="$A"ter2`], /can’t be removed/],
  ['the replay differs', ['PASSWORD=hunter2', 'test $(printf $PASSWORD | wc -c) = 7'], /replays differently/],
])('no link is made without asking if %s', async (_title, commands, message) => {
  const page = await openLab(...commands)
  await expect(page.call('share')).rejects.toMatchObject({
    code: SECRETS_REMAIN,
    message: expect.stringMatching(message),
  })
})

test('a private key is replaced, unless the simulation has generated it', async () => {
  const page = await openLab(
    'openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=shop -keyout a.key -out a.crt',
    'kubectl create secret tls a --cert=a.crt --key=a.key',
  )
  expect((await page.call('kubectl', { line: 'kubectl get secret a' })).exitCode).toBe(0)
  expect(await page.call('hasSecrets')).toBe(false)
  const key = `-----BEGIN PRIVATE KEY-----\n${CORE.repeat(12)}\n${CORE}AB=\n-----END PRIVATE KEY-----\n`
  await run(page, [{ line: `${create('b')} --from-file=b.key`, files: { 'b.key': key } }])
  expect(decodeLink(await page.call('share'))).not.toContain(CORE)
})

test('a command that names a Pod still works after the password has changed the Pod’s name', async () => {
  const page = await openLab(
    'kubectl create deployment web --image=nginx',
    'kubectl set env deploy/web PASSWORD=hunter2',
    'kubectl rollout status deploy/web; sleep 40',
  )
  const name = (await page.call('kubectl', { line: 'kubectl get pods -o name' })).stdout.trim()
  await run(page, [`kubectl delete ${name}`])
  expect(decodeLink(await page.call('share'))).not.toContain('hunter2')
})

test('the link to a walkthrough’s step omits the password', async () => {
  const page = await TestBackend.open({ scenario: START_SCENARIO, free: true })
  await page.call('openWalkthrough', {
    actions: [{ type: 'run', value: `${create('s')} --from-literal=a=hunter2` }],
  })
  const shared = await page.call('shareWalkthrough')
  expect('session' in shared && decodeLink(shared.session)).toContain('a=replaced-by-vitrine')
})

test('a lesson’s own password stays, while the learner’s is replaced', async () => {
  const page = await TestBackend.open({ scenario: 'configuration' })
  await page.call('goToStep', 2)
  await run(page, [
    `${create('a')} --from-literal=password=rye42`,
    `${create('b')} --from-literal=password=hunter2`,
  ])
  const link = await page.call('share')
  expect(decodeLink(link)).toContain('password=rye42')
  expect(decodeLink(link)).not.toContain('hunter2')
  expect((await new TestBackend().call('open', { scenario: 'lab', shared: link })).replay?.history).toBe(
    'same',
  )
})

test('a teacher can verify a result from which the student’s password was removed', async () => {
  const exercise = {
    'index.json': json({
      title: 'Secret',
      details: { steps: [{ text: 'a.md', verify: 'a.sh' }] },
      backend: { imageid: 'kubernetes-kubeadm-1node' },
    }),
    'a.md': 'Create the Secret `db` with the password `tulip-7`.',
    'a.sh': `kubectl get secret db -o jsonpath='{.data.password}' | base64 -d | grep -x tulip-7`,
  }
  const student = await TestBackend.open({ scenario: 'exercise', exercise })
  while (student.backend.isSettingUp) student.backend.tick(100)
  await student.call('openExercisePage', 1)
  await run(student, [`${create('db')} --from-literal=password=tulip-7 --from-literal=mine=hunter2`])
  expect((await student.call('check', {})).exitCode).toBe(0)
  const record = await student.call('share', { includeSecrets: true })
  const result = await student.call('share')
  const teacher = new TestBackend()
  expect(await teacher.call('shareRecord', { exercise, record })).toBe(result)
  expect(json(await teacher.call('decodeCommandLines', result))).toContain(
    'tulip-7 --from-literal=mine=replaced-by-vitrine',
  )
  expect(
    (await teacher.call('open', { scenario: 'exercise', exercise, shared: result })).replay?.history,
  ).toBe('same')
  expect(teacher.backend.frame()?.practice?.checks[1]?.exitCode).toBe(0)
})

test('a line for “What if…?” loses its password, and nothing else', async () => {
  const page = await openLab()
  expect(await page.call('redactLine', `${create('db')} --from-literal=a=hunter2`)).toBe(
    `${create('db')} --from-literal=a=replaced-by-vitrine`,
  )
  expect(await page.call('redactLine', 'kubectl delete secret db')).toBe('kubectl delete secret db')
})

test('“What if…?” has no link once the actions exceed a link’s limit', async () => {
  const page = await TestBackend.open({ scenario: START_SCENARIO })
  const label = (index: number) => `kubectl label deployment shop a${index}=b`
  await run(
    page,
    Array.from({ length: 10 }, (_, index) => label(index)),
  )
  expect((await page.call('sessionAsLink'))?.actions.filter(({ type }) => type === 'run')).toHaveLength(10)
  await run(page, [label(10)])
  expect(await page.call('sessionAsLink')).toBeNull()
})

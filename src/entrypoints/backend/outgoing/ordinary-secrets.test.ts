// The Secrets of the Kubernetes documentation and of Vitrine's own content must never stand in the way of sharing.

import { expect, test, vi } from 'vitest'
import { LIMITS } from '../../../session/input/limits.ts'
import { TestBackend } from '../testing/test-backend.ts'

async function openLab(lines: readonly string[]): Promise<TestBackend> {
  const page = await TestBackend.open({ scenario: 'lab', nodes: 1, etcd: 1 })
  for (const line of lines) expect(await page.call('kubectl', { line }), line).toMatchObject({ exitCode: 0 })
  return page
}

const apply = (name: string, fields: string): string =>
  `kubectl apply -f - <<'EOF'\napiVersion: v1\nkind: Secret\nmetadata:\n  name: ${name}\n${fields}\nEOF`

/** The commands, and the values that must not be in the link. */
const SESSIONS: Record<string, readonly [lines: readonly string[], hidden: readonly string[]]> = {
  'files with a user and a password': [
    [
      "echo -n 'admin' > ./username.txt",
      String.raw`echo -n 'S!B\*d$zDsb=' > ./password.txt`,
      'kubectl create secret generic db --from-file=username.txt --from-file=password.txt',
      'kubectl create secret generic db2 --from-file=username=./username.txt --from-file=password=password.txt',
      "kubectl get secret db2 -o jsonpath='{.data.password}' | base64 --decode",
    ],
    ['zDsb', 'admin'],
  ],
  'a user in a here-document': [
    ['cat > user <<EOF\nadmin\nEOF', 'kubectl create secret generic db --from-file=user'],
    [],
  ],
  'the built-in types': [
    [
      apply('a', 'type: kubernetes.io/basic-auth\nstringData:\n  username: admin\n  password: t0p-Secret'),
      apply(
        'b',
        'type: kubernetes.io/ssh-auth\ndata:\n  ssh-privatekey: |\n    UG91cmluZzYlRW1vdGljb24lU2N1YmE=',
      ),
      apply('c', 'data:\n  .secret-file: dmFsdWUtMg0KDQo='),
      apply('d', 'stringData:\n  config.yaml: |\n    apiUrl: "https://example.com"\n    password: tulip7'),
      apply('e', 'stringData:\n  auth-extra-groups: system:bootstrappers\n  usage-signing: "true"'),
      'kubectl create secret docker-registry f --docker-email=a@example.com --docker-username=tiger --docker-password=pass1234 --docker-server=example.com:5000',
    ],
    ['t0p-Secret', 'UG91cmlu', 'dmFsdWUt', 'tulip7', 'pass1234'],
  ],
  'a downloaded Secret': [
    [
      'kubectl apply -f https://k8s.io/examples/pods/inject/secret.yaml',
      'kubectl create secret generic mine --from-literal=a=hunter2',
    ],
    ['hunter2'],
  ],
  'a random password': [
    ['kubectl create secret generic db --from-literal=password=$(openssl rand -hex 12)'],
    [],
  ],
}

test.each(Object.entries(SESSIONS))('a session with %s can be shared', async (_title, [lines, hidden]) => {
  const shared = await (await openLab(lines)).call('share')
  for (const value of hidden) expect(Buffer.from(shared, 'base64url').toString()).not.toContain(value)
  expect((await new TestBackend().call('open', { scenario: 'lab', shared })).replay?.history).toBe('same')
})

test('a session with too many commands for a link is refused without a replay', async () => {
  const page = await openLab(['kubectl create secret generic db --from-literal=a=hunter2'])
  const { session } = page.backend
  const commands = Array.from({ length: LIMITS.linkCommands + 1 }, () => session.actions[0]!)
  vi.spyOn(session, 'actions', 'get').mockReturnValue(commands)
  const goTo = vi.spyOn(Object.getPrototypeOf(session), 'goTo')
  await expect(page.call('share')).rejects.toMatchObject({ code: 'LongLink' })
  expect(goTo).not.toHaveBeenCalled()
  goTo.mockRestore()
})

test('a caption that shortens a token keeps no part of it', async () => {
  const token = 'abcdefghij0123456789abcdefghij0123456789'
  const page = await openLab([`kubectl create configmap c --from-literal=token=${token}`])
  expect(await page.call('redactTexts', [`is now \`${token.slice(0, 35)}…\``])).toEqual([
    'is now `replaced-by-vitrine…`',
  ])
})

test('the list of what leaves has every command and file, and marks the placeholders', async () => {
  const page = await openLab(['echo unrecognized'])
  await page.call('kubectl', { line: 'cat a.toml', files: { 'a.toml': 'password = "hunter2"' } })
  expect((await page.call('listOutgoing', {})).entries).toEqual([
    { name: null, parts: ['echo unrecognized'] },
    { name: null, parts: ['cat a.toml'] },
    { name: 'a.toml', parts: ['password = "', 'replaced-by-vitrine', '"'] },
  ])
  expect(JSON.stringify(await page.call('listOutgoing', { includeSecrets: true }))).toContain('hunter2')
})

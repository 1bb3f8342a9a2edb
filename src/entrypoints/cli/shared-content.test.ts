// The rules for secrets must not change Vitrine's own content. Each example and exercise is run beside a password of
// the user's, which forces the redaction, and is then shared and replayed.

import { describe, expect, test } from 'vitest'
import shop from '../../features/lab/ui/user-files/shop.yaml?raw'
import tickets from '../../features/lab/ui/user-files/tickets.yaml?raw'
import { readExercise } from '../../features/practice/model/format/read-exercise.ts'
import { readApplication, redactFiles } from '../../session/loader/load-application.ts'
import { seconds } from '../../simulator/micros.ts'
import { sampleRows, sampleRowsWithChanged } from '../../simulator/testing/sample.ts'
import { EXAMPLES } from '../../tools/downloads/index.ts'
import { TestBackend } from '../backend/testing/test-backend.ts'
import { findExercises, readFolder } from './exercise-folders.ts'

const PLANT = ': DB_PASSWORD=hunter2'
const APPLICATIONS = { 'shop.yaml': shop, 'tickets.yaml': tickets }
const FILES: Record<string, string> = { ...APPLICATIONS, ...EXAMPLES }

const wait = (page: TestBackend, count: number) =>
  page.call('seek', { at: page.backend.session.cursor + seconds(count) })

function describeOutcome({ backend: { session } }: TestBackend) {
  const { terminal, pods } = session.branch.diagram.at(session.length)
  return {
    exitCodes: terminal.values().map(({ exitCode }) => exitCode),
    pods: pods
      .values()
      .map(({ namespace, status, ready }) => `${namespace} ${status} ${ready}`)
      .toSorted(),
  }
}

async function expectSameReplay(page: TestBackend): Promise<void> {
  await page.call('kubectl', { line: PLANT })
  await wait(page, 20)
  const recipient = await TestBackend.open({ scenario: 'lab', shared: await page.call('share') })
  expect(describeOutcome(recipient)).toEqual(describeOutcome(page))
}

test('only the examples with a password or a Secret are changed, and they load the same objects', () => {
  const changed = Object.entries(FILES).filter(([path, text]) => redactFiles({ [path]: text })[path] !== text)
  expect(changed.map(([path]) => path)).toEqual([
    'shop.yaml',
    'tickets.yaml',
    'application/mysql/mysql-deployment.yaml',
    'configmap/game.properties',
    'pods/inject/secret.yaml',
  ])
  for (const [path, text] of changed) {
    const [original, redacted] = [{ [path]: text }, redactFiles({ [path]: text })].map((files) =>
      readApplication(files).objects.map(({ object }) => object),
    )
    expect(redacted, path).toEqual(original)
  }
})

test.each(sampleRows(Object.entries(APPLICATIONS), 2))('%s is shared and replayed', async (path, text) => {
  const page = new TestBackend()
  expect((await page.call('openApplication', { files: { [path]: text } })).mistakes).toEqual([])
  await expectSameReplay(page)
})

describe('the documentation’s examples are shared and replayed', () => {
  const GROUP_COUNT = 16
  const paths = Object.keys(EXAMPLES).filter((path) => !path.endsWith('.properties'))
  const groups = Array.from({ length: GROUP_COUNT }, (_, group) =>
    paths.filter((_path, index) => index % GROUP_COUNT === group),
  )
  test.each(sampleRows(groups, 8).map((group) => [group.join(', '), group] as const))(
    '%s',
    async (_title, group) => {
      const page = await TestBackend.open({ scenario: 'lab', nodes: 1, etcd: 1 })
      for (const path of group)
        await page.call('kubectl', { line: 'kubectl apply -f a.yaml', files: { 'a.yaml': EXAMPLES[path]! } })
      await expectSameReplay(page)
    },
  )
})

const exercises = sampleRowsWithChanged(findExercises('public/practice'), 30, ({ directory }) => directory)

test.each(exercises)('a solution of $name is shared and graded the same', async ({ directory }) => {
  const folder = readFolder(directory)
  const exercise = Object.fromEntries(folder)
  const student = await TestBackend.open({ scenario: 'exercise', exercise })
  const finishSetup = (): void => {
    while (student.backend.isSettingUp) student.backend.tick(100)
  }
  finishSetup()
  await student.call('kubectl', { line: PLANT, typed: true })
  for (const [index, { solution }] of readExercise(folder).steps.entries()) {
    await student.call('openExercisePage', index + 1)
    finishSetup()
    for (const line of solution?.trimEnd().split('\n') ?? []) {
      const [, count] = /^#wait (\d+)/.exec(line) ?? []
      if (count === undefined) await student.call('kubectl', { line, typed: true })
      await wait(student, Number(count ?? 2))
    }
    await student.call('check', {})
  }
  const shared = await student.call('share')
  expect(JSON.stringify(await student.call('decodeCommandLines', shared))).not.toContain('hunter2')
  const teacher = await TestBackend.open({ scenario: 'exercise', exercise, shared })
  const listChecks = ({ backend }: TestBackend) =>
    backend.frame()?.practice?.checkHistory.map(({ exitCode }) => exitCode)
  const checks = listChecks(student)
  expect(checks?.length).toBeGreaterThan(0)
  expect(listChecks(teacher)).toEqual(checks)
})

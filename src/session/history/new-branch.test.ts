// A user goes back and performs an action. The cursor stays at that moment, and the actions that had followed it belong to the
// old branch.
import { expect, test } from 'vitest'
import { Lesson } from '../../features/lessons/model/lesson.ts'
import { seek } from '../playback/seek.ts'
import { openPage } from '../testing/page.ts'

test('who goes back to just before a command and does something else does not do the first as well', async () => {
  const page = await openPage('lab')
  const { session } = page
  const before = session.cursor
  session.kubectl('create configmap first', {})
  page.wait(2)
  seek(session, { at: before })
  session.kubectl('create configmap second', {})
  page.wait(2)
  const found = page.type('get configmaps -o name')
  expect(found).toContain('second')
  expect(found).not.toContain('first')
})

test('something to try begins where the words of its step stood, not with the lesson’s next command', async () => {
  const { session } = await openPage('etcd-speed')
  const lesson = new Lesson(session)
  for (let press = 0; press < 40 && lesson.view()?.phase !== 'end'; press++) lesson.next()
  lesson.take('fifty-sooner')
  session.goTo(session.cursor + 2_000_000)
  const { stage } = session.branch
  expect(stage.at(session.length).workloads.get('deployments/default/shop')).toBeUndefined()
})

// Tests that the narrator names the version that the picture shows, also after a rollback.
import { expect, test } from 'vitest'
import type { NarrationLine } from '../../protocol/views.ts'
import { Lab } from './testing/lab.ts'

const lab = new Lab()

/** All sentences of the newest card, including the future ones. */
const linesOf = (): readonly NarrationLine[] => {
  const card = lab.cards().at(-1)
  return [...(card?.lines ?? []), ...(card?.next ?? [])]
}
const bothOf = ({ text }: NarrationLine): string => `${text.en} ${text['zh-CN']}`

const BAD = 'set image deployment/web nginx=nginx:9.99'

test('a rollback names the image that comes back, and the one that goes', () => {
  lab.try(BAD, 20, 'rollout undo deployment/web', 40)
  const told = linesOf().map(bothOf)
  expect(told).toContainEqual(expect.stringMatching(/all 3 Pods of web run nginx:1\.27.*都运行 nginx:1\.27/))
  expect(told).toContainEqual(expect.stringMatching(/deletes web-\S+, which has nginx:9\.99/))
  expect(told.join()).not.toMatch(/\b(old|new) (version|Pods?)|新版本|旧版本|新 Pod|旧 Pod/)
})

test('where the image stays the same, the template is spoken of', () => {
  lab.try('rollout restart deployment/web', 60)
  expect(linesOf().map(bothOf)).toContainEqual(
    expect.stringMatching(/all 3 Pods of web follow its present template/),
  )
})

test('no moment of a rollout that cannot succeed has a name that sounds like success', () => {
  lab.try(BAD)
  const names = linesOf().flatMap(({ short }) => short?.en ?? [])
  expect(names).toContain('ErrImagePull')
  expect(names.join()).not.toMatch(/new|updated|rolled out/)
})

test('a moment of a rollout is named by how many Pods of the new template are ready', () => {
  lab.try('set image deployment/web nginx=nginx:1.28', 4)
  const names = linesOf().flatMap(({ short }) => short?.en ?? [])
  expect(names).toContainEqual(expect.stringMatching(/^([12] of 3 up to date|rolled out)$/))
})

test('a Deployment that is scaled to none in the middle of a rollout has no Pods left, and has not rolled out', () => {
  lab.try(BAD, 5, 'scale deployment/web --replicas=0', 40)
  const told = linesOf().map(bothOf).join()
  expect(told).toMatch(/web has no ready Pods left/)
  expect(told).not.toMatch(/rollout|all 0/i)
})

test('a new Deployment does not go on with the rollout of a deleted one of its name', () => {
  lab.try(BAD, 5, 'delete deployment web', 10, 'apply -f web.yaml', 40)
  const told = linesOf().map(bothOf).join()
  expect(told).toMatch(/All 3 Pods of web are ready/)
  expect(told).not.toMatch(/rollout|have the present template/i)
})

test('one Pod is not spoken of as all', () => {
  lab.try(BAD, 5, 'scale deployment/web --replicas=0', 10, 'scale deployment/web --replicas=1', 5)
  const told = lab
    .cards()
    .flatMap(({ lines, next }) => [...lines, ...next])
    .map(bothOf)
    .join()
  expect(told).toMatch(/The Pod of web has nginx:9\.99 now, and isn’t ready/)
  expect(told).not.toMatch(/All 1 Pods|1 个 Pod 都/)
})

test('no Pods are left only when the last one has gone', () => {
  lab.try('apply -f db.yaml', 40, 'scale statefulset/db --replicas=0')
  const line = linesOf().find(({ text }) => text.en === 'db has no ready Pods left.')
  expect(line?.short?.en).toBe('0 of 0 ready')
})

test('a power cut in the middle of an update says what becomes of the update, and otherwise does not', () => {
  const cut = { fault: 'host-down', target: 'node-1' }
  const said = (): boolean =>
    lab
      .cards()
      .at(-1)
      ?.lines.some(({ key }) => key.startsWith('update-beside/')) === true
  lab.try('set image deployment/web nginx=nginx:1.29', cut)
  expect(said()).toBe(true)
  lab.try(cut)
  expect(said()).toBe(false)
})

// Tests that a card tells in the past what was true once, and that its result is no state that has ended.
import { expect, test } from 'vitest'
import type { NarrationCard } from '../../protocol/views.ts'
import type { Step } from './testing/lab.ts'
import { Lab, saying } from './testing/lab.ts'

const lab = new Lab()
const visitors: Step = ({ session }) =>
  session.act({ do: 'send-requests', service: 'default/web', from: 'node-3', perSecond: 10 })
/** The cards without the future. */
const soFar = () => lab.cards(() => true)
const said = (card: NarrationCard | undefined) => card?.lines.map(({ text }) => text.en)

test('a Service whose Pods were scaled away has Pods again', () => {
  lab.try(visitors, 2, 'scale deployment web --replicas=0', 10)
  const [, before] = soFar()
  expect(said(before)).toContain('The Service web has no ready Pod, so its requests are refused from now on.')
  expect(said(before)).toContain('The Service web stays, but it has no Pods left to answer requests.')
  lab.do('scale deployment web --replicas=2')
  lab.wait(20)
  const [, after, again] = soFar()
  expect(said(after)).toContain('All requests to web were refused: the Service had no ready Pod.')
  expect(said(after)).toContain('The Service web stayed, but for a while it had no Pods to answer requests.')
  expect(after?.lines.map(saying)).toContain(
    'After “You scaled Deployment web to 2”: Every request to web gets an answer again.',
  )
  expect(after?.outcome?.en).toBe('requests were lost')
  expect(said(again)).toContain('The Service web now has 2 Pods on its list.')
})

test('a new Service gets the news of all Pods that it waited for', () => {
  lab.try('create deployment shop --image=nginx:1.27 --replicas=3', 'expose deployment shop --port=80', 20)
  expect(soFar().at(-1)?.outcome?.en).toBe('leads to 3 Pods')
})

test('a stuck rollout that was taken back is told in the past', () => {
  lab.try('set image deployment/web nginx=nginx:9.99', 620, 'rollout undo deployment web', 30)
  expect(lab.cards().map(({ outcome }) => outcome?.en)).toEqual(['rollout was stuck', 'rolled out'])
})

// Tests that the card of a repair doesn't get the blame for the damage that it ends.
import { expect, test } from 'vitest'
import { causesOf } from '../../projections/lookup.ts'
import { Lab } from './testing/lab.ts'

const lab = new Lab()
const { node } = lab.pod()

test('containers that a power cut ended are found when the kubelet is back, and the causes lead to the cut', () => {
  lab.try({ fault: 'host-down', target: node }, 20, { heal: 'fault-1' }, 10)
  const [cut, restored] = lab.cards()
  const found = restored?.lines.find(({ text }) => /power cut/.test(text.en))
  expect(found?.text).toEqual({
    en: expect.stringMatching(/The power cut of node-\d ended the container.*The kubelet .* starts it again/),
    'zh-CN': expect.stringMatching(/断电.*重新启动/),
  })
  expect(restored?.lines.filter(({ tone }) => tone === 'trouble')).toEqual([])
  const { recording } = lab.session.branch
  const event = recording.find(found?.seq ?? 0)
  if (event === undefined) throw new Error('no event')
  expect([event, ...causesOf(recording, event)].map(({ seq }) => seq)).toContain(cut?.id)
})

/** Each with the seconds that it lasts. */
const ENDED: readonly (readonly [string, string, number])[] = [
  ['host-down', node, 60],
  ['host-down', node, 400],
  ['partition', node, 60],
  ['process-down', `${node}/kubelet`, 60],
  ['process-down', `${node}/containerd`, 60],
  ['process-frozen', `${node}/kubelet`, 60],
  ['host-down', 'control-plane-1', 30],
  ['process-down', 'kube-controller-manager-1', 30],
]

test.each(ENDED)('%s of %s for %i s: its end is no trouble', (fault, target, seconds) => {
  lab.try({ fault, target }, seconds, { heal: 'fault-1' }, 60)
  const restored = lab.cards().at(-1)
  expect(restored?.lines.flatMap(({ tone, text }) => (tone === 'trouble' ? [text.en] : []))).toEqual([])
})

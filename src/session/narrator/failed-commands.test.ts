// The card of a failed command: its heading, and the parts of the command that worked.
import { expect, test } from 'vitest'
import { Lab } from './testing/lab.ts'

const lab = new Lab()
const newest = () => lab.cards().at(-1)

test('a command that worked in part is not called refused', () => {
  const { name } = lab.pod()
  lab.try(`delete pod ${name} elephant --wait=false`)
  expect(newest()?.act.en).toBe(`Only a part of “kubectl delete pod ${name} elephant --wait=false” worked`)
  expect(newest()?.lines.findLast(({ tone }) => tone === 'trouble')?.text.en).toMatch(
    new RegExp(`^This worked: \`pod "${name}" deleted.*\`\\. The rest didn’t: There’s no Pod “elephant”`),
  )
})

test('a slip that worked in part says so, too', () => {
  lab.try('create deployment shop --image=nginx:1.29', 3, 'kubectl expose deployment shop 80 --port=80')
  expect(newest()?.act['zh-CN']).toBe('“kubectl expose deployment shop 80 --port=80”只成功了一部分')
  expect(newest()?.lines.flatMap(({ remedy }) => remedy?.line ?? [])).toEqual(['kubectl get service shop'])
})

test('without kube-apiserver, a question has a card, too', () => {
  lab.try({ fault: 'process-down', target: 'kube-apiserver-1' }, 'get pods')
  expect(newest()?.act.en).toBe('“kubectl get pods” got no answer')
  expect(newest()?.lines.map(({ text }) => text.en)).toEqual([
    'No answer: kube-apiserver isn’t running, and without it you can’t see or change anything.',
  ])
})

test('what is refused for another reason is refused', () => {
  lab.try('delete deployment elephant', 'get pod elephant')
  expect(lab.cards().map(({ act }) => act.en)).toEqual(['“kubectl delete deployment elephant” was refused'])
})

test('a drain that was refused is offered with the flags that it lacks', () => {
  lab.try('apply -f agent.yaml', 10, 'drain node-2')
  const card = lab.cards().findLast(({ refused }) => refused)
  expect(card?.lines.map(({ remedy }) => remedy?.line)).toContain('drain node-2 --ignore-daemonsets')
})

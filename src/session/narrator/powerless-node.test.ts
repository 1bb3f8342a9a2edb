// Tests the story of a node without power: the announced events happen at the announced times.
import { describe, expect, test } from 'vitest'
import type { NarrationCard } from '../../protocol/views.ts'
import { Lab, textOf } from './testing/lab.ts'

const lab = new Lab()
const fault = (name: string, target: string) => ({ fault: name, target })

describe('a node without power', () => {
  const SECOND = 1_000_000
  const find = (lines: NarrationCard['lines'], pattern: RegExp) =>
    lines.find(({ text }) => pattern.test(text.en))

  test('is foretold: Unknown, the eviction, the replacement and where it runs, with their times', () => {
    const { name, node } = lab.pod()
    lab.try(fault('host-down', node))
    const [card] = lab.cards()
    const foretold = [
      /marks it Unknown/,
      new RegExp(`${node} has been marked as lost for 5 min.*evicts its Pod ${name}`),
      /creates a new Pod as a replacement; the scheduler chooses node-\d/,
      /All 3 Pods of web are ready/,
    ].map((pattern) => find(card?.next ?? [], pattern))
    for (const line of foretold) expect(line, textOf(card!)).toBeDefined()
    const [unknown, evicted] = foretold
    expect((unknown!.at - card!.at) / SECOND).toBeGreaterThan(40)
    expect((unknown!.at - card!.at) / SECOND).toBeLessThan(65)
    expect((evicted!.at - unknown!.at) / SECOND).toBeCloseTo(305, 0)

    // The event then happens as announced, and the new Pod has a name.
    const { session } = lab
    const { seen, id } = session.branch
    const branches = session.branches.size
    expect([seen, id]).toEqual([session.cursor, session.branch.id])
    session.goTo(foretold.at(-1)!.at)
    const [later] = lab.cards()
    for (const line of foretold) {
      const { key, at } = line!
      // Only the sentence about the new Pod changes: the Pod has a name now.
      const isNamed = line === foretold[2]
      expect(later?.lines).toContainEqual(isNamed ? expect.objectContaining({ key, at }) : line)
    }
    const stage = session.branch.stage.at(session.length)
    const made = find(later?.lines ?? [], /as a replacement/)?.text.en ?? ''
    const [, pod, where] = /the Pod (\S+) .* chooses (\S+)\./.exec(made) ?? []
    expect(foretold[2]!.text.en).toContain(`chooses ${where}.`)
    expect(stage.pods.values().find((one) => one.name === pod)).toMatchObject({ node: where, ready: true })
    expect(session.branches.size).toBe(branches)
  })

  test('that gets it back in time keeps its Pods', () => {
    lab.try(fault('host-down', 'node-1'), 70, { heal: 'fault-1' }, 10)
    const [cut, healed] = lab.cards()
    expect(cut?.next).toEqual([])
    expect(cut?.heal).toBeNull()
    expect(find(healed?.lines ?? [], /node-1 reports again and is Ready/)).toBeDefined()
    expect(textOf(cut!)).not.toContain('evicts')
  })
})

// Tests that the diagnosis blames a node's container runtime for as long as it is stopped or frozen.
import { beforeAll, expect, test } from 'vitest'
import { Lab } from '../../testing/lab.ts'
import { diagnoseAtCursor } from './index.ts'
import { expectConflicts } from './testing/conflicts.ts'
import { collectRootCauses } from './testing/roots.ts'

const RUNTIME = 'node-1/containerd'

let lab: Lab
beforeAll(() => {
  lab = new Lab()
})

const listCauses = (): readonly string[] =>
  collectRootCauses(expectConflicts(diagnoseAtCursor(lab.session))).map(({ subject }) => subject)

test.each(['process-frozen', 'process-down'])(
  '%s of the runtime is the only cause until it is healed',
  (fault) => {
    lab.runFromStart({ fault, target: RUNTIME }, 5)
    const { branch, length } = lab.session
    const { pods, faults } = branch.diagram.at(length)
    const pod = pods.values().find(({ node }) => node === 'node-1')
    lab.session.fault({ fault: 'container-crash', target: `default/${pod?.name}` })
    // While the node is still Ready, once it is NotReady, and once the PLEG is unhealthy.
    for (const seconds of [20, 120, 130]) {
      lab.wait(seconds)
      expect(listCauses()).toEqual([RUNTIME])
    }
    for (const { id } of faults.values()) lab.do({ heal: id })
    lab.wait(30)
    expect(listCauses()).toEqual([])
  },
)

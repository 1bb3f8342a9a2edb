// Checks that the request strip (the chart below a lesson's diagram) and the test kit count the same
// requests.

import { expect, test } from 'vitest'
import { RequestCounter } from '../../../session/readers/exports/request-counter.ts'
import { Lab } from '../../../session/testing/lab.ts'
import { buildRequestBars } from './request-bars.ts'

const SERVICE = 'default/web'

test('the strip and the test kit agree after a node failure and a scale to zero', () => {
  const lab = new Lab()
  const { session } = lab
  const stream = Number(session.perform({ do: 'send-requests', service: SERVICE, perSecond: 3 }))
  const { branch } = session
  const node = branch.diagram
    .at(branch.recording.length)
    .pods.values()
    .find(({ name }) => name.startsWith('web-'))!.node!
  for (const step of [5, { fault: 'host-down', target: node }, 70, 'scale deployment web --replicas=0', 70])
    lab.do(step)
  session.perform({ do: 'stop-requests', service: SERVICE })
  lab.wait(30)
  const counter = new RequestCounter(branch, stream, { service: SERVICE, perSecond: 3 })
  counter.stoppedAt = branch.commands.at(-1)!.at
  for (let index = 0; index < branch.recording.length; index++) counter.read(branch.recording.event(index)!)
  const { history } = branch.projections.serviceRequests.at(branch.recording.length).services[SERVICE]!
  const bars = buildRequestBars([history], 0, 4)
  const totalOf = (outcome: 'ok' | 'lost'): number => bars.reduce((sum, bar) => sum + bar[outcome], 0)
  expect(counter.counts).toMatchObject({ served: totalOf('ok'), failed: totalOf('lost') })
  expect(Math.min(totalOf('ok'), totalOf('lost'))).toBeGreaterThan(10)
})

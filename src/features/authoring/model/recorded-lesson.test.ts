// Tests for lessons recorded from Lab sessions.

import { expect, test } from 'vitest'
import { TestBackend } from '../../../entrypoints/backend/testing/test-backend.ts'
import type { DraftOperation, LessonDraft } from '../../../session/protocol/lesson-draft.ts'
import { sampleRows } from '../../../simulator/testing/sample.ts'
import { LabUser, runRandomSession, summarizeWorkloads } from './testing/lab-user.ts'

const operationsOf = ({ steps }: LessonDraft): readonly (readonly DraftOperation[] | undefined)[] =>
  steps.map((step) => step.do)

async function openByLink(sourcePage: TestBackend, draft: LessonDraft): Promise<TestBackend> {
  return TestBackend.open({
    scenario: 'file',
    shared: await sourcePage.call('writeDraft', { draft, as: 'link' }),
  })
}

async function waitForStepReports(page: TestBackend, { steps }: LessonDraft) {
  for (;;) {
    const reports = (await page.call('stepReports')) ?? []
    if (reports.length === steps.length) return reports
  }
}

test('records each command, fault toggle and skip as a step, omitting think time unless it counts toward a timer', async () => {
  const user = await LabUser.open()
  user.think(25)
  await user.type('create deployment web --image=nginx:1.29 --replicas=3')
  user.think(40)
  await user.type(`kubectl delete pod ${(await user.pods('web'))[1]}`)
  user.think(30)
  await user.page.call('fault', { fault: 'host-down', target: 'node-2' })
  user.think(5)
  await user.skip(55)
  user.think(10)
  await user.skip(300)
  const { id = '' } = (await user.page.call('state')).faults[0] ?? {}
  await user.page.call('heal', id)
  user.think(30)
  const { draft, leftOut, different } = await user.page.call('recordLesson')
  expect({ leftOut, different }).toEqual({ leftOut: [], different: [] })
  expect(operationsOf(draft)).toEqual([
    [{ shell: 'kubectl create deployment web --image=nginx:1.29 --replicas=3' }],
    [{ shell: 'kubectl delete pod $pod(web-, 2)' }],
    [{ fault: { fault: 'host-down', target: 'node-2' }, as: 'host-down-node-2' }, { wait: '1s' }],
    [{ wait: '59s' }],
    [{ wait: '5m10s' }],
    [{ heal: 'host-down-node-2' }],
  ])

  const file = await user.page.call('writeDraft', { draft, as: 'file' })
  expect(await user.page.call('readDraft', file)).toEqual(draft)
  const truncatedDraft = { ...draft, steps: draft.steps.slice(1, 2) }
  const [report] = await waitForStepReports(await openByLink(user.page, truncatedDraft), truncatedDraft)
  expect(report?.error?.en).toContain('$pod(web-, 2)')
})

test('converts input to editors and interactive programs into files and non-interactive commands', async () => {
  const user = await LabUser.open({ nodes: 2, etcd: 1 })
  const typeAll = async (...lines: readonly string[]): Promise<void> => {
    for (const line of lines) {
      await user.type(line)
      user.think(3)
    }
  }
  await typeAll('kubectl create deployment web --image=nginx:1.29 --dry-run=client -o yaml > web.yaml')
  await user.edit('vi web.yaml', (text) => text.replace('replicas: 1', 'replicas: 2'))
  await typeAll('kubectl apply -f web.yaml', 'kubectl rollout status deployment/web')
  await user.edit('kubectl edit deployment web', (text) => text.replace('replicas: 2', 'replicas: 3'))
  user.think(5)
  await typeAll(
    "cat <<'EOF' | kubectl apply -f -",
    '{apiVersion: v1, kind: ConfigMap, metadata: {name: note}}',
    'EOF',
  )
  const [pod] = await user.pods('web')
  await typeAll(`kubectl exec -it ${pod} -- sh`, 'cd /etc', 'ls nginx', 'exit')
  await typeAll('ssh node-1', 'systemctl is-active kubelet', 'exit')
  await typeAll('kubectl run -it --rm box --image=busybox --restart=Never -- sh', 'echo inside', 'exit')
  await typeAll('ssh node-2', 'vi /tmp/note', 'q!', 'exit')
  user.session.kubectl('kubectl get pods -w', {}, true)
  user.think(7)
  await typeAll('\u0003', '\u0003')
  const { draft, leftOut, different } = await user.page.call('recordLesson')
  expect(operationsOf(draft).slice(1)).toEqual([
    [{ shell: 'kubectl apply -f web.yaml', files: { 'web.yaml': expect.stringContaining('replicas: 2') } }],
    [{ shell: 'kubectl rollout status deployment/web' }],
    [{ shell: `kubectl patch deployments web -p '{"spec":{"replicas":3}}'` }],
    [{ shell: expect.stringMatching(/^cat <<'EOF' \| kubectl apply -f -\n.*note.*\nEOF$/) }],
    [{ shell: "kubectl exec $pod(web-) -- sh -c 'cd /etc; ls nginx'" }],
    [{ shell: "ssh node-1 'systemctl is-active kubelet'" }],
    [{ shell: "kubectl run -i --rm box --image=busybox --restart=Never -- sh <<'END'\necho inside\nEND" }],
    [{ shell: 'kubectl get pods -w', background: true }, { wait: '7s' }, { interrupt: true }],
  ])
  expect({ leftOut: leftOut.map(({ what }) => what), different }).toEqual({
    leftOut: ['ssh node-2'],
    different: [],
  })
  const reports = await waitForStepReports(await openByLink(user.page, draft), draft)
  expect(reports.map(({ commands, error }) => error ?? commands[0]?.exitCode)).toEqual([
    0, 0, 0, 0, 0, 0, 0, 0, 130,
  ])
  expect(reports[6]?.commands[0]?.excerpt).toBe('active')
})

test('records actions taken during an open lesson as additional steps', async () => {
  const file =
    'name: own\ntitle: Own\nsteps: [{ do: [{ shell: run a --image=nginx:1.29 }] }, { do: [{ shell: get pods }] }]'
  const page = await TestBackend.open({ scenario: 'file', file })
  await page.call('goToStep', 3)
  await page.call('goToStep', 2)
  await page.call('kubectl', { line: 'kubectl delete pod a' })
  expect((await page.call('recordSteps')).steps).toEqual([{ do: [{ shell: 'kubectl delete pod a' }] }])
})

const SEEDS = Array.from({ length: 50 }, (_, index) => index + 1)

test.each(sampleRows(SEEDS, 25))(
  'the lesson recorded from random session %i runs forward and backward, and reaches the same final state',
  async (seed) => {
    const { user } = await runRandomSession(seed)
    const { draft } = await user.page.call('recordLesson')
    const page = await openByLink(user.page, draft)
    const { session } = page.backend
    const stepTimes = [session.cursor]
    for (let view = await page.continueLesson(); view.phase !== 'end'; view = await page.continueLesson()) {
      expect(view.error, JSON.stringify(draft.steps[view.step - 2])).toBeNull()
      stepTimes.push(session.cursor)
    }
    expect(stepTimes).toHaveLength(draft.steps.length + 1)
    expect(summarizeWorkloads(session), JSON.stringify(draft.steps)).toEqual(summarizeWorkloads(user.session))
    for (const stepTime of stepTimes.toReversed()) {
      await page.call('back')
      expect(session.cursor).toBe(stepTime)
    }
    expect(page.lesson.step).toBe(1)
  },
)

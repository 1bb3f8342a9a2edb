// Tests injecting and healing faults with the mouse. The page must show a real cluster's errors, and any
// difference between the API's status and the actual state.

import type { ClusterState } from '../src/session/protocol/page-api.ts'
import type { VitrinePage } from './vitrine-page.ts'
import { expect, test, toLiteralRegExp } from './vitrine-page.ts'

/** The context menu labels for injecting and healing each fault. */
const menuLabels = {
  'host-down': {
    action: { en: 'Cut the power', 'zh-CN': '切断电源' },
    heal: {
      en: (target: string) => `Turn ${target} back on`,
      'zh-CN': (target: string) => `恢复 ${target} 的供电`,
    },
  },
  'process-down': {
    action: { en: 'Stop', 'zh-CN': '停止' },
    heal: {
      en: (target: string) => `Start ${target} again`,
      'zh-CN': (target: string) => `重新启动 ${target}`,
    },
  },
} as const

interface FaultCase {
  readonly target: string
  readonly fault: keyof typeof menuLabels
  readonly isUp: (state: ClusterState) => boolean | undefined
}

const faultCases: readonly FaultCase[] = [
  {
    target: 'node-2',
    fault: 'host-down',
    isUp: ({ hosts }) => hosts.find(({ name }) => name === 'node-2')?.up,
  },
  {
    target: 'etcd-3',
    fault: 'process-down',
    isUp: ({ etcd }) => etcd.find(({ id }) => id === 'etcd-3')?.up,
  },
  {
    target: 'kube-scheduler-1',
    fault: 'process-down',
    isUp: ({ processes }) => processes.find(({ id }) => id === 'kube-scheduler-1')?.up,
  },
]

test('faults can be injected and healed with the mouse', async ({ page, open }) => {
  let vitrine = await open()

  await test.step('the Faults tab lists an active fault and heals it', async () => {
    const { texts } = vitrine
    await vitrine.chooseContextMenuItem('kube-scheduler-1', menuLabels['process-down'].action.en)
    await vitrine.openTab(texts.app.tabs.faults)
    const activeFaults = page.getByRole('region', { name: texts.faults.active })
    await expect(activeFaults).toContainText('kube-scheduler-1')
    await activeFaults
      .getByRole('button', { name: texts.faults.restoreNamed('Stop (no restart)', 'kube-scheduler-1') })
      .click()
    await expect(activeFaults).toContainText(texts.faults.none)
  })

  await test.step('an invalid parameter shows an error and injects no fault', async () => {
    const { texts } = vitrine
    await vitrine.openTab(texts.app.tabs.faults)
    const form = page.getByRole('region', { name: texts.faults.catalog })
    await form.getByRole('combobox', { name: texts.faults.fault }).selectOption({ label: 'Slow the network' })
    await form.getByLabel(texts.faults.target, { exact: true }).fill('node-2,node-7')
    await form.getByRole('button', { name: texts.faults.inject }).click()
    await expect(form.getByRole('alert')).toContainText('no host "node-7"; there are etcd-1')
    expect((await vitrine.state()).faults).toEqual([])
  })

  await test.step('the context menu injects and heals faults for each kind of target, in both languages', async () => {
    for (const { target, fault, isUp } of faultCases) {
      const nameBefore = await vitrine.diagramItem(target).getAttribute('aria-label')
      await vitrine.chooseContextMenuItem(target, menuLabels[fault].action[vitrine.language])
      await expect.poll(async () => isUp(await vitrine.state()), target).toBe(false)
      await expect(vitrine.diagramItem(target)).not.toHaveAccessibleName(nameBefore ?? '')
      expect((await vitrine.state()).faults).toMatchObject([{ fault }])

      vitrine = await vitrine.switchLanguage()
      await vitrine.chooseContextMenuItem(target, menuLabels[fault].heal[vitrine.language](target))
      await expect.poll(async () => isUp(await vitrine.state()), target).toBe(true)
      expect((await vitrine.state()).faults).toEqual([])
    }
  })
})

test('the terminal shows kubectl’s real error when two of three etcd members are down', {
  tag: '@quick-lost-quorum',
}, async ({ open }) => {
  const vitrine = await open()
  for (const member of ['etcd-2', 'etcd-3'])
    await vitrine.chooseContextMenuItem(member, menuLabels['process-down'].action.en)
  // Wait for the remaining member to step down, because the error differs while it still acts as leader.
  await vitrine.advanceSeconds(10)
  const output = await vitrine.kubectl('kubectl create configmap greeting --from-literal=hello=world')
  expect(output).toContain('error: failed to create configmap: Timeout: request did not complete')
  expect(output).toContain(vitrine.texts.kubectl.exit(1))

  await vitrine.chooseContextMenuItem('etcd-2', menuLabels['process-down'].heal.en('etcd-2'))
  // A new leader is elected within a few seconds of virtual time.
  await vitrine.advanceSeconds(10)
  const recoveredOutput = await vitrine.kubectl(
    'kubectl create configmap greeting2 --from-literal=hello=world',
  )
  expect(recoveredOutput).toContain('configmap/greeting2 created')
})

test('faults that affect a running Pod', async ({ open }) => {
  const vitrine = await open({ language: 'zh-CN', query: { step: '13.3' } })

  await test.step('an inapplicable fault is rejected with a localized reason', async () => {
    const pod = (await vitrine.state()).pods.find(({ name }) => name.startsWith('web-'))
    await vitrine.chooseContextMenuItem(`Pod ${pod!.name}`, vitrine.texts.menu.moreFaults, '探针失败')
    await expect(vitrine.notices).toContainText(`default/${pod!.name} 的容器都没有设置 probe`)
    await vitrine.button(vitrine.texts.app.dismiss).click()
    // Opening the menu selected the Pod, so deselect it.
    await vitrine.page.keyboard.press('Escape')
  })

  await test.step('after a power failure, the page contrasts the API status with the actual state, in both languages', async () => {
    const { texts } = vitrine
    await vitrine.advanceSeconds(5)
    const pod = (await vitrine.state()).pods.find(({ name }) => name.startsWith('web-'))
    const card = vitrine.diagramItem(`Pod ${pod?.name}`)
    await expect(card).toHaveAccessibleName(new RegExp(texts.diagram.pod.running))
    await vitrine.chooseContextMenuItem(pod?.node ?? '', menuLabels['host-down'].action[vitrine.language])
    // Injecting a fault starts playback. Pause before the Pod's status is updated.
    await vitrine.page.evaluate(() => window.vitrine!.pause())

    const expectStaleStatusVisible = async (localizedPage: VitrinePage): Promise<void> => {
      const { column, texts } = localizedPage
      const podCard = localizedPage.diagramItem(`Pod ${pod?.name}`)
      await expect(podCard).toHaveAccessibleName(toLiteralRegExp(texts.diagram.pod.apiStatus('Running')))
      await expect(podCard).toHaveAccessibleName(toLiteralRegExp(texts.diagram.pod.notRunning))
      await expect(column.getByText(texts.inspector.staleStatus)).toBeVisible()
      await expect(localizedPage.diagramItem(pod?.node ?? '')).toHaveAccessibleName(
        toLiteralRegExp(texts.diagram.poweredOff),
      )
    }
    expect((await vitrine.state()).pods).toContainEqual({ ...pod, phase: 'Running', ready: true })
    await card.click()
    await expectStaleStatusVisible(vitrine)
    await expectStaleStatusVisible(await vitrine.switchLanguage())
  })
})

test('with a node and two etcd members off, every repair is in sight and one button restores all', async ({
  open,
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 768 })
  const vitrine = await open({ query: { scenario: 'lab', view: 'architecture' } })
  await vitrine.deployWebWithTraffic()
  await page.evaluate(async () => {
    for (const target of ['node-1', 'etcd-2', 'etcd-3'])
      await window.vitrine!.fault({ fault: 'host-down', target })
  })
  await vitrine.advanceSeconds(5)
  await expect(vitrine.skipButton).toContainText('leadership lost')
  // The previous headline and its buttons fade out.
  await expect(vitrine.nowPanel).toContainText('web fails')
  await expect(vitrine.nowPanel.getByRole('button', { name: 'Power on node-1' })).toHaveCount(1)
  for (const machine of ['node-1', 'etcd-2', 'etcd-3'])
    await expect(vitrine.nowPanel.getByRole('button', { name: `Power on ${machine}` })).toBeInViewport({
      ratio: 1,
    })
  await vitrine.button(vitrine.texts.column.restoreAll).click()
  await expect.poll(async () => (await vitrine.state()).faults).toEqual([])
})

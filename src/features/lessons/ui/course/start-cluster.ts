// The actions of the start page's cluster. They also work before the simulation has loaded: the page responds
// at once, and the calls wait for the worker.

import { create } from 'zustand'
import { setPower, waitForPowerChanges } from '../../../../ui/drawing/diagram/power-switch.tsx'
import { START_CLUSTER } from '../../../../ui/page/frame/page-url.ts'
import { request } from '../../../../ui/store/backend.ts'
import { select } from '../../../../ui/store/selection.ts'
import type { View } from '../../../../ui/store/view.ts'
import { showFrame, useView } from '../../../../ui/store/view.ts'
import { createPod } from '../../../../ui/views/architecture/walkthrough/actions.ts'
import { STEP_PAUSE_MILLIS } from '../../../../ui/views/architecture/walkthrough/navigation.ts'
import freeFrame from '../../scenarios/shop.yaml?free-frame'

export const START_ACTIONS = ['create', 'node', 'etcd'] as const

export type StartAction = (typeof START_ACTIONS)[number]

/** The action that was clicked and that the backend hasn't performed yet. */
export const usePendingAction = create<{ readonly action: StartAction | null }>(() => ({ action: null }))

/** Shows the frame precomputed by the build until the simulation produces the same frame. */
export function showStoredCluster(): void {
  if (!useView.getState().opened) showFrame(freeFrame, performance.now())
}

export function resetCluster(): void {
  select(null)
  request('open', START_CLUSTER)
  // The view sends `follow` only after the first frame, which is too late if the user clicks right away.
  request('follow', { pod: null, restMillis: STEP_PAUSE_MILLIS })
  request('play', {})
}

/**
 * Returns the running machine whose failure is most visible: the etcd leader, or the middle one of the nodes
 * that have Pods.
 */
export function findMachineToPowerOff({ diagram, etcd }: View, role: 'node' | 'etcd'): string | undefined {
  const running = Object.values(diagram.hosts)
    .flatMap((host) => (host.role === role && host.up ? [host.name] : []))
    .sort()
  const preferred = running.filter((name) =>
    role === 'etcd' ? name === etcd.leader : Object.values(diagram.pods).some(({ node }) => node === name),
  )
  return preferred[Math.floor(preferred.length / 2)] ?? running[0]
}

async function powerOff(role: 'node' | 'etcd'): Promise<void> {
  await waitForPowerChanges()
  const host = findMachineToPowerOff(useView.getState(), role)
  if (host !== undefined) setPower(host, false)
  await waitForPowerChanges()
}

export async function startAction(action: StartAction): Promise<void> {
  if (usePendingAction.getState().action !== null) return
  usePendingAction.setState({ action })
  await (action === 'create' ? createPod() : powerOff(action))
  usePendingAction.setState({ action: null })
}

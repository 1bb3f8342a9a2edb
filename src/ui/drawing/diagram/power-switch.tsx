// A machine's power switch. It updates optimistically, even while the simulation is still starting, and its
// toggles are applied in order.

import './power-switch.css'
import { create } from 'zustand'
import { useIsOutsideCourse } from '../../course/learning-path/current-stop.ts'
import { classNames } from '../../design/class-names.ts'
import { Switch } from '../../design/controls/switch.tsx'
import { useTexts } from '../../i18n/use-texts.ts'
import { getErrorMessage } from '../../store/error-message.ts'
import { toggleFault, useHandsOnStep } from '../../store/hands-on-step.ts'
import { useMode } from '../../store/mode.ts'
import { notify } from '../../store/notices.ts'
import { select } from '../../store/selection.ts'
import { useShowsLabTools } from '../../store/use-shows-lab-tools.ts'
import type { View } from '../../store/view.ts'
import { useView } from '../../store/view.ts'

/** The switch positions that the user has chosen but the cluster hasn't confirmed yet, keyed by host. */
const usePendingPower = create<Readonly<Record<string, { readonly isOn: boolean } | undefined>>>(() => ({}))

const findPowerFaultId = ({ diagram }: View, host: string): string | undefined =>
  Object.values(diagram.faults).find(
    ({ fault, target }) =>
      fault === 'host-down' && (diagram.processes[target]?.host ?? target).split(',').includes(host),
  )?.id

let toggleQueue: Promise<void> = Promise.resolve()

async function applyPowerState(host: string, isOn: boolean): Promise<void> {
  const faultId = findPowerFaultId(useView.getState(), host)
  if (isOn && faultId !== undefined) await toggleFault({ heal: faultId })
  if (!isOn && faultId === undefined) await toggleFault({ fault: { fault: 'host-down', target: host } })
}

export function setPower(host: string, isOn: boolean): void {
  const pending = { isOn }
  select(null)
  usePendingPower.setState({ [host]: pending })
  toggleQueue = toggleQueue
    .then(() => applyPowerState(host, isOn))
    .catch((error: unknown) => notify(getErrorMessage(error)))
    .then(() => {
      if (usePendingPower.getState()[host] === pending) usePendingPower.setState({ [host]: undefined })
    })
}

/** Resolves when all queued toggles have been applied. */
export const waitForPowerChanges = (): Promise<void> => toggleQueue

/**
 * Returns whether machines show power switches. A built-in lesson controls the power itself, so it shows the
 * switches only in a step that uses them, or after the learner has left the script. The lab, custom lessons
 * and drafts always show them.
 */
export function useHasSwitches(): boolean {
  const isOffScript = useView(({ lesson }) => lesson?.isOffScript === true)
  const isEditingDraft = useMode(({ draft }) => draft !== null)
  const isPowerSwitchStep = useHandsOnStep()?.form === 'switch'
  const isOutsideCourse = useIsOutsideCourse()
  return useShowsLabTools() || isOutsideCourse || isOffScript || isEditingDraft || isPowerSwitchStep
}

export const powerAnchor = (host: string): string => `power ${host}`

export function PowerSwitch({ host, className }: { readonly host: string; readonly className?: string }) {
  const texts = useTexts().architecture
  const isUp = useView(({ diagram }) => diagram.hosts[host]?.up !== false)
  const hasPowerFault = useView((view) => findPowerFaultId(view, host) !== undefined)
  const isReadOnly = useView(({ architecture }) => architecture?.walkthrough?.command?.isReadOnly === true)
  const isOn = usePendingPower((pending) => pending[host]?.isOn) ?? isUp
  return (
    <Switch
      className={classNames('power-switch', className)}
      isOn={isOn}
      data-anchor={powerAnchor(host)}
      aria-label={texts.power(host)}
      title={isOn ? texts.powerOff(host) : texts.powerOn(host)}
      // If a different fault keeps the machine down, it restarts only when that fault ends.
      disabled={isReadOnly || (!isUp && !hasPowerFault)}
      onChange={(nextIsOn) => setPower(host, nextIsOn)}
    >
      <PowerIcon />
    </Switch>
  )
}

const PowerIcon = () => (
  <svg className="power-icon" viewBox="0 0 16 16" aria-hidden="true">
    <path d="M8 3.6v4M5.4 5.4a3.7 3.7 0 1 0 5.2 0" />
  </svg>
)

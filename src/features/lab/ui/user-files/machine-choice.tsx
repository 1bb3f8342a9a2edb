// Steppers for the node count, node size and zone count of an application's cluster.

import './machine-choice.css'
import { useState } from 'react'
import type {
  ApplicationMachines,
  MachineOverrides,
} from '../../../../session/protocol/application-report.ts'
import { MACHINE_SIZES } from '../../../../session/protocol/application-report.ts'
import { Button } from '../../../../ui/design/controls/button.tsx'
import { useLazyTexts } from '../../../../ui/i18n/use-texts.ts'
import { getErrorMessage } from '../../../../ui/store/error-message.ts'
import { notify } from '../../../../ui/store/notices.ts'
import type { UserApplication } from '../../../../ui/store/user-files.ts'
import { openUserFiles } from '../../../../ui/store/user-files.ts'

/** Larger clusters are drawn as a summary instead of node by node. Only these controls enforce the limit. */
const MAX_NODES = 15
const MAX_ZONES = 5

/**
 * Includes small sizes that are never chosen automatically, so that the user can see which Pods do not fit.
 */
const SIZES = [{ nodeCpu: 1, nodeMemory: '4Gi' }, { nodeCpu: 2, nodeMemory: '8Gi' }, ...MACHINE_SIZES]

interface StepperProps {
  readonly label: string
  readonly value: string | number
  /** The change that the button applies. Undefined disables the button. */
  readonly decrement: MachineOverrides | undefined
  readonly increment: MachineOverrides | undefined
  readonly onChange: (change: MachineOverrides) => void
}

function Stepper({ label, value, decrement, increment, onChange }: StepperProps) {
  const texts = useLazyTexts().userFiles
  const renderStepButton = (sign: string, name: string, change: MachineOverrides | undefined) => (
    <Button
      variant="quiet"
      shape="square"
      aria-label={name}
      aria-disabled={change === undefined}
      onClick={() => change !== undefined && onChange(change)}
    >
      {sign}
    </Button>
  )
  return (
    <fieldset className="stepper">
      <legend>{label}</legend>
      <div>
        {renderStepButton('−', texts.decrease(label), decrement)}
        <output>{value}</output>
        {renderStepButton('+', texts.increase(label), increment)}
      </div>
    </fieldset>
  )
}

interface MachineChoiceProps {
  readonly machines: ApplicationMachines
  readonly onChange: (change: MachineOverrides) => void
}

/** Adjusts the node and zone counts together, so that every zone has at least one node. */
export function MachineChoice({ machines, onChange }: MachineChoiceProps) {
  const texts = useLazyTexts().userFiles
  const { nodes, zones, nodeCpu, nodeMemory } = machines
  const isInMillicores = String(nodeCpu).endsWith('m')
  const cpus = Number.parseFloat(String(nodeCpu)) / (isInMillicores ? 1_000 : 1)
  return (
    <div className="machine-choice">
      <Stepper
        label={texts.nodes}
        value={nodes}
        decrement={nodes > 1 ? { nodes: nodes - 1, ...(zones >= nodes && { zones: nodes - 1 }) } : undefined}
        increment={nodes < MAX_NODES ? { nodes: nodes + 1 } : undefined}
        onChange={onChange}
      />
      <Stepper
        label={texts.size}
        value={texts.sizeOf(nodeCpu, nodeMemory)}
        decrement={SIZES.findLast((size) => size.nodeCpu < cpus)}
        increment={SIZES.find((size) => size.nodeCpu > cpus)}
        onChange={onChange}
      />
      <Stepper
        label={texts.zones}
        value={zones}
        decrement={zones > 1 ? { zones: zones - 1 } : undefined}
        increment={
          zones < MAX_ZONES ? { zones: zones + 1, ...(zones >= nodes && { nodes: zones + 1 }) } : undefined
        }
        onChange={onChange}
      />
    </div>
  )
}

interface ChangeMachinesFormProps {
  readonly application: UserApplication
  readonly onDone: () => void
}

/** Reopens the application, including the user's edits, in a new cluster. */
export function ChangeMachinesForm({ application, onDone }: ChangeMachinesFormProps) {
  const texts = useLazyTexts().userFiles
  const [machines, setMachines] = useState(application.machines)
  const applyChange = ({ nodes, zones, nodeCpu, nodeMemory }: MachineOverrides): void =>
    setMachines({
      nodes: nodes ?? machines.nodes,
      zones: zones ?? machines.zones,
      nodeCpu: nodeCpu ?? machines.nodeCpu,
      nodeMemory: nodeMemory ?? machines.nodeMemory,
    })
  const reopen = async (): Promise<void> => {
    onDone()
    const report = await openUserFiles(application.files, machines)
    if (report.machines === null) notify(texts.nothingToApply)
  }
  return (
    <div className="change-machines-form">
      <p>{texts.newClusterHint}</p>
      <MachineChoice machines={machines} onChange={applyChange} />
      <Button
        variant="primary"
        onClick={() => reopen().catch((error: unknown) => notify(getErrorMessage(error)))}
      >
        {texts.openAgain}
      </Button>
    </div>
  )
}

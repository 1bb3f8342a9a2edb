// Controls for the size of the Lab's cluster. The user can add a node to the running cluster, or open a new
// cluster with a chosen number of worker nodes, control plane nodes and etcd members, or from their own
// files.

import './cluster-size.css'
import { useState } from 'react'
import { pickMachineOptions } from '../../../session/shared/machines.ts'
import { Button } from '../../../ui/design/controls/button.tsx'
import { Field, Radio, Select } from '../../../ui/design/controls/field.tsx'
import { Popover, PopoverDescription } from '../../../ui/design/controls/popover.tsx'
import { useLazyTexts } from '../../../ui/i18n/use-texts.ts'
import type { ControlPlaneCount, EtcdSize } from '../../../ui/page/frame/page-url.ts'
import { CONTROL_PLANE_COUNTS, ETCD_SIZES } from '../../../ui/page/frame/page-url.ts'
import { request } from '../../../ui/store/backend.ts'
import { addNode } from '../../../ui/store/inject-fault.ts'
import { useMode } from '../../../ui/store/mode.ts'
import { useIsPage } from '../../../ui/store/route.ts'
import { useUserApplication } from '../../../ui/store/user-files.ts'
import { useView } from '../../../ui/store/view.ts'
import { ChangeMachinesForm } from './user-files/machine-choice.tsx'

const NODE_COUNTS = [1, 2, 3, 4, 5, 8, 12, 100, 1_000, 5_000]

export function ClusterSize() {
  const { scale: texts, userFiles } = useLazyTexts()
  const [isOpen, setOpen] = useState(false)
  const application = useUserApplication()
  const close = (): void => setOpen(false)
  const showDropScreen = (): void => {
    close()
    useMode.setState({ dropScreen: true })
  }
  const openEmpty = (): void => {
    request('open', { scenario: 'lab' })
    close()
  }
  // True if the page displays a simulation that runs in an external process.
  const isAttached = useIsPage('attached')
  const isBehind = useView(({ clock }) => clock.isBehind === true)
  return (
    <div className="cluster-size">
      {isAttached ? (
        <p className="attached" data-behind={isBehind} title={texts.attachedHint}>
          {isBehind ? texts.behind : texts.attached}
        </p>
      ) : null}
      <Button variant="quiet" title={texts.addNodeHint} onClick={() => void addNode()}>
        <span aria-hidden="true">+</span> {texts.addNode}
      </Button>
      {isAttached ? null : (
        <Popover
          label={texts.newClusterTitle}
          side="bottom"
          align="start"
          className={application === null ? 'cluster-form' : 'cluster-form is-wide'}
          open={isOpen}
          onOpenChange={setOpen}
          trigger={<Button variant="quiet">{texts.newCluster}</Button>}
        >
          <h2>{texts.newClusterTitle}</h2>
          {application === null ? (
            <>
              <PopoverDescription>{texts.newClusterHint}</PopoverDescription>
              <NewClusterForm onDone={close} />
            </>
          ) : (
            <>
              <ChangeMachinesForm application={application} onDone={close} />
              <Button variant="quiet" className="cluster-secondary-action" onClick={openEmpty}>
                {userFiles.emptyCluster}
              </Button>
            </>
          )}
          <Button variant="quiet" className="cluster-secondary-action" onClick={showDropScreen}>
            {application === null ? userFiles.fromFiles : userFiles.fromOtherFiles}
          </Button>
        </Popover>
      )}
    </div>
  )
}

function NewClusterForm({ onDone }: { readonly onDone: () => void }) {
  const texts = useLazyTexts().scale
  const topology = useView(({ scenario }) => scenario?.topology)
  const name = useView(({ scenario }) => scenario?.name ?? '')
  const [nodes, setNodes] = useState(topology?.nodes ?? 3)
  const [etcd, setEtcd] = useState<EtcdSize>(ETCD_SIZES.find((size) => size === topology?.etcd) ?? 3)
  const [controlPlanes, setControlPlanes] = useState<ControlPlaneCount>(
    CONTROL_PLANE_COUNTS.find((count) => count === topology?.controlPlanes) ?? 1,
  )
  const counts = [...new Set([...NODE_COUNTS, nodes])].sort((a, b) => a - b)
  const toleratedFailures = (etcd - 1) / 2
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault()
        request('open', {
          scenario: name,
          nodes,
          etcd,
          masters: controlPlanes,
          machines: pickMachineOptions(topology ?? {}),
        })
        onDone()
      }}
    >
      <Field isRow>
        {texts.size}
        <Select value={nodes} onChange={({ currentTarget }) => setNodes(Number(currentTarget.value))}>
          {counts.map((count) => (
            <option key={count} value={count}>
              {texts.sizeOf(count)}
            </option>
          ))}
        </Select>
      </Field>
      <NumberRadioGroup
        name="masters"
        legend={texts.controlPlaneNodes}
        options={CONTROL_PLANE_COUNTS}
        value={controlPlanes}
        onChange={setControlPlanes}
      />
      <NumberRadioGroup
        name="etcd"
        legend={texts.members}
        options={ETCD_SIZES}
        value={etcd}
        onChange={setEtcd}
      />
      <p>{texts.faultTolerance(etcd, toleratedFailures)}</p>
      <Button variant="primary" type="submit">
        {texts.open}
      </Button>
    </form>
  )
}

interface NumberRadioGroupProps<T extends number> {
  readonly name: string
  readonly legend: string
  readonly options: readonly T[]
  readonly value: T
  onChange(option: NoInfer<T>): void
}

function NumberRadioGroup<T extends number>({
  name,
  legend,
  options,
  value,
  onChange,
}: NumberRadioGroupProps<T>) {
  return (
    <fieldset>
      <legend>{legend}</legend>
      {options.map((option) => (
        <Field key={option}>
          <Radio name={name} checked={value === option} onChange={() => onChange(option)} />
          {option}
        </Field>
      ))}
    </fieldset>
  )
}

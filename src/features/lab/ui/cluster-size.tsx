// Controls for the size of the lab's cluster. The user can add a node to the running cluster, or open a new cluster with a
// chosen number of nodes, masters and etcd members.

import './cluster-size.css'
import { Popover } from '@base-ui/react/popover'
import { useState } from 'react'
import { useLateTexts } from '../../../ui/i18n/use-texts.ts'
import type { EtcdSize, Masters } from '../../../ui/page-frame/page-address.ts'
import { etcdSizes, masterCounts } from '../../../ui/page-frame/page-address.ts'
import { request } from '../../../ui/store/host.ts'
import { addNode } from '../../../ui/store/inject-fault.ts'
import { useMode } from '../../../ui/store/mode.ts'
import { useView } from '../../../ui/store/view.ts'

const nodeCounts = [1, 2, 3, 4, 5, 8, 12, 100, 1_000, 5_000]

export function ClusterSize() {
  const texts = useLateTexts().scale
  const [isOpen, setOpen] = useState(false)
  const isAttached = useMode(({ attached }) => attached)
  return (
    <div className="cluster-size">
      {isAttached ? (
        <p className="attached" title={texts.attachedHint}>
          {texts.attached}
        </p>
      ) : null}
      <button type="button" className="quiet" title={texts.addNodeHint} onClick={() => void addNode()}>
        <span aria-hidden="true">+</span> {texts.addNode}
      </button>
      <Popover.Root open={isOpen} onOpenChange={setOpen}>
        {isAttached ? null : <Popover.Trigger className="quiet">{texts.another}</Popover.Trigger>}
        <Popover.Portal>
          <Popover.Positioner
            className="cluster-place"
            side="bottom"
            align="start"
            sideOffset={6}
            collisionPadding={8}
          >
            <Popover.Popup className="cluster-form">
              <Popover.Title>{texts.anotherTitle}</Popover.Title>
              <Popover.Description>{texts.anotherHint}</Popover.Description>
              <Choice done={() => setOpen(false)} />
            </Popover.Popup>
          </Popover.Positioner>
        </Popover.Portal>
      </Popover.Root>
    </div>
  )
}

function Choice({ done }: { readonly done: () => void }) {
  const texts = useLateTexts().scale
  const topology = useView(({ scenario }) => scenario?.topology)
  const name = useView(({ scenario }) => scenario?.name ?? '')
  const [nodes, setNodes] = useState(topology?.nodes ?? 3)
  const [etcd, setEtcd] = useState<EtcdSize>(etcdSizes.find((size) => size === topology?.etcd) ?? 3)
  const [masters, setMasters] = useState<Masters>(
    masterCounts.find((count) => count === topology?.controlPlanes) ?? 1,
  )
  const counts = [...new Set([...nodeCounts, nodes])].sort((a, b) => a - b)
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault()
        request('open', { scenario: name, nodes, etcd, masters })
        done()
      }}
    >
      <label>
        {texts.size}
        <select value={nodes} onChange={({ currentTarget }) => setNodes(Number(currentTarget.value))}>
          {counts.map((count) => (
            <option key={count} value={count}>
              {texts.sizeOf(count)}
            </option>
          ))}
        </select>
      </label>
      <Numbers
        name="masters"
        legend={texts.masters}
        all={masterCounts}
        chosen={masters}
        choose={setMasters}
      />
      <Numbers name="etcd" legend={texts.members} all={etcdSizes} chosen={etcd} choose={setEtcd} />
      <p>{texts.bears(etcd, (etcd - 1) / 2)}</p>
      <button type="submit">{texts.open}</button>
    </form>
  )
}

interface NumbersProps<T extends number> {
  readonly name: string
  readonly legend: string
  readonly all: readonly T[]
  readonly chosen: T
  choose(one: NoInfer<T>): void
}

function Numbers<T extends number>({ name, legend, all, chosen, choose }: NumbersProps<T>) {
  return (
    <fieldset>
      <legend>{legend}</legend>
      {all.map((one) => (
        <label key={one}>
          <input type="radio" name={name} checked={chosen === one} onChange={() => choose(one)} />
          {one}
        </label>
      ))}
    </fieldset>
  )
}

// Draws a row for each owner of Pods, with its name on the left and its Pods on the machines. Pods that went away in this step
// leave an outline. A disk stays in place, and is joined to the Pod that uses it now.

import './owner-layer.css'
import type { OwnerView, StageView, WorkloadView } from '../../../session/protocol/views.ts'
import { DiagramItem } from '../../diagram/diagram-item.tsx'
import { useTexts } from '../../i18n/use-texts.ts'
import { useView } from '../../store/view.ts'
import type { OwnerPlaces, OwnerRow } from '../layout/owner-places.ts'
import { Copies } from './copies.tsx'

const boxOf = ({ x, y, width, height }: OwnerRow['head']) => ({ left: x, top: y, width, height })

export function OwnerLayer({ places: { rows, walls, pods, disks } }: { readonly places: OwnerPlaces }) {
  const texts = useTexts().stage.owners
  const present = useView(({ stage }) => stage.pods)
  const gone = Object.values(pods).filter(({ uid, isNew }) => !isNew && present[uid] === undefined)
  return (
    <div className="owners">
      {rows.map((row) => (
        <Row key={`${row.owner.namespace}/${row.owner.kind}/${row.owner.name}`} row={row} />
      ))}
      {walls.map((wall) => (
        <i key={wall.y} className="owner-wall" style={boxOf(wall)} />
      ))}
      {gone.map(({ uid, names: [name, own], rect }) => (
        <div key={uid} className="pod-gone" style={boxOf(rect)}>
          <s>{name}</s>
          {own === '' ? null : <code>{own}</code>}
          <small>{texts.deleted}</small>
        </div>
      ))}
      {disks.map((disk) => (
        <Disk key={disk.key} disk={disk} pods={pods} />
      ))}
    </div>
  )
}

const workloadIn = (
  { workloads }: StageView,
  { namespace, kind, name }: OwnerView,
): WorkloadView | undefined =>
  Object.values(workloads).find(
    (one) => one.namespace === namespace && one.kind === kind && one.name === name,
  )

function Row({ row: { owner, opensNamespace, head, band } }: { readonly row: OwnerRow }) {
  const texts = useTexts().stage.owners
  const workload = useView(({ stage }) => workloadIn(stage, owner))
  const { kind, name, disks } = owner
  const keeps: Readonly<Record<string, (count: number) => string>> = texts.keeps
  // Its row is ready before it comes.
  if (workload === undefined && owner.isNew) return null
  return (
    <>
      <i className={`owner-band${kind === '' ? ' is-nobody' : ''}`} style={boxOf(band)} />
      <div className="owner-head" style={boxOf(head)}>
        {workload === undefined ? (
          <span className={`owner ${kind === '' ? 'is-nobody' : 'is-gone'}`}>
            <strong>{kind === '' ? texts.none : `${kind} ${name}`}</strong>
            <small>{kind === '' ? texts.byHand : texts.deleted}</small>
          </span>
        ) : (
          <DiagramItem
            subject={{ kind: 'object', key: workload.key }}
            name={`${kind} ${name}`}
            className="owner"
          >
            {opensNamespace ? <em>{texts.namespace(owner.namespace)}</em> : null}
            <strong>
              {kind} <span>{name}</span>
            </strong>
            <Copies owner={owner}>
              <small>{keeps[kind]?.(workload.progress?.wanted ?? 0)}</small>
            </Copies>
            {disks.length === 0 ? null : <small>{texts.disks}</small>}
          </DiagramItem>
        )}
      </div>
    </>
  )
}

interface DiskProps {
  readonly disk: OwnerPlaces['disks'][number]
  readonly pods: OwnerPlaces['pods']
}

function Disk({ disk: { key, name, pods: users, rect }, pods }: DiskProps) {
  const user = useView(({ stage }) => users.findLast((uid) => stage.pods[uid] !== undefined))
  const place = user === undefined ? undefined : pods[user]?.rect
  const foot = place === undefined ? 0 : place.y + place.height
  return (
    <>
      {place === undefined ? null : (
        <i
          className="disk-link"
          style={{ left: place.x + place.width / 2, top: foot, height: rect.y - foot + 8 }}
        />
      )}
      <div className="owned-disk" style={boxOf(rect)}>
        <DiagramItem subject={{ kind: 'object', key }} name={name} className="disk">
          {name}
        </DiagramItem>
      </div>
    </>
  )
}

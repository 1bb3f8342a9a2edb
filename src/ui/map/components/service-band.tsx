// A Service: a line under all machines of its cluster. Its name is on the left, the length of its list on the right. From its upper edge
// a lane rises to the port of each Pod on the list.

import type { NodeProps } from '@xyflow/react'
import { DiagramItem } from '../../diagram/diagram-item.tsx'
import { useTexts } from '../../i18n/use-texts.ts'
import { useIsLosing } from '../../service-requests/is-losing.ts'
import { useView } from '../../store/view.ts'
import type { ProcessNode } from './edge-handles.tsx'

export function ServiceBand({ data: { id } }: NodeProps<ProcessNode>) {
  const texts = useTexts().stage
  const service = useView(({ views }) => views.services?.[id])
  const isLosing = useIsLosing(id)
  const name = id.slice(id.indexOf('/') + 1)
  // The rules of a deleted node stay old for good, but it is no node any more.
  const isBehind = useView(({ stage }) =>
    Object.keys(service?.behind ?? {}).some((node) => node in stage.nodes),
  )
  const isEmpty = service === undefined || service.listed.length === 0
  const says =
    service === undefined ? texts.deleted : isBehind ? texts.oldLists : texts.onList(service.listed.length)
  return (
    <DiagramItem
      subject={{ kind: 'object', key: `services/${id}` }}
      name={`${texts.service(name)}, ${says}`}
      className={`band${isEmpty ? ' is-empty' : ''}${service === undefined ? ' is-deleted' : ''}${isLosing ? ' is-losing' : ''}`}
      title={texts.service(id)}
    >
      <strong>{name}</strong>
      <span>{texts.serviceKind}</span>
      <b>{says}</b>
    </DiagramItem>
  )
}

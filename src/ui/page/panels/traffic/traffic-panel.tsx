// Shows each client's API requests by type, and the watch events it received. A watch delivers any number of
// changes with one request, and the note above the table summarizes the savings.

import { Button } from '../../../design/controls/button.tsx'
import { useLazyTexts } from '../../../i18n/use-texts.ts'
import { hover, select } from '../../../store/selection.ts'
import { useView } from '../../../store/view.ts'
import type { TrafficRow } from './traffic-rows.ts'
import { buildTrafficRows, sumTraffic } from './traffic-rows.ts'
import './traffic.css'
import { isUserWorkload } from '../../../drawing/cluster-state/system-pods.ts'
import { sendRequests, stopRequests } from '../../../store/inject-fault.ts'

export function TrafficPanel() {
  const texts = useLazyTexts().traffic
  const traffic = useView(({ views }) => views.traffic)
  const rows = buildTrafficRows(traffic ?? {})
  const total = sumTraffic(rows)
  const columns = ['lists', 'gets', 'writes', 'watches', 'events', 'failures'] as const
  return (
    <div className="traffic">
      <RequestButtons />
      <p className="traffic-note">
        {rows.length === 0 ? texts.noRequests : texts.watchSavings(total.events, total.watches, total.lists)}
      </p>
      <table className="traffic-table">
        <caption className="visually-hidden">{texts.table}</caption>
        <thead>
          <tr>
            <th scope="col">{texts.client}</th>
            {columns.map((column) => (
              <th scope="col" key={column} title={texts.hints[column]}>
                {texts.columns[column]}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <ClientRow key={row.client} row={row} columns={columns} />
          ))}
        </tbody>
      </table>
    </div>
  )
}

interface ClientRowProps {
  readonly row: TrafficRow
  readonly columns: readonly Exclude<keyof TrafficRow, 'client'>[]
}

function ClientRow({ row, columns }: ClientRowProps) {
  const { client } = row
  return (
    <tr onPointerEnter={() => hover({ kind: 'process', id: client })} onPointerLeave={() => hover(null)}>
      <th scope="row">
        <Button variant="plain" onClick={() => select({ kind: 'process', id: client })}>
          {client}
        </Button>
      </th>
      {columns.map((column) => (
        <td key={column} data-zero={row[column] === 0 || undefined}>
          {row[column]}
        </td>
      ))}
    </tr>
  )
}

function RequestButtons() {
  const { serviceRequests: texts } = useLazyTexts()
  const workloads = useView(({ diagram }) => diagram.workloads)
  const streams = useView(({ views }) => views.serviceRequests?.services)
  const services = Object.values(workloads).filter(
    (workload) => workload.kind === 'Service' && isUserWorkload(workload),
  )
  if (services.length === 0) return <p className="traffic-clients">{texts.noService}</p>
  return (
    <p className="traffic-clients" data-action>
      {services.map(({ key, namespace, name }) => {
        const service = `${namespace}/${name}`
        const hasRequests = (streams?.[service]?.perSecond ?? 0) > 0
        return (
          <Button
            key={key}
            onClick={() => void (hasRequests ? stopRequests(service) : sendRequests({ service }))}
          >
            {hasRequests ? texts.stopTo(name) : texts.sendTo(name)}
          </Button>
        )
      })}
    </p>
  )
}

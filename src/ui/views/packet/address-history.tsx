// Lists the packet's source and destination addresses so far, and the hop that set them.

import './packet-column.css'
import type { AddressChange } from '../../../session/protocol/views.ts'
import { renderStaticChildren } from '../../design/static-children.ts'
import { useTexts } from '../../i18n/use-texts.ts'
import { usePacketPath } from './packet-path-store.ts'
import { packetTexts } from './texts.ts'

export function AddressHistory() {
  const texts = useTexts(packetTexts)
  const history = usePacketPath(({ path, step }) => path?.steps[step]?.history)
  if (history === undefined) return null
  const renderRow = ({ by, source, destination, isNew }: AddressChange, index: number) => (
    <tr data-now={isNew}>
      <th scope="row">{by === '' ? texts.outside : by}</th>
      <td data-changed={source !== history[index - 1]?.source}>{source}</td>
      <td data-changed={destination !== history[index - 1]?.destination}>{destination}</td>
    </tr>
  )
  return (
    <table className="address-history" aria-label={texts.history}>
      <thead>
        <tr>
          <th scope="col">{texts.setBy}</th>
          <th scope="col">{texts.source}</th>
          <th scope="col">{texts.destination}</th>
        </tr>
      </thead>
      <tbody>{renderStaticChildren(history.map(renderRow))}</tbody>
    </table>
  )
}

// The list by which each machine forwards requests. Together the lists form the Service's line, joined by the network. A stale
// list names a Pod that is gone.

import { useTexts } from '../../i18n/use-texts.ts'
import { useView } from '../../store/view.ts'
import type { Layout } from '../layout/scene.ts'

interface ListsProps {
  readonly layout: Layout
  readonly lists: NonNullable<Layout['lists']>
}

export function Lists({ layout: { service: name, band }, lists }: ListsProps) {
  const texts = useTexts().stage
  const service = useView(({ views }) => views.services?.[name ?? ''])
  if (name === null || service === undefined || band === null) return null
  return (
    <>
      <i className="lists-network" style={{ left: band.x + 20, top: band.y, width: band.width - 40 }} />
      {Object.entries(lists).map(([machine, { x, y, width, height }]) => {
        const pods = service.behind[machine] ?? service.listed
        const isBehind = service.behind[machine] !== undefined
        return (
          <div
            key={machine}
            className={`list${isBehind ? ' is-behind' : ''}${pods.length === 0 ? ' is-empty' : ''}`}
            style={{ left: x, top: y, width, height }}
          >
            <strong>
              {name.slice(name.indexOf('/') + 1)} {isBehind ? <b>{texts.oldList}</b> : null}
            </strong>
            {pods.length === 0 ? <span>{texts.emptyList}</span> : null}
            {pods.map((pod) => (
              <span key={pod} className={service.listed.includes(pod) ? '' : 'is-gone'}>
                <code>{pod.slice(pod.lastIndexOf('-') + 1)}</code>
                <code>{service.addresses[pod]}</code>
              </span>
            ))}
          </div>
        )
      })}
    </>
  )
}

// Shows a silent machine's Lease, which hangs from kube-apiserver's line and ages because the machine doesn't renew it.
// kube-apiserver doesn't check the age; a controller does.

import { useHowLong } from '../../design/moment.ts'
import { useTexts } from '../../i18n/use-texts.ts'
import { useView } from '../../store/view.ts'
import type { Layout } from '../layout/scene.ts'

/** A kubelet that is well renews its Lease every 10 s. */
const SILENT_MICROS = 11_000_000

export function Silence({ layout }: { readonly layout: Layout }) {
  const silent = useView(({ stage, clock }) =>
    Object.keys(layout.nodes)
      .filter((name) => {
        const renewedAt = stage.nodes[name]?.renewedAt ?? null
        return (
          renewedAt !== null && (stage.hosts[name]?.up === false || clock.now - renewedAt > SILENT_MICROS)
        )
      })
      .join(' '),
  )
  return silent === ''
    ? null
    : silent.split(' ').map((name) => <Lease key={name} name={name} layout={layout} />)
}

interface LeaseProps {
  readonly name: string
  readonly layout: Layout
}

function Lease({ name, layout }: LeaseProps) {
  const texts = useTexts().stage
  const howLong = useHowLong()
  const seconds = useView(({ stage, clock }) =>
    Math.max(0, Math.floor((clock.now - (stage.nodes[name]?.renewedAt ?? clock.now)) / 1_000_000)),
  )
  const card = layout.nodes[name]
  if (card === undefined) return null
  return (
    <span
      className="lease"
      style={{ left: card.x + 4, top: layout.line.y + layout.line.height - 2, maxWidth: card.width - 8 }}
    >
      {texts.leaseAge(howLong(seconds * 1_000_000))}
    </span>
  )
}

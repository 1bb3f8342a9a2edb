// Three starters for an empty lab, each with a thumbnail of the cluster that it creates.

import { Button } from '../design/controls/button.tsx'
import { useTexts } from '../i18n/use-texts.ts'
import { useView } from '../store/view.ts'
import type { Starter } from './perform.ts'
import { STARTERS, start } from './perform.ts'

export function Starters() {
  const texts = useTexts().column
  const hasAllImages = useView(({ scenario }) => scenario?.topology.profile === 'cloud')
  return (
    <div className="starters" data-action>
      {STARTERS.filter((starter) => starter !== 'image' || !hasAllImages).map((starter) => (
        <Button shape="lines" key={starter} onClick={() => start(starter)}>
          <Thumbnail starter={starter} />
          {texts.starters[starter]}
        </Button>
      ))}
    </div>
  )
}

const NODE_PLACES = [1, 32, 63]

function Thumbnail({ starter }: { readonly starter: Starter }) {
  const isDead = starter === 'node'
  return (
    <svg viewBox="0 0 92 52" aria-hidden="true">
      <rect x={1} y={1} width={90} height={7} rx={3} fill="var(--api-bg)" stroke="var(--api)" />
      {NODE_PLACES.map((x, index) =>
        isDead && index === 0 ? (
          <g key={x}>
            <rect x={x} y={13} width={28} height={24} rx={4} fill="var(--dark)" stroke="var(--edge)" />
            <path d={`M${x + 8} 37V44`} stroke="var(--bad)" strokeWidth={2} />
          </g>
        ) : (
          <g key={x}>
            <rect x={x} y={13} width={28} height={24} rx={4} fill="var(--glass)" stroke="var(--edge)" />
            <path d={`M${x + 8} 33V44`} stroke="var(--ok)" strokeWidth={2} />
            <rect x={x + 3} y={23} width={10} height={10} rx={2} fill="var(--ok)" />
          </g>
        ),
      )}
      {starter === 'image' ? (
        <rect className="starter-stuck" x={16.5} y={23.5} width={9} height={9} rx={2} />
      ) : null}
      <rect
        x={1}
        y={44}
        width={90}
        height={7}
        rx={3}
        fill="var(--ok-bg)"
        stroke={isDead ? 'var(--bad)' : 'var(--ok)'}
      />
    </svg>
  )
}

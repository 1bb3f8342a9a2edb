// Draws the disk of a node with its contents. Lessons and the inspector use it.

import type { DiskPartView, DiskView } from '../../../session/protocol/views.ts'
import { Card } from '../../design/controls/card.tsx'
import { useLazyTexts } from '../../i18n/use-texts.ts'
import { useInspection } from '../../store/use-inspection.ts'
import './node-disk.css'

const MAX_ROWS = 6
/** Keeps a small image or file visible in the bar. */
const MIN_SEGMENT_PERCENT = 0.6

const formatBytes = (bytes: number): string =>
  bytes < 1e9 ? `${Math.max(1, Math.round(bytes / 1e6))} MB` : `${(bytes / 1e9).toFixed(1)} GB`

function classifyPart({ kind, used }: DiskPartView): 'files' | 'image' | 'unused' {
  if (kind === 'pod') return 'files'
  return used ? 'image' : 'unused'
}

/** `docker.io/library/nginx:1.29` → `nginx:1.29`. */
const getDisplayName = ({ kind, name }: DiskPartView): string =>
  kind === 'image' ? (name.split('/').at(-1) ?? name) : name.replace(/^default\//, '')

interface Props {
  readonly node: string
  /** If true, shows only the bar, without the list of contents. */
  readonly isCompact?: boolean
}

export function NodeDisk({ node, isCompact = false }: Props) {
  const { inspection } = useInspection({ kind: 'host', name: node })
  if (inspection?.kind !== 'host' || inspection.disk === null) return null
  return <DiskUsage node={node} isCompact={isCompact} disk={inspection.disk} />
}

export function DiskUsage({ node, disk, isCompact }: Props & { readonly disk: DiskView }) {
  const texts = useLazyTexts().disk
  const parts = [...disk.parts].sort((a, b) => b.bytes - a.bytes)
  const systemBytes = disk.bytes - disk.free - parts.reduce((sum, { bytes }) => sum + bytes, 0)
  const toCssWidth = (bytes: number): string =>
    `${Math.max(MIN_SEGMENT_PERCENT, (bytes / disk.bytes) * 100)}%`
  return (
    <Card as="figure" className="node-disk">
      <figcaption>
        <strong>{texts.title(node)}</strong>
        <span>{texts.usage(formatBytes(disk.bytes - disk.free), formatBytes(disk.bytes))}</span>
      </figcaption>
      <div className="disk-bar" aria-hidden="true">
        <span data-kind="system" style={{ width: toCssWidth(systemBytes) }} />
        {parts.map((part) => (
          <span key={part.name} data-kind={classifyPart(part)} style={{ width: toCssWidth(part.bytes) }} />
        ))}
        <i style={{ left: `${disk.gcThresholdPercent}%` }} />
      </div>
      <p className="disk-limit">{texts.limit}</p>
      {isCompact ? null : (
        <ul>
          {parts.slice(0, MAX_ROWS).map((part) => (
            <li key={part.name} data-kind={classifyPart(part)}>
              <strong>{getDisplayName(part)}</strong>
              <span>{texts[classifyPart(part)]}</span>
              <span className="mono">{formatBytes(part.bytes)}</span>
            </li>
          ))}
          <li data-kind="system">
            <strong>{texts.system}</strong>
            <span />
            <span className="mono">{formatBytes(systemBytes)}</span>
          </li>
        </ul>
      )}
    </Card>
  )
}

// Lays out the regions, which are the frames around the rows of each namespace. A region starts in the API state and
// crosses the nodes, so that it holds its Pods but never a whole machine. In a dense grid, it frames only the sheets.

import { findApiColumnRight } from './api-band.ts'
import type { Frame } from './frame.ts'
import type { NamespaceRegion } from './grid.ts'
import { isBare } from './lines.ts'
import { REGION, TEXT_SIZE } from './presets.ts'
import { isSubject } from './scene.ts'
import type { Section } from './sections.ts'
import { boldWidth, pickFittingText, truncateMiddle } from './text-fit.ts'

export const NAMESPACE_KIND = 'Namespace'
const MIN_REGION_TITLE_WIDTH = 130

/** A region's title stays in the API state's column, unless the owners span the nodes. */
function fitRegionTitle(frame: Frame, { namespace, visibleLines, hasHeaderRow }: Section) {
  const { scene, service, preset } = frame
  const x = service.x - REGION.padding
  const isSpanning = preset.arrangement === 'spanning'
  const maxWidth = (isSpanning ? frame.width : findApiColumnRight(frame) - REGION.inset) - x
  if (hasHeaderRow) return { x, width: maxWidth, kind: '', name: '', note: '', noteHeight: 0 }
  const textWidth = maxWidth - REGION.titlePadding
  const name = truncateMiddle(namespace, textWidth, TEXT_SIZE)
  const kind = pickFittingText([NAMESPACE_KIND], textWidth - boldWidth(` ${name}`, TEXT_SIZE), TEXT_SIZE)
  const quota = visibleLines[0]?.members[0]?.workload.quota ?? null
  const note = quota === null ? '' : scene.texts.notes.quota(quota)
  const lineWidth =
    boldWidth(`${kind} ${name}`, TEXT_SIZE) + (note === '' ? 0 : TEXT_SIZE + boldWidth(note, TEXT_SIZE))
  const width = isSpanning ? Math.min(maxWidth, lineWidth + REGION.titlePadding) : maxWidth
  return { x, width, kind, name, note, noteHeight: lineWidth > textWidth ? REGION.noteHeight : 0 }
}

/** A region's title needs extra height, unless it fits above the sheet of a bare Pod. */
export function regionTitleHeight(frame: Frame, section: Section): number {
  const { columns, service, preset } = frame
  const [first] = section.visibleLines
  const hasEnoughWidth =
    (columns[0]?.x ?? 0) - service.x >= MIN_REGION_TITLE_WIDTH && preset.arrangement !== 'spanning'
  const hasOnlyBarePods =
    first?.members.every(({ workload }) => isBare(workload) && workload.ingress === null) === true
  const hasInlineService = preset.arrangement === 'inline' && first?.service !== null
  const fitsBesidePod = hasEnoughWidth && hasOnlyBarePods && !hasInlineService
  const { noteHeight } = fitRegionTitle(frame, section)
  return fitsBesidePod && noteHeight === 0 ? 0 : REGION.titleHeight + noteHeight
}

export function buildRegion(frame: Frame, section: Section, top: number, end: number): NamespaceRegion {
  const { x, width, kind, name, note } = fitRegionTitle(frame, section)
  const fullWidth = frame.isDense ? width : frame.width + REGION.padding - x
  return {
    id: section.namespace,
    box: { x, y: top, width: fullWidth, height: end - top },
    titleWidth: width,
    kind,
    name,
    note,
    isSubject: isSubject(frame.scene, 'namespace', section.namespace),
  }
}

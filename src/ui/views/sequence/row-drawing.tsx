// Draws one row of the sequence view: a numbered arrow, or a box for a component's internal work. A response
// is a checkmark in the lane that receives it.

import type { Language } from '../../../simulator/localized-text.ts'
import type { LazyCatalog } from '../../i18n/catalog.ts'
import type { PlacedRow } from './place-row.ts'
import { getBadgeRadius, getLabelFontSize, getNumberFontSize, getSmallFontSize } from './place-row.ts'
import { formatRepeatSuffix, getStepNumber } from './sequence-labels.ts'

const MIN_VOTE_LABEL_SPACING_EMS = 6.5

interface Props {
  readonly placedRow: PlacedRow
  readonly fontSize: number
  /** Distance between two lanes, in pixels. */
  readonly spacing: number
  readonly language: Language
  readonly texts: LazyCatalog['sequence']
  readonly description: string
  /** Empty if the time is hidden, for example because the previous row shows the same time. */
  readonly timeLabel: string
  /** The right edge of the time column, in pixels. */
  readonly timeX: number
  readonly emphasis: 'selected' | 'hovered' | 'none'
}

export function RowDrawing(props: Props) {
  const { fontSize, spacing, language, texts, description, timeLabel, timeX, emphasis } = props
  const placedRow = toRowCoordinates(props.placedRow)
  const { row, y, x, endX, otherLaneXs, senderXs, label, kind } = placedRow
  const size = getLabelFontSize(row, fontSize)
  return (
    <g
      className={`sequence-row is-${kind} is-${row.state} is-${emphasis} is-${row.shape}`}
      style={{ transform: `translateY(${placedRow.top}px)` }}
    >
      <title>{description}</title>
      <text className="sequence-label" x={label.x} y={label.y} textAnchor={label.anchor} fontSize={size}>
        {row.label[language]}
        {row.count > 1 ? <tspan className="sequence-count">{formatRepeatSuffix(row, language)}</tspan> : null}
      </text>
      {endX === x ? null : <Arrow placedRow={placedRow} fontSize={fontSize} />}
      {otherLaneXs.map((laneX) => (
        <circle
          key={laneX}
          className={`sequence-lane-marker${senderXs.includes(laneX) ? ' is-sender' : ''}`}
          cx={laneX}
          cy={y}
          r={0.26 * fontSize}
        />
      ))}
      <Badge placedRow={placedRow} fontSize={fontSize} />
      {row.votes === null ? null : (
        <Votes
          {...row.votes}
          x={endX + 0.7 * fontSize}
          y={y}
          fontSize={fontSize}
          label={
            spacing > MIN_VOTE_LABEL_SPACING_EMS * fontSize
              ? texts.votes(row.votes.acknowledged, row.votes.total)
              : ''
          }
        />
      )}
      <ResponseMarker placedRow={placedRow} fontSize={fontSize} />
      {timeLabel === '' ? null : (
        <text
          className="sequence-time"
          x={timeX}
          y={y + 0.3 * fontSize}
          fontSize={getSmallFontSize(fontSize)}
        >
          {timeLabel}
        </text>
      )}
    </g>
  )
}

/** Makes y coordinates relative to the row's top, so that moving a row only changes its transform. */
const toRowCoordinates = (placedRow: PlacedRow): PlacedRow => ({
  ...placedRow,
  y: placedRow.y - placedRow.top,
  label: { ...placedRow.label, y: placedRow.label.y - placedRow.top },
  response: placedRow.response && {
    ...placedRow.response,
    waitStartY: placedRow.response.waitStartY - placedRow.top,
  },
})

interface RowPartProps {
  readonly placedRow: PlacedRow
  readonly fontSize: number
}

function Arrow({ placedRow: { row, x, endX, arrowheadXs, y, badgeHalfWidth }, fontSize }: RowPartProps) {
  const direction = Math.sign(endX - x)
  const size = (row.state === 'now' ? 0.85 : 0.62) * fontSize
  const tip = endX - direction * 2
  return (
    <>
      <path
        className="sequence-arrow"
        pathLength={row.shape === 'watch' ? undefined : 1}
        d={`M${x + direction * badgeHalfWidth} ${y}H${tip - direction * size * 0.8}`}
      />
      {arrowheadXs.map((laneX) => (
        <path
          key={laneX}
          className="sequence-arrowhead"
          d={`M${laneX - direction * 2} ${y}l${-direction * size} ${-size / 2}v${size}z`}
        />
      ))}
    </>
  )
}

/** The numbered badge at the start of a step. It is round for messages and square for internal work. */
function Badge({ placedRow: { row, x, y, otherLaneXs, badgeHalfWidth }, fontSize }: RowPartProps) {
  const number = getStepNumber(row)
  const isWork = row.shape === 'work'
  const size = getNumberFontSize(row, fontSize)
  const radius = getBadgeRadius(row, fontSize)
  return (
    <>
      {[x, ...(isWork ? otherLaneXs : [])].map((laneX) => (
        <rect
          key={laneX}
          className="sequence-badge"
          x={laneX - badgeHalfWidth}
          y={y - radius}
          width={2 * badgeHalfWidth}
          height={2 * radius}
          rx={isWork ? Math.min(radius, 0.3 * fontSize) : radius}
        />
      ))}
      {number === null ? null : (
        <text className="sequence-number" x={x} y={y + 0.36 * size} fontSize={size}>
          {number}
        </text>
      )}
    </>
  )
}

interface VotesProps {
  readonly acknowledged: number
  readonly total: number
  readonly x: number
  readonly y: number
  readonly fontSize: number
  readonly label: string
}

/**
 * Draws a dot for each etcd member, with one filled dot per member that had acknowledged the write when it
 * was committed.
 */
function Votes({ acknowledged, total, x, y, fontSize, label }: VotesProps) {
  const dotSpacing = 0.56 * fontSize
  const members = Array.from({ length: total }, (_, member) => member)
  return (
    <g className="sequence-votes">
      {members.map((member) => (
        <circle
          key={member}
          className={member < acknowledged ? 'has' : ''}
          cx={x + member * dotSpacing}
          cy={y}
          r={0.2 * fontSize}
        />
      ))}
      <text x={x + total * dotSpacing} y={y + 0.28 * fontSize} fontSize={getSmallFontSize(fontSize)}>
        {label}
      </text>
    </g>
  )
}

/** Draws a line along the waiting lane, then a checkmark or cross when the response arrives. */
function ResponseMarker({ placedRow: { response, y, x: from }, fontSize }: RowPartProps) {
  if (response === null) return null
  const { x, waitStartY, state } = response
  const isAtArrow = waitStartY === y
  const radius = 0.5 * fontSize
  // If the request's etcd write has no visible row, the marker goes just past the tip of the request's arrow.
  const markerX = isAtArrow ? x + Math.sign(x - from) * 0.72 * fontSize : x
  return (
    <g className={`sequence-response is-${state}`}>
      {isAtArrow ? null : (
        <line className="sequence-wait" x1={x} x2={x} y1={waitStartY + 0.9 * fontSize} y2={y - radius} />
      )}
      {state === 'open' ? null : (
        <>
          <circle cx={markerX} cy={y} r={radius} />
          <path
            transform={`translate(${markerX} ${y}) scale(${fontSize})`}
            d={state === 'ok' ? CHECKMARK : CROSS}
          />
        </>
      )}
    </g>
  )
}

/** Paths for a font size of 1. */
const CHECKMARK = 'M-.24 .02l.17 .18l.3-.36'
const CROSS = 'M-.18-.18l.36 .36m0-.36l-.36 .36'

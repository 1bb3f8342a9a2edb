// Computes the text and position of a message label, which shows as much of the message as fits on its arrow
// (wire). A `stranded` message is lost or blocked,
// and a `notes` message is only informational.

import type { Language } from '../../../../simulator/localized-text.ts'
import type { Catalog } from '../../../i18n/catalog.ts'
import { fitObjectLabel, measureText, pickFittingText } from '../fit-text.ts'
import type { Rect } from '../layout/geometry.ts'
import { clamp, rect } from '../layout/geometry.ts'
import type { VisibleMessage } from './messages-in-flight.ts'
import type { Route } from './routes.ts'

export interface MessageLabelLayout {
  /** The step's number, if there is room for it. */
  readonly number: string | null
  /** `head` (bold) and `tail` (regular) form the first line, and `body` is the second line. */
  readonly head: string
  readonly tail: string
  readonly body: string
  /** The label's bounds once it has stopped moving. */
  readonly rect: Rect
}

export interface LabelLocale {
  readonly texts: Catalog['architecture']
  readonly language: Language
}

const PADDING = 14
const ONE_LINE_HEIGHT = 22
const TWO_LINE_HEIGHT = 38
/** The label width for a message that isn't a step, if its wire doesn't specify a width. */
const DEFAULT_LABEL_WIDTH = 120
/** A plain-language label may be wider than its wire, because it is shown only briefly. */
const MAX_PLAIN_LABEL_WIDTH = 150
/** The space that an earlier step's badge needs beside a label on the same wire. */
const DISPLACED_BADGE_WIDTH = 30

function fitLabelText(
  { label, step, badge = '', appearance }: VisibleMessage,
  textWidth: number,
  isTall: boolean,
  { texts, language }: LabelLocale,
): Omit<MessageLabelLayout, 'rect'> | null {
  if (label === null) return null
  if (!('verb' in label)) {
    const text = label[language]
    const head =
      pickFittingText(Math.max(textWidth, MAX_PLAIN_LABEL_WIDTH), text, text.split(/[:：]/)[0] ?? '') || text
    return { number: null, head, tail: '', body: '' }
  }
  const isStranded = appearance === 'stranded'
  if (label.verb === 'MsgVote' || label.verb === 'MsgVoteResp')
    return {
      number: null,
      head: isStranded ? texts.noResponse : texts.voteMessages[label.verb],
      tail: '',
      body: '',
    }
  const writeText = isStranded ? texts.waitsForEtcd : texts.store
  const head = label.verb !== 'put' ? label.verb : writeText
  // Show only the step's badge if the label would cover its neighbors.
  if (step !== null && measureText(head) > textWidth + 8) return null
  const stepNumber = badge === '' ? null : badge
  const number =
    stepNumber !== null && measureText(head) + numberWidth(stepNumber) <= textWidth + 6 ? stepNumber : null
  const fitObject = (width: number): string => fitObjectLabel(width, label.kind, label.name)
  const tail =
    isTall || isStranded ? '' : fitObject(textWidth - numberWidth(number) - measureText(`${head} `))
  return { number, head, tail, body: isTall ? fitObject(textWidth) : '' }
}

const numberWidth = (number: string | null): number => (number === null ? 0 : 20 + 4 * number.length)

/** Returns null if the message is drawn as a dot without a label. */
export function layOutMessageLabel(
  message: VisibleMessage,
  { labelSlot, wire }: Route,
  figureWidth: number,
  locale: LabelLocale,
): MessageLabelLayout | null {
  const displacedBadge = message.appearance === 'notes' ? wire?.displacedBadge : undefined
  const slotWidth = labelSlot.width || (message.step === null ? DEFAULT_LABEL_WIDTH : 0)
  const textWidth = slotWidth - PADDING - (displacedBadge === undefined ? 0 : DISPLACED_BADGE_WIDTH)
  const lines = fitLabelText(message, textWidth, labelSlot.isTall === true, locale)
  if (lines === null) return null
  const { number, head, tail, body } = lines
  const width =
    Math.max(numberWidth(number) + measureText(`${head} ${tail}`.trim()), measureText(body)) + PADDING
  const height = body === '' ? ONE_LINE_HEIGHT : TWO_LINE_HEIGHT
  const awayFromBadge = displacedBadge === undefined ? 0 : Math.sign(labelSlot.x - displacedBadge.x)
  const x = labelSlot.x + (awayFromBadge * DISPLACED_BADGE_WIDTH) / 2
  return {
    ...lines,
    rect: rect(clamp(x - width / 2, 2, figureWidth - width - 2), labelSlot.y - height / 2, width, height),
  }
}

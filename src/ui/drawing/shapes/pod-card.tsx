// The content of a Pod's card: the name, READY, STATUS and RESTARTS that kubectl prints, as far as the card's
// size allows. The view renders it in a `PodShape` with `podCardClass(size)`, and uses the full Pod name as
// that shape's title and accessible name.

import './cards.css'
import type { ReactNode } from 'react'
import { classNames } from '../../design/class-names.ts'
import { estimateTextWidth } from '../../design/text-width.ts'
import { useTexts } from '../../i18n/use-texts.ts'
import { ApiValue } from './api-value.tsx'
import { KindIcon } from './kind-icon.tsx'
import type { PodCardSize, PodNameLayout } from './pod-card-layout.ts'
import { boldWidth, layOutPodName, monospaceWidth, POD_CARD_SIZES, shortenStatus } from './pod-card-layout.ts'

export const podCardClass = (size: PodCardSize): string => `pod-card is-size-${size}`

/** In em, as in `cards.css`. */
const GAP = 0.4
const ICON_WIDTH = 1.2 + GAP
const TAG_PADDING = 0.6
/** Below this width, an XS card drops its padding and centers the name. */
const MIN_PADDED_WIDTH = 6
const TIGHT_INSET = 0.5
/** The width of `…-c666v`. */
const MIN_NAME_WIDTH = 4.2

const isOwnedName = (name: string, ownerName: string | undefined): boolean =>
  ownerName !== undefined && name.startsWith(`${ownerName}-`)

const NameLine = ({ prefix, suffix, suffixSize }: PodNameLayout) => (
  <code className="pod-name">
    {prefix}
    <strong style={{ fontSize: `${suffixSize}em` }}>{suffix}</strong>
  </code>
)

interface PodNameProps {
  readonly name: string
  readonly ownerName: string | undefined
  /** The available width in em. */
  readonly width: number
  readonly suffixSize?: number
}

/** A Pod's name on one line. If the full name doesn't fit, its hash is elided, and then its whole prefix. */
export const PodName = ({ name, ownerName, width, suffixSize = 1 }: PodNameProps) => (
  <NameLine {...layOutPodName(name, isOwnedName(name, ownerName), width, { maxNameLines: 1, suffixSize })} />
)

interface PodStatusProps {
  /** As kubectl prints it, such as `1/1`. */
  readonly ready?: string | undefined
  readonly status?: string | undefined
  /** True if `status` contradicts what runs on the node. */
  readonly isStale?: boolean | undefined
  /** What runs on the node, if `status` doesn't convey it. It replaces `status` unless both fit. */
  readonly actualState?: string | undefined
  readonly restarts?: number | undefined
  /** A short remark, such as "stale", which takes the place of the restart count. */
  readonly note?: string | undefined
}

export interface PodCardProps extends PodStatusProps {
  readonly name: string
  readonly size: PodCardSize
  /** The name of the Pod's owner. If the Pod's name starts with it, only the suffix is bold. */
  readonly ownerName?: string | undefined
  /** Size L shows the image. Sizes M and S show its tag, and only if `isNewVersion` is defined. */
  readonly image?: string | undefined
  /** During a rollout, whether the Pod runs the newer image, which is highlighted. Otherwise undefined. */
  readonly isNewVersion?: boolean | undefined
  /** Replaces the word "Pod" in size L. Sizes M and S show it if the name leaves a line free. */
  readonly caption?: string | undefined
  /** Captions that say more, longest first. The first one that fits replaces `caption`. */
  readonly detailedCaptions?: readonly string[] | undefined
  /** The card's width in em, if it differs from the standard width of its size. */
  readonly width?: number | undefined
  /** False for a plain Docker container, which must not have the Pod icon. */
  readonly hasIcon?: boolean | undefined
}

/** `children` are drawn between the name and the footer. */
export function PodCardContent(props: PodCardProps & { readonly children?: ReactNode }) {
  const { name, size, ownerName, image, isNewVersion, hasIcon = true } = props
  const { podKind } = useTexts().diagram
  const metrics = POD_CARD_SIZES[size]
  const cardWidth = props.width ?? metrics.width
  const isTight = size === 'XS' && cardWidth < MIN_PADDED_WIDTH
  const width = cardWidth - (isTight ? TIGHT_INSET : metrics.inset)
  if (size === 'XS') {
    const hasLeadingIcon = hasIcon && width >= MIN_NAME_WIDTH + ICON_WIDTH
    return (
      <>
        <span className={classNames('pod-card-line', isTight && 'is-tight')}>
          {hasLeadingIcon ? <KindIcon kind="Pod" /> : null}
          <PodName name={name} ownerName={ownerName} width={hasLeadingIcon ? width - ICON_WIDTH : width} />
        </span>
        {props.children}
      </>
    )
  }

  const layout = layOutPodName(name, isOwnedName(name, ownerName), width, metrics)
  const { upperLines, prefix, suffix, suffixSize } = layout
  const icon = hasIcon ? <KindIcon kind="Pod" /> : null
  // In size L, the caption follows the icon and is read as the card's kind.
  const fitsAsCaption = (text: string): boolean =>
    size === 'L'
      ? text.startsWith(podKind) && boldWidth(text) + ICON_WIDTH <= width
      : estimateTextWidth(text, 1) <= width
  const caption = props.detailedCaptions?.find(fitsAsCaption) ?? props.caption
  const hasCaptionLine =
    size === 'L' ||
    (caption !== undefined &&
      upperLines.length + 1 < metrics.maxNameLines &&
      estimateTextWidth(caption, 1) <= width)
  const captionText = caption ?? podKind
  const captionWidth = boldWidth(captionText) + (size === 'L' ? ICON_WIDTH : 0)
  const lastLineWidth = monospaceWidth(prefix) + monospaceWidth(suffix, suffixSize)
  const firstLineWidth = hasCaptionLine ? captionWidth : monospaceWidth(upperLines[0] ?? name)

  // The version goes at the end of the first line if it fits there, and otherwise at the end of the last.
  const tag = image?.split(':').at(-1)
  const compactVersions = isNewVersion === undefined ? [] : [tag]
  const versions = size === 'L' ? [image, tag] : compactVersions
  const findVersion = (freeWidth: number): string | undefined =>
    versions.find((text) => text !== undefined && boldWidth(text) + TAG_PADDING + GAP <= freeWidth)
  const hasTwoLines = hasCaptionLine || upperLines.length > 0
  const upperVersion = hasTwoLines ? findVersion(width - firstLineWidth) : undefined
  const lowerVersion = upperVersion === undefined ? findVersion(width - lastLineWidth) : undefined
  const lowerVersionWidth = lowerVersion === undefined ? 0 : boldWidth(lowerVersion) + TAG_PADDING + GAP
  const hasTrailingIcon = size !== 'L' && lastLineWidth + lowerVersionWidth + ICON_WIDTH <= width
  const renderVersion = (text: string | undefined) =>
    text === undefined ? null : (
      <span className={classNames('pod-card-version', isNewVersion && 'is-new-version')}>{text}</span>
    )
  return (
    <>
      <span className="pod-card-body">
        {hasCaptionLine ? (
          <span className="pod-card-line">
            {size === 'L' ? icon : null}
            <span className="pod-card-caption">{captionText}</span>
            {renderVersion(upperVersion)}
          </span>
        ) : null}
        {upperLines.map((line, index) => (
          <span key={line} className="pod-card-line">
            <code className="pod-name">{isOwnedName(name, ownerName) ? line : <strong>{line}</strong>}</code>
            {index === 0 && !hasCaptionLine ? renderVersion(upperVersion) : null}
          </span>
        ))}
        <span className="pod-card-line">
          <NameLine {...layout} />
          {renderVersion(lowerVersion)}
          {hasTrailingIcon ? icon : null}
        </span>
      </span>
      {props.children}
      <PodCardFooter {...props} restarts={size === 'S' ? undefined : props.restarts} width={width} />
    </>
  )
}

/**
 * The strip at the bottom of a card. When space is short, it drops RESTARTS first and READY next.
 * @param width the space for text, in em
 */
export function PodCardFooter({
  ready,
  status,
  isStale,
  actualState,
  restarts,
  note = actualState,
  width,
}: PodStatusProps & { readonly width: number }) {
  const texts = useTexts().diagram
  if (status === undefined) return null
  const shortStatus = shortenStatus(status, width)
  let freeWidth = width - boldWidth(shortStatus)
  /** Reserves space for a text and returns true if it fits, so earlier calls have priority. */
  const tryReserveSpace = (text: string | undefined, extraWidth = 0): boolean => {
    const neededWidth = estimateTextWidth(text ?? '', 1) + extraWidth + GAP
    if (text === undefined || neededWidth > freeWidth) return false
    freeWidth -= neededWidth
    return true
  }
  const hasNote = tryReserveSpace(note)
  if (actualState !== undefined && !hasNote) return <PodCardFooter status={actualState} width={width} />
  const hasReady = tryReserveSpace(ready)
  const restartsText = hasNote || restarts === undefined ? undefined : texts.restartCount(restarts)
  const hasRestartsText = tryReserveSpace(restartsText, GAP)
  const hasRestartsIcon =
    restartsText !== undefined && !hasRestartsText && tryReserveSpace(`${restarts}`, ICON_WIDTH)
  return (
    <span className="pod-card-footer">
      {hasReady ? <span>{ready} </span> : null}
      <b>
        <ApiValue isStale={isStale}>{shortStatus}</ApiValue>
      </b>
      {hasNote ? <span className="pod-card-note"> {note}</span> : null}
      {hasRestartsText || hasRestartsIcon ? (
        <span className={classNames('pod-card-restarts', restarts !== 0 && 'has-restarts')}>
          {hasRestartsIcon ? <KindIcon kind="Restart" /> : null} {hasRestartsIcon ? restarts : restartsText}
        </span>
      ) : null}
    </span>
  )
}

// Lays out the cause labels on the request chart below a lesson's diagram. A cause is a fault, a recovery, or
// a command that changes workloads.

export interface Cause {
  /** In pixels. */
  readonly x: number
  readonly isFault: boolean
  readonly isCommand: boolean
  /** Alternative labels, from longest to shortest. */
  readonly labels: readonly string[]
}

export interface LabeledCause extends Cause {
  /** Empty if no label fits. */
  readonly text: string
  /** True if the label is to the left of its marker line. */
  readonly isBefore: boolean
}

/** The gap in pixels between a marker line and its label. Markers within this distance are merged. */
const GAP = 6

const getShorterLabel = ({ labels }: Cause): string | undefined => labels[1] ?? labels[0]

function mergeLabels(first: Cause, second: Cause, comma: string): readonly string[] {
  const fullLabel = [...new Set([first.labels[0], second.labels[0]])].join(comma)
  // A fault or a recovery explains the bars better than a command that runs at the same time.
  if (first.isCommand !== second.isCommand) return (first.isCommand ? second : first).labels
  const shorterLabels = [...new Set([first, second].map(getShorterLabel))]
  // A verb that both causes share wouldn't say what happened to which target.
  if (shorterLabels.length === 1) return [fullLabel, ...second.labels.slice(1)]
  // Earlier commands usually prepare the last one, so its target matters most.
  const withTarget = second.isCommand ? [[getShorterLabel(first), second.labels[0]].join(comma)] : []
  return [...withTarget, shorterLabels.join(comma), ...second.labels.slice(1)]
}

function mergeNearbyCauses(causes: readonly Cause[], comma: string): readonly Cause[] {
  const mergedCauses: Cause[] = []
  for (const cause of causes) {
    const previous = mergedCauses.at(-1)
    if (previous === undefined || cause.x - previous.x > GAP) {
      mergedCauses.push(cause)
      continue
    }
    mergedCauses[mergedCauses.length - 1] = {
      x: previous.x,
      isFault: previous.isFault || cause.isFault,
      isCommand: previous.isCommand && cause.isCommand,
      labels: mergeLabels(previous, cause, comma),
    }
  }
  return mergedCauses
}

/**
 * Chooses a label for each cause, giving newer causes priority. A label goes to the right of its marker if it
 * fits, and never overlaps another label or marker.
 * @param causes oldest first
 */
export function layoutCauseLabels(
  causes: readonly Cause[],
  width: number,
  measureText: (text: string) => number,
  comma: string,
): readonly LabeledCause[] {
  const mergedCauses = mergeNearbyCauses(causes, comma)
  let end = width
  return mergedCauses
    .map((cause, index) => ({ cause, start: mergedCauses[index - 1]?.x ?? 0 }))
    .toReversed()
    .map(({ cause, start }) => {
      const findFittingLabel = (availableWidth: number) =>
        cause.labels.find((text) => measureText(text) + 2 * GAP <= availableWidth)
      const labelAfter = findFittingLabel(end - cause.x)
      const labelBefore = labelAfter === undefined ? findFittingLabel(cause.x - start) : undefined
      end = cause.x - (labelBefore === undefined ? 0 : measureText(labelBefore) + GAP)
      return { ...cause, text: labelAfter ?? labelBefore ?? '', isBefore: labelBefore !== undefined }
    })
    .toReversed()
}

/** Shortens a fault's label to its verb phrase: the first word, or in Chinese the words around the target. */
export const abbreviateFault = (label: string): string =>
  /^[让把给] .+ 的?(\S+?)了?$/.exec(label)?.[1] ??
  label.replace(/^(\p{Script=Han}+) .* (?:之间)?的(\p{Script=Han}+)$/u, '$1$2').replace(/ .*/, '')

/** Matches `-58bf9bc696-` in `shop-58bf9bc696-c666v`. */
const POD_TEMPLATE_HASH = /-[a-z0-9]{8,10}-(?=[a-z0-9]{5}$)/

/** Captures up to three words before the first flag, ignoring a leading namespace. */
const LEADING_WORDS = /^(?:k(?:ubectl)? )?(?:(?:-n|--namespace)[ =]\S+ )?(\S+(?: -f)?(?: [^ -]\S*){0,2})/

/** Shortens a command line to a label such as `patch service shop`. */
export const abbreviateCommand = (line: string): string =>
  (LEADING_WORDS.exec(line)?.[1] ?? line).replace(POD_TEMPLATE_HASH, '…')

// The outcomes of older requests to a Service. Consecutive seconds with the same share of failures form one
// span, so an outage keeps its detail however long the cluster was healthy before and after it.

/** The requests that started from second `from` up to, but excluding, second `until`. */
export interface RequestSpan {
  readonly from: number
  readonly until: number
  readonly ok: number
  readonly lost: number
}

/** Enough for three node failures at one span per second. */
export const MAX_SPANS = 180

const mergeSpans = (earlier: RequestSpan, later: RequestSpan): RequestSpan => ({
  from: earlier.from,
  until: later.until,
  ok: earlier.ok + later.ok,
  lost: earlier.lost + later.lost,
})

/** Cross-multiplies, to avoid dividing by zero. */
const haveSameFailureRate = (a: RequestSpan, b: RequestSpan): boolean => a.ok * b.lost === b.ok * a.lost

/** Adds the newest span. Beyond `MAX_SPANS`, the two oldest are merged, which preserves the totals. */
export function appendSpan(spans: readonly RequestSpan[], span: RequestSpan): readonly RequestSpan[] {
  const last = spans.at(-1)
  if (last?.until === span.from && haveSameFailureRate(last, span))
    return [...spans.slice(0, -1), mergeSpans(last, span)]
  const [first, second] = spans
  return spans.length < MAX_SPANS || first === undefined || second === undefined
    ? [...spans, span]
    : [mergeSpans(first, second), ...spans.slice(2), span]
}

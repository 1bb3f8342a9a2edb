// A reference implementation that recomputes an experiment run's measures from the trace and projections of a
// full session, independently of the recorder that normally computes them.

import type { Pod } from '../../../../cluster/api/objects.ts'
import { extractFacts } from '../../../../session/projections/facts.ts'
import type { Pattern } from '../../../../session/projections/milestones.ts'
import { matchesPattern } from '../../../../session/projections/milestones.ts'
import type { ParameterSetting } from '../../../../session/protocol/experiment-view.ts'
import { settingToValues } from '../../../../session/scenarios/experiment/experiment-parameters.ts'
import type { Experiment, Measure } from '../../../../session/scenarios/experiment/experiment-schema.ts'
import { expandEntries } from '../../../../session/scenarios/experiment/run-file.ts'
import { durationMicros } from '../../../../session/scenarios/scenario.ts'
import type { Session } from '../../../../session/session.ts'
import type { TraceEvent } from '../../../../simulator/trace.ts'
import { isMessage } from '../../../../simulator/trace.ts'

const NEVER = Number.POSITIVE_INFINITY

/** Returns the unrounded value of each measure that has a unit. */
export function recomputeMeasures(
  session: Session,
  experiment: Experiment,
  parameterSetting: ParameterSetting,
): readonly (number | null)[] {
  const { branch, start } = session
  const { recording, head } = branch
  const seenWrites = new Set<string>()
  const events = recording.all().filter((event) => {
    if (isMessage(event) || event.type !== 'storage') return true
    const writeKey = `${event.revision} ${event.key}`
    return !seenWrites.has(writeKey) && seenWrites.add(writeKey)
  })
  const runEvents = events.filter(({ at }) => at > start)
  const getFacts = (event: TraceEvent) => extractFacts(event, recording.findRequest)
  const findMatchingEvents = (pattern: Pattern) =>
    runEvents.filter((event) => event.type === pattern.type && matchesPattern(pattern, getFacts(event)))

  const milestones = new Map<string | undefined, { readonly at: number; readonly event?: TraceEvent }>()
  for (const [index, entry] of expandEntries(
    experiment.do,
    experiment.parameters,
    parameterSetting,
  ).entries())
    if ('mark' in entry && entry.as !== undefined)
      milestones.set(entry.as, { at: session.actions[index + 1]?.at ?? NEVER })
  for (const { id, on, after } of experiment.milestones) {
    const predecessor = milestones.get(after)
    const object =
      `${on.object}`.startsWith('$') && predecessor?.event !== undefined
        ? { object: getFacts(predecessor.event).object ?? '' }
        : {}
    const event = findMatchingEvents({ ...on, ...object }).find(
      ({ at, seq }) => at >= (predecessor?.at ?? 0) && seq > (predecessor?.event?.seq ?? 0),
    )
    milestones.set(id, event === undefined ? { at: NEVER } : { at: event.at, event })
  }

  /** The Pods of the default namespace that are in etcd and aren't being deleted. */
  const pods = new Map<string, Pod>()
  // The size of `pods` after each Pod write.
  const podCounts = events.flatMap((event) => {
    if (isMessage(event) || event.type !== 'storage' || !event.key.startsWith('/registry/pods/default/'))
      return []
    const pod = event.object as Pod
    if (event.op === 'put' && pod.metadata.deletionTimestamp === undefined) pods.set(event.key, pod)
    else pods.delete(event.key)
    return [{ at: Math.max(start, event.at), count: pods.size }]
  })

  function listRequests(): readonly {
    readonly at: number
    readonly isLost: boolean
    readonly micros: number
  }[] {
    const requestSpec = experiment.requests
    if (requestSpec === undefined) throw new Error('the experiment does not define `requests`')
    if ('ok' in requestSpec) {
      const lostEvents = findMatchingEvents(requestSpec.lost)
      return [...new Set([...findMatchingEvents(requestSpec.ok), ...lostEvents])].map((event) => ({
        at: event.at,
        isLost: lostEvents.includes(event),
        micros: 0,
      }))
    }
    const responses = new Map(
      runEvents
        .filter(isMessage)
        .filter(({ type }) => type === 'response')
        .map((message) => [recording.findRequest(message)?.seq, message]),
    )
    return findMatchingEvents(requestSpec.on).flatMap(({ at, seq }) => {
      const response = responses.get(seq)
      const micros = (response?.at ?? head) - at
      const isLost =
        micros > durationMicros(requestSpec.within) ||
        (response !== undefined && Number(getFacts(response).status) >= 400)
      return response === undefined && !isLost ? [] : [{ at, isLost, micros }]
    })
  }

  function countOccurrences(measure: Extract<Measure, { count: unknown }>): number {
    const isWithin = ({ at }: { readonly at: number }): boolean =>
      at >= (milestones.get(measure.from)?.at ?? 0) && at < (milestones.get(measure.to)?.at ?? NEVER)
    const { count: target, distinct } = measure
    if (typeof target !== 'string')
      return new Set(
        findMatchingEvents(target)
          .filter(isWithin)
          .map((event) => (distinct === undefined ? event : getFacts(event)[distinct])),
      ).size
    if (experiment.requests !== undefined)
      return listRequests().filter((request) => isWithin(request) && (request.isLost || target !== 'lost'))
        .length
    const countLostRequests = (length: number): number =>
      Object.values(branch.projections.serviceRequests.at(length).services).reduce(
        (sum, { lost }) => sum + lost,
        0,
      )
    return countLostRequests(recording.length) - countLostRequests(branch.lengthAt(start))
  }

  function computeMeasure(measure: Measure): number | null {
    if ('count' in measure) return countOccurrences(measure)
    if ('peak' in measure) return Math.max(...podCounts.map((sample) => sample.count))
    if ('last' in measure) return [...pods.values()].filter(({ status }) => status.phase === 'Pending').length
    if ('sum' in measure)
      return (
        podCounts.reduce(
          (sum, sample, index) => sum + sample.count * ((podCounts[index + 1]?.at ?? head) - sample.at),
          0,
        ) / 60_000_000
      )
    if ('slowest' in measure) return Math.max(...listRequests().map(({ micros }) => micros)) / 1000
    if ('parameter' in measure)
      return Number(settingToValues(experiment.parameters, parameterSetting)[measure.parameter])
    const micros = (milestones.get(measure.to)?.at ?? NEVER) - (milestones.get(measure.from)?.at ?? NEVER)
    return Number.isFinite(micros) ? micros / (measure.in === 'ms' ? 1000 : 1_000_000) : null
  }

  return Object.values(experiment.measures)
    .filter(({ unit }) => unit !== undefined)
    .map(computeMeasure)
}

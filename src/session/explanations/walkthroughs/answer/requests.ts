// Compares the requests to each Service before and after the subject.

import { text } from '../../../../simulator/localized-text.ts'
import { seconds } from '../../../../simulator/micros.ts'
import type { ServiceTraffic } from '../../../projections/service-requests.ts'
import { serviceNameOf } from '../../causality/references.ts'
import { isRemoval } from '../../causality/rounds.ts'
import { subjectOf } from '../../diagnosis/subject.ts'
import { listEndpoints } from '../commands/objects.ts'
import { countOf, joinSentences } from '../texts/phrases.ts'
import type { Comparison, Snapshot, Statement } from './comparison.ts'
import { nameService, state } from './phrases.ts'
import { listNewChains } from './problems.ts'

/** A request that is still waiting for its timeout was sent within this time. */
const RECENT_SECONDS = 6

type Health = 'serving' | 'some' | 'all'

export interface TrafficChange {
  /** `namespace/name` */
  readonly service: string
  readonly previous: Health
  readonly current: Health
  readonly total: number
  readonly failed: number
}

export function readHealth({ view }: Snapshot, service: string): Health {
  const { successRate = null, seconds: columns = [] } = view.serviceRequests.services[service] ?? {}
  const recent = columns.filter(({ second }) => second >= view.now / seconds(1) - RECENT_SECONDS)
  if (successRate === null || successRate === 100 || !recent.some(({ lost }) => lost > 0)) return 'serving'
  return successRate === 0 ? 'all' : 'some'
}

const countRequests = (traffic: ServiceTraffic | undefined): number =>
  traffic?.history.columns.reduce((sum, { ok, lost }) => sum + ok + lost, 0) ?? 0

/** Leaves out a Service whose requests fail for a reason that has nothing to do with the subject. */
export function listTrafficChanges(comparison: Comparison): readonly TrafficChange[] {
  const { analysis, before, undisturbed, subjects, isOnMachine } = comparison
  const { branch, origin } = analysis
  // Requests are counted from the walkthrough's start, which can be a little earlier than `before`.
  const atStart = branch.projections.serviceRequests.at(branch.recording.indexOf(origin.seq))
  return Object.entries(undisturbed.view.serviceRequests.services).flatMap(([service, traffic]) => {
    if (traffic.perSecond === 0) return []
    const earlier = atStart.services[service]
    const [previous, current] = [readHealth(before, service), readHealth(undisturbed, service)]
    const failed = traffic.lost - (earlier?.lost ?? 0)
    const subject = `Service/${service}`
    const isRelated =
      (isOnMachine && before.all('Service').some((object) => subjectOf(object) === subject)) ||
      subjects.has(subject) ||
      (previous === 'serving' ? failed === 0 : current === 'serving') ||
      listNewChains(comparison).some(([symptom]) => symptom?.subject === subject)
    return isRelated
      ? { service, previous, current, failed, total: countRequests(traffic) - countRequests(earlier) }
      : []
  })
}

export const isWorse = ({ previous, current }: TrafficChange): boolean =>
  current !== previous && (previous === 'serving' || current === 'all')

export function describeTraffic(
  change: TrafficChange,
  { effects, after, undisturbed }: Comparison,
): Statement {
  const { service, previous, current, total, failed } = change
  const name = nameService(service)
  const count = text(
    `${failed} of ${countOf(total, 'request')} to ${name} failed`,
    `发往 ${name} 的 ${total} 个请求中有 ${failed} 个失败`,
  )
  if (after !== undisturbed)
    return {
      text: joinSentences(
        previous === 'serving' && failed > 0
          ? text(`Before your next change, ${count.en}.`, `在你下一次操作之前，${count['zh-CN']}。`)
          : null,
        readHealth(after, service) === 'serving'
          ? null
          : text(`Requests to ${name} are failing now.`, `目前，发往 ${name} 的请求有失败。`),
      ),
    }
  if (isWorse(change))
    return {
      heading:
        current === 'all'
          ? text(`Every request to ${name} now fails`, `发往 ${name} 的请求全部失败`)
          : text(`Some requests to ${name} now fail`, `发往 ${name} 的部分请求失败`),
      text:
        previous === 'serving'
          ? text(`${count.en} so far. The failures go on.`, `到目前为止，${count['zh-CN']}。失败仍在继续。`)
          : text(
              `Some requests to ${name} failed before. Now all of them do.`,
              `发往 ${name} 的请求之前部分失败，现在全部失败。`,
            ),
    }
  if (current !== 'serving')
    return {
      text: text(
        `Requests to ${name} were already failing, and still are.`,
        `发往 ${name} 的请求之前就在失败，现在仍然如此。`,
      ),
    }
  if (previous !== 'serving')
    return state(text(`Requests to ${name} succeed again`, `发往 ${name} 的请求恢复正常`))
  if (failed === 0)
    return {
      text:
        total > 1
          ? text(`${name} served all ${total} requests.`, `发往 ${name} 的 ${total} 个请求全部成功。`)
          : text(`No request to ${name} failed.`, `发往 ${name} 的请求均未失败。`),
    }
  const slices = effects
    .map(({ round }) => round)
    .filter(
      (round) =>
        round.object.kind === 'EndpointSlice' &&
        `${round.object.metadata.namespace}/${serviceNameOf(round)}` === service,
    )
  const reason = slices.some((round) => isRemoval(round) || listEndpoints(round.object, 'ready').length === 0)
    ? text('For a while, it had no ready endpoint.', '期间它一度没有就绪的端点。')
    : text('Requests fail while routed to an unresponsive Pod.', '转发给无法响应的 Pod 的请求会失败。')
  return {
    text: joinSentences(
      text(`${count.en}. The latest succeed.`, `${count['zh-CN']}。最近的请求都已成功。`),
      slices.length === 0 ? null : reason,
    ),
  }
}

// Rates how important a hop (one animated message or action) is to the learner, from 0 (can be omitted) to 6
// (the subject of the lesson).
import type { Facts } from '../../../session/projections/facts.ts'

export const HOP_WEIGHT = {
  hidden: 0,
  minimal: 1,
  minor: 2,
  normal: 3,
  notable: 4,
  major: 5,
  essential: 6,
} as const

export function getHopWeight(facts: Facts): number {
  switch (facts.type) {
    case 'schedule':
    case 'host':
    case 'process':
      return HOP_WEIGHT.essential
    case 'request':
      return getRequestWeight(facts)
    case 'watch':
      return facts.event === 'MODIFIED' ? HOP_WEIGHT.normal : HOP_WEIGHT.notable
    case 'reconcile':
      return HOP_WEIGHT.notable
    case 'leadership':
      return HOP_WEIGHT.major
    case 'cri':
    case 'cni':
      return /^(RunPodSandbox|ADD|StartContainer|PullImage)$/.test(facts.call ?? '')
        ? HOP_WEIGHT.notable
        : HOP_WEIGHT.hidden
    case 'cri-event':
      return HOP_WEIGHT.hidden
    case 'cri-result':
    case 'cni-result':
      return facts.ok === 'false' ? HOP_WEIGHT.notable : HOP_WEIGHT.hidden
    case 'runtime':
      if (/^(pull-started|volumes-mounted|container-created)$/.test(facts.step ?? ''))
        return HOP_WEIGHT.hidden
      return facts.step === 'image-present' ? HOP_WEIGHT.minimal : HOP_WEIGHT.normal
    case 'etcd-request':
      return facts.op === 'range' ? HOP_WEIGHT.hidden : HOP_WEIGHT.normal
    case 'raft':
      if (/Vote/.test(facts.inner ?? '')) return HOP_WEIGHT.major
      return /^Msg(App|Prop)/.test(facts.inner ?? '') ? HOP_WEIGHT.minor : HOP_WEIGHT.hidden
    case 'response':
      return facts.toKind === 'kubectl' ? HOP_WEIGHT.minor : HOP_WEIGHT.hidden
    case 'traffic-request':
    case 'traffic-answer':
      return HOP_WEIGHT.notable
    default:
      return HOP_WEIGHT.minimal
  }
}

function getRequestWeight({ method, watch, object, subresource, fromKind }: Facts): number {
  if (fromKind === 'kubectl') return HOP_WEIGHT.essential
  if (method === 'GET') return watch === 'true' || !object ? HOP_WEIGHT.notable : HOP_WEIGHT.hidden
  return subresource === 'status' || method === 'PATCH' || method === 'PUT'
    ? HOP_WEIGHT.notable
    : HOP_WEIGHT.major
}

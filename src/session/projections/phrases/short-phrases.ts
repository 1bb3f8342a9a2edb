// Short descriptions of controller facts (decisions recorded in the trace), which the diagram shows next to
// an active component. `have` and `want` are the current and desired counts.

import type { ControllerFact } from '../../../cluster/controllers/shared/controller-facts.ts'
import type { LocalizedText } from '../../../simulator/localized-text.ts'
import { text } from '../../../simulator/localized-text.ts'
import type { Phrases } from './phrase.ts'

const formatDesiredAndCurrent = (desired: number, current: number): LocalizedText =>
  text(`desired ${desired}, current ${current}`, `期望 ${desired}，当前 ${current}`)

const formatScaling = (current: number, desired: number): LocalizedText =>
  text(`replicas: ${current} → ${desired}`, `副本数：${current} → ${desired}`)

export const SHORT_PHRASES: Partial<Phrases<ControllerFact>> = {
  'create-pods': ({ have, want }) => formatDesiredAndCurrent(want, have),
  'delete-pods': ({ have, want }) => formatDesiredAndCurrent(want, have),
  'compute-replicas': ({ result }) => text(`desired ${result}`, `期望 ${result} 个`),
  'scale-to-load': ({ have, want }) => formatScaling(have, want),
  'report-replicas': ({ have, want }) => formatDesiredAndCurrent(want, have),
  'report-rollout': ({ updated, want }) => text(`${updated}/${want} up-to-date`, `${updated}/${want} 已更新`),
  'report-ordinals': ({ ready, want }) => text(`${ready}/${want} ready`, `${ready}/${want} 就绪`),
  'report-daemon-pods': ({ ready, want }) => text(`${ready}/${want} ready`, `${ready}/${want} 就绪`),
  'create-job-pods': ({ succeeded, want }) =>
    text(`${succeeded}/${want} succeeded`, `${succeeded}/${want} 已完成`),
  'create-owned': ({ kind }) => text(`no ${kind}`, `缺少 ${kind}`),
  'scale-owned': ({ have, want }) => formatScaling(have, want),
  'report-phase': ({ phase }) => text(`reports ${phase}`, `上报 ${phase}`),
  'report-job': ({ succeeded, want }) =>
    text(`${succeeded}/${want} succeeded`, `${succeeded}/${want} 已完成`),
}

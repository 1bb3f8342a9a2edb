// Short forms of facts. The stage shows them beside a component while it works.

import type { ControllerFact } from '../../../cluster/controllers/shared/controller-facts.ts'
import type { LocalizedText } from '../../../kernel/localized-text.ts'
import type { Phrases } from './phrase.ts'
import { text } from './phrase.ts'

const wantsAndHas = (want: number, have: number): LocalizedText =>
  text(`wants ${want}, has ${have}`, `要 ${want} 个，有 ${have} 个`)

const scales = (have: number, want: number): LocalizedText =>
  text(`replicas: ${have} → ${want}`, `副本数：${have} → ${want}`)

export const GLANCES: Partial<Phrases<ControllerFact>> = {
  'create-pods': ({ have, want }) => wantsAndHas(want, have),
  'delete-pods': ({ have, want }) => wantsAndHas(want, have),
  'compute-replicas': ({ result }) => text(`the formula says ${result}`, `算出 ${result} 个`),
  'scale-to-load': ({ have, want }) => scales(have, want),
  'report-replicas': ({ have, want }) => wantsAndHas(want, have),
  'report-rollout': ({ updated, want }) => wantsAndHas(want, updated),
  'report-ordinals': ({ ready, want }) => wantsAndHas(want, ready),
  'report-daemon-pods': ({ ready, want }) => wantsAndHas(want, ready),
  'create-job-pods': ({ succeeded, want }) => wantsAndHas(want, succeeded),
  'create-owned': ({ kind }) => text(`no ${kind}`, `缺少 ${kind}`),
  'scale-owned': ({ have, want }) => scales(have, want),
  'report-phase': ({ phase }) => text(`reports ${phase}`, `上报 ${phase}`),
  'report-job': ({ succeeded, want }) => wantsAndHas(want, succeeded),
}

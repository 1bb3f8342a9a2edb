// All folds over the trace, by name. To add one: its file, and its line here; each branch then has a timeline of it. A fold that depends
// on others keeps their states in its own and folds them first.
import { apiErrors } from './api-errors.ts'
import { conversationsView } from './conversations.ts'
import type { CauseLookup } from './lookup.ts'
import type { MilestonePattern, RequestOf } from './milestones.ts'
import { milestoneFold, noMilestones } from './milestones.ts'
import { newestWrites } from './newest-writes.ts'
import { permissionsView } from './permissions.ts'
import { requestPaths } from './request-paths.ts'
import { servicesView } from './services.ts'
import type { StageSeed } from './stage.ts'
import { emptyStage, foldStage } from './stage.ts'
import { trafficView } from './traffic.ts'
import type { View } from './view.ts'
import { visitsView } from './visits.ts'

/** The folds that panels show beside the stage: frames carry their states under their names, and the page's types follow. */
export const views = {
  conversations: conversationsView,
  permissions: permissionsView,
  services: servicesView,
  traffic: trafficView,
  visits: visitsView,
} as const

interface Trace {
  readonly milestones: readonly MilestonePattern[]
  readonly events: CauseLookup & { readonly requestOf: RequestOf }
  /** The cluster before the first event. */
  seed(): StageSeed
}

export const foldsOver = ({ milestones, events, seed }: Trace) => ({
  stage: {
    get initial() {
      return emptyStage(seed())
    },
    fold: foldStage,
  },
  /** The newest write to each object. */
  objects: newestWrites,
  paths: requestPaths,
  apiErrors,
  milestones: { initial: noMilestones, fold: milestoneFold(milestones, events, events.requestOf) },
  ...views,
})

export type Folds = ReturnType<typeof foldsOver>
export type ViewName = keyof typeof views
export type ViewStates = {
  readonly [Name in ViewName]: (typeof views)[Name] extends View<infer _State, infer Shown> ? Shown : never
}

// DaemonSet. Models kubernetes/pkg/registry/apps/daemonset.

import { shallowMerge } from '../../../../simulator/json.ts'
import type { DaemonSet, DaemonSetSpec, DaemonSetStatus } from '../../../api/groups/apps.ts'
import { DAEMON_SETS, TEMPLATE_GENERATION } from '../../../api/groups/apps.ts'
import { equalAs, hasSameSpec } from '../../../api/schema/typed-equality.ts'
import { defaultPodTemplate } from '../../pod-spec/index.ts'
import { templateWarnings } from '../../pod-spec/warnings.ts'
import { fillDefaults, withField } from '../../strategy/defaulting.ts'
import type { RolloutStatus } from '../../strategy/kind-definition.ts'
import { bumpGeneration, defineKind, SPEC, withMeta } from '../../strategy/kind-definition.ts'
import {
  AGE_COLUMN,
  ageOf,
  containerImages,
  containerNames,
  formatLabelsCell,
  formatSelectorCell,
  integerColumn,
  NAME_COLUMN,
  textColumn,
  wideColumn,
} from '../shared/columns.ts'

const EMPTY_STATUS: DaemonSetStatus = Object.freeze({
  currentNumberScheduled: 0,
  numberMisscheduled: 0,
  desiredNumberScheduled: 0,
  numberReady: 0,
})

export const daemonSetKind = defineKind(DAEMON_SETS, {
  shortNames: ['ds'],
  categories: ['all'],
  subresources: ['status'],
  columns: [
    NAME_COLUMN,
    integerColumn('Desired'),
    integerColumn('Current'),
    integerColumn('Ready'),
    integerColumn('Up-to-date'),
    integerColumn('Available'),
    textColumn('Node Selector'),
    AGE_COLUMN,
    wideColumn('Containers'),
    wideColumn('Images'),
    wideColumn('Selector'),
  ],
  progress: ({ status }) => ({ ready: status.numberReady, desired: status.desiredNumberScheduled }),
  rollout: { status: rolloutStatus, revisions: 'ControllerRevision', pausable: false },
  details: ({ spec, status }) => ({
    selectors: [`Node-Selector:\t${formatLabelsCell(spec.template.spec?.nodeSelector)}`],
    counts: [
      `Desired Number of Nodes Scheduled: ${status.desiredNumberScheduled}`,
      `Current Number of Nodes Scheduled: ${status.currentNumberScheduled}`,
      `Number of Nodes Scheduled with Up-to-date Pods: ${status.updatedNumberScheduled ?? 0}`,
      `Number of Nodes Scheduled with Available Pods: ${status.numberAvailable ?? 0}`,
      `Number of Nodes Misscheduled: ${status.numberMisscheduled}`,
    ],
  }),
  applyDefaults: (daemonSet) => withField(daemonSet, 'spec', defaultSpec(daemonSet.spec ?? {})),
  prepareForCreate: (daemonSet) => ({ ...withGeneration(daemonSet, 1, 1), status: EMPTY_STATUS }),
  prepareForUpdate: (daemonSet, old) => {
    const oldTemplateGeneration = Number(old.metadata.annotations?.[TEMPLATE_GENERATION] ?? 0)
    const templateGeneration = equalAs('PodTemplateSpec', daemonSet.spec.template, old.spec.template)
      ? oldTemplateGeneration
      : oldTemplateGeneration + 1
    const changed = !hasSameSpec(daemonSet, old)
    const { generation = 0 } = bumpGeneration(daemonSet, old, changed).metadata
    return { ...withGeneration(daemonSet, generation, templateGeneration), status: old.status }
  },
  prepareForStatusUpdate: (daemonSet, old) =>
    shallowMerge(daemonSet, { spec: old.spec, status: daemonSet.status ?? EMPTY_STATUS }),
  hasLazyValidation: true,
  warnings: (set, old) => templateWarnings(set, old, set.spec.template, SPEC.child('template')),
  row: (daemonSet, now) => [
    daemonSet.metadata.name,
    daemonSet.status.desiredNumberScheduled,
    daemonSet.status.currentNumberScheduled,
    daemonSet.status.numberReady,
    daemonSet.status.updatedNumberScheduled ?? 0,
    daemonSet.status.numberAvailable ?? 0,
    formatLabelsCell(daemonSet.spec.template.spec?.nodeSelector),
    ageOf(daemonSet, now),
    containerNames(daemonSet.spec.template),
    containerImages(daemonSet.spec.template),
    formatSelectorCell(daemonSet.spec.selector),
  ],
})

function withGeneration(daemonSet: DaemonSet, generation: number, templateGeneration: number): DaemonSet {
  const annotations = { ...daemonSet.metadata.annotations, [TEMPLATE_GENERATION]: String(templateGeneration) }
  return withMeta(daemonSet, { generation, annotations })
}

function defaultSpec(input: DaemonSetSpec): DaemonSetSpec {
  const spec = fillDefaults(input, { updateStrategy: {}, revisionHistoryLimit: 10 })
  let strategy = fillDefaults(spec.updateStrategy ?? {}, { type: 'RollingUpdate' })
  if (strategy.type === 'RollingUpdate') {
    const rollingUpdate = fillDefaults(strategy.rollingUpdate ?? {}, { maxUnavailable: 1, maxSurge: 0 })
    strategy = withField(strategy, 'rollingUpdate', rollingUpdate)
  }
  return withField(withField(spec, 'updateStrategy', strategy), 'template', defaultPodTemplate(spec.template))
}

/** Models the DaemonSetStatusViewer of kubectl/pkg/polymorphichelpers. */
function rolloutStatus({ metadata, spec, status }: DaemonSet): RolloutStatus {
  if (spec.updateStrategy?.type !== 'RollingUpdate') {
    const failureReason = 'rollout status is only available for RollingUpdate strategy type'
    return { line: '', done: true, failureReason }
  }
  if ((metadata.generation ?? 0) > (status.observedGeneration ?? 0))
    return { line: 'Waiting for daemon set spec update to be observed...\n', done: false }
  const { desiredNumberScheduled: desired, updatedNumberScheduled: updated = 0, numberAvailable = 0 } = status
  const waitingStatus = (detail: string): RolloutStatus => ({
    line: `Waiting for daemon set "${metadata.name}" rollout to finish: ${detail}...\n`,
    done: false,
  })
  if (updated < desired) return waitingStatus(`${updated} out of ${desired} new pods have been updated`)
  if (numberAvailable < desired)
    return waitingStatus(`${numberAvailable} of ${desired} updated pods are available`)
  return { line: `daemon set "${metadata.name}" successfully rolled out\n`, done: true }
}

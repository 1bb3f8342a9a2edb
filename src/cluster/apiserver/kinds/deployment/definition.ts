// Deployment. Models kubernetes/pkg/registry/apps/deployment.

import { semanticEqual, shallowMerge } from '../../../../simulator/json.ts'
import { findCondition } from '../../../api/conditions.ts'
import type { Deployment, DeploymentSpec } from '../../../api/objects.ts'
import { DEPLOYMENTS } from '../../../api/resources.ts'
import { hasSameSpec } from '../../../api/schema/typed-equality.ts'
import { defaultPodTemplate } from '../../pod-spec/index.ts'
import { workloadWarnings } from '../../pod-spec/warnings.ts'
import { fillDefaults, withField } from '../../strategy/defaulting.ts'
import type { RolloutStatus } from '../../strategy/kind-definition.ts'
import { bumpGeneration, defineKind, getReplicaProgress, withMeta } from '../../strategy/kind-definition.ts'
import {
  AGE_COLUMN,
  ageOf,
  containerImages,
  containerNames,
  formatSelectorCell,
  NAME_COLUMN,
  textColumn,
  wideColumn,
} from '../shared/columns.ts'
import { deploymentValidation } from './validation.ts'

export const deploymentKind = defineKind(DEPLOYMENTS, {
  shortNames: ['deploy'],
  categories: ['all'],
  subresources: ['status', 'scale'],
  scale: {
    specReplicasPath: '.spec.replicas',
    statusReplicasPath: '.status.replicas',
    labelSelectorPath: '.status.selector',
  },
  columns: [
    NAME_COLUMN,
    textColumn('Ready'),
    textColumn('Up-to-date'),
    textColumn('Available'),
    AGE_COLUMN,
    wideColumn('Containers'),
    wideColumn('Images'),
    wideColumn('Selector'),
  ],
  rollout: { status: rolloutStatus, revisions: 'ReplicaSet', pausable: true },
  progress: getReplicaProgress,
  applyDefaults: (deployment) => withField(deployment, 'spec', defaultSpec(deployment.spec ?? {})),
  prepareForCreate: (deployment) => ({ ...withMeta(deployment, { generation: 1 }), status: {} }),
  // Annotation changes also increment the generation, because the controller acts on annotations such as the
  // change cause.
  prepareForUpdate: (deployment, old) => {
    const changed =
      !hasSameSpec(deployment, old) ||
      !semanticEqual(deployment.metadata.annotations, old.metadata.annotations)
    return shallowMerge(bumpGeneration(deployment, old, changed), { status: old.status })
  },
  prepareForStatusUpdate: (deployment, old) => {
    const { labels: _labels, ...metadata } = deployment.metadata
    const labels = old.metadata.labels
    const metadataWithOldLabels = labels === undefined ? metadata : shallowMerge(metadata, { labels })
    return shallowMerge(deployment, {
      metadata: metadataWithOldLabels,
      spec: old.spec,
      status: deployment.status ?? {},
    })
  },
  ...deploymentValidation,
  warnings: workloadWarnings,
  row: (deployment, now) => [
    deployment.metadata.name,
    `${deployment.status.readyReplicas ?? 0}/${deployment.spec.replicas ?? 0}`,
    deployment.status.updatedReplicas ?? 0,
    deployment.status.availableReplicas ?? 0,
    ageOf(deployment, now),
    containerNames(deployment.spec.template),
    containerImages(deployment.spec.template),
    formatSelectorCell(deployment.spec.selector),
  ],
})

/** Models the DeploymentStatusViewer of kubectl/pkg/polymorphichelpers. */
function rolloutStatus({ metadata, spec, status }: Deployment): RolloutStatus {
  const { name, generation = 0 } = metadata
  if (generation > (status.observedGeneration ?? 0))
    return { line: 'Waiting for deployment spec update to be observed...\n', done: false }
  const progressing = findCondition(status.conditions, 'Progressing')
  if (progressing?.reason === 'ProgressDeadlineExceeded')
    return { line: '', done: true, failureReason: `deployment "${name}" exceeded its progress deadline` }
  const { replicas = 0, updatedReplicas: updated = 0, availableReplicas: available = 0 } = status
  const desired = spec.replicas ?? 0
  const waitingStatus = (detail: string): RolloutStatus => ({
    line: `Waiting for deployment "${name}" rollout to finish: ${detail}...\n`,
    done: false,
  })
  if (updated < desired) return waitingStatus(`${updated} out of ${desired} new replicas have been updated`)
  if (replicas > updated) return waitingStatus(`${replicas - updated} old replicas are pending termination`)
  if (available < updated) return waitingStatus(`${available} of ${updated} updated replicas are available`)
  return { line: `deployment "${name}" successfully rolled out\n`, done: true }
}

function defaultSpec(input: DeploymentSpec): DeploymentSpec {
  const spec = fillDefaults(input, {
    replicas: 1,
    strategy: {},
    revisionHistoryLimit: 10,
    progressDeadlineSeconds: 600,
  })
  let strategy = fillDefaults(spec.strategy ?? {}, { type: 'RollingUpdate' })
  if (strategy.type === 'RollingUpdate') {
    const rollingUpdate = fillDefaults(strategy.rollingUpdate ?? {}, {
      maxUnavailable: '25%',
      maxSurge: '25%',
    })
    strategy = withField(strategy, 'rollingUpdate', rollingUpdate)
  }
  return withField(withField(spec, 'strategy', strategy), 'template', defaultPodTemplate(spec.template))
}

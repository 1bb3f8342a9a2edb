// The identity of a StatefulSet Pod: its name, ordinal, hostname and template revision. Models
// pkg/controller/statefulset/stateful_set_utils.go.

import { isJsonObject } from '../../../simulator/json.ts'
import type { ControllerRevision, StatefulSet } from '../../api/groups/apps.ts'
import type { Draft, KubeObject, Pod, PodTemplateSpec } from '../../api/objects.ts'
import { podFromTemplate } from '../workload/pods.ts'

/** The Pod label that names the ControllerRevision from which the Pod was created. */
const REVISION_LABEL = 'controller-revision-hash'
export const POD_NAME_LABEL = 'statefulset.kubernetes.io/pod-name'
const POD_INDEX_LABEL = 'apps.kubernetes.io/pod-index'

/** Returns the ordinal (2 for `db-2`), or undefined if the name does not belong to this StatefulSet. */
export function ordinalOf(set: StatefulSet, { metadata }: KubeObject): number | undefined {
  const prefix = `${set.metadata.name}-`
  const suffix = metadata.name.slice(prefix.length)
  return metadata.name.startsWith(prefix) && /^(0|[1-9]\d*)$/.test(suffix) ? Number(suffix) : undefined
}

export const revisionOf = ({ metadata }: Pod): string => metadata.labels?.[REVISION_LABEL] ?? ''

/** A ControllerRevision stores the template as a patch, so this strips the `$patch` directive. */
function extractTemplate({ data }: ControllerRevision): PodTemplateSpec {
  const template = isJsonObject(data) && isJsonObject(data.spec) ? data.spec.template : undefined
  if (!isJsonObject(template)) throw new Error('the ControllerRevision has no Pod template')
  const { $patch: _directive, ...podTemplate } = template
  return podTemplate
}

type Volumes = NonNullable<Pod['spec']['volumes']>

const listClaimVolumes = ({ spec }: StatefulSet, pod: string) =>
  (spec.volumeClaimTemplates ?? []).map(({ metadata: { name = '' } = {} }) => ({
    name,
    persistentVolumeClaim: { claimName: `${name}-${pod}` },
  }))

/** Adds a volume for each claim template, which replaces a volume of the same name. */
export function withClaimVolumes(set: StatefulSet, pod: string, volumes: Volumes = []): Volumes {
  const claimVolumes = listClaimVolumes(set, pod)
  return [
    ...claimVolumes,
    ...volumes.filter(({ name }) => claimVolumes.every((claim) => claim.name !== name)),
  ]
}

/** False for an adopted Pod that doesn't mount all of its claims. */
export const storageMatches = (set: StatefulSet, { metadata, spec }: Pod): boolean =>
  listClaimVolumes(set, metadata.name).every(({ name, persistentVolumeClaim: { claimName } }) =>
    spec.volumes?.some(
      (volume) => volume.name === name && volume.persistentVolumeClaim?.claimName === claimName,
    ),
  )

export function newStatefulSetPod(
  set: StatefulSet,
  revision: ControllerRevision,
  ordinal: number,
): Draft<Pod> {
  const { serviceName = '' } = set.spec
  const name = `${set.metadata.name}-${ordinal}`
  const template = extractTemplate(revision)
  const volumes = withClaimVolumes(set, name, template.spec?.volumes)
  return podFromTemplate(set, template, {
    name,
    labels: {
      [POD_NAME_LABEL]: name,
      [POD_INDEX_LABEL]: String(ordinal),
      [REVISION_LABEL]: revision.metadata.name,
    },
    spec: {
      // These give the Pod its stable DNS name under the headless Service, such as `db-0.db`.
      hostname: name,
      ...(serviceName === '' ? {} : { subdomain: serviceName }),
      ...(volumes.length === 0 ? {} : { volumes }),
    },
  })
}

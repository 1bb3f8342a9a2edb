// Names the version of a Deployment's Pods by its image. The words "new" and "old" would be wrong after a rollback, which brings the
// older version back.

import { listOf } from '../../../protocol/names.ts'
import type { Text } from '../../../protocol/text.ts'
import type { Deployment, Pod, ReplicaSet } from '../../../sim/api/objects.ts'
import { findNew, revisionOf } from '../../../sim/controllers/deployment/revisions.ts'
import { wishFor } from '../credit.ts'
import { objectAt, objectsOf, ownerOf } from '../scene.ts'
import type { Act, Story } from '../story.ts'
import { text } from '../texts.ts'

type Template = ReplicaSet['spec']['template']

/** The images that only the first template has; null: the difference is elsewhere. */
function imagesOnlyIn(template: Template, other: Template): Text | null {
  const images = (template.spec?.containers ?? []).flatMap(({ name, image = '' }) =>
    other.spec?.containers.some((one) => one.name === name && one.image === image) ? [] : [image],
  )
  return images.length === 0 ? null : listOf(images)
}

export interface Versions {
  /** The image that distinguishes the current version from the one before, such as `nginx:1.28`. */
  readonly wanted: Text
  readonly before: Text
}

/** Words for versions with the same images. */
export const PRESENT: Versions = {
  wanted: text('the present template', '现在的模板'),
  before: text('the earlier template', '之前的模板'),
}

const setsOf = (deployment: Deployment, story: Story): readonly ReplicaSet[] =>
  objectsOf<ReplicaSet>(story, 'replicasets').filter((one) => ownerOf(one)?.uid === deployment.metadata.uid)

/** Null: both versions have the same images, or there is only one. */
export function versionsOf(deployment: Deployment, story: Story): Versions | null {
  const current = findNew(deployment, setsOf(deployment, story))
  const [last] = setsOf(deployment, story)
    .filter((one) => one !== current)
    .toSorted((a, b) => revisionOf(b) - revisionOf(a))
  if (last === undefined) return null
  const { template } = deployment.spec
  const [wanted, before] = [
    imagesOnlyIn(template, last.spec.template),
    imagesOnlyIn(last.spec.template, template),
  ]
  return wanted === null || before === null ? null : { wanted, before }
}

/** The image of this ReplicaSet's Pods, if other ReplicaSets of the Deployment have another one. */
export function versionOf(set: ReplicaSet, deployment: Deployment): Text {
  return imagesOnlyIn(set.spec.template, deployment.spec.template) ?? PRESENT.before
}

/** The ReplicaSet with the current template. */
export const newSetOf = (deployment: Deployment, story: Story): ReplicaSet | undefined =>
  findNew(deployment, setsOf(deployment, story))

/** The number of ready Pods with the current template. */
export const readyNow = (deployment: Deployment, story: Story): number =>
  newSetOf(deployment, story)?.status.readyReplicas ?? 0

/** The Pod's ReplicaSet and Deployment, and whether another ReplicaSet of that wants Pods, too. */
function familyOf(pod: Pod, story: Story) {
  const { namespace } = pod.metadata
  const set = objectAt<ReplicaSet>(story, `replicasets/${namespace}/${ownerOf(pod)?.name}`)
  const deployment = set && objectAt<Deployment>(story, `deployments/${namespace}/${ownerOf(set)?.name}`)
  if (set === undefined || deployment === undefined) return undefined
  const isMixed = setsOf(deployment, story).some((one) => one !== set && one.spec.replicas !== 0)
  return { set, deployment, isMixed, isNew: newSetOf(deployment, story) === set }
}

/** The name of the Deployment that replaces its older Pods with this one. */
export function rolloutWith(pod: Pod, story: Story): string | undefined {
  const family = familyOf(pod, story)
  return family?.isNew === true && family.isMixed ? family.deployment.metadata.name : undefined
}

/** The Pod's version, while its Deployment has Pods with other images, too. */
export function versionAmongOthers(pod: Pod, story: Story): Text | undefined {
  const family = familyOf(pod, story)
  if (family?.isMixed !== true) return undefined
  const { set, deployment, isNew } = family
  return isNew
    ? versionsOf(deployment, story)?.wanted
    : (imagesOnlyIn(set.spec.template, deployment.spec.template) ?? undefined)
}

/** The command that gave the Pod's Deployment its present template, if the Pod has that. */
export function authorOfTemplate(pod: Pod, story: Story): Act | undefined {
  const family = familyOf(pod, story)
  if (family?.isNew !== true) return undefined
  const { namespace, name } = family.deployment.metadata
  // A later command may be on its way to etcd already.
  const born = story.born.get(pod.metadata.name) ?? Number.POSITIVE_INFINITY
  const acts = story.acts.filter(({ at }) => at <= born)
  return wishFor({ acts }, { workload: `deployments/${namespace}/${name}`, field: 'template' })
}

/** The image of this container in the first ReplicaSet that the Pod's Deployment still has, besides the Pod's own. */
export function earlierImageOf(pod: Pod, container: string, story: Story): string | undefined {
  const family = familyOf(pod, story)
  if (family === undefined) return undefined
  const [first] = setsOf(family.deployment, story)
    .filter((one) => one !== family.set)
    .toSorted((a, b) => revisionOf(a) - revisionOf(b))
  return first?.spec.template.spec?.containers.find(({ name }) => name === container)?.image
}

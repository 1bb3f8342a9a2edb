// The versions of a Deployment, one for each image of its ReplicaSets. A version never changes its colour. Every second version
// is light, so consecutive versions differ.

import type { PodView, StageView } from '../../../session/protocol/views.ts'
import { rememberLast } from '../../store/remember-last.ts'
import { useView } from '../../store/view.ts'

interface Version {
  /** Its label, such as `1.29`. */
  readonly version: string
  readonly isLight: boolean
}

/** Keyed by `namespace/kind/name` of the ReplicaSet. It contains only Deployments with several versions. */
const versionsIn = rememberLast((workloads: StageView['workloads']): ReadonlyMap<string, Version> => {
  const byOwner = new Map<string, StageView['workloads'][string][]>()
  for (const workload of Object.values(workloads)) {
    if (workload.owner === null || workload.image === null) continue
    const key = `${workload.namespace}/${workload.owner}`
    byOwner.set(key, [...(byOwner.get(key) ?? []), workload])
  }
  // A CronJob has no version of its own.
  const wanted = new Map(
    Object.values(workloads).flatMap(({ namespace, kind, name, image }) =>
      image === null ? [] : [[`${namespace}/${kind}/${name}`, image]],
    ),
  )
  return new Map(
    [...byOwner]
      .filter(
        ([owner, sets]) =>
          wanted.has(owner) && new Set([...sets.map(({ image }) => image), wanted.get(owner)]).size > 1,
      )
      .flatMap(([, sets]) =>
        sets.map(({ namespace, kind, name, image }) => [
          `${namespace}/${kind}/${name}`,
          {
            version: labelOf(image ?? '', inOrder(sets)),
            isLight: inOrder(sets).indexOf(image) % 2 === 1,
          },
        ]),
      ),
  )
})

/** The first version comes first, also after somebody has gone back to it. */
const inOrder = (sets: readonly StageView['workloads'][string][]): readonly (string | null)[] => [
  ...new Set([...sets].sort((a, b) => a.since - b.since).map(({ image }) => image)),
]

/** The image's tag, or the whole image name if the tag is ambiguous, as with `ngnix:1.29` and `nginx:1.29`. */
export function labelOf(image: string, all: readonly (string | null)[]): string {
  const [name = '', tag = ''] = image.split(':')
  const strangers = all.filter((other) => other?.split(':')[0] !== name)
  return strangers.some((other) => tag === 'latest' || other?.endsWith(`:${tag}`)) ? image : tag
}

export const useVersions = (): ReadonlyMap<string, Version> =>
  useView(({ stage }) => versionsIn(stage.workloads))

/** Null: there is no other version to distinguish the Pod from. */
export function useVersionOf({ namespace, owner }: Pick<PodView, 'namespace' | 'owner'>): Version | null {
  return useVersions().get(`${namespace}/${owner ?? ''}`) ?? null
}

/** Returns a test for whether a Pod (`namespace/name`) has a light version. It also works for Pods that are gone. */
export function useLightPods(): (pod: string) => boolean {
  const versions = useVersions()
  return (pod) => {
    const [namespace, name = ''] = pod.split('/')
    return versions.get(`${namespace}/ReplicaSet/${name.slice(0, name.lastIndexOf('-'))}`)?.isLight === true
  }
}

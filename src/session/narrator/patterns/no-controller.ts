// Sentences about a Deployment that is changed or deleted while no controller runs.
import { shortName } from '../../../protocol/names.ts'
import type { Deployment } from '../../../sim/api/objects.ts'
import { isGone } from '../scene.ts'
import type { Scene, Telling } from '../story.ts'
import { text } from '../texts.ts'
import type { Change } from './change.ts'

export function nobodyReacts({ key, object }: Change<Deployment>, { story }: Scene): readonly Telling[] {
  if (object === null || !isGone(story, 'kube-controller-manager')) return []
  return [
    {
      key: `nobody-reacts/${key}`,
      about: [key],
      explainedBy: ['process-down', 'process-frozen', 'host-down'],
      tone: 'trouble',
      say: () =>
        text(
          `${shortName(key)} is saved, and that’s all: kube-controller-manager isn’t running, and nothing else would act on it.`,
          `${shortName(key)} 只是存进了 etcd：kube-controller-manager 没有运行，不会有 Pod 随之变化。`,
        ),
      until: /^works\/kube-controller-manager/,
      was: text(
        `${shortName(key)} was saved, and had to wait for kube-controller-manager, which wasn’t running.`,
        `${shortName(key)} 存进了 etcd，但要等 kube-controller-manager 恢复运行才生效。`,
      ),
    },
  ]
}

/** @param key `namespace/name` */
export function nobodyCollects(key: string, { story }: Scene): readonly Telling[] {
  if (!isGone(story, 'kube-controller-manager')) return []
  const name = shortName(key)
  return [
    {
      key: `nobody-collects/${key}`,
      about: [key],
      tone: 'trouble',
      short: text('waits', '等待中'),
      until: /^works\/kube-controller-manager/,
      say: () =>
        text(
          `The record of ${name} is gone, but its Pods run on: kube-controller-manager would delete them, and it isn’t running.`,
          `${name} 的记录删除了，它的 Pod 却还在运行：Pod 要由 kube-controller-manager 删除，而它没有运行。`,
        ),
      was: text(
        `The Pods of ${name} ran on until kube-controller-manager was back, and deleted them.`,
        `${name} 的 Pod 一直运行到 kube-controller-manager 恢复，才被它删除。`,
      ),
    },
  ]
}

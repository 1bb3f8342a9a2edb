// Slows a node's connection to the image registry.
import type { Fault } from './shared/fault.ts'
import { integerParameter } from './shared/fault.ts'
import { planHostImpairment } from './shared/impairments.ts'

export const imagePullSlow: Fault = {
  name: 'image-pull-slow',
  targets: ['node'],
  parameters: {
    factor: {
      type: 'integer',
      default: 20,
      minimum: 2,
      maximum: 1000,
      description: { en: 'Pull time multiplier', 'zh-CN': '拉取耗时倍数' },
    },
  },
  title: { en: 'Slow image pulls', 'zh-CN': '镜像拉取变慢' },
  explains: {
    en: 'Every download from the registry takes much longer.',
    'zh-CN': '从镜像仓库拉取镜像的耗时大幅增加。',
  },
  labels: {
    done: { en: 'slowed image pulls on …', 'zh-CN': '让 … 拉取镜像变慢了' },
    heal: {
      do: { en: 'Speed up image pulls on …', 'zh-CN': '恢复 … 拉取镜像的速度' },
      done: { en: 'restored image pull speed on …', 'zh-CN': '恢复了 … 拉取镜像的速度' },
    },
  },
  plan: (target, parameters, inventory) =>
    planHostImpairment(
      inventory,
      target,
      ['containerd'],
      'image-pull-slow',
      integerParameter(imagePullSlow, parameters, 'factor'),
    ),
}

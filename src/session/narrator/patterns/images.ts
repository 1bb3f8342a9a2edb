// Sentences about pulled images: those that took long, and those that the simulation only assumes to exist.

import { shortName } from '../../../protocol/names.ts'
import type { RecordedEvent } from '../../../sim/kernel/trace.ts'
import { isAssumed } from '../../../sim/workloads/index.ts'
import type { Telling } from '../story.ts'
import { lasting, text } from '../texts.ts'

/** Most pulls are shorter. */
const LONG_MICROS = 20_000_000

type RuntimeEvent = RecordedEvent & { readonly type: 'runtime' }

export const tellPulled = (event: RuntimeEvent): readonly Telling[] =>
  event.step === 'pull-finished' ? [...assumed(event), ...slow(event)] : []

function assumed({ image = '', pod }: RuntimeEvent): readonly Telling[] {
  if (!isAssumed(image)) return []
  return [
    {
      key: `assumed/${image}`,
      about: [pod],
      ofPod: true,
      say: () =>
        text(
          `This page can’t look up ${image} on the internet. It pretends that the image exists, and runs a stand-in. If there’s no such image, a real cluster says ErrImagePull.`,
          `本页面无法上网查找 ${image}，只是假定这个镜像存在，用一个替身来运行。如果其实没有这个镜像，真实的集群会报 ErrImagePull。`,
        ),
      why: text(
        'The page knows the names of Docker Hub’s official images, such as nginx or redis. All others are accepted, so that you can try your own files.',
        '页面只认得 Docker Hub 官方镜像的名字，比如 nginx、redis。其他镜像一律接受，方便你试用自己的文件。',
      ),
    },
  ]
}

function slow(event: RuntimeEvent): readonly Telling[] {
  const { tookMicros = 0 } = event
  if (tookMicros < LONG_MICROS) return []
  const [node = ''] = event.process.split('/')
  const time = lasting(tookMicros)
  return [
    {
      key: `pulled/${node}`,
      about: [event.pod, node],
      explainedBy: ['image-pull-slow'],
      short: text('image pulled', '镜像已拉取'),
      say: () =>
        text(
          `It takes ${time.en} to pull the image ${event.image} to ${node}, and ${shortName(event.pod)} waits for it.`,
          `${node} 花了 ${time['zh-CN']}拉取镜像 ${event.image}，${shortName(event.pod)} 一直在等。`,
        ),
    },
  ]
}

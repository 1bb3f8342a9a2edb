// Headlines for Docker's commands, and the calls that change a container.

import { shortName } from '../../../protocol/names.ts'
import type { Text } from '../../../protocol/text.ts'
import type { DockerRequestMessage } from '../../../sim/api/docker-engine.ts'
import { DOCKER_HOST } from '../../../sim/api/machine-names.ts'
import type { Delivery } from '../../../sim/kernel/process.ts'
import type { Story, Written } from '../story.ts'
import { text } from '../texts.ts'

const CONTAINERS = 'containers'

/** Returns null for a call that only asks. */
export function changeOfContainer(
  { message: { call } }: Delivery<DockerRequestMessage>,
  { stage }: Story,
): Written | null {
  const written = { method: call.method, resource: CONTAINERS, subresource: '', body: undefined }
  switch (call.method) {
    case 'Create':
      return { ...written, object: `${DOCKER_HOST}/${call.name}` }
    case 'Start':
    case 'Stop':
    case 'Remove':
      // A command that has created the container itself knows it by its id.
      return {
        ...written,
        object: `${DOCKER_HOST}/${stage.pods.get(call.container)?.name ?? call.container}`,
      }
    default:
      return null
  }
}

/** Returns null if this was not a command of Docker. */
export function dockerHeadline([first, ...others]: readonly Written[]): Text | null {
  if (first?.resource !== CONTAINERS) return null
  const name = shortName(first.object)
  const what = name === '' ? text('a container', '一个容器') : text(`the container ${name}`, `容器 ${name}`)
  const last = [first, ...others].find(({ method }) => method === 'Start') ?? others.at(-1) ?? first
  switch (last.method) {
    case 'Start':
      return text(`You started ${what.en} with Docker`, `你用 Docker 启动了${what['zh-CN']}`)
    case 'Stop':
      return text(`You stopped ${what.en}`, `你停止了${what['zh-CN']}`)
    case 'Remove':
      return text(`You removed ${what.en}`, `你删除了${what['zh-CN']}`)
    default:
      return text(`You created ${what.en} with Docker`, `你用 Docker 创建了${what['zh-CN']}`)
  }
}

// Checks that a Pod runs on only one node, with at most one instance of each container. The check uses
// container runtime events, so it reflects the containers that were actually started.
import type { TraceEvent } from '../simulator/trace.ts'
import { isMessage } from '../simulator/trace.ts'
import type { Check, ViolationMessages } from './check.ts'
import { NO_VIOLATIONS } from './check.ts'
import type { RuntimeEvent } from './running-containers.ts'
import { nodeOf, RUNTIME_EVENTS, RunningContainers } from './running-containers.ts'

class SingleInstanceChecker {
  readonly eventTypes = RUNTIME_EVENTS
  private readonly running = new RunningContainers()

  onEvent(event: TraceEvent): ViolationMessages {
    const violations =
      !isMessage(event) && event.type === 'runtime' && event.step === 'container-started'
        ? this.checkContainerStart(event)
        : NO_VIOLATIONS
    this.running.onEvent(event)
    return violations
  }

  private checkContainerStart({ pod, uid, container = '', process }: RuntimeEvent): ViolationMessages {
    const node = nodeOf(process)
    const running = this.running.getByPod(uid)
    if (running === undefined) return NO_VIOLATIONS
    if (running.get(container) === node)
      return [`container ${container} of ${pod} is started on ${node}, where it is running already`]
    for (const [otherContainer, otherNode] of running)
      if (otherNode !== node)
        return [
          `container ${container} of ${pod} is started on ${node}, while ${otherContainer} runs on ${otherNode}`,
        ]
    return NO_VIOLATIONS
  }
}

export const podRunsOnce: Check = {
  name: 'pod-runs-once',
  title: { en: 'A Pod runs on one node', 'zh-CN': 'Pod 只在一个节点上运行' },
  description: {
    en: 'A Pod runs on only one node, with one instance of each container. Two instances could write to the same data.',
    'zh-CN': '一个 Pod 的容器只在一个节点上运行，且每个容器只有一个实例。否则两个实例可能同时写同一份数据。',
  },
  start: () => new SingleInstanceChecker(),
}

// The process of a container ends by itself with an error.
import type { Fault } from './shared/fault.ts'
import { integerParameter } from './shared/fault.ts'
import { endContainers, runningIn } from './shared/pods.ts'

export const containerCrash: Fault = {
  name: 'container-crash',
  targets: ['pod'],
  parameters: {
    exitCode: {
      type: 'integer',
      default: 1,
      minimum: 0,
      maximum: 255,
      description: { en: 'Exit code', 'zh-CN': '退出码' },
    },
  },
  title: { en: 'Crash the container', 'zh-CN': '容器崩溃' },
  explains: {
    en: 'The process in the container exits. The kubelet restarts it at once. If it kept crashing, the kubelet would wait longer each time: CrashLoopBackOff.',
    'zh-CN': '容器中的进程退出。kubelet 会马上重启容器；要是反复崩溃，每次就等得更久：CrashLoopBackOff。',
  },
  wording: {
    action: { en: 'Crash its container', 'zh-CN': '让容器崩溃' },
    do: { en: 'Crash the container in …', 'zh-CN': '弄崩 … 的容器' },
    did: { en: 'crashed the container in …', 'zh-CN': '弄崩了 … 的容器' },
  },
  plan(target, parameters, machines) {
    const found = runningIn(machines, target)
    if (!found.ok) return found
    const exitCode = integerParameter(containerCrash, parameters, 'exitCode')
    return endContainers(found, exitCode, exitCode === 0 ? 'Completed' : 'Error')
  },
}

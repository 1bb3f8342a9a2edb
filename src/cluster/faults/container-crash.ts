// Makes a container's process exit, by default with an error.
import type { Fault } from './shared/fault.ts'
import { integerParameter } from './shared/fault.ts'
import { planContainerExit, resolvePodTarget } from './shared/pods.ts'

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
    en: 'The process in the container exits. By default, the kubelet restarts it at once. Repeated crashes cause increasing restart delays (CrashLoopBackOff).',
    'zh-CN':
      '容器中的进程退出。kubelet 默认会马上重启容器；反复崩溃时，退避时间逐次变长（CrashLoopBackOff）。',
  },
  labels: {
    action: { en: 'Crash its container', 'zh-CN': '让容器崩溃' },
    do: { en: 'Crash the container in …', 'zh-CN': '让 … 的容器崩溃' },
    done: { en: 'crashed the container in …', 'zh-CN': '让 … 的容器崩溃了' },
  },
  plan(target, parameters, inventory) {
    const lookup = resolvePodTarget(inventory, target)
    if (!lookup.ok) return lookup
    const exitCode = integerParameter(containerCrash, parameters, 'exitCode')
    return planContainerExit(lookup, exitCode, exitCode === 0 ? 'Completed' : 'Error')
  },
}

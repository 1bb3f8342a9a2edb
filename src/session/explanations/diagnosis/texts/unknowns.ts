// Messages for outcomes that are unknown because they depend on a program that isn't simulated. `subject`
// names what is affected, and `reveal` is a command that shows the problem.

import { text } from '../../../../simulator/localized-text.ts'
import { quoteName, quoteValue } from '../../../shared/quote-value.ts'
import type { ProblemEntries } from './entry.ts'

export const UNKNOWNS = {
  'pods-unknown': (subject, { kind, name }: { kind: string; name: string }) => ({
    text: text(
      `Unknown: whether Service ${subject.en} would have endpoints`,
      `未知：Service ${subject.zh} 会不会有端点`,
    ),
    detail: text(
      `An operator would create Pods for ${kind} ${quoteName(name)}, but it doesn’t run here`,
      `Pod 要由 Operator 按 ${kind} ${quoteName(name)} 创建，而这个 Operator 在这里不运行`,
    ),
    why: text(
      'Kubernetes only stores a custom resource. An operator creates its Pods, but Vitrine doesn’t run third-party programs.',
      'Kubernetes 只保存自定义资源，对应的 Pod 由 Operator 创建。Vitrine 不运行第三方程序。',
    ),
    reveal: `kubectl get ${kind.toLowerCase()}/${name}${subject.namespaceFlag} -o yaml`,
  }),
  'labels-unknown': (subject, { name }: { name: string }) => ({
    text: text(
      `Unknown: whether Service ${subject.en} would have endpoints`,
      `未知：Service ${subject.zh} 会不会有端点`,
    ),
    detail: text(
      `The app in ${quoteName(name)} may add the missing labels to its Pods, but it doesn’t run here`,
      `${quoteName(name)} 的程序可能会给自己的 Pod 加上缺少的标签，而这个程序在这里不运行`,
    ),
    why: text(
      'Some programs elect a leader and label its Pod, so that a Service finds it. Vitrine doesn’t run third-party programs.',
      '有些程序选出 Leader 后会给它的 Pod 打标签，好让 Service 找到它。Vitrine 不运行第三方程序。',
    ),
    reveal: `kubectl get pods${subject.namespaceFlag} --show-labels`,
  }),
  'address-unknown': (subject) => ({
    text: text(
      `Unknown: whether Ingress ${subject.en} would get an address`,
      `未知：Ingress ${subject.zh} 会不会得到地址`,
    ),
    detail: text('Its controller is installed, but isn’t simulated', '控制器已安装，但这里不模拟'),
    why: text(
      'The only Ingress controllers that work in Vitrine are those of NGINX and Traefik.',
      'Vitrine 里能工作的 Ingress 控制器只有 NGINX 和 Traefik。',
    ),
    reveal: `kubectl get ${subject.kubectlRef}`,
  }),
  'flags-unknown': (subject, { flags }: { flags: string }) => ({
    text: text(
      `Unknown: the effect of changing ${quoteValue(flags)}`,
      `未知：修改 ${quoteValue(flags)} 的效果`,
    ),
    detail: text(`${subject.en} ignores the change here`, `在这里，${subject.zh} 会忽略这项修改`),
    why: text(
      'Vitrine models only a few control plane flags. For the others, the component keeps its default behavior.',
      'Vitrine 只模拟了少数控制平面参数。修改其他参数后，组件仍按默认方式运行。',
    ),
    reveal: `kubectl logs ${subject.kubectlRef}`,
  }),
  'route-unknown': (subject) => ({
    text: text(
      `Unknown: whether a Gateway would accept ${subject.en}`,
      `未知：Gateway 会不会接受 ${subject.zh}`,
    ),
    detail: text('The controller of its Gateway doesn’t run here', 'Gateway 的控制器在这里没有运行'),
    why: text(
      'A Gateway needs a controller for its class. The only one that works in Vitrine is NGINX Gateway Fabric.',
      'Gateway 要有对应的控制器才起作用。Vitrine 里能工作的只有 NGINX Gateway Fabric。',
    ),
    reveal: `kubectl describe ${subject.kubectlRef}`,
  }),
} satisfies ProblemEntries

// The loader's localized messages. In the report, each assumption is followed by the names it applies to.

import { text } from '../../simulator/localized-text.ts'
import { MAX_APPLICATION_FILES, MAX_APPLICATION_MIB } from '../protocol/application-report.ts'

/** Listed in report order, starting with the assumptions that can affect the outcome. */
export const ASSUMPTIONS = {
  'too-large': text(
    'These Pods request more than a node has, so they stay Pending.',
    '这些 Pod 请求的资源超过了一个节点的总量，会一直处于 Pending。',
  ),
  'more-machines': text(
    'Three 4-CPU nodes in one zone may not hold these Pods, so the cluster is larger.',
    '一个可用区里的 3 个 4 核节点可能无法容纳这些 Pod，所以已扩大集群规模。',
  ),
  'node-rule': text(
    'No node here satisfies these scheduling constraints, so they were removed.',
    '这里没有节点满足这些调度约束，所以已将其移除。',
  ),
  devices: text(
    'The nodes have as many of these devices as the Pods request, and none to spare.',
    '节点上这些设备的数量与 Pod 的请求量相同，没有余量。',
  ),
  'spare-devices': text(
    'The Pods request different amounts of these devices. Capacity is based on the largest request, so some are spare.',
    '各 Pod 对这些设备的请求量不同。容量按最大请求量计算，所以会有余量。',
  ),
  'unknown-kind': text(
    'Skipped because the files have no CRD for these kinds.',
    '文件里没有这些资源类型的 CRD，所以没有创建。',
  ),
  'no-operator': text(
    'These are stored, but no operator runs here to act on them.',
    '这些对象已存进 etcd，但这里没有运行 Operator 来处理。',
  ),
  'missing-object': text(
    'These objects are referenced but not defined, so placeholders were generated.',
    '文件引用了这些对象但未定义，已生成占位对象。',
  ),
  'implied-namespace': text(
    'Objects without a namespace were put in the namespace that the other objects refer to.',
    '未指定命名空间的对象已放入其他对象引用的命名空间。',
  ),
  'missing-namespace': text('These namespaces were created.', '已创建这些命名空间。'),
  chart: text(
    'Rendered like helm template, with the chart’s own values.yaml.',
    '已按 helm template 的方式渲染，用的是 Chart 自带的 values.yaml。',
  ),
  'random-value': text(
    'These charts generate random values. Here the values are the same in every release, so they don’t trigger a rollout.',
    '这些 Chart 会生成随机值。这里每次发布得到的值都一样，所以不会因此替换 Pod。',
  ),
  'missing-subchart': text(
    'These subcharts are missing. Run helm dependency build to get them.',
    '缺少这些子 Chart，可以运行 helm dependency build 下载。',
  ),
  kustomization: text('Built like kubectl kustomize.', '已按 kubectl kustomize 的方式构建。'),
  'other-overlay': text(
    'Skipped because they’re other overlays of the same base.',
    '这些是同一个 base 的其他 overlay，已跳过。',
  ),
  'kustomize-field': text(
    'Vitrine’s kustomize ignores these fields. Paste the output of kubectl kustomize instead.',
    'Vitrine 的 kustomize 不支持这些字段，可以改为粘贴 kubectl kustomize 的输出。',
  ),
  hook: text(
    'Skipped because neither an installation nor an upgrade runs these hooks and tests.',
    '安装和升级都不运行这些钩子和测试，所以没有创建。',
  ),
  'upgrade-hook': text(
    'These hooks run only when a rehearsal rolls out a new version.',
    '这些钩子只在演练发布新版本时运行。',
  ),
  exported: text(
    'Exported from a cluster. The fields that it added were removed.',
    '这些对象是从集群导出的，原集群添加的字段已移除。',
  ),
  duplicate: text('Defined more than once. The last definition is used.', '存在重复定义，以最后一次为准。'),
  'ignored-field': text('These fields have no effect here.', '这些字段在模拟中不生效。'),
  'other-file': text('These files aren’t manifests.', '这些文件不是资源清单。'),
  'secret-values': text(
    'The values of these Secrets were replaced, so no link or history contains them.',
    '这些 Secret 的值已替换，链接和历史里都不会有原值。',
  ),
  'stand-ins': text(
    'No image is pulled. Each container is a stub that starts, listens and passes its probes.',
    '不会拉取镜像。每个容器都运行模拟程序，会启动、监听端口、通过探针。',
  ),
}

export type AssumptionKind = keyof typeof ASSUMPTIONS

export const APPLICATION_TOO_LARGE = text(
  `an application is limited to ${MAX_APPLICATION_MIB} MiB and ${MAX_APPLICATION_FILES} files`,
  `一个应用最多 ${MAX_APPLICATION_FILES} 个文件，共 ${MAX_APPLICATION_MIB} MiB`,
)

export const tooManyObjects = (limit: number) =>
  text(`an application is limited to ${limit} objects`, `一个应用最多 ${limit} 个对象`)

export const tooManyPods = (limit: number, largest: string) =>
  text(
    `an application is limited to ${limit} Pods; its largest workload is ${largest}`,
    `一个应用最多 ${limit} 个 Pod，其中最大的工作负载是 ${largest}`,
  )

export const NOT_AN_OBJECT = text(
  'This isn’t a Kubernetes object: it needs apiVersion and kind.',
  '这不是 Kubernetes 对象：需要 apiVersion 和 kind。',
)

export const MISSING_NAME = text('metadata.name is missing.', '缺少 metadata.name。')

export const OBJECT_TOO_LARGE = text('The object is larger than 1 MiB.', '这个对象超过了 1 MiB。')

/** @param servedVersion the apiVersion that serves this kind, if any */
export function noSuchKind(kind: string, apiVersion: string, servedVersion: string | undefined) {
  const message = `no matches for kind "${kind}" in version "${apiVersion}"`
  return servedVersion === undefined
    ? text(message, message)
    : text(`${message}. Use ${servedVersion}.`, `${message}。请改用 ${servedVersion}。`)
}

export const notBase64 = (key: string) =>
  text(
    `data.${key} isn’t base64. Encode it, or move it to stringData.`,
    `data.${key} 不是 base64。请先编码，或改用 stringData。`,
  )

export const notAString = (field: string) =>
  text(`${field} must be a string. Put it in quotes.`, `${field} 必须是字符串，请加上引号。`)

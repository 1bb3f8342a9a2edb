// The comparisons of workloads and disruptions that ask "A or B?".
// Each test must be fair: the runs differ only in the choice itself.

import { text } from '../../../simulator/localized-text.ts'
import { fault, kubectl, off, ROLL_OUT } from '../what-happens/question.ts'
import type { ComparisonEntry } from './entry.ts'
import { CLAIM_VOLUME, claim, labeled, MOUNT, patchContainer, term, wait, workload } from './entry.ts'

const OLDEST_DB = '$(kubectl get pods -l app=db --sort-by=.metadata.creationTimestamp -o name | head -1)'
const NEWEST_DB = OLDEST_DB.replace('head', 'tail')
export const WRITE_AND_DELETE = [
  kubectl(`exec ${OLDEST_DB} -- sh -c 'echo order-42 > /data/order'`),
  kubectl(`delete ${OLDEST_DB}`),
]
export const READ_IN_REPLACEMENT = labeled(
  'The file, in the replacement',
  '在新 Pod 中读取文件',
  `kubectl exec ${NEWEST_DB} -- cat /data/order`,
)
const READINESS_PROBE = 'readinessProbe: {httpGet: {port: 80}, periodSeconds: 2}'
const PRE_STOP = 'lifecycle: {preStop: {sleep: {seconds: 5}}}'

export const CHOICE_COMPARISONS = {
  'deployment-statefulset': {
    form: 'versus',
    title: text('Deployment or StatefulSet?', 'Deployment 和 StatefulSet 有什么区别？'),
    summary: text(
      'The test: write `order-42` to a file in one of two Pods, then delete that Pod.',
      '测试：在两个 Pod 中选一个，把 `order-42` 写入文件，再删除这个 Pod。',
    ),
    runs: [
      {
        label: term('Deployment'),
        change: 'claimName: data',
        actions: [
          claim(),
          workload({ name: 'db', spec: ', replicas: 2', container: MOUNT, pod: CLAIM_VOLUME }),
        ],
      },
      {
        label: term('StatefulSet'),
        change: 'volumeClaimTemplates',
        actions: [
          workload({
            kind: 'StatefulSet',
            name: 'db',
            spec: ', replicas: 2, volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]',
            container: MOUNT,
          }),
        ],
      },
    ],
    test: WRITE_AND_DELETE,
    checks: [
      READ_IN_REPLACEMENT,
      labeled(
        'The file, in the other Pod',
        '在另一个 Pod 中读取文件',
        `kubectl exec ${OLDEST_DB} -- cat /data/order`,
      ),
    ],
    conclusion: text(
      'Use a StatefulSet when each replica needs a stable name and its own storage.',
      '如果每个副本都需要固定的名称和独立的存储，就用 StatefulSet。',
    ),
  },
  'pod-replicaset-deployment': {
    form: 'versus',
    title: text('Pod, ReplicaSet or Deployment?', 'Pod、ReplicaSet 和 Deployment 有什么区别？'),
    summary: text(
      'The test: delete the Pod, then change the image of whatever is left to `nginx:1.29-alpine`.',
      '测试：删除 Pod，再把剩下的对象的镜像改为 `nginx:1.29-alpine`。',
    ),
    runs: [
      {
        label: term('Pod'),
        change: 'kubectl run web',
        actions: [kubectl('run web --image=nginx:1.29 -l app=web')],
      },
      ...['ReplicaSet', 'Deployment'].map((kind) => ({
        label: term(kind),
        change: `kind: ${kind}`,
        actions: [workload({ kind }), kubectl(`label ${kind.toLowerCase()} web top=web`)],
      })),
    ],
    test: [
      kubectl('delete pod -l app=web'),
      kubectl('set image deployment,replicaset -l top=web web=nginx:1.29-alpine'),
    ],
    checks: [
      labeled(
        'The image that runs',
        '实际运行的镜像',
        `kubectl get pods -l app=web -o jsonpath='{.items[*].spec.containers[0].image}'`,
      ),
    ],
    conclusion: text(
      'A ReplicaSet replaces a lost Pod, and a Deployment also rolls out a new template.',
      'ReplicaSet 会补上丢失的 Pod，Deployment 还会把新模板发布出去。',
    ),
  },
  'deployment-daemonset': {
    form: 'versus',
    title: text('Deployment or DaemonSet?', 'Deployment 和 DaemonSet 有什么区别？'),
    summary: text(
      'The test: run an agent on two nodes, then open a third node for Pods.',
      '测试：先在两个节点上运行 agent，再开放第三个节点。',
    ),
    setup: [kubectl('taint node node-3 new=true:NoSchedule')],
    runs: [
      {
        label: term('Deployment'),
        change: 'replicas: 2',
        actions: [workload({ name: 'agent', spec: ', replicas: 2' })],
      },
      {
        label: term('DaemonSet'),
        change: 'kind: DaemonSet',
        actions: [workload({ kind: 'DaemonSet', name: 'agent' })],
      },
    ],
    test: [kubectl('taint node node-3 new-')],
    conclusion: text(
      'A Deployment keeps a number of Pods, whereas a DaemonSet keeps one Pod on each eligible node.',
      'Deployment 维持的是 Pod 的数量，DaemonSet 则在每个符合条件的节点上各运行一个。',
    ),
  },
  'liveness-readiness': {
    form: 'versus',
    title: text('Liveness or readiness probe?', '存活探针和就绪探针有什么区别？'),
    summary: text(
      'The test: the probe of one of three Pods keeps failing.',
      '测试：三个 Pod 中，有一个的探针持续失败。',
    ),
    runs: [
      {
        label: text('Liveness probe', '存活探针'),
        change: 'livenessProbe',
        actions: [patchContainer('shop', 'livenessProbe: {httpGet: {port: 80}}')],
      },
      {
        label: text('Readiness probe', '就绪探针'),
        change: 'readinessProbe',
        actions: [patchContainer('shop', 'readinessProbe: {httpGet: {port: 80}}')],
      },
    ],
    test: [fault('probe-failing:app=shop'), wait('2m')],
    conclusion: text(
      'A failed liveness probe restarts the container. A failed readiness probe only takes the Pod out of the Service.',
      '存活探针失败会重启容器，就绪探针失败只会把 Pod 移出 Service。',
    ),
  },
  'readiness-pre-stop': {
    form: 'versus',
    title: text('With or without a readiness probe and preStop?', '有没有就绪探针和 preStop，区别在哪里？'),
    summary: text(
      'The test: roll out a new image of an app that takes 8 s to start.',
      '测试：应用需要 8 秒才能启动，此时滚动更新镜像。',
    ),
    setup: [
      kubectl(
        `patch deployment shop -p '{spec: {template: {metadata: {annotations: {vitrine.sim/start-seconds: "8"}}}}}'`,
      ),
      wait('40s'),
    ],
    runs: [
      { label: text('Neither', '都没有'), actions: [] },
      {
        label: text('Both', '都有'),
        change: 'readinessProbe, preStop',
        actions: [patchContainer('shop', `${READINESS_PROBE}, ${PRE_STOP}`)],
      },
    ],
    test: [ROLL_OUT],
    conclusion: text(
      'The probe keeps requests away until a new Pod listens, and preStop keeps an old one alive until they stop arriving.',
      '就绪探针让请求等到新 Pod 开始监听，preStop 则让旧 Pod 等到请求不再到来。',
    ),
  },
  'rolling-recreate': {
    form: 'versus',
    title: text('RollingUpdate or Recreate?', 'RollingUpdate 和 Recreate 有什么区别？'),
    summary: text(
      'The test: roll out a new image while the Service receives 5 requests a second.',
      '测试：Service 每秒收到 5 个请求，此时更新镜像。',
    ),
    setup: [patchContainer('shop', `${READINESS_PROBE}, ${PRE_STOP}`)],
    runs: ['RollingUpdate', 'Recreate'].map((type) => ({
      label: term(type),
      change: `type: ${type}`,
      actions: [
        kubectl(`patch deployment shop -p '{spec: {strategy: {type: ${type}, rollingUpdate: null}}}'`),
      ],
    })),
    test: [ROLL_OUT],
    conclusion: text(
      'Recreate has downtime, so use it only if two versions must not run at once.',
      'Recreate 会中断服务，只在新旧版本不能同时运行时才使用。',
    ),
  },
  'cordon-drain-taint': {
    form: 'versus',
    title: text('Cordon, drain or taint?', 'cordon、drain 和污点有什么区别？'),
    summary: text(
      'The test: take node-2 out of use. It runs a Pod of `web`, and one of `shop` that a PodDisruptionBudget protects.',
      '测试：停用 node-2。它上面有 `web` 的一个 Pod，以及受 PodDisruptionBudget 保护的 `shop` 的一个 Pod。',
    ),
    setup: [
      workload({ spec: ', replicas: 3' }),
      kubectl('create pdb shop --selector=app=shop --min-available=3'),
    ],
    runs: [
      { label: term('cordon'), actions: [kubectl('cordon node-2')] },
      {
        label: term('drain'),
        change: 'kubectl drain node-2',
        actions: [kubectl('drain node-2 --ignore-daemonsets --timeout=20s')],
      },
      {
        label: text('NoExecute taint', 'NoExecute 污点'),
        change: 'repair=true:NoExecute',
        actions: [kubectl('taint node node-2 repair=true:NoExecute')],
      },
    ],
    checks: [
      labeled(
        'Still on node-2',
        '仍在 node-2 上',
        `kubectl get pods --field-selector spec.nodeName=node-2 -o jsonpath='{.items[*].metadata.labels.app}'`,
      ),
    ],
    conclusion: text(
      'A cordon only keeps new Pods away, a drain also evicts within the budget, and a NoExecute taint ignores the budget.',
      'cordon 只阻止新 Pod 调度，drain 还会在中断预算允许的范围内驱逐，NoExecute 污点则不受预算约束。',
    ),
  },
  'lose-a-node': {
    form: 'versus',
    title: text('Power loss, stopped kubelet or partition?', '节点断电、kubelet 停止和网络分区有什么区别？'),
    summary: text(
      'Three ways to lose node-2, while the Service receives 5 requests a second.',
      'Service 每秒收到 5 个请求，此时 node-2 以三种方式失联。',
    ),
    runs: [
      { label: text('Power loss', '断电'), actions: [off('node-2')] },
      { label: text('Stopped kubelet', 'kubelet 停止'), actions: [fault('process-down:node-2/kubelet')] },
      { label: text('Partition', '网络分区'), actions: [fault('partition:node-2~control-plane-1')] },
    ],
    conclusion: text(
      'When heartbeats stop, Kubernetes can’t tell whether the node’s containers are still running.',
      '心跳中断后，Kubernetes 无法判断节点上的容器是否仍在运行。',
    ),
  },
  'etcd-one-two': {
    form: 'versus',
    title: text('Lose one etcd member, or two?', 'etcd 坏一个成员和坏两个，有什么区别？'),
    summary: text(
      'The test: power off members of three, then try to scale a Deployment.',
      '测试：给三个成员中的一部分断电，再尝试扩容 Deployment。',
    ),
    runs: [
      { label: text('One member', '一个成员'), actions: [off('etcd-1')] },
      { label: text('Two members', '两个成员'), actions: [off('etcd-1'), off('etcd-2')] },
    ],
    test: [kubectl('scale deployment shop --replicas=4')],
    conclusion: text(
      'etcd needs a majority. Without it, nothing can change, but running Pods keep serving.',
      'etcd 需要多数成员在线。失去多数派后无法做任何变更，但已运行的 Pod 仍在服务。',
    ),
  },
} satisfies Readonly<Record<string, ComparisonEntry>>

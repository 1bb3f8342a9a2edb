// The comparisons of configuration, Services and storage that ask "A or B?".

import { text } from '../../../simulator/localized-text.ts'
import { apply, fault, kubectl } from '../what-happens/question.ts'
import { READ_IN_REPLACEMENT, WRITE_AND_DELETE } from './choices.ts'
import type { ComparisonEntry } from './entry.ts'
import { CLAIM_VOLUME, claim, labeled, MOUNT, term, toManifest, wait, workload } from './entry.ts'

const USAGE = ', annotations: {vitrine.sim/cpu: 800m, vitrine.sim/memory: "64Mi,300Mi@10s"}'
const withResources = (resources: string) => ({
  change: resources,
  actions: [workload({ metadata: USAGE, container: `, resources: {${resources}}` })],
})
const service = (change: string, port = '') => ({
  change,
  actions: [
    apply(
      `{apiVersion: v1, kind: Service, metadata: {name: front}, spec: {selector: {app: shop}, ${change}, ports: [{port: 80${port}}]}}`,
    ),
  ],
})
const submit = (verb: string) => ({
  label: term(verb),
  change: `kubectl ${verb} -f -`,
  actions: [
    {
      type: 'run',
      value: `echo '${toManifest({ image: 'nginx:1.29-alpine' })}' | kubectl ${verb} -f -`,
    } as const,
  ],
})

export const CONFIGURATION_COMPARISONS = {
  'configmap-env-volume': {
    form: 'versus',
    title: text('A ConfigMap as variables or as a volume?', 'ConfigMap 用作环境变量和挂载为卷，有什么区别？'),
    summary: text(
      'The test: change `COLOR` from `blue` to `green`, and wait for 90 s.',
      '测试：把 `COLOR` 从 `blue` 改为 `green`，再等 90 秒。',
    ),
    setup: [kubectl('create configmap settings --from-literal=COLOR=blue')],
    runs: [
      {
        label: text('Variables', '环境变量'),
        change: 'envFrom',
        actions: [workload({ container: ', envFrom: [{configMapRef: {name: settings}}]' })],
      },
      {
        label: text('Volume', '卷'),
        change: 'volumeMounts',
        actions: [
          workload({ container: MOUNT, pod: ', volumes: [{name: data, configMap: {name: settings}}]' }),
        ],
      },
    ],
    test: [kubectl(`patch configmap settings -p '{data: {COLOR: green}}'`), wait('90s')],
    checks: [
      labeled(
        'COLOR in the container',
        '容器中的 COLOR',
        `kubectl exec deploy/web -- sh -c 'printenv COLOR || cat /data/COLOR'`,
      ),
    ],
    conclusion: text(
      'A mounted file follows the ConfigMap, unless it uses subPath. A variable changes only when the container restarts.',
      '挂载的文件会跟随 ConfigMap 更新（使用 subPath 的除外），环境变量则要等容器重启才会改变。',
    ),
  },
  'requests-limits': {
    form: 'versus',
    title: text('Requests or limits?', 'requests 和 limits 有什么区别？'),
    summary: text(
      'The test: run a container that wants 800m of CPU, and grows to 300Mi of memory.',
      '测试：容器需要 800m CPU，内存会涨到 300Mi。',
    ),
    runs: [
      {
        label: text('Requests only', '只设 requests'),
        ...withResources('requests: {cpu: 200m, memory: 128Mi}'),
      },
      { label: text('CPU limit', 'CPU 限制'), ...withResources('limits: {cpu: 200m}') },
      { label: text('Memory limit', '内存限制'), ...withResources('limits: {memory: 128Mi}') },
    ],
    setup: [
      kubectl(
        'apply -f https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml',
      ),
    ],
    test: [wait('90s')],
    checks: [
      labeled(
        'CPU and memory in use',
        '实际使用的 CPU 和内存',
        `kubectl top pod -l app=web --no-headers | awk '{print $2, $3}'`,
      ),
    ],
    conclusion: text(
      'A container may exceed its requests. At a CPU limit it is throttled, and above a memory limit it is killed.',
      '容器可以超出 requests。达到 CPU 限制会被限流，超过内存限制则会被终止。',
    ),
  },
  'service-types': {
    form: 'versus',
    title: text(
      'ClusterIP, NodePort, LoadBalancer or headless?',
      'ClusterIP、NodePort、LoadBalancer 和 Headless 有什么区别？',
    ),
    summary: text(
      'The test: put a Service in front of three Pods, resolve its name, and call a node from outside.',
      '测试：为三个 Pod 创建 Service，解析它的名称，再从集群外访问一个节点。',
    ),
    setup: [kubectl('run client --image=busybox:1.37 -- sleep 9999')],
    runs: [
      { label: term('ClusterIP'), ...service('type: ClusterIP') },
      { label: term('NodePort'), ...service('type: NodePort', ', nodePort: 30080') },
      { label: term('LoadBalancer'), ...service('type: LoadBalancer', ', nodePort: 30080') },
      { label: term('Headless'), ...service('clusterIP: None') },
    ],
    checks: [
      labeled(
        'Addresses in DNS',
        'DNS 返回的地址数',
        `kubectl exec client -- nslookup front.default.svc.cluster.local | grep Address | tail -n +2 | wc -l`,
      ),
      labeled('node-1:30080 from outside', '从集群外访问 node-1:30080', `curl -sS -m 2 node-1:30080`),
    ],
    conclusion: text(
      'Each type adds an entrance to the previous one. A headless Service has none, and DNS returns its Pods.',
      '每种类型都比前一种多一个入口。Headless Service 没有虚拟 IP，DNS 直接返回各个 Pod。',
    ),
  },
  'apply-replace': {
    form: 'versus',
    title: text('kubectl apply or kubectl replace?', 'kubectl apply 和 kubectl replace 有什么区别？'),
    summary: text(
      'The test: scale to 3 by hand, then submit a manifest with a new image and no `replicas`.',
      '测试：先手动扩容到 3，再提交一份换了镜像、没写 `replicas` 的清单。',
    ),
    setup: [workload({}), kubectl('scale deployment web --replicas=3')],
    runs: [submit('apply'), submit('replace')],
    conclusion: text(
      '`apply` keeps the fields that no manifest has set. `replace` resets every field that the manifest omits.',
      '`apply` 会保留清单从未设置过的字段，`replace` 则会重置清单中没有写的所有字段。',
    ),
  },
  'apply-create': {
    form: 'versus',
    title: text('kubectl apply or kubectl create?', 'kubectl apply 和 kubectl create 有什么区别？'),
    summary: text(
      'The test: submit the manifest of an existing Deployment again, with a new image.',
      '测试：Deployment 已经存在，再提交一份换了镜像的清单。',
    ),
    setup: [workload({})],
    runs: [submit('apply'), submit('create')],
    conclusion: text(
      '`create` only makes a new object. `apply` makes it or updates it.',
      '`create` 只能新建对象，`apply` 既能新建，也能更新。',
    ),
  },
  'image-pull-policy': {
    form: 'versus',
    title: text(
      'imagePullPolicy IfNotPresent or Always?',
      'imagePullPolicy 的 IfNotPresent 和 Always 有什么区别？',
    ),
    summary: text(
      'The test: cut a node off from the registry, then delete a Pod whose image it has.',
      '测试：节点上已有镜像，先让它连不上镜像仓库，再删除 Pod。',
    ),
    runs: ['IfNotPresent', 'Always'].map((policy) => ({
      label: term(policy),
      change: `imagePullPolicy: ${policy}`,
      actions: [
        workload({
          container: `, imagePullPolicy: ${policy}`,
          pod: ', nodeSelector: {kubernetes.io/hostname: node-1}',
        }),
      ],
    })),
    test: [fault('image-pull-failing:node-1'), kubectl('delete pod -l app=web'), wait('20s')],
    conclusion: text(
      'IfNotPresent uses the node’s copy without asking the registry, so it also misses a tag that was pushed again.',
      'IfNotPresent 直接使用节点上的镜像，不询问仓库，所以也发现不了重新推送的同名标签。',
    ),
  },
  'configmap-secret': {
    form: 'versus',
    title: text('ConfigMap or Secret?', 'ConfigMap 和 Secret 有什么区别？'),
    summary: text(
      'The test: store `COLOR=blue`, then read it as an administrator and with the `view` role.',
      '测试：存入 `COLOR=blue`，再分别以管理员和 `view` 角色的身份读取。',
    ),
    setup: [kubectl('create rolebinding viewer --clusterrole=view --user=dev')],
    runs: [
      {
        label: term('ConfigMap'),
        change: 'create configmap',
        actions: [kubectl('create configmap settings --from-literal=COLOR=blue')],
      },
      {
        label: term('Secret'),
        change: 'create secret generic',
        actions: [kubectl('create secret generic settings --from-literal=COLOR=blue')],
      },
    ],
    checks: [
      labeled(
        'The stored value',
        '存储的值',
        `kubectl get configmap,secret -o jsonpath='{.items[*].data.COLOR}'`,
      ),
      labeled(
        'A viewer can read it',
        'view 角色能否读取',
        'kubectl auth can-i get $(kubectl get configmap,secret -o name | grep settings) --as=dev',
      ),
    ],
    conclusion: text(
      'A Secret is only Base64-encoded by default. It is safer because fewer roles may read it.',
      'Secret 默认只做 Base64 编码。它更安全，是因为有权读取它的角色更少。',
    ),
  },
  'empty-dir-claim': {
    form: 'versus',
    title: text('emptyDir or a PersistentVolumeClaim?', 'emptyDir 和 PVC 有什么区别？'),
    summary: text(
      'The test: write `order-42` to a file in the volume, then delete the Pod.',
      '测试：把 `order-42` 写入卷中的文件，再删除 Pod。',
    ),
    runs: [
      {
        label: term('emptyDir'),
        change: 'emptyDir: {}',
        actions: [workload({ name: 'db', container: MOUNT, pod: ', volumes: [{name: data, emptyDir: {}}]' })],
      },
      {
        label: term('PersistentVolumeClaim'),
        change: 'claimName: data',
        actions: [claim(), workload({ name: 'db', container: MOUNT, pod: CLAIM_VOLUME })],
      },
    ],
    test: WRITE_AND_DELETE,
    checks: [READ_IN_REPLACEMENT],
    conclusion: text(
      'An emptyDir lasts as long as its Pod. Data that must outlive the Pod needs a claim.',
      'emptyDir 与 Pod 同生共灭。需要在 Pod 删除后保留的数据，应该使用 PVC。',
    ),
  },
} satisfies Readonly<Record<string, ComparisonEntry>>

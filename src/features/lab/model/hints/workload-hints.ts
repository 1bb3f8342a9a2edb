// Hints about the replicas, ports and images of Deployments and other workloads.

import type { Deployment, Pod } from '../../../../cluster/api/objects.ts'
import { findNearestImage, lookUpImage } from '../../../../cluster/images/index.ts'
import { text } from '../../../../simulator/localized-text.ts'
import { SCALABLE_RESOURCES, specOf } from './cluster-lookup.ts'
import type { CommandHint } from './hint.ts'
import { suggestCorrection } from './hint.ts'
import { findTargetObject, hasFlag } from './incomplete-command-hints.ts'
import { inferPort, toPortFlags } from './ports.ts'

/**
 * Matches `scale` without `--replicas`, as in `scale deployment web 3` or `scale deployment web replicas=3`.
 */
const missingReplicasFlag: CommandHint = {
  name: 'how-many',
  outputPattern: /"replicas" not set/,
  find(input, cluster) {
    const { kubectl, argv } = input
    if (kubectl?.path !== 'scale' || hasFlag(input, 'replicas')) return null
    const index = kubectl.argIndexes.find((argIndex) => /^([\w-]+=)?\+?\d+$/.test(argv[argIndex] ?? ''))
    const workload = findTargetObject(input, cluster)
    const currentReplicas =
      workload === undefined ? 1 : (specOf<{ readonly replicas: number }>(workload).replicas ?? 1)
    const desiredReplicas =
      index === undefined ? String(currentReplicas + 1) : (/\d+$/.exec(argv[index] ?? '')?.[0] ?? '')
    return suggestCorrection(
      text('Set the number of replicas with `--replicas`.', '请用 `--replicas` 指定副本数。'),
      text(
        'A bare number could be a name, so kubectl requires the flag.',
        '单独的数字也可能是名字，所以要写出参数。',
      ),
      index === undefined
        ? input.withArgs([...input.rawArgv, `--replicas=${desiredReplicas}`])
        : input.withSplicedArgs(index, 1, `--replicas=${desiredReplicas}`),
      text(`Scale to ${desiredReplicas}`, `调整到 ${desiredReplicas} 个副本`),
    )
  },
}

/** In `expose deployment web 80`, kubectl treats the number as a second name. */
const portAsName: CommandHint = {
  name: 'port-as-name',
  outputPattern: /couldn't find port|not found/,
  find(input) {
    const { kubectl, argv } = input
    const index = kubectl?.argIndexes.find(
      (argIndex, i) => i > 0 && toPortFlags(argv[argIndex] ?? '') !== null,
    )
    if (kubectl?.path !== 'expose' || index === undefined) return null
    const flags = hasFlag(input, 'port') ? [] : (toPortFlags(argv[index] ?? '') ?? [])
    return suggestCorrection(
      flags.length === 0
        ? text(
            `\`${argv[index]}\` is an extra argument, which kubectl treats as another name.`,
            `\`${argv[index]}\` 是多余的，kubectl 会把它当成另一个名字。`,
          )
        : text('The port goes after `--port`.', '端口要写在 `--port` 后面。'),
      text(
        'A bare number could be a name, so kubectl requires the flag.',
        '单独的数字也可能是名字，所以要写出参数。',
      ),
      input.withSplicedArgs(index, 1, ...flags),
    )
  },
}

const missingPort: CommandHint = {
  name: 'which-port',
  outputPattern: /couldn't find port/,
  find(input, cluster) {
    const workload = findTargetObject(input, cluster)
    if (input.kubectl?.path !== 'expose' || hasFlag(input, 'port') || workload === undefined) return null
    const pod = cluster.findPods(workload)[0]?.object as Pod | undefined
    if (pod?.spec.containers.some(({ ports = [] }) => ports.length > 0)) return null
    const port = inferPort(workload, cluster) ?? 80
    return suggestCorrection(
      text(
        `The containers of ${workload.name} don’t declare a port, so you have to specify one.`,
        `哪个端口？${workload.name} 的容器没有写明，要由你指定。`,
      ),
      text(
        '`expose` uses the `containerPort` in the Pod spec. If there’s none, pass `--port`.',
        '`expose` 会读取 Pod spec 里的端口；没有写，就用 `--port` 指定。',
      ),
      input.withArgs([...input.rawArgv, `--port=${port}`]),
    )
  },
}

/** The workload already has a Service. */
const alreadyExposed: CommandHint = {
  name: 'exposed-already',
  outputPattern: /services "[^"]*" already exists/,
  reportsExistingObject: true,
  find(input, cluster) {
    const workload = findTargetObject(input, cluster)
    if (
      input.kubectl?.path !== 'expose' ||
      workload === undefined ||
      hasFlag(input, 'name') ||
      !hasFlag(input, 'port')
    )
      return null
    const [service] = cluster.findByName(workload.name, ['services'])
    if (service === undefined || service.namespace !== workload.namespace) return null
    return suggestCorrection(
      text(`${workload.name} already has a Service.`, `${workload.name} 已经有 Service 了。`),
      text(
        'By default, `expose` reuses the workload’s name, and Service names must be unique within a namespace.',
        '`expose` 默认沿用工作负载的名字，而同一命名空间里的 Service 不能重名。',
      ),
      `kubectl get service ${service.name}${cluster.namespaceFlag(service)}`,
      text('View the Service', '查看 Service'),
    )
  },
}

const CREATE_ONLY_EXPLANATION = text(
  '`create` and `run` only create objects. They don’t update existing ones.',
  '`create` 和 `run` 只能新建，不会修改已有的对象。',
)
const RESOURCE_BY_CREATE_COMMAND: Readonly<Record<string, string>> = {
  'create deployment': 'deployments',
  run: 'pods',
}

/** `create deployment web` was repeated with a different image or replica count. */
const alreadyExists: CommandHint = {
  name: 'created-again',
  outputPattern: /(deployments.apps|pods) "[^"]*" already exists/,
  find({ kubectl, argv }, cluster) {
    if (kubectl === null || !Object.hasOwn(RESOURCE_BY_CREATE_COMMAND, kubectl.path)) return null
    const getFlagValue = (flag: string) =>
      kubectl.flags.find(({ spec }) => spec?.name === flag)?.value ?? null
    const namespace = getFlagValue('namespace') ?? cluster.namespace
    const workload = cluster
      .findByName(argv[kubectl.argIndexes[0] ?? 0] ?? '', [RESOURCE_BY_CREATE_COMMAND[kubectl.path] ?? ''])
      .find((candidate) => candidate.namespace === namespace)
    if (workload === undefined) return null
    const [image, replicas] = [getFlagValue('image'), getFlagValue('replicas')]
    const spec = specOf<Deployment['spec'] & Pod['spec']>(workload)
    const [container] = (spec.template?.spec ?? spec).containers ?? []
    const target = `${workload.singular}/${workload.name}${cluster.namespaceFlag(workload)}`
    if (replicas !== null && replicas !== String(spec.replicas))
      return suggestCorrection(
        text(
          `${workload.name} already exists. To change its number of replicas, use \`scale\`.`,
          `${workload.name} 已经存在。要改副本数，用 \`scale\`。`,
        ),
        CREATE_ONLY_EXPLANATION,
        `kubectl scale ${target} --replicas=${replicas}`,
      )
    if (container === undefined || image === null || image === container.image) return null
    return suggestCorrection(
      text(
        `${workload.name} already exists, with the image ${container.image}. To change that, use \`set image\`.`,
        `${workload.name} 已经存在，镜像是 ${container.image}。要换镜像，用 \`set image\`。`,
      ),
      CREATE_ONLY_EXPLANATION,
      `kubectl set image ${target} ${container.name}=${image}`,
    )
  },
}

/** `run web --image=ngnix` succeeds, because a missing image is detected only when the kubelet pulls it. */
const misspelledImage: CommandHint = {
  name: 'misspelt-image',
  outputPattern: / created$/m,
  appliesOnSuccess: true,
  find({ kubectl, argv }, cluster, output) {
    if (output === '' || kubectl === null || !Object.hasOwn(RESOURCE_BY_CREATE_COMMAND, kubectl.path))
      return null
    const image = kubectl.flags.find(({ spec }) => spec?.name === 'image')?.value ?? ''
    const intendedImage = lookUpImage(image) === 'found' ? null : findNearestImage(image)
    const [workload] = cluster.findByName(argv[kubectl.argIndexes[0] ?? 0] ?? '', [
      RESOURCE_BY_CREATE_COMMAND[kubectl.path] ?? '',
    ])
    if (intendedImage === null || workload === undefined) return null
    const spec = specOf<Deployment['spec'] & Pod['spec']>(workload)
    const [container] = (spec.template?.spec ?? spec).containers ?? []
    return suggestCorrection(
      text(
        `There’s no image \`${image}\`, so ${workload.name} can’t start. Did you mean \`${intendedImage}\`?`,
        `没有 \`${image}\` 这个镜像，${workload.name} 无法启动。是不是想写 \`${intendedImage}\`？`,
      ),
      text(
        'kube-apiserver doesn’t check that an image exists. The error only appears when a node pulls it.',
        'kube-apiserver 不检查镜像是否存在，等节点去拉取时才会发现。',
      ),
      `kubectl set image ${workload.singular}/${workload.name}${cluster.namespaceFlag(workload)} ${container?.name}=${intendedImage}`,
      text('Change its image', '更换镜像'),
    )
  },
}

/**
 * Hints that correct a command that creates a workload, without revealing anything else about the cluster.
 */
export const WORKLOAD_CREATION_HINTS: readonly CommandHint[] = [alreadyExists, misspelledImage]

/** Matches an attempt to scale a Pod that has no owner, such as one created by `kubectl run`. */
const scaleBarePod: CommandHint = {
  name: 'single-pod',
  outputPattern:
    /not found|no objects passed|could not find the requested resource|doesn't have a resource type/,
  find({ kubectl, argv }, cluster) {
    const replicas = kubectl?.flags.find(({ spec }) => spec?.name === 'replicas')?.value
    if (kubectl?.path !== 'scale' || replicas == null) return null
    const [pod, ...others] = cluster.findByName(
      argv[kubectl.argIndexes.at(-1) ?? 0]?.split('/').at(-1) ?? '',
      [...SCALABLE_RESOURCES, 'pods'],
    )
    if (pod?.resource !== 'pods' || others.length > 0 || pod.object.metadata.ownerReferences !== undefined)
      return null
    const [container] = (pod.object as Pod).spec.containers
    return suggestCorrection(
      text(
        `${pod.name} is a bare Pod, which can’t be scaled. For replicas, you need a Deployment.`,
        `${pod.name} 是裸 Pod，不能伸缩。要多个副本，得用 Deployment。`,
      ),
      REPLICAS_EXPLANATION,
      `kubectl create deployment ${pod.name}${cluster.namespaceFlag(pod)} --image=${container?.image} --replicas=${replicas}`,
      text('Create a Deployment', '创建一个 Deployment'),
    )
  },
}

const REPLICAS_EXPLANATION = text(
  'A Deployment’s ReplicaSet creates or deletes Pods to match the desired number of replicas.',
  'Deployment 通过 ReplicaSet 增减 Pod，直到符合期望副本数。',
)

/** Matches `scale pod web-1`, and suggests scaling the Pod's owner instead. */
const notScalable: CommandHint = {
  name: 'not-scalable',
  outputPattern: /could not find the requested resource/,
  find(input, cluster) {
    const target = findTargetObject(input, cluster)
    const replicas = input.findFlag('replicas')?.value
    if (input.kubectl?.path !== 'scale' || target?.resource !== 'pods' || replicas == null) return null
    const owner = cluster.findOwner(target)
    return {
      message: text(
        'A Pod can’t be scaled. Its controller determines the number of replicas.',
        'Pod 本身不能伸缩，数量由它的控制器决定。',
      ),
      explanation: REPLICAS_EXPLANATION,
      suggestions:
        owner === null || !SCALABLE_RESOURCES.includes(owner.resource)
          ? []
          : [
              {
                line: `kubectl scale ${owner.singular} ${owner.name}${cluster.namespaceFlag(owner)} --replicas=${replicas}`,
                label: text(`Scale ${owner.name} instead`, `改为调整 ${owner.name} 的副本数`),
              },
            ],
    }
  },
}

/** Matches `[container=]image[:tag]`. */
const IMAGE = /^(?:[\w-]+=\w|[a-z])[\w./-]*(:[\w.-]+)?$/

/**
 * `set image deployment/web nginx:1.28` lacks the container name, which is required because a Pod can have
 * several containers.
 */
const missingContainerName: CommandHint = {
  name: 'which-container',
  isSelfContained: true,
  outputPattern:
    /unable to find container|not found|separate argument|at least one image|container=image|is required/,
  find(input, cluster) {
    const { kubectl, argv } = input
    if (kubectl?.path !== 'set image' || kubectl.argIndexes.length < 2) return null
    const index = kubectl.argIndexes.at(-1) ?? 0
    const arg = argv[index] ?? ''
    const workload = findTargetObject(input, cluster)
    const pod =
      workload === undefined ? undefined : (cluster.findPods(workload)[0]?.object as Pod | undefined)
    const names = pod?.spec.containers.map(({ name }) => name) ?? []
    const [container, image] = arg.includes('=') ? arg.split('=') : ['', arg]
    const [name] = names
    if (
      workload === undefined ||
      name === undefined ||
      names.includes(container ?? '') ||
      container === '*' ||
      !IMAGE.test(arg)
    )
      return null
    return suggestCorrection(
      names.length === 1
        ? text(
            `Images are set per container, and this container is called ${name}.`,
            `镜像属于容器，这里的容器叫 ${name}。`,
          )
        : text(
            `Images are set per container. The containers are ${names.join(', ')}.`,
            `镜像属于容器，这里有 ${names.join('、')}。`,
          ),
      text(
        'A Pod may have several containers, each with its own image, so you write `container=image`.',
        '一个 Pod 可以有多个容器，各用各的镜像，所以要写成“容器=镜像”。',
      ),
      input.withSplicedArgs(index, 1, `${name}=${image}`),
    )
  },
}

/** Matches `rollout undo` for a Deployment that has no earlier revision. */
const noHistory: CommandHint = {
  name: 'no-history',
  outputPattern: /no (rollout history|last revision) found/,
  find(input, cluster) {
    const workload = findTargetObject(input, cluster)
    if (input.kubectl?.path !== 'rollout undo' || workload === undefined || cluster.hasHistory(workload))
      return null
    return suggestCorrection(
      text(
        `${workload.name} has only one revision, so there’s nothing to roll back to.`,
        `${workload.name} 只有过一个版本，无法回滚。`,
      ),
      text(
        'Each change to the Pod template creates a new revision.',
        '每次修改 Pod 模板，都会产生一个新版本。',
      ),
      `kubectl rollout history ${workload.singular} ${workload.name}${cluster.namespaceFlag(workload)}`,
      text('View the rollout history', '查看历史版本'),
    )
  },
}

export const WORKLOAD_HINTS: readonly CommandHint[] = [
  noHistory,
  missingReplicasFlag,
  portAsName,
  missingPort,
  alreadyExposed,
  ...WORKLOAD_CREATION_HINTS,
  scaleBarePod,
  notScalable,
  missingContainerName,
]

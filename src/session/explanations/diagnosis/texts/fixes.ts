// Builds the fixes for root causes. Each fix has a button label and an action (`does`), which either runs a
// command line or heals faults. Objects are identified as `Kind/namespace/name`.

import { OUT_OF_SERVICE_TAINT } from '../../../../cluster/api/volumes/disks.ts'
import type { LocalizedText } from '../../../../simulator/localized-text.ts'
import { text } from '../../../../simulator/localized-text.ts'
import { faultPhrase } from '../../../commands/fault-messages.ts'
import type { Fix } from '../../../protocol/problem-view.ts'
import type { FaultView } from '../../../protocol/views.ts'
import { formatList } from '../../../shared/names.ts'
import { quoteName } from '../../../shared/quote-value.ts'
import { kubectlName, parseSubject } from '../subject.ts'

/**
 * @param label The label shown next to the problem. The standalone `title` prefixes it with the name of
 * `subject`.
 */
function commandFix(label: LocalizedText, subject: string, line: string): Fix {
  const { name } = parseSubject(subject)
  return {
    text: label,
    title: text(`${quoteName(name)}: ${label.en}`, `${quoteName(name)}：${label['zh-CN']}`),
    does: { line },
  }
}

const buildPatchCommand = (subject: string, patch: unknown, type = ''): string =>
  `kubectl patch ${kubectlName(subject)}${type === '' ? '' : ` --type=${type}`} -p '${JSON.stringify(patch)}'`

const HEAL_LABELS: Readonly<Record<string, LocalizedText>> = {
  'host-down': text('Power on', '通电'),
  'process-down': text('Start', '启动'),
  'process-frozen': text('Unfreeze', '恢复运行'),
  partition: text('Reconnect', '恢复网络'),
  'certificate-expired': text('Renew', '更新证书'),
}

export const fixes = {
  /** Builds a fix that heals all of `faults`. */
  heal(faults: readonly FaultView[]): Fix {
    const [first] = faults
    const label = faults.every(({ fault }) => fault === first?.fault)
      ? HEAL_LABELS[first?.fault ?? '']
      : undefined
    const targets = [...new Set(faults.map(({ target }) => target))]
    const names =
      targets.length > 3 ? text(`all ${targets.length}`, `这 ${targets.length} 个`) : formatList(targets)
    const specificTitle = first === undefined || targets.length > 1 ? undefined : faultPhrase(first).heal?.do
    const title =
      label === HEAL_LABELS['host-down']
        ? text(`Power on ${names.en}`, `给 ${names['zh-CN']} 通电`)
        : (specificTitle ?? text(`Repair ${names.en}`, `修复 ${names['zh-CN']}`))
    return { text: label ?? text('Repair', '修复'), title, does: { heal: faults.map(({ id }) => id) } }
  },
  startUnit: (host: string, unit: string): Fix =>
    commandFix(text(`Start ${unit}`, `启动 ${unit}`), host, `ssh ${host} systemctl start ${unit}`),
  uncordon: (node: string): Fix => commandFix(text('Uncordon', '恢复调度'), node, `kubectl uncordon ${node}`),
  untaint: (node: string, taint: string): Fix =>
    commandFix(text('Remove taint', '去掉污点'), node, `kubectl taint node ${node} ${taint}-`),
  markOutOfService: (node: string): Fix =>
    commandFix(
      text('Mark out of service', '标为停止服务'),
      node,
      `kubectl taint node ${node} ${OUT_OF_SERVICE_TAINT}=nodeshutdown:NoExecute`,
    ),
  recreate: (deployment: string): Fix =>
    commandFix(
      text('Use Recreate', '改用 Recreate'),
      deployment,
      buildPatchCommand(deployment, { spec: { strategy: { type: 'Recreate', rollingUpdate: null } } }),
    ),
  labelNode: (node: string, labels: string): Fix =>
    commandFix(text('Add the label', '加上标签'), node, `kubectl label node ${node} ${labels} --overwrite`),
  /** A null `revision` rolls back to the previous revision. */
  rollBack(workload: string, revision: string | null, isPaused: boolean): Fix {
    const resume = isPaused ? `kubectl rollout resume ${kubectlName(workload)}; ` : ''
    const undo = `kubectl rollout undo ${kubectlName(workload)}${revision === null ? '' : ` --to-revision=${revision}`}`
    return commandFix(text('Roll back', '回滚'), workload, resume + undo)
  },
  resume: (workload: string): Fix =>
    commandFix(text('Resume', '继续更新'), workload, `kubectl rollout resume ${kubectlName(workload)}`),
  setImage: (workload: string, container: string, image: string): Fix =>
    commandFix(
      text(`Use ${image}`, `改用 ${image}`),
      workload,
      `kubectl set image ${kubectlName(workload)} ${container}=${image}`,
    ),
  setVariable: (workload: string, variable: string): Fix =>
    commandFix(
      text('Set variable', '设置变量'),
      workload,
      `kubectl set env ${kubectlName(workload)} ${variable}=secret`,
    ),
  keepRunning: (workload: string, name: string): Fix =>
    commandFix(
      text('Add sleep', '加上 sleep'),
      workload,
      buildPatchCommand(workload, {
        spec: { template: { spec: { containers: [{ name, command: ['sleep', 'infinity'] }] } } },
      }),
    ),
  setRequest: (workload: string, container: string, resource: string, amount: string): Fix =>
    commandFix(
      text(`Request ${amount}`, `改为请求 ${amount}`),
      workload,
      `kubectl set resources ${kubectlName(workload)} -c ${container} --requests=${resource}=${amount}`,
    ),
  scale: (workload: string, replicas: number): Fix =>
    commandFix(
      text(`Scale to ${replicas}`, `改为 ${replicas} 个副本`),
      workload,
      `kubectl scale ${kubectlName(workload)} --replicas=${replicas}`,
    ),
  raiseMaxReplicas: (autoscaler: string, maxReplicas: number): Fix =>
    commandFix(
      text(`Allow ${maxReplicas}`, `放宽到 ${maxReplicas} 个`),
      autoscaler,
      buildPatchCommand(autoscaler, { spec: { maxReplicas } }),
    ),
  deletePod: (pod: string): Fix =>
    commandFix(text('Delete Pod', '删除 Pod'), pod, `kubectl delete ${kubectlName(pod)} --wait=false`),
  deleteObject: (object: string): Fix =>
    commandFix(text('Delete it', '删除'), object, `kubectl delete ${kubectlName(object)}`),
  removeFinalizers: (object: string): Fix =>
    commandFix(
      text('Remove finalizers', '移除 Finalizer'),
      object,
      buildPatchCommand(object, { metadata: { finalizers: null } }, 'merge'),
    ),
  create: (object: string, line: string): Fix => commandFix(text('Create', '创建'), object, line),
  setSelector: (service: string, labels: string): Fix =>
    commandFix(
      text('Fix selector', '修正选择器'),
      service,
      `kubectl set selector ${kubectlName(service)} ${labels}`,
    ),
  setTargetPort: (service: string, port: number, targetPort: number): Fix =>
    commandFix(
      text(`Use port ${targetPort}`, `改为 ${targetPort}`),
      service,
      buildPatchCommand(service, { spec: { ports: [{ port, targetPort }] } }),
    ),
  setNodePort: (service: string, port: number, nodePort: number): Fix =>
    commandFix(
      text(`Open ${nodePort}`, `开放 ${nodePort}`),
      service,
      buildPatchCommand(service, { spec: { type: 'NodePort', ports: [{ port, nodePort }] } }),
    ),
  setField: (service: string, field: string, value: string): Fix =>
    commandFix(
      text(`Use ${value}`, `改为 ${value}`),
      service,
      buildPatchCommand(service, { spec: { [field]: value } }),
    ),
}

/**
 * Combines the fixes of merged root causes into one. Returns undefined if there are none, if they mix
 * commands with fault repairs, or if there are too many commands.
 */
export function combineFixes(parts: readonly Fix[]): Fix | undefined {
  const [first] = parts
  if (first === undefined) return undefined
  const ids = [...new Set(parts.flatMap(({ does }) => ('heal' in does ? does.heal : [])))]
  const lines = [...new Set(parts.flatMap(({ does }) => ('line' in does ? [does.line] : [])))]
  if (ids.length > 0 && lines.length > 0) return undefined
  if (lines.length === 1) return first
  const title = text(`${first.text.en} (${parts.length})`, `${first.text['zh-CN']}（${parts.length} 个）`)
  if (ids.length > 0) return { text: first.text, title, does: { heal: ids } }
  return lines.length > MAX_JOINED_LINES
    ? undefined
    : { text: first.text, title, does: { line: lines.join('; ') } }
}

/** Joining more commands than this would make the command line unreadable. */
const MAX_JOINED_LINES = 8

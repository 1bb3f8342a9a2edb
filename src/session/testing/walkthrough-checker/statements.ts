// Defines what each sentence of a walkthrough asserts about a stored change, and what its Chinese version must say.
// A new sentence needs an entry here.

import type { Change } from './raw-trace.ts'
import { read, readCondition, readContainers, readList } from './raw-trace.ts'

/** `values` are the groups that the sentence's pattern captured. */
type Assertion = (change: Change, values: readonly string[]) => boolean

const isDifferent = (a: unknown, b: unknown): boolean => JSON.stringify(a) !== JSON.stringify(b)
const changes =
  (path: string): Assertion =>
  ({ before, after }) =>
    isDifferent(read(before, path), read(after, path))
const sets =
  (path: string, expected?: string): Assertion =>
  ({ before, after }, [value = expected]) =>
    read(after, path) !== undefined &&
    isDifferent(read(before, path), read(after, path)) &&
    (value === undefined || String(read(after, path)) === value)
const gains =
  (type: string): Assertion =>
  ({ before, after }) =>
    readCondition(before, type) !== 'True' && readCondition(after, type) === 'True'
const adds =
  (path: string): Assertion =>
  ({ before, after }) =>
    readList(after, path).some((item) => readList(before, path).every((old) => isDifferent(old, item)))
const reverse =
  (assertion: Assertion): Assertion =>
  (change, values) =>
    assertion({ ...change, before: change.after, after: change.before }, values)
const changesContainers =
  (...paths: readonly string[]): Assertion =>
  ({ before, after }) =>
    paths.some((path) =>
      readContainers(after, path).some(
        (value, index) => value && isDifferent(value, readContainers(before, path)[index]),
      ),
    )
const revisionOf = (object: Change['after']): number =>
  Number(object?.metadata.annotations?.['deployment.kubernetes.io/revision'] ?? 0)
const selectedNodeOf = ({ after }: Change) =>
  after?.metadata.annotations?.['volume.kubernetes.io/selected-node']

const listEndpoints = (slice: unknown, includesUnready = false): readonly unknown[] =>
  readList(slice, 'endpoints')
    .filter((endpoint) => includesUnready || read(endpoint, 'conditions.ready') !== false)
    .map((endpoint) => read(endpoint, 'targetRef.name') ?? read(endpoint, 'addresses.0'))

/** Lists the endpoints that `became ready`, are `no longer ready`, or were `removed`. */
export function listChangedEndpoints({ key, before, after }: Change, state: string): readonly string[] {
  const [from, to] = state === 'became ready' ? [before, after] : [after, before]
  return listEndpoints(to, state === 'removed')
    .filter((name) => !listEndpoints(from, state === 'removed').includes(name))
    .map((name) => `${key} ${name}`)
}

/** Finds the values that an abbreviated field name, such as `image` or `Ready`, may refer to, by path. */
function findValues(object: unknown, field: string): ReadonlyMap<string, unknown> {
  const suffix = field.split('.').at(-1)
  const values = new Map<string, unknown>()
  const visit = (value: unknown, path: string): void => {
    if (value === undefined || path === '.metadata.managedFields') return
    if (
      path
        .replace(/\[\d+\]/g, '')
        .split(/[./]/)
        .at(-1) === suffix
    )
      values.set(path, value)
    if (typeof value !== 'object' || value === null) return
    for (const [key, child] of Object.entries(value))
      visit(child, Array.isArray(value) ? `${path}[${key}]` : `${path}.${key}`)
  }
  visit(object, '')
  if (readCondition(object, field) !== undefined) values.set(field, readCondition(object, field))
  if (field === 'endpoints (ready)') values.set(field, listEndpoints(object).length)
  if (field === 'endpoints') values.set(field, listEndpoints(object, true).length)
  return values
}

/** A scalar must match up to an ellipsis. A list or a map must contain every word of its summary. */
function isDisplayedAs(value: unknown, text: string): boolean {
  if (text === '(hidden)') return true
  if (typeof value === 'object') {
    const json = JSON.stringify(value)
    return text === 'none'
      ? !/:["\d]|\["/.test(json)
      : (text.match(/\w+/g) ?? []).every((word) => json.includes(word))
  }
  const scalar = String(value).replace(/\s+/g, ' ').trim() || '""'
  return text.endsWith('…') ? scalar.startsWith(text.slice(0, -1)) : scalar === text
}

/** @param from Null for a new object. */
export function hasFieldChange(change: Change, field: string, from: string | null, to: string): boolean {
  const { before, after, object } = change
  if (field === object.kind && to === 'removed') return after === null
  if (field === 'deletionTimestamp' && from === 'none') {
    const grace = object.metadata.deletionGracePeriodSeconds
    return (
      !before?.metadata.deletionTimestamp &&
      (after === null || !!after.metadata.deletionTimestamp) &&
      to === (grace ? `in ${grace} s` : 'now')
    )
  }
  const [old, current] = [findValues(before, field), findValues(after, field)]
  const paths = [...old.keys(), ...current.keys()].filter(
    (path) => from === null || isDifferent(old.get(path), current.get(path)),
  )
  const [, length, sign, items = ''] = /^(\d+) \(([+−])(.+)\)$/.exec(to) ?? []
  if (length !== undefined)
    return paths.some(
      (path) =>
        read(old.get(path), 'length') === Number(from) &&
        read(current.get(path), 'length') === Number(length) &&
        isDisplayedAs((sign === '+' ? current : old).get(path), items),
    )
  const shows = (values: typeof old, text: string): boolean =>
    paths.some((path) => (values.has(path) ? isDisplayedAs(values.get(path), text) : text === 'none'))
  return (from === null ? before === null : shows(old, from)) && shows(current, to)
}

/** The pattern matches the text after the subject. `$1` in the Chinese text stands for its first group. */
export const STATEMENTS: readonly (readonly [pattern: RegExp, chinese: string, holds: Assertion])[] = [
  [/^created$/, '已创建', ({ before }) => before === null],
  [
    /^created with (\d+) replicas?$/,
    '副本数为 $1',
    (change, values) => change.before === null && sets('spec.replicas')(change, values),
  ],
  [/^removed$/, '已移除', ({ after }) => after === null],
  [/^marked for deletion$/, '标记为删除', sets('metadata.deletionTimestamp')],
  [
    /^evicted$/,
    '已驱逐',
    ({ after }) =>
      after === null || !!after.metadata.deletionTimestamp || read(after, 'status.reason') === 'Evicted',
  ],
  [
    /^scaled (\d+) → (\d+)$/,
    '$1 → $2',
    ({ before, after }, [from, to]) =>
      (read(before, 'spec.replicas') ?? 0) === Number(from) &&
      (read(after, 'spec.replicas') ?? 0) === Number(to),
  ],
  [/^scheduled$/, '已调度', sets('spec.nodeName')],
  [/^scheduled to (\S+)$/, '已调度到 $1', sets('spec.nodeName')],
  [/^nominated for a node$/, '提名节点', sets('status.nominatedNodeName')],
  [/^unschedulable$/, '无法调度', ({ after }) => readCondition(after, 'PodScheduled') === 'False'],
  [/^initialized$/, '初始化完成', gains('Initialized')],
  [/^ready$/, '已就绪', gains('Ready')],
  [/^not ready$/, '未就绪', reverse(gains('Ready'))],
  [/^Ready$/, '变为 Ready', gains('Ready')],
  [/^NotReady$/, '变为 NotReady', reverse(gains('Ready'))],
  [/^succeeded$/, '成功', sets('status.phase', 'Succeeded')],
  [/^failed$/, '失败', (change) => sets('status.phase', 'Failed')(change, []) || gains('Failed')(change, [])],
  [/^complete$/, '已完成', gains('Complete')],
  [/^container exited$/, '已退出', changesContainers('state.terminated', 'lastState.terminated')],
  [/^container restarted$/, '已重启', changesContainers('restartCount')],
  [/^Pod template changed$/, '模板已修改', changes('spec.template')],
  [
    /^reused$/,
    '重新启用',
    (change) => change.before !== null && revisionOf(change.after) > revisionOf(change.before),
  ],
  [/^cordoned$/, '停止调度', sets('spec.unschedulable', 'true')],
  [/^uncordoned$/, '恢复调度', reverse(sets('spec.unschedulable', 'true'))],
  [/^tainted$/, '添加污点', adds('spec.taints')],
  [/^taint removed$/, '移除污点', reverse(adds('spec.taints'))],
  [/^node chosen$/, '已选定节点', (change) => selectedNodeOf(change) !== undefined],
  [/^(\S+) chosen$/, '已选定 $1', (change, [node]) => selectedNodeOf(change) === node],
  [/^bound$/, '已绑定', sets('status.phase', 'Bound')],
  [/^released$/, '已释放', sets('status.phase', 'Released')],
  [/^Pods rejected$/, '被拒绝', gains('ReplicaFailure')],
  [
    /^address assigned$/,
    '已分配地址',
    (change) => ['status.loadBalancer.ingress', 'status.addresses'].some((path) => adds(path)(change, [])),
  ],
  [/^adopted$/, '添加属主', adds('metadata.ownerReferences')],
  [/^orphaned$/, '脱离属主', reverse(adds('metadata.ownerReferences'))],
  [
    /^changed$/,
    '已修改',
    ({ before, after }) => before !== null && after !== null && isDifferent(before, after),
  ],
  [/^status updated$/, '状态已更新', changes('status')],
  [/^labels changed$/, '标签已修改', changes('metadata.labels')],
  [/^annotations changed$/, '注解已修改', changes('metadata.annotations')],
  [
    /^finalizers changed$/,
    'Finalizer',
    (change) => changes('metadata.finalizers')(change, []) || changes('spec.finalizers')(change, []),
  ],
  [
    /^(\d+) endpoints? became ready$/,
    '$1 个端点变为就绪',
    (change) => listChangedEndpoints(change, 'became ready').length > 0,
  ],
  [
    /^(\d+) endpoints? no longer ready$/,
    '$1 个端点不再就绪',
    (change) => listChangedEndpoints(change, 'no longer ready').length > 0,
  ],
  [
    /^(\d+) endpoints? removed$/,
    '$1 个端点已移除',
    (change) => listChangedEndpoints(change, 'removed').length > 0,
  ],
  [
    /^(\S+) (.+) → (.+)$/,
    '$1 $2 → $3',
    (change, [field = '', from = '', to = '']) => hasFieldChange(change, field, from, to),
  ],
  [
    /^([A-Z]\w+)$/,
    '处于 $1',
    ({ after }, [reason]) => readContainers(after, 'state.waiting.reason').includes(reason),
  ],
]

/**
 * The heading of a step names the actor, and otherwise says what one of `STATEMENTS` does. A heading's pattern captures
 * `actor` and `subject`, and its other groups fill in the statement and the Chinese text.
 */
export const HEADINGS: readonly (readonly [pattern: RegExp, statement: string, chinese: string])[] = (
  [
    ['{a} creates {s} with (\\d+) replicas?', 'created with $3 replicas', '副本数为 $3'],
    ['{a} creates {s}', 'created', '创建'],
    ['{a} deletes {s}', 'removed', '删除'],
    ['{a} removes {s} from the API', 'removed', '移除'],
    ['{a} marks {s} for deletion', 'marked for deletion', '标记为删除'],
    ['{a} marks {s} as not ready', 'not ready', '未就绪'],
    ['{a} marks {s} as NotReady', 'NotReady', 'NotReady'],
    ['{a} marks {s} as Failed', 'failed', 'Failed'],
    ['{a} evicts {s}', 'evicted', '驱逐'],
    ['{a} scales {s} from (\\d+) to (\\d+)', 'scaled $3 → $4', '从 $3 改为 $4'],
    ['{a} assigns {s} to nodes', 'scheduled', '分配节点'],
    ['{a} assigns {s} to (\\S+)', 'scheduled to $3', '分配到 $3'],
    ['{a} restarts a container in {s}', 'container restarted', '重启'],
    ['{a} cordons {s}', 'cordoned', '禁止'],
    ['{a} uncordons {s}', 'uncordoned', '恢复'],
    ['{a} binds {s}', 'bound', '绑定'],
    ['{a} adopts {s}', 'adopted', '接管'],
    ['{a} releases {s}', 'orphaned', '解除'],
    ['No node fits {s}', 'unschedulable', '没有节点'],
    ['A container exits in {s}', 'container exited', '退出'],
    ['{s} becomes? ready', 'ready', '就绪'],
    ['{s} succeeds?', 'succeeded', '成功'],
    ['{s} completes?', 'complete', '完成'],
    ['{s} fails?', 'failed', '失败'],
    ['{s} reports? ([A-Z]\\w+)', '$2', '处于 $2'],
  ] as const
).map(([template, statement, chinese]) => {
  const source = template
    .replace('{a}', '(?<actor>.+?)')
    .replace('{s}', '(?<subject>[Tt]he .+ ReplicaSet|\\d+ [A-Z]\\w+|[A-Z]\\w+ \\S+)')
  return [new RegExp(`^${source}$`), statement, chinese]
})

// Normalizes the result of a workflow (a scripted test case) into a comparable outcome by removing random
// values, timing-dependent fields and most of the status that a kubelet writes. All normalization rules are
// defined here.
import type { KubeObject, Pod } from '../../../cluster/api/objects.ts'
import { DISK_CLASS } from '../../../cluster/api/volumes/disks.ts'
import type { Workflow } from './workflow.ts'
import type { WorkflowResults } from './workflow-runner.ts'

/**
 * Sorted lines, keyed by `events` or by an object's `Kind/name`. Objects with generated names share an entry.
 * The `answers` entry lists the responses in request order, followed by the fields that `look` steps read.
 */
export type Outcome = Readonly<Record<string, readonly string[]>>

interface Event extends KubeObject {
  readonly involvedObject: { readonly kind: string; readonly name: string; readonly uid?: string }
  readonly source?: { readonly component?: string }
  readonly type: string
  readonly reason: string
  readonly message: string
}

/** True for a line of `answers` such as `POST pods: 201`. */
export const isSuccessResponse = (line: string): boolean => /: 20\d$/.test(line)

/** Placeholders for the random parts of any text. */
export const RANDOM_REPLACEMENTS: readonly (readonly [RegExp, string])[] = [
  [/[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}/g, 'UID'],
  [/\bcsi-[0-9a-f]{64}/g, 'csi-HASH'],
  [/\d{4}-\d\d-\d\dT[\d:.]+(Z|\+00:00)/g, 'TIME'],
  [/\b10\.\d+\.\d+\.\d+/g, 'ADDRESS'],
  // These match the scheduled minute in the name of a CronJob's Job, and generated name suffixes.
  [/-\d{8}\b/g, '-MINUTE'],
  [/-[bcdfghjklmnpqrstvwxz24-9]{5,10}\b/g, '-*'],
]

/** Fields with random values. Only their presence is compared. */
const RANDOM_FIELDS = /\.(resourceVersion|nodePort|healthCheckNodePort|data\.(token|ca\.crt))$/

/** Fields that depend on how many changes a controller saw at once. */
const TIMING_DEPENDENT_FIELDS =
  /\.managedFields$|^EndpointSlice\.metadata\.generation$|\.endpoints\.kubernetes\.io\/last-change-trigger-time$/

/** Lists whose order depends on timing. */
const UNORDERED_LISTS =
  /\.(conditions|endpoints|subsets|addresses|notReadyAddresses|taints)$|^ClusterRole\.rules$/

/** Events caused by a transient race that the controller resolves on its next attempt. */
const LOST_RACE = /the object has been modified|StorageError: invalid object|is not allocated; repairing/

/** These components are faked on the real side, where they record no Events. */
const FAKE_COMPONENTS = ['kubelet', DISK_CLASS.provisioner]

/** Which of these Events a pending claim gets depends on whether its controller has observed the Pod yet. */
const WAITING_CLAIM = /WaitFor(FirstConsumer|PodScheduled): .*/

/**
 * Removes the status fields that the kubelet writes. The phase and readiness are kept to verify that the fake
 * kubelet agrees with ours.
 */
function omitKubeletStatus(pod: Pod): object {
  const { phase, qosClass, nominatedNodeName, conditions = [] } = pod.status
  const comparedConditions = conditions.flatMap(({ type, status, reason, message }): object[] => {
    if (type === 'Ready') return [{ type, status }]
    return type === 'PodScheduled' || type === 'DisruptionTarget' ? [{ type, status, reason, message }] : []
  })
  return { ...pod, status: { phase, qosClass, nominatedNodeName, conditions: comparedConditions } }
}

/**
 * Template hashes depend on how Go prints the template, so each hash is replaced with its revision number.
 */
function buildHashReplacements(objects: readonly KubeObject[]): readonly (readonly [RegExp, string])[] {
  return objects.flatMap((object) => {
    const { labels = {}, annotations = {}, name } = object.metadata
    const deploymentRevision =
      'pod-template-hash' in labels ? annotations['deployment.kubernetes.io/revision'] : undefined
    const revision = 'revision' in object ? object.revision : deploymentRevision
    if (revision === undefined) return []
    const hash = name.split('-').at(-1)
    return [[new RegExp(`\\b${hash}\\b`, 'g'), `REVISION${revision}`]]
  })
}

/** Returns one line for each leaf value. */
function flattenToLines(
  value: unknown,
  path: string,
  normalize: (text: string) => string,
): readonly string[] {
  if (value === undefined || TIMING_DEPENDENT_FIELDS.test(path)) return []
  if (RANDOM_FIELDS.test(path)) return [path]
  if (typeof value !== 'object' || value === null || Object.keys(value).length === 0)
    return [`${path}: ${normalize(JSON.stringify(value))}`]
  if (!Array.isArray(value))
    return Object.entries(value).flatMap(([key, member]) =>
      flattenToLines(member, `${path}.${normalize(key)}`, normalize),
    )
  // Indexes are inserted after sorting, so that an item's original position can't affect the order.
  const items = value.map((item) => [...flattenToLines(item, `${path}[]`, normalize)].sort())
  if (UNORDERED_LISTS.test(path)) items.sort()
  return items.flatMap((lines, index) => lines.map((line) => line.replace(`${path}[]`, `${path}[${index}]`)))
}

export function buildOutcome({ name, placesPods }: Workflow, results: WorkflowResults): Outcome {
  const result = results[name]
  if (result === undefined) throw new Error(`The workflow ${name} was not run.`)
  const { answers, looks, objects } = result
  // Node names are compared only if the workflow determines Pod placement (`placesPods`).
  const nodeNameRules = placesPods ? [] : [[/\bnode-\d\b/g, 'WORKER'] as const]
  const rules = [...buildHashReplacements(objects), ...RANDOM_REPLACEMENTS, ...nodeNameRules]
  const normalize = (text: string): string =>
    rules.reduce((result, [from, to]) => result.replace(from, to), text)
  const events = new Map<string, string>()
  const outcome: Record<string, string[]> = {
    answers: [
      ...answers.map((text, index) => `${index} ${normalize(text)}`),
      ...looks.flatMap(({ at, value }, index) => flattenToLines(value, `look ${index} ${at}`, normalize)),
    ],
  }
  for (const object of objects) {
    if (object.kind === 'Event') {
      const { involvedObject: subject, source, type, reason, message } = object as Event
      // Ignore the Event's count, which depends on how long the workflow takes.
      const text = `${subject.kind}/${subject.name} ${type} ${reason}: ${message}`.replace(
        WAITING_CLAIM,
        'waits for a Pod',
      )
      if (!FAKE_COMPONENTS.includes(source?.component ?? '') && !LOST_RACE.test(message))
        events.set(`${subject.uid} ${text}`, text)
      continue
    }
    const key = normalize(`${object.kind}/${object.metadata.name}`)
    const lines = flattenToLines(
      object.kind === 'Pod' ? omitKubeletStatus(object as Pod) : object,
      object.kind,
      normalize,
    )
    outcome[key] = [...(outcome[key] ?? []), ...lines].sort()
  }
  return { ...outcome, events: [...events.values()].map(normalize).sort() }
}

/** Returns the multiset difference of `lines` and `others`. */
function subtractLines(lines: readonly string[], others: readonly string[]): readonly string[] {
  const unmatched = [...others]
  return lines.filter((line) => {
    const index = unmatched.indexOf(line)
    if (index < 0) return true
    unmatched.splice(index, 1)
    return false
  })
}

/** Returns one line per difference, prefixed with the side on which it appears. */
export function diffOutcomes(real: Outcome, ours: Outcome): readonly string[] {
  return [...new Set([...Object.keys(real), ...Object.keys(ours)])].sort().flatMap((key) => {
    const [realLines, ourLines] = [real[key], ours[key]]
    if (realLines === undefined || ourLines === undefined)
      return [`${ourLines === undefined ? 'real' : 'ours'}: ${key} exists`]
    const lines = [
      ...subtractLines(realLines, ourLines).map((line) => `real: ${key} ${line}`),
      ...subtractLines(ourLines, realLines).map((line) => `ours: ${key} ${line}`),
    ]
    return [...new Set(lines)]
  })
}

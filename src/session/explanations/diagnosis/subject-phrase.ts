// Builds the localized noun phrase for the subjects of a diagnosis message: the machines, processes or
// objects that it is about.

import type { PodSpec } from '../../../cluster/api/objects.ts'
import type { LocalizedText } from '../../../simulator/localized-text.ts'
import { text } from '../../../simulator/localized-text.ts'
import { formatList, processName } from '../../shared/names.ts'
import { quoteName, quoteValue } from '../../shared/quote-value.ts'
import type { SubjectParts } from './subject.ts'
import { kubectlName, namespaceFlag, parseSubject } from './subject.ts'

/** The inherited fields describe the first subject. */
export interface SubjectPhrase extends SubjectParts {
  readonly count: number
  /** `Pod xrsp2`, `3 Pods`, `node-1 and node-2`, `web`. */
  readonly en: string
  readonly zh: string
  /** Selects the singular or plural English form. */
  readonly verb: (singular: string, plural: string) => string
  /**
   * The subject as kubectl arguments, such as `deployment/web -n shop`. `namespaceFlag` is just ` -n shop`.
   */
  readonly kubectlRef: string
  readonly namespaceFlag: string
}

/** Longer lists are shown as a count. */
const MAX_LISTED_NAMES = 3

/**
 * Returns the random suffix of a generated name, which also labels the Pod in the diagram. Other names are
 * returned unchanged. Kubernetes generates five characters without vowels.
 */
export const shortPodName = (name: string): string => /-([b-df-hj-np-tv-z2-9]{5})$/.exec(name)?.[1] ?? name

export function buildSubjectPhrase(subjects: readonly string[]): SubjectPhrase {
  const [first = ''] = subjects
  const parts = parseSubject(first)
  const name = formatSubjects(parts, subjects)
  const verb = (singular: string, plural: string): string => (subjects.length === 1 ? singular : plural)
  const kubectlArgs = { kubectlRef: kubectlName(first), namespaceFlag: namespaceFlag(parts.namespace) }
  return { ...parts, ...kubectlArgs, count: subjects.length, en: name.en, zh: name['zh-CN'], verb }
}

/** The most machines that a problem's second line has space for. */
const MAX_DETAILED_NAMES = 10

/** Names the machines that the phrase only counts. Returns undefined for other subjects, or too many. */
export function listCountedMachines(subjects: readonly string[]): LocalizedText | undefined {
  const { length } = subjects
  const { kind, name } = parseSubject(subjects[0] ?? '')
  const isCounted = length > (name.includes('/') ? 1 : MAX_LISTED_NAMES)
  if (kind !== '' || !isCounted || length > MAX_DETAILED_NAMES) return undefined
  return formatList([...new Set(subjects.map((subject) => subject.replace(/\/.*/, '')))])
}

function formatSubjects({ kind, name }: SubjectParts, subjects: readonly string[]): LocalizedText {
  const { length } = subjects
  if (kind === 'Pod')
    return length === 1
      ? text(`Pod ${quoteValue(shortPodName(name))}`, `Pod ${quoteValue(shortPodName(name))}`)
      : text(`${length} Pods`, `${length} 个 Pod`)
  const [, program] = name.split('/')
  if (length === 1) return processName(quoteName(name))
  if (program !== undefined)
    return text(
      `the ${program === 'kubelet' ? 'kubelets' : `${program} processes`} of ${length} nodes`,
      `${length} 个节点的 ${program}`,
    )
  if (length <= MAX_LISTED_NAMES)
    return formatList(subjects.map((subject) => quoteName(parseSubject(subject).name)))
  return kind === ''
    ? text(`${length} machines`, `${length} 台机器`)
    : text(`${length} ${kind}s`, `${length} 个 ${kind}`)
}

/** "container web", "init container setup" or "sidecar proxy". */
export const nameContainer = (spec: PodSpec, name: string): LocalizedText =>
  nameContainerRole(getContainerRole(spec, name), name)

const CHINESE_ROLES = { container: '容器', sidecar: 'Sidecar 容器', 'init container': 'Init 容器' }

export type ContainerRole = keyof typeof CHINESE_ROLES

export function getContainerRole({ initContainers = [] }: PodSpec, name: string): ContainerRole {
  const init = initContainers.find((container) => container.name === name)
  if (init === undefined) return 'container'
  return init.restartPolicy === 'Always' ? 'sidecar' : 'init container'
}

export function nameContainerRole(role: ContainerRole, name: string): LocalizedText {
  return text(`${role} ${quoteName(name)}`, `${CHINESE_ROLES[role]} ${quoteName(name)}`)
}

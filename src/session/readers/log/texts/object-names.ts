// Formats the names and counts of objects for log messages.

import type { LocalizedText } from '../../../../simulator/localized-text.ts'
import { text } from '../../../../simulator/localized-text.ts'
import { parseSubject } from '../../../explanations/diagnosis/subject.ts'
import { shortPodName } from '../../../explanations/diagnosis/subject-phrase.ts'
import { untranslated } from '../../../projections/phrases/phrase.ts'
import { formatList, formatLocalizedList } from '../../../shared/names.ts'
import { quoteMessage, quoteName, quoteValue } from '../../../shared/quote-value.ts'
import type { MessageContext } from './message-template.ts'

/** Formats a count with its noun, such as `1 node` or `3 Pods`. */
export const formatCount = (number: number, noun: string, chinese = ` ${noun}`): LocalizedText =>
  text(`${number} ${number === 1 ? noun : pluralize(noun)}`, `${number} 个${chinese}`)

const pluralize = (noun: string): string =>
  `${noun.replace(/(?<=[^aeiou])y$/, 'ie').replace(/(s|x|ch)$/, '$1e')}s`

/** Strips the template hash from a ReplicaSet's name, leaving the name of its Deployment. */
export const withoutHash = (name: string): string => name.replace(/-[b-df-hj-np-tv-z2-9]{8,10}$/, '')

/** With more kinds than this, only the total number of objects is shown. */
const MAX_KINDS = 3

/**
 * Describes the objects that the entries are about, for example `Deployment web`, `a ReplicaSet and 3 Pods`
 * or `12 objects`. Nodes are named without their kind.
 */
export function describeObjects(entries: readonly { readonly subject: string }[]): LocalizedText {
  const namesByKind = new Map<string, Set<string>>()
  for (const { subject } of entries) {
    const { kind, name } = parseSubject(subject)
    namesByKind.set(kind, (namesByKind.get(kind) ?? new Set()).add(name))
  }
  if (namesByKind.size > MAX_KINDS)
    return formatCount(new Set(entries.map(({ subject }) => subject)).size, 'object', '对象')
  return formatLocalizedList([...namesByKind].map(([kind, names]) => describeObjectsOfKind(kind, [...names])))
}

function describeObjectsOfKind(kind: string, names: readonly string[]): LocalizedText {
  const [name = ''] = names
  if (kind === '') return names.length > 3 ? formatCount(names.length, 'node', '节点') : formatList(names)
  if (names.length > 1) return formatCount(names.length, kind)
  if (kind === 'Pod') return untranslated(`Pod ${quoteValue(shortPodName(name))}`)
  // Omit the name, because its hash means nothing to the user.
  if (kind === 'ReplicaSet' && withoutHash(name) !== name) return text('a ReplicaSet', 'ReplicaSet')
  return untranslated(`${kind} ${quoteName(name)}`)
}

/** Describes the nodes in the entries' arguments, for example `node-1` or `3 nodes`. */
export function describeNodes(entries: MessageContext['entries']): LocalizedText {
  const [first = '', ...others] = new Set(entries.map(({ args }) => args.node))
  return others.length === 0 ? untranslated(first) : formatCount(others.length + 1, 'node', '节点')
}

/** Appends the component's original message, if any, to an explanation. */
export const withOriginalMessage = (explanation: LocalizedText, message: string): LocalizedText =>
  message === ''
    ? explanation
    : text(
        `${explanation.en} Its message: ${quoteMessage(message)}`,
        `${explanation['zh-CN']}原文：${quoteMessage(message)}`,
      )

// Formats names for use in sentences, in both languages. The page and the backend share this module so that
// their names match.

import type { LocalizedText } from '../../simulator/localized-text.ts'
import { text } from '../../simulator/localized-text.ts'

/** Formats names as `a`, `a and b`, or `a, b and c`. */
export function formatList(names: readonly string[]): LocalizedText {
  const last = names.at(-1) ?? ''
  if (names.length < 2) return text(last, last)
  const others = names.slice(0, -1)
  return text(`${others.join(', ')} and ${last}`, `${others.join('、')} 和 ${last}`)
}

export const formatLocalizedList = (texts: readonly LocalizedText[]): LocalizedText =>
  text(formatList(texts.map(({ en }) => en)).en, formatList(texts.map((item) => item['zh-CN']))['zh-CN'])

/** Returns the `name` part of `namespace/name` or `Kind/namespace/name`. */
export const shortName = (key: string): string => key.slice(key.lastIndexOf('/') + 1)

/** The kinds of processes that run on every node. */
const NODE_PROCESS_KINDS: ReadonlySet<string> = new Set(['kubelet', 'containerd', 'kube-proxy', 'cni'])

/** Returns the display name of a process, such as `kube-scheduler-1`, `the kubelet on node-1` or `containerd on node-1`. */
export function processName(id: string): LocalizedText {
  const [host = '', process = ''] = id.split('/')
  return NODE_PROCESS_KINDS.has(process)
    ? text(`${process === 'kubelet' ? 'the ' : ''}${process} on ${host}`, `${host} 的 ${process}`)
    : text(id, id)
}

/**
 * Formats a fault target, where `a~b,c` denotes network links. A Pod is shown without its namespace, and a
 * node process with its node.
 */
function formatFaultTarget(target: string): LocalizedText {
  const [left = '', right] = target.split('~')
  const formatSide = (targets: string): LocalizedText =>
    formatLocalizedList(targets.split(',').map(formatTargetName))
  if (right === undefined || right === '*') return formatSide(left)
  // `a~a,b` means the link from a to b, because a has no link to itself.
  const others = right.split(',').filter((name) => name !== left)
  const [from, to] = [formatSide(left), formatSide(others.join(',') || right)]
  return text(`the link from ${from.en} to ${to.en}`, `${from['zh-CN']} 与 ${to['zh-CN']} 之间`)
}

/** Replaces the ellipsis in a template such as "Turn … back on" with the name of a fault's target. */
export function interpolateTarget(template: LocalizedText, target: string): LocalizedText {
  const name = formatFaultTarget(target)
  return text(
    template.en.replace('…', () => name.en),
    // Only a Latin name needs the space that follows it.
    template['zh-CN'].replace('…', () => name['zh-CN']).replace('之间 ', '之间'),
  )
}

function formatTargetName(target: string): LocalizedText {
  const process = processName(target)
  const short = shortName(target)
  return process.en === target ? text(short, short) : process
}

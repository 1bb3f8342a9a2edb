// Builds the localized labels and sentences for a fault and its target.

import { faults } from '../../cluster/faults/index.ts'
import type { LocalizedText } from '../../simulator/localized-text.ts'
import { text } from '../../simulator/localized-text.ts'
import { untranslated } from '../projections/phrases/phrase.ts'
import { interpolateTarget } from '../shared/names.ts'

interface TargetedFault {
  readonly fault: string
  readonly target: string
}

/** Describes a fault as a verb phrase without a subject, such as "cut the power to node-2". */
interface FaultPhrase {
  /** The past-tense phrase for injecting the fault. */
  readonly done: LocalizedText
  /** The button label and past-tense phrase for healing the fault. Absent for instantaneous faults. */
  readonly heal?: { readonly do: LocalizedText; readonly done: LocalizedText }
}

export const faultTitle = (fault: string): LocalizedText => faults.get(fault)?.title ?? untranslated(fault)

/** Returns a heading such as "Cut the power: node-2". */
export function faultHeading({ fault, target }: TargetedFault): LocalizedText {
  const title = faultTitle(fault)
  return text(`${title.en}: ${target}`, `${title['zh-CN']}：${target}`)
}

/** Returns a button label such as "Cut the power to node-2". */
export function faultButtonLabel(targetedFault: TargetedFault): LocalizedText {
  const template = faults.get(targetedFault.fault)?.labels.do
  return template === undefined
    ? faultHeading(targetedFault)
    : interpolateTarget(template, targetedFault.target)
}

export function faultPhrase({ fault, target }: TargetedFault): FaultPhrase {
  const messages = faults.get(fault)?.labels
  if (messages === undefined) return { done: untranslated(`${fault} ${target}`) }
  const { heal } = messages
  const done = interpolateTarget(messages.done, target)
  return heal === undefined
    ? { done }
    : { done, heal: { do: interpolateTarget(heal.do, target), done: interpolateTarget(heal.done, target) } }
}

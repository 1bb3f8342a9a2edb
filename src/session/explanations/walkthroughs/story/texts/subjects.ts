// Describes the subjects that aren't a single write.

import { faults } from '../../../../../cluster/faults/index.ts'
import { text } from '../../../../../simulator/localized-text.ts'
import { faultButtonLabel, faultPhrase } from '../../../../commands/fault-messages.ts'
import { formatLocalizedList } from '../../../../shared/names.ts'
import { quoteName } from '../../../../shared/quote-value.ts'
import type { Recorded } from '../../../causality/rounds.ts'
import type { Group } from '../../commands/effects.ts'
import { compose } from '../../commands/texts/format.ts'
import { nameSubject } from '../../commands/texts/titles.ts'
import { countOf } from '../../texts/phrases.ts'
import type { Description } from '../candidate.ts'

const MAX_NAMED_OBJECTS = 3

export function describeFault(event: Recorded<'fault'>): Description {
  const { done, heal } = faultPhrase(event)
  if (event.step === 'healed' && heal !== undefined)
    return {
      title: heal.do,
      heading: compose(`You ${heal.done.en}`, `你${heal.done['zh-CN']}`),
      detail: text(
        'The fault is over. Each component continues from the state that it finds.',
        '故障已经结束，各组件从当前的状态继续工作。',
      ),
    }
  return {
    title: faultButtonLabel(event),
    heading: compose(`You ${done.en}`, `你${done['zh-CN']}`),
    detail: faults.get(event.fault)?.explains ?? done,
  }
}

/** @param machine The machine that the command changes, if any. */
export function describeLocalCommand(machine: string | null): Description {
  if (machine === null)
    return {
      title: text('Command runs', '运行命令'),
      heading: text('The command runs', '命令开始运行'),
      detail: text('It hasn’t sent a request to kube-apiserver.', '命令没有向 kube-apiserver 发送请求。'),
    }
  const name = quoteName(machine)
  return {
    title: text(`Command on ${name}`, `在 ${name} 上执行`),
    heading: text(`The command acts directly on ${name}`, `命令直接作用于 ${name}`),
    detail: text(
      'It bypasses kube-apiserver, so the control plane can only notice its effects.',
      '命令不经过 kube-apiserver，所以控制平面只能发现它带来的影响。',
    ),
  }
}

/** Describes a command's writes to objects of several kinds. */
export function describeWrites(groups: readonly Group[]): Description {
  const count = new Set(groups.flatMap(({ members }) => members.map(({ round }) => round.key))).size
  const subjects = [...new Map(groups.map(nameSubject).map((name) => [name.en, name])).values()]
  const types = groups.map(({ last }) => last.type)
  const actor = quoteName(groups[0]?.last.actor ?? '')
  const isDeletion = types.every((type) => type === 'marked' || type === 'removed')
  const writeVerb = types.every((type) => type === 'created')
    ? ['creates', 'created', '创建']
    : ['writes', 'written', '写入']
  const [verb, participle, chinese] = isDeletion ? ['deletes', 'deleted', '删除'] : writeVerb
  const names = formatLocalizedList(subjects.slice(0, MAX_NAMED_OBJECTS))
  const isCut = subjects.length > MAX_NAMED_OBJECTS
  return {
    title: text(`${countOf(count, 'object')} ${participle}`, `${chinese} ${count} 个对象`),
    heading: text(`${actor} ${verb} ${countOf(count, 'object')}`, `${actor} ${chinese} ${count} 个对象`),
    detail: compose(
      `Each write is a separate request${isCut ? ', including' : ':'} ${names.en}.`,
      `每次写入都是一个独立的请求${isCut ? '，包括' : '：'}${names['zh-CN']}。`,
    ),
  }
}

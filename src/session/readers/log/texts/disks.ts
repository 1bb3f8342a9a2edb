// Log messages for network disks. The `name` argument is a node name. `t(past, present)` selects the past
// tense for the log, or the present tense for predicted entries.

import { text } from '../../../../simulator/localized-text.ts'
import type { MessageTemplate } from './message-template.ts'
import { withOriginalMessage } from './object-names.ts'

const actor = 'controllers'

export const DISK_MESSAGES = {
  'disk-attached': {
    actor,
    format: ({ subjects, name, t }) =>
      text(
        `${t('attached', 'attaches')} the disk of ${subjects.en} to ${name}`,
        `把 ${subjects.zh} 的磁盘挂接到 ${name}`,
      ),
    explanation: text(
      'A network disk has to be attached to a node before its kubelet can mount it for a Pod.',
      '网络磁盘要先挂接到节点上，kubelet 才能为 Pod 挂载它。',
    ),
  },
  'disk-detached': {
    actor,
    format: ({ subjects, name, t }) =>
      text(
        `${t('detached', 'detaches')} the disk of ${subjects.en} from ${name}`,
        `从 ${name} 上解除挂接${t('了')} ${subjects.zh} 的磁盘`,
      ),
    explanation: text(
      'No Pod there needs the disk, and the kubelet has unmounted it. Now another node can attach it.',
      '那里已没有 Pod 需要这块磁盘，kubelet 也卸载了它。现在别的节点可以用了。',
    ),
  },
  'disk-forced': {
    actor,
    format: ({ subjects, name, t }) =>
      text(
        `${t('force-detached', 'force-detaches')} the disk of ${subjects.en} from ${name}`,
        `从 ${name} 上强制解除挂接${t('了')} ${subjects.zh} 的磁盘`,
      ),
    explanation: text(
      'The node never reported that it had unmounted the disk. The controller waits 6 minutes for a node that isn’t ready, and not at all for one that’s out of service.',
      '节点一直没有报告已卸载磁盘。节点未就绪，控制器等 6 分钟；节点带着 out-of-service 污点，就不再等。',
    ),
  },
  'disk-held': {
    actor,
    tone: 'trouble',
    format: ({ subjects, t }) =>
      text(`${t('couldn’t', 'can’t')} attach a disk for ${subjects.en}`, `无法为 ${subjects.zh} 挂接磁盘`),
    explanation: ({ message }) =>
      withOriginalMessage(
        text(
          'A ReadWriteOnce disk is attached to one node at a time.',
          'ReadWriteOnce 的磁盘同一时间只能挂接到一个节点。',
        ),
        message,
      ),
  },
} satisfies Record<string, MessageTemplate>

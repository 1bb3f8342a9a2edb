// Sentences about etcd: its leader, and its majority.
import { membersOf } from '../../../projections/standstill.ts'
import type { RecordedEvent } from '../../../sim/kernel/trace.ts'
import type { Scene, Telling } from '../story.ts'
import { text } from '../texts.ts'

type RaftEvent = RecordedEvent & { readonly type: 'raft-state' }
type ProcessEvent = RecordedEvent & { readonly type: 'process' }

export function tellElection({ process }: RaftEvent, { before, story }: Scene): readonly Telling[] {
  const [last, leader] = [before.stage.leaders.get('etcd'), story.stage.leaders.get('etcd')]
  if (leader === undefined || leader.term === last?.term) return []
  const { running, needed } = membersOf(story.stage)
  if (running < needed) {
    const say = () =>
      text(
        `${process} still wins the election, with a vote that was already on its way. Without a majority it can’t stay the leader.`,
        `${process} 靠一张已经发出的选票赢得了选举。但成员不过半数，它当不了多久 Leader。`,
      )
    return [{ key: 'late-leader', about: ['etcd', process], say }]
  }
  return [
    {
      key: 'leader',
      about: ['etcd', process],
      tone: 'good',
      short: text(`new leader ${process}`, `新 Leader ${process}`),
      say: () =>
        leader.id === last?.id
          ? text(
              `The members of etcd elect ${process} again (term ${leader.term}).`,
              `etcd 成员再次选出 ${process} 为 Leader（任期 ${leader.term}）。`,
            )
          : text(
              `The members of etcd elect ${process} as their new leader (term ${leader.term}).`,
              `etcd 成员选出新的 Leader ${process}（任期 ${leader.term}）。`,
            ),
    },
  ]
}

const REGAINED = text('majority again', 'etcd 恢复')

export function tellMajority({ target }: ProcessEvent, { before, story }: Scene): readonly Telling[] {
  if (!story.stage.members.has(target)) return []
  const { all, running: left, needed } = membersOf(story.stage)
  const why = text(
    'etcd counts a write as saved only when more than half of its members have it. So a read has to ask that many, too: a single member may have missed the newest write.',
    '过半数成员都存好了，写入才算成功。所以读取也要先问过半数成员：只问一个，它可能漏掉了最新的写入。',
  )
  const telling = { key: 'majority', about: ['etcd', target], why }
  if (left < needed)
    return [
      {
        ...telling,
        tone: 'trouble',
        short: text('no majority', '不过半数'),
        say: () =>
          text(
            `${left} of ${all} etcd members ${left === 1 ? 'is' : 'are'} left, and it takes ${needed} to read or write. You can’t see or change anything in the cluster, but running Pods keep running.`,
            `etcd 的 ${all} 个成员只剩 ${left} 个，而读和写都需要 ${needed} 个。集群看不了，也改不了，已在运行的 Pod 继续运行。`,
          ),
        wasShort: text('no majority for a while', 'etcd 一度不可用'),
        was: text(
          `${left} of ${all} etcd members ${left === 1 ? 'was' : 'were'} left, and it takes ${needed} to read or write. Until more were back, you couldn’t see or change anything in the cluster.`,
          `etcd 的 ${all} 个成员只剩 ${left} 个，而读和写都需要 ${needed} 个。当时集群看不了，也改不了。`,
        ),
      },
    ]
  const running = `etcd 的 ${all} 个成员${left === all ? '都' : `中有 ${left} 个`}在运行`
  const wasLost = membersOf(before.stage).running < needed
  const short = wasLost ? REGAINED : text(`${left} of ${all} members`, `${left}/${all} 个成员`)
  const hasLed = before.stage.leaders.get('etcd')?.id === target && left < membersOf(before.stage).running
  const pause = hasLed
    ? text(' It only pauses for a moment, to elect a new leader.', '只是要停顿片刻，先选出新的 Leader。')
    : text('', '')
  return [
    {
      ...telling,
      tone: left === all || wasLost ? 'good' : 'plain',
      short,
      ...(wasLost || left === all ? { wasShort: short } : {}),
      say: () =>
        text(
          `${left} of ${all} etcd members ${left === 1 ? 'is' : 'are'} running. ${needed === 1 ? 'One is' : `${needed} are`} enough, so etcd ${wasLost ? 'can read and write again, as soon as it has a leader' : 'keeps reading and writing'}.${pause.en}`,
          `${running}，${left === all ? '' : '已过半数，'}${wasLost ? '有了 Leader 就又能读写' : '照常读写'}。${pause['zh-CN']}`,
        ),
      was: wasLost
        ? text(
            `With ${left} of ${all} members, etcd could read and write again.`,
            `当时 ${running}，又能读写了。`,
          )
        : text(`${left} of ${all} etcd members were running then.`, `当时 ${running}。`),
    },
  ]
}

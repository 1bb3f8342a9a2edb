// The lanes of etcd's members: who leads, who follows, and who has no leader.

import { same, text } from '../projections/phrases/phrase.ts'
import type { StageState } from '../projections/stage-state.ts'
import type { MemberView } from '../projections/stage-view.ts'
import type { LaneView } from '../protocol/experiment-view.ts'
import type { Look } from './lane.ts'
import { Lane } from './lane.ts'

const LEADER: Look = { state: 'ready', label: text('leader', 'Leader') }
const FOLLOWER: Look = { state: 'ready', label: text('follower', 'Follower') }
const STOPPED: Look = { state: 'failed', label: text('stopped', '已停止') }
const LEADERLESS: Look = { state: 'unready', label: text('no leader', '没有 Leader') }

function lookOf({ id, up, role, leader }: MemberView, { members, hosts, processes }: StageState): Look {
  if (!up) return hosts.get(processes.get(id)?.host ?? '')?.up === false ? { state: 'dark' } : STOPPED
  if (role === 'leader') return LEADER
  return members.get(leader)?.up === true ? FOLLOWER : LEADERLESS
}

export class MemberLanes {
  private readonly lanes = new Map<string, Lane>()

  update(stage: StageState, at: number): void {
    for (const member of stage.members.values()) {
      const lane = this.lanes.get(member.id) ?? new Lane(member.id, same(member.id))
      this.lanes.set(member.id, lane)
      lane.show(lookOf(member, stage), at)
    }
  }

  view(now: number): readonly LaneView[] {
    return [...this.lanes.values()].map((lane) => lane.view(now))
  }
}

// Tests which arrows the election's close-up draws between five members.

import { expect, test } from 'vitest'
import type { EtcdLogView } from '../../../../session/protocol/views.ts'
import { layOutMessages } from './arrows.ts'
import { electionTexts } from './texts.ts'

const LAYOUT = { columnWidth: 240, diameter: 80, ringTop: 40, membersBottom: 160, height: 200 }

const buildMember = (id: string, leader: string | null): EtcdLogView['members'][number] => ({
  id,
  host: id,
  role: 'follower',
  term: 1,
  lastIndex: 1,
  state: 'running',
  leader,
  vote: null,
  reachablePeers: ['d'],
  canReachQuorum: true,
  isPartitioned: false,
  matchIndex: null,
  timer: null,
  votes: [],
})

/** Member `c` misses the heartbeats of `b`, while `a` asks `d` for its vote. */
const LOG: EtcdLogView = {
  round: {
    from: 'a',
    type: 'vote',
    index: 1,
    count: 1,
    peers: [{ id: 'd', request: 0.5, response: null, isRefused: false }],
  },
  client: null,
  members: [...'abcde'].map((id) => buildMember(id, id === 'c' ? 'b' : null)),
  columns: [],
  messages: [],
  quorum: 3,
  heartbeatMillis: 100,
  leaderOrCandidate: 'a',
  connectedCount: 4,
  availability: 'electing',
  apiserverState: 'waits',
}

test('a message between two members doesn’t hide a missing heartbeat between two others', () => {
  const labels = layOutMessages(LOG, LAYOUT, electionTexts.en).map(({ label }) => label?.text)
  expect(labels).toContain(electionTexts.en.noHeartbeat)
})

// The scripted etcd and apiserver failures (workflows) listed in observations.md.

/** `stop` is SIGTERM. */
export type Fault = 'stop' | 'kill' | 'freeze' | 'power-loss'

/** Times are in seconds after the fault. */
export interface EtcdWorkflow {
  readonly name: string
  readonly fault: Fault
  readonly targets: readonly ('leader' | 'follower' | 'other-follower' | 'apiserver')[]
  readonly restartAt?: number
  /** When the client stops sending. It then waits for the outstanding responses. */
  readonly endAt: number
}

export const ETCD_WORKFLOWS: readonly EtcdWorkflow[] = [
  // After 70 s, gRPC's reconnection backoff can be almost a minute.
  { name: 'quorum-lost', fault: 'kill', targets: ['follower', 'other-follower'], restartAt: 70, endAt: 135 },
  {
    name: 'all-members-down',
    fault: 'kill',
    targets: ['leader', 'follower', 'other-follower'],
    restartAt: 70,
    endAt: 135,
  },
  { name: 'follower-frozen', fault: 'freeze', targets: ['follower'], endAt: 70 },
  { name: 'leader-frozen', fault: 'freeze', targets: ['leader'], endAt: 70 },
  { name: 'follower-power-loss', fault: 'power-loss', targets: ['follower'], endAt: 50 },
  { name: 'leader-power-loss', fault: 'power-loss', targets: ['leader'], endAt: 50 },
  { name: 'follower-killed', fault: 'kill', targets: ['follower'], endAt: 25 },
  { name: 'leader-killed', fault: 'kill', targets: ['leader'], endAt: 25 },
  { name: 'leader-stopped', fault: 'stop', targets: ['leader'], endAt: 25 },
  { name: 'apiserver-down', fault: 'kill', targets: ['apiserver'], restartAt: 30, endAt: 55 },
]

/** A restore without `--bump-revision`, on a control plane with one etcd member. */
export interface RestoreWorkflow {
  readonly name: string
  readonly restartsApiserver: boolean
}

export const RESTORE_WORKFLOWS: readonly RestoreWorkflow[] = [
  { name: 'restore', restartsApiserver: true },
  { name: 'restore-under-running-apiserver', restartsApiserver: false },
]

export type Workflow = EtcdWorkflow | RestoreWorkflow

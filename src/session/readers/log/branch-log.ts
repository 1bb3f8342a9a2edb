// Maintains the activity log of a branch. Each event is read once, and a new branch reuses the entries that
// it shares with the previous branch.

import { isMessage } from '../../../simulator/trace.ts'
import type { Branch } from '../../history/branch.ts'
import { toRegistryKey } from '../../projections/facts.ts'
import { findEtcdLeader } from '../../projections/leaders.ts'
import type { Session } from '../../session.ts'
import { clusterAt } from '../diagnosis/cluster-view.ts'
import type { Entry } from './entry.ts'
import { fact } from './entry.ts'
import { findAction } from './find-actions.ts'
import { LogWriter } from './log-writer.ts'

class BranchLog {
  readonly branch: Branch
  /** False if the log has only the actions. */
  private readonly logsAllEvents: boolean
  private readonly writer: LogWriter
  /** The index of the first event at or after the session's start time. */
  private readonly startIndex: number
  /** The number of events that have been read or skipped. */
  private length: number
  /** The number of commands read so far. Used only for large clusters. */
  private commandsRead: number

  constructor({ branch, start }: Session, previousLog: BranchLog | undefined, logsAllEvents: boolean) {
    this.branch = branch
    this.logsAllEvents = logsAllEvents
    this.startIndex = previousLog?.startIndex ?? branch.lengthAt(start - 1)
    const { segments } = branch.recording
    // Branches share their segments up to the fork, so the first segment that differs starts there.
    const fork = segments.find(
      (segment, index) => segment !== previousLog?.branch.recording.segments[index],
    )?.before
    const commandsBefore = (time: number): number => branch.commands.filter(({ at }) => at < time).length
    if (previousLog === undefined || fork === undefined || fork.length <= this.startIndex) {
      this.length = this.startIndex
      this.commandsRead = commandsBefore(start)
      const initialEntries = logsAllEvents ? buildInitialEntries(branch, this.startIndex, start) : []
      this.writer = new LogWriter(clusterAt(branch, this.startIndex, start), initialEntries)
      return
    }
    const { cluster, entries } = previousLog.writer
    this.length = logsAllEvents ? Math.min(fork.length, previousLog.length) : this.startIndex
    this.commandsRead = Math.min(commandsBefore(fork.now), previousLog.commandsRead)
    const sharedEntries = entries.filter(({ seq, at }) => (logsAllEvents ? seq <= fork.seq : at < fork.now))
    this.writer = new LogWriter(
      logsAllEvents ? clusterAt(branch, this.length, start) : cluster,
      sharedEntries,
    )
  }

  /** Returns the entries up to `at`, which must already have been simulated. */
  upTo(at: number): readonly Entry[] {
    if (this.logsAllEvents) this.readEvents(at)
    else this.readCommands(at)
    const { entries } = this.writer
    return entries.slice(0, entries.findLastIndex((entry) => entry.at <= at) + 1)
  }

  private readEvents(until: number): void {
    const { branch, writer } = this
    for (const end = branch.lengthAt(until); this.length < end; this.length++) {
      const event = branch.recording.event(this.length)
      if (event === undefined) continue
      writer.read(event)
      const action = findAction(event, writer.cluster.diagram, branch)
      if (action !== null) writer.entries.push(action)
    }
  }

  /**
   * Reads only the events at the times of commands, because a large cluster has too many events to read them
   * all.
   */
  private readCommands(until: number): void {
    const { branch, writer } = this
    for (const { at } of branch.commands.slice(this.commandsRead)) {
      if (at > until) return
      this.commandsRead++
      this.length = Math.max(this.length, branch.lengthAt(at - 1))
      for (const end = branch.lengthAt(at); this.length < end; this.length++) {
        const event = branch.recording.event(this.length)
        const action = event === undefined ? null : findAction(event, writer.cluster.diagram, branch)
        if (action !== null) writer.entries.push(action)
      }
    }
  }
}

/** Summarizes the cluster's startup as the etcd election and the nodes joining. */
function buildInitialEntries(branch: Branch, length: number, at: number): Entry[] {
  const { diagram, objects } = clusterAt(branch, length, at)
  const leader = findEtcdLeader(diagram)?.id
  const entries: Entry[] = []
  for (let index = 0; index < length && leader !== undefined && entries.length === 0; index++) {
    const event = branch.recording.event(index)
    if (event === undefined || isMessage(event) || event.type !== 'raft-state') continue
    if (event.role === 'leader' && event.process === leader)
      entries.push({ ...fact('etcd-elected', 'etcd', { name: leader }), seq: event.seq, at })
  }
  const nodes = diagram.nodes.values().flatMap(({ name, ready }) => {
    const seq = objects.get(toRegistryKey(`nodes/${name}`))?.seq
    return ready === 'True' && seq !== undefined ? [{ ...fact('node-joined', name), seq, at }] : []
  })
  return [...entries, ...nodes.sort((a, b) => a.seq - b.seq)]
}

// cache: the complete log of each session's most recently queried branch.
const completeLogs = new WeakMap<Session, BranchLog>()
// cache: the same for the log of actions.
const actionLogs = new WeakMap<Session, BranchLog>()

/**
 * Returns the entries of the session's branch up to `at`, oldest first. That time must already have been
 * simulated.
 * @param isComplete false to list only the actions, which is the default for a large cluster
 */
export function entriesUpTo(
  session: Session,
  at: number,
  isComplete = session.branch.world.scale.logsAllEvents,
): readonly Entry[] {
  const logs = isComplete ? completeLogs : actionLogs
  const previousLog = logs.get(session)
  const log =
    previousLog?.branch === session.branch ? previousLog : new BranchLog(session, previousLog, isComplete)
  logs.set(session, log)
  return log.upTo(at)
}

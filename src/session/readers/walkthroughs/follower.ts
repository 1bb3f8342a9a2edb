// Follows the walkthroughs of a session. The result depends only on the branch, the time and the selected Pod.

import type { ArchitectureView, FollowOptions, ListWatch } from '../../protocol/walkthrough-view.ts'
import type { Session } from '../../session.ts'
import type { Snapshot } from './focus.ts'
import { takeSnapshot } from './focus.ts'
import { teachesCreationSteps } from './teaches-steps.ts'
import { TraceIndex } from './trace/trace-index.ts'
import { buildWalkthroughView } from './view.ts'

/** How long a reopened watch is marked as recent, in microseconds. */
const RECONNECTION_MICROS = 15_000_000
/** The view draws only a few clients, so a large cluster lists only those with the newest watches. */
const MAX_WATCHES = 40
/** A tick reads the snapshots at the cursor, just ahead of it, and at the latest time that the user has seen. */
const MAX_CACHED_SNAPSHOTS = 4

export class Follower {
  /** Null if neither a view nor the lesson needs the steps, in which case nothing is followed. */
  options: FollowOptions | null = null
  readonly session: Session
  private cachedIndex: { readonly pod: string | null; readonly index: TraceIndex } | null = null
  /** Most recently used first. */
  private snapshots: readonly Snapshot[] = []

  constructor(session: Session) {
    this.session = session
    this.follow(null)
  }

  /**
   * @param options Null if no view needs the steps. A lesson that teaches the steps follows its Pod
   * regardless, to show its progress through them.
   */
  follow(options: FollowOptions | null): void {
    this.options =
      options ?? (teachesCreationSteps(this.session.scenario) ? { pod: null, restMillis: null } : null)
    this.snapshots = []
  }

  view(): ArchitectureView | null {
    if (this.options === null) return null
    const { branch, cursor } = this.session
    const latest = this.snapshotAt(Math.max(cursor, branch.viewedUntil))
    return { walkthrough: buildWalkthroughView(this.snapshotAt(cursor), latest), watches: this.listWatches() }
  }

  /** @param now A time that has already been simulated. */
  snapshotAt(now: number): Snapshot {
    const { index } = this
    const length = index.branch.lengthAt(now)
    const snapshot =
      this.snapshots.find(
        ({ context }) => context.index === index && context.now === now && context.length === length,
      ) ?? takeSnapshot(index, now, { start: this.session.start, pod: this.options?.pod ?? null })
    this.snapshots = [snapshot, ...this.snapshots.filter((other) => other !== snapshot)].slice(
      0,
      MAX_CACHED_SNAPSHOTS,
    )
    return snapshot
  }

  private listWatches(): ArchitectureView['watches'] {
    const { cursor, start } = this.session
    const since = Math.max(start, cursor - RECONNECTION_MICROS)
    const watches = new Map<string, ListWatch>()
    const { listWatches } = this.index.objects
    for (let index = listWatches.length - 1; index >= 0 && watches.size < MAX_WATCHES; index--) {
      const entry = listWatches[index]
      if (entry === undefined || entry.at > cursor || watches.has(entry.client)) continue
      const { at, ...watch } = entry
      const isFirstWatch = (): boolean => listWatches.find(({ client }) => client === watch.client) === entry
      watches.set(watch.client, { ...watch, isRecent: at > since && !isFirstWatch() })
    }
    return Object.fromEntries(watches)
  }

  private get index(): TraceIndex {
    const { branch } = this.session
    const pod = this.options?.pod ?? null
    const previous = this.cachedIndex
    // A full index skips Pods, so it is rebuilt if it lacks the one that the user has just selected.
    const isMissing =
      pod !== null && pod !== previous?.pod && previous?.index.objects.podsNamed(pod).length === 0
    const current =
      previous?.index.branch === branch && !isMissing ? previous : { pod, index: new TraceIndex(branch, pod) }
    this.cachedIndex = current
    current.index.update()
    return current.index
  }
}

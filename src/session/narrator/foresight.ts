// The future without further acts. A twin of the kernel runs ahead of the branch, piece by piece, and the same fold tells its
// story. It leaves no branch or recording behind. Its events have the same numbers as the later real ones.
import type { CauseLookup } from '../../projections/lookup.ts'
import { Kernel } from '../../sim/kernel/kernel.ts'
import type { Micros } from '../../sim/kernel/micros.ts'
import type { TraceEvent } from '../../sim/kernel/trace.ts'
import type { Branch } from '../history/branch.ts'
import type { SessionCommand } from '../playing/commands.ts'
import { perform } from '../playing/commands.ts'
import { foldStory } from './fold.ts'
import type { Story } from './story.ts'

/** Patterns look back at most this far for the cause of an event. Deleting 100 Pods puts thousands of events between the two. */
const AT_HAND = 65_536

/** This many deliveries take about 20 ms, so the worker can answer other questions in between. */
const PIECE_DELIVERIES = 1_500
const STEP_MICROS = 10_000

export class Foresight {
  story: Story
  private readonly kernel: Kernel

  /** @param branch ends where the future begins; `story` has the sentences up to there */
  constructor(branch: Branch, story: Story) {
    this.story = story
    const events = new EventsAhead(branch.recording, branch.kernel.seq)
    this.kernel = Kernel.restore(
      {
        ...branch.world.options,
        digests: false,
        onEvent: (event) => {
          events.note(event)
          this.story = foldStory(this.story, event, events)
        },
      },
      branch.kernel.checkpoint(),
    )
  }

  /** The end of the known future. */
  get until(): number {
    return this.kernel.now
  }

  /** Adds an act, to see its consequences. */
  act(command: SessionCommand): void {
    perform(this.kernel, command)
  }

  /** Simulates the next piece: minutes of rest, or a short busy time. */
  advance(until: number, deliveries = PIECE_DELIVERIES): void {
    const { kernel } = this
    const most = kernel.delivered + deliveries
    while (kernel.now < until && kernel.delivered < most)
      kernel.runUntil(Math.min(until, kernel.now + STEP_MICROS) as Micros)
  }
}

/** The newest events of the future, the causes of all its events, and the recording before them. */
class EventsAhead implements CauseLookup {
  private readonly recording: CauseLookup
  /** The `seq` of the last recorded event. */
  private readonly last: number
  /** The cause of each event, by its distance from `last`. */
  private readonly causes: number[] = []
  /** A ring of events, by the last bits of their `seq`. */
  private readonly newest: (TraceEvent | undefined)[] = new Array(AT_HAND)

  constructor(recording: CauseLookup, last: number) {
    this.recording = recording
    this.last = last
  }

  note(event: TraceEvent): void {
    while (this.causes.length < event.seq - this.last) this.causes.push(0)
    this.causes.push(event.cause)
    this.newest[event.seq % AT_HAND] = event
  }

  find(seq: number): TraceEvent | undefined {
    if (seq <= this.last) return this.recording.find(seq)
    const event = this.newest[seq % AT_HAND]
    return event?.seq === seq ? event : undefined
  }

  causeOf(seq: number): number {
    return seq <= this.last ? this.recording.causeOf(seq) : (this.causes[seq - this.last] ?? 0)
  }
}

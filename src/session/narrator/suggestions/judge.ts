// Tests suggestions before they are shown. Each command runs for a moment on a twin of the cluster, and the narrator's fold tells
// if it got stuck. Each call does one step of a trial, so no call takes long.

import type { Narration, Suggestion } from '../../../protocol/views.ts'
import type { Branch } from '../../history/branch.ts'
import type { SessionCommand } from '../../playing/commands.ts'
import { verbOf } from '../acts/commands.ts'
import { Foresight } from '../foresight.ts'
import type { Act, Story, Told } from '../story.ts'
import { MENDING, SURE } from './mending.ts'

export const MOST_SUGGESTED = 3
/** A refused command or a Pod without a node shows up sooner. */
const TRIAL_MICROS = 1_000_000
/** The first deliveries of a twin are slower, because it must copy each state before a change. */
const TRIAL_DELIVERIES = 400

/** The start of a trial: a branch at its end, and the story up to there. */
export interface Start {
  readonly branch: Branch
  readonly story: Story
}

/** A command on trial. The first step brings the story up to date, the second creates the twin. */
interface Trial {
  readonly name: string
  readonly twin?: Foresight
  /** The acts before the trial. */
  readonly acts: readonly Act[]
  readonly until: number
}

type Judged = Pick<Narration, 'suggestions' | 'judged'>

export class Judge {
  /** The results of the trials. A changed cluster gets a new judge. */
  private readonly verdicts = new Map<string, boolean>()
  private trial: Trial | null = null

  /** @param start absent: this call runs no trial */
  suggestions(candidates: readonly Suggestion[], acts: readonly Act[], start?: () => Start): Judged {
    const suggestions: Suggestion[] = []
    for (const one of inOrder(candidates, acts)) {
      if (suggestions.length >= MOST_SUGGESTED) break
      const command = commandFor(one.does)
      const name = JSON.stringify(one.does)
      const verdict = command === null || SURE.has(one.id) || this.verdicts.get(name)
      if (verdict === undefined) {
        if (start !== undefined && command !== null) this.goOn(name, one, command, start)
        return { suggestions, judged: false }
      }
      if (verdict) suggestions.push(one)
    }
    return { suggestions, judged: true }
  }

  /** Does one step of a trial. */
  private goOn(name: string, one: Suggestion, command: SessionCommand, start: () => Start): void {
    const { trial } = this
    if (trial?.name !== name) {
      const { story } = start()
      this.trial = { name, acts: story.acts, until: 0 }
    } else if (trial.twin === undefined) {
      const { branch, story } = start()
      const twin = new Foresight(branch, story)
      this.trial = { name, twin, acts: story.acts, until: twin.until + TRIAL_MICROS }
      twin.act(command)
    } else {
      trial.twin.advance(trial.until, TRIAL_DELIVERIES)
      if (trial.twin.until < trial.until) return
      this.verdicts.set(name, hasWorked(one, trial.twin.story, trial.acts))
      this.trial = null
    }
  }
}

/** Leaves out the last act, and puts earlier acts at the end. While something is broken, only what mends it is worth trying. */
function inOrder(candidates: readonly Suggestion[], acts: readonly Act[]): readonly Suggestion[] {
  const mending = candidates.filter(({ id }) => MENDING.has(id))
  if (mending.length > 0) return mending
  const done = acts.flatMap((act) => kindOf(act) ?? [])
  return candidates
    .filter(({ id }) => id !== done.at(-1))
    .toSorted((a, b) => done.lastIndexOf(a.id) - done.lastIndexOf(b.id))
}

const VERBS: Readonly<Record<string, Suggestion['id']>> = {
  create: 'run',
  get: 'own',
  scale: 'scale',
  expose: 'expose',
  delete: 'delete',
  'set image': 'image',
}

function kindOf({ what }: Act): Suggestion['id'] | undefined {
  switch (what.kind) {
    case 'command':
      return VERBS[verbOf(what.line)]
    case 'fault':
      if (what.fault === 'host-down') return what.target.startsWith('etcd') ? 'member' : 'power'
      return what.target.startsWith('kube-scheduler') ? 'scheduler' : undefined
    case 'node':
    case 'visits':
      return what.kind
    case 'heal':
    case 'happening':
      return undefined
  }
}

function hasWorked({ id }: Suggestion, story: Story, before: readonly Act[]): boolean {
  const act = story.acts.find(
    ({ seq, what }) => what.kind !== 'happening' && !before.some((known) => known.seq === seq),
  )
  if (act === undefined || act.refused) return false
  // Looking at something needs no waiting.
  if (id === 'own') return true
  const news = story.told.filter((one) => one.act === act.seq && !one.spare)
  const isWanted = ({ tone, key }: Told): boolean =>
    // A missing image is the purpose of this suggestion.
    tone !== 'trouble' || (id === 'image' && key.startsWith('waits/image'))
  return news.length > 0 && news.every(isWanted)
}

/** The command to test. Faults and visitors always work, so they need no test. */
function commandFor(does: Suggestion['does']): SessionCommand | null {
  if ('line' in does) return { do: 'kubectl', line: does.line, files: {} }
  return 'adds' in does ? { do: 'add-node' } : null
}

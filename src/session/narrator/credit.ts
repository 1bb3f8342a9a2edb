// Finds the act behind an event. The causes in the trace lead to an act. Consequences of silence or of a clock have no cause, so
// they belong to the act that hit or made the same things. An event without any such act belongs to none.
import type { CauseLookup } from '../../projections/lookup.ts'
import type { Act, Story, Telling, Wish } from './story.ts'

interface Origin {
  /** The start of the chain of causes, or the event at which it turned to another act. */
  readonly root: number
  readonly act: Act | undefined
}

export function originOf({ acts, turns }: Story, seq: number, events: CauseLookup): Origin {
  let root = seq
  for (let at = seq; at > 0; at = events.causeOf(at)) {
    root = at
    if (turns.has(at)) break
  }
  const own = turns.get(root) ?? root
  return { root, act: acts.find((act) => act.seq === own) }
}

/** The `seq` of the act behind an event; 0: none. */
export const actBehind = (story: Story, seq: number, events: CauseLookup): number =>
  originOf(story, seq, events).act?.seq ?? 0

/** Gives the credit for an event and its consequences to an act. Both are given by their `seq`. */
export const turnedTo = (story: Story, event: number, act: number): Story => ({
  ...story,
  turns: new Map(story.turns).set(event, act),
})

/** The repair, if the act is a fault that a user has ended; otherwise the act itself. */
export const menderOf = ({ acts }: Story, act: Act | undefined): Act | undefined =>
  act?.what.kind === 'fault' && act.endedAt !== null
    ? (acts.find(({ what, at }) => what.kind === 'heal' && at === act.endedAt) ?? act)
    : act

const isOfMachines = ({ what: { kind } }: Act): boolean =>
  kind === 'fault' || kind === 'heal' || kind === 'node'

/** Events on a machine this long after a fault has ended have another reason. */
const AFTERMATH_MICROS = 120_000_000

/**
 * Finds the act that explains a sentence without a cause. A lasting fault explains trouble. Acts on machines explain more than
 * the last write to an object.
 */
export function concerned(
  { acts, stage, told }: Story,
  { about, tone }: Pick<Telling, 'about' | 'tone'>,
  now: number,
): Act | undefined {
  // An act on a node, such as cordoning it, does not explain events of its Pods.
  const things = about.filter((name) => !stage.processes.has(name) && !stage.hosts.has(name))
  const concerning = acts.filter((act) => {
    if (!isOfMachines(act)) return [...things, ...subjectOf(act, about)].some((name) => act.about.has(name))
    const isPast = !isLasting(act) && now - (act.endedAt ?? act.at) > AFTERMATH_MICROS
    const shared = about.filter((name) => act.about.has(name))
    const isBeside = shared.join() === 'etcd' && about[0] !== 'etcd' && isSpareMember(told, act)
    return !isPast && shared.length > 0 && !isBeside
  })
  const ofMachines = concerning.filter(isOfMachines)
  const lasting = tone === 'trouble' ? ofMachines.findLast(isLasting) : undefined
  return lasting ?? ofMachines.at(-1) ?? concerning.at(-1)
}

/**
 * True if the act only lets a component continue, such as a repair or a restart. Trouble with a lasting fault behind it belongs
 * to that fault, unless this act hit or wrote the same things.
 */
export const isBystander = (act: Act, { about }: Pick<Telling, 'about'>): boolean =>
  (isOfMachines(act) || (act.what.kind === 'command' && act.what.written.length === 0)) &&
  !isLasting(act) &&
  !about.some((name) => act.about.has(name))

/** The first name in `about`, for a happening: later events on that machine belong to it. */
const subjectOf = ({ what }: Act, about: readonly string[]): readonly string[] =>
  what.kind === 'happening' ? about.slice(0, 1) : []

export const isLasting = ({ what, endedAt }: Act): boolean => what.kind === 'fault' && endedAt === null

const SILENCING: ReadonlySet<string> = new Set(['host-down', 'partition'])
export const silences = ({ what }: Act): boolean => what.kind === 'fault' && SILENCING.has(what.fault)

/** True if nothing reaches the machine. The cluster may not know it yet. */
export const isCutOff = ({ acts }: Pick<Story, 'acts'>, machine: string): boolean =>
  acts.some((act) => isLasting(act) && silences(act) && act.about.has(machine))

/** The last command that asked for it. */
export function wishFor({ acts }: Pick<Story, 'acts'>, { workload, field }: Wish): Act | undefined {
  return acts.findLast(
    ({ what, refused }) =>
      what.kind === 'command' &&
      !refused &&
      what.written.some(
        ({ method, resource, object, body }) =>
          `${resource}/${object}` === workload && (method !== 'PATCH' || asksFor(body, field)),
      ),
  )
}

interface Body {
  readonly spec?: Readonly<Record<string, unknown>>
}
/** An operation of a JSON patch, which `kubectl rollout undo` sends. */
interface Operation {
  readonly path?: string
}

const asksFor = (body: unknown, field: Wish['field']): boolean =>
  Array.isArray(body)
    ? body.some(({ path = '' }: Operation) => path.startsWith(`/spec/${field}`))
    : (body as Body | undefined)?.spec?.[field] !== undefined

/** True if etcd had no majority before this act, and has one since. */
export function hasMajorityAgain(told: Story['told'], act: number): boolean {
  const now = told.findIndex((one) => one.act === act && one.key === 'majority' && one.tone === 'good')
  return now > 0 && told.slice(0, now).findLast(({ key }) => key === 'majority')?.tone === 'trouble'
}

/** True for the return of a member that etcd could do without. It explains only events of etcd itself. */
export const isSpareMember = (told: Story['told'], { seq, what }: Act): boolean =>
  what.kind === 'heal' &&
  told.some(({ act, key }) => act === seq && key === 'majority') &&
  !hasMajorityAgain(told, seq)

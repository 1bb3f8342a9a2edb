// Tests the narrator's blame against what would have happened without an act. The same acts are played with some of them left out,
// and the lost requests are counted. An act is to blame only if some such history loses fewer without it. Likewise, a line is the
// result of an act only if some such history lacks the line.
import fc from 'fast-check'
import { isMessage } from '../../../sim/kernel/trace.ts'
import type { Visit } from '../../../sim/net/traffic.ts'
import { storyOf } from '../narrate.ts'
import { narrationAt } from '../present.ts'
import type { Told } from '../story.ts'
import type { Lab } from './lab.ts'

interface Fault {
  readonly fault: string
  readonly target: string
}

/** An act, and the seconds until the next one. `mends` is the place of a fault in the plan. */
export interface Move {
  readonly act: string | Fault | { readonly mends: number }
  readonly wait: number
}

const down = (target: string): Fault => ({ fault: 'process-down', target })
const cut = (target: string): Fault => ({ fault: 'host-down', target })

const FAULTS: readonly Fault[] = [
  ...['node-1', 'node-2', 'node-3', 'etcd-1', 'etcd-2'].map(cut),
  ...['kube-scheduler-1', 'kube-controller-manager-1', 'kube-apiserver-1'].map(down),
  ...['node-1/kubelet', 'node-2/kube-proxy', 'node-2/containerd'].map(down),
  { fault: 'partition', target: 'node-2' },
]

/** For a cluster with three control planes. */
export const MASTER_FAULTS: readonly Fault[] = [
  ...['control-plane-1', 'control-plane-2', 'control-plane-3', 'etcd-1', 'node-2'].map(cut),
  ...['kube-scheduler', 'kube-controller-manager', 'kube-apiserver']
    .flatMap((kind) => [`${kind}-1`, `${kind}-2`])
    .map(down),
  ...['control-plane-1', 'control-plane-2'].map((target) => ({ fault: 'partition', target })),
]

const COMMANDS: readonly string[] = [
  ...[0, 1, 5].map((replicas) => `scale deployment web --replicas=${replicas}`),
  ...['nginx:1.28', 'nginx:9.99', 'redis:8'].map((image) => `set image deployment/web nginx=${image}`),
  'rollout restart deployment web',
  'delete pods --all --wait=false',
  'delete deployment web',
  'delete service web',
  'delete node node-3',
  'drain node-2 --ignore-daemonsets',
  'cordon node-1',
  'taint node node-1 a=b:NoExecute',
  'label pods --all app-',
  'run other --image=busybox --labels=app=web -- sleep 9999',
  `patch service web -p '{"spec":{"ports":[{"port":80,"targetPort":81}]}}'`,
]

/** Three different acts, and then the repairs of their faults in any order. */
export function plans(seed: number, count: number): readonly (readonly Move[])[] {
  const act = fc.oneof(fc.constantFrom(...FAULTS), fc.constantFrom(...COMMANDS))
  const acts = fc.uniqueArray(act, { minLength: 3, maxLength: 3 })
  const waits = fc.array(fc.constantFrom(3, 10, 25, 70), { minLength: 6, maxLength: 6 })
  const order = fc.shuffledSubarray([0, 1, 2], { minLength: 3 })
  return fc
    .sample(fc.tuple(acts, waits, order), { seed, numRuns: count, unbiased: true })
    .map(([all, seconds, places]) => {
      const repairs = places.flatMap((mends) => (typeof all[mends] === 'string' ? [] : [{ mends }]))
      return [...all, ...repairs].map((one, index) => ({ act: one, wait: seconds[index] ?? 0 }))
    })
}

/** Two or three faults, two commands and all repairs, mixed, and often so close together that their effects overlap. */
export function crowdedPlans(seed: number, count: number, possible = FAULTS): readonly (readonly Move[])[] {
  const faults = fc.uniqueArray(fc.constantFrom(...possible), { minLength: 2, maxLength: 3 })
  const commands = fc.uniqueArray(fc.constantFrom(...COMMANDS), { minLength: 2, maxLength: 2 })
  const ranks = fc.array(fc.nat(), { minLength: 8, maxLength: 8 })
  const waits = fc.array(fc.constantFrom(0, 2, 6, 20, 60), { minLength: 8, maxLength: 8 })
  return fc
    .sample(fc.tuple(faults, commands, ranks, waits), { seed, numRuns: count, unbiased: true })
    .map(([broken, typed, rank, seconds]) => {
      // Each fault is listed twice. Its second place is its repair.
      const order = [...broken, ...broken, ...typed]
        .map((act, index) => ({ act, rank: rank[index] ?? 0 }))
        .toSorted((a, b) => a.rank - b.rank)
        .map(({ act }) => act)
      return order.map((act, place) => ({
        act: order.indexOf(act) < place ? { mends: order.indexOf(act) } : act,
        wait: seconds[place] ?? 0,
      }))
    })
}

export const nameOf = ({ act }: Move): string =>
  typeof act === 'string' ? act : 'mends' in act ? `mend ${act.mends}` : `${act.fault} ${act.target}`

/** A cluster that was mended has settled after this many seconds. */
const AFTERMATH = 90

/** Plays the moves except those at the places in `without`. Returns the time of each act, and the lost requests. */
function play(lab: Lab, plan: readonly Move[], without: readonly number[] = []) {
  const { session } = lab
  lab.try(() => session.act({ do: 'send-requests', service: 'default/web', perSecond: 5 }), 3)
  const first = session.length
  const faults: number[] = []
  const times = plan.map(({ act, wait }, place) => {
    const at = session.cursor
    if (without.includes(place)) lab.wait(1)
    else if (typeof act === 'string') lab.do(act)
    else if ('mends' in act)
      lab.do(faults.includes(act.mends) ? { heal: `fault-${faults.indexOf(act.mends) + 1}` } : 1)
    else {
      faults.push(place)
      lab.do({ ...act })
    }
    lab.wait(wait)
    return at
  })
  lab.wait(AFTERMATH)
  const lost = { all: 0, unanswered: 0 }
  for (let index = first; index < session.length; index++) {
    const event = session.branch.recording.event(index)
    if (event === undefined || isMessage(event) || event.type !== 'packet' || event.step === 'routed')
      continue
    const { kind, stream } = event.packet as Visit
    if (stream === 0 || kind === 'answered') continue
    lost.all++
    if (kind === 'timed-out') lost.unanswered++
  }
  return { times, lost }
}

/** True if the difference is more than chance. */
const isMore = (some: number, others: number): boolean =>
  others === 0 ? some > 0 : some - others > Math.sqrt(others)

const subsetsOf = ([first, ...more]: readonly number[]): readonly (readonly number[])[] =>
  first === undefined ? [[]] : subsetsOf(more).flatMap((some) => [some, [...some, first]])

/** Plays each set of left-out places only once. */
function remembering<Result>(played: (without: readonly number[]) => Result): typeof played {
  const known = new Map<string, Result>()
  return (without) => {
    const key = without.toSorted().join()
    const result = known.get(key) ?? played(without)
    known.set(key, result)
    return result
  }
}

/** An act begins a moment after the cursor. */
const SAME_MICROS = 1_000

/** The verdicts of the narrator that no history bears out. */
export function misjudged(lab: Lab, plan: readonly Move[]): readonly string[] {
  const { times, lost } = play(lab, plan)
  const cards = lab.cards()
  const parts = times.map((at) => cards.find((card) => Math.abs(card.at - at) < SAME_MICROS)?.losses?.part)
  const lostWithout = remembering((places) => (places.length === 0 ? lost : play(lab, plan, places).lost))
  const wrong = plan.flatMap((move, place) => {
    const part = parts[place]
    if (part === undefined) return []
    // Two acts can each be enough for the same losses, so the others are left out in turn.
    const isBorneOut = subsetsOf([...plan.keys()].filter((other) => other !== place)).some((others) => {
      const [done, undone] = [lostWithout(others), lostWithout([...others, place])]
      if (part === 'ended') return isMore(undone.all, done.all)
      return isMore(done.all, undone.all) || isMore(done.unanswered, undone.unanswered)
    })
    return isBorneOut ? [] : [`${nameOf(move)}: ${part}`]
  })
  return lost.all > 0 && !parts.includes('caused') ? [...wrong, `nobody caused ${lost.all} losses`] : wrong
}

/** A sentence without the names that differ from one history to the next. */
const plainly = ({ text }: Told): string => text.en.replaceAll(/\bweb-[\w-]+/g, 'web-*')

/** Events in two histories that are this close together count as the same. */
const NEAR_MICROS = 4_000_000

/** More acts than this are not left out together, because each history takes a second. */
const MOST_OTHERS = 2

/** The lines that a card gives as results of its act, although they would have come without it. */
export function miscredited(lab: Lab, plan: readonly Move[]): readonly string[] {
  const { session } = lab
  const history = remembering((without) => {
    const { times } = play(lab, plan, without)
    return { times, story: storyOf(session, session.length), end: session.cursor }
  })
  const { times, story, end } = history([])
  const { cards } = narrationAt(story, end, end, story.stage)
  /** The number of events with the same sentence at the same time. */
  const countOf = (one: Told, without: readonly number[]): number => {
    const other = history(without)
    // A command that is left out takes no time, so each history has its own clock.
    const last = times.findLastIndex((at) => at <= one.at)
    const due = one.at - (times[last] ?? 0) + (other.times[last] ?? 0)
    const same = other.story.told.filter(
      (it) => plainly(it) === plainly(one) && Math.abs(it.at - due) < NEAR_MICROS,
    )
    return new Set(same.map(({ seq }) => seq)).size
  }
  const placeAt = (at: number): number => times.findIndex((time) => Math.abs(at - time) < SAME_MICROS)
  const isBorneOut = (one: Told, place: number): boolean => {
    const others = [...plan.keys()].filter(
      (other) => other !== place && (times[other] ?? 0) < one.at + NEAR_MICROS,
    )
    return subsetsOf(others)
      .filter(({ length }) => length <= MOST_OTHERS)
      .some((some) => countOf(one, some) > countOf(one, [...some, place]))
  }
  return cards.flatMap((card) =>
    card.lines.flatMap((line) => {
      // A line that names a second act claims that it needed that one.
      const place = placeAt(line.after?.at ?? card.at)
      const move = plan[place]
      const one = story.told.find(({ act, key, at }) => act === card.id && key === line.key && at === line.at)
      if (move === undefined || one === undefined || (line.isNoResult && line.after === undefined)) return []
      return isBorneOut(one, place) ? [] : [`${nameOf(move)}: ${plainly(one)}`]
    }),
  )
}

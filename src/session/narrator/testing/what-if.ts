// Tests the narrator's blame against what would have happened without an act. The same acts are played with some of them left out,
// and the lost requests are counted. An act is to blame only if some such history loses fewer without it.
import fc from 'fast-check'
import { isMessage } from '../../../sim/kernel/trace.ts'
import type { Visit } from '../../../sim/net/traffic.ts'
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

/** An act begins a moment after the cursor. */
const SAME_MICROS = 1_000

/** The verdicts of the narrator that no history bears out. */
export function misjudged(lab: Lab, plan: readonly Move[]): readonly string[] {
  const { times, lost } = play(lab, plan)
  const cards = lab.cards()
  const parts = times.map((at) => cards.find((card) => Math.abs(card.at - at) < SAME_MICROS)?.losses?.part)
  const known = new Map([['', lost]])
  const lostWithout = (places: readonly number[]): typeof lost => {
    const key = places.toSorted().join()
    const count = known.get(key) ?? play(lab, plan, places).lost
    known.set(key, count)
    return count
  }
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

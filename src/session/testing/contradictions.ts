// Finds contradictions between the text, the chart and the picture of a moment. It reads only the page's data and the state of
// the machines, and shares no code with the components.
import type { Picture } from '../../projections/picture.ts'
import type { PodView } from '../../projections/stage-view.ts'
import type { Visits } from '../../projections/visits.ts'
import { narrate } from '../narrator/narrate.ts'
import type { Session } from '../session.ts'

interface Contradiction {
  readonly about: string
  readonly says: string
}

/** @param known contradictions from before, which are left out */
export function contradictions(
  session: Session,
  known: readonly Contradiction[] = [],
): readonly Contradiction[] {
  const { branch, length } = session
  const stage = branch.stage.at(length)
  const visits = branch.folds.visits.at(length)
  let narration = narrate(session)
  while (!narration.complete) narration = narrate(session)
  const told = narration.cards
  const texts = told.flatMap(({ lines, next, outcome }) => [
    ...[...lines, ...next].map(({ text }) => text.en),
    outcome?.en ?? '',
  ])
  return [
    ...ofPods(stage),
    ...ofVisitors(stage, visits),
    ...ofCounts(stage, told.at(-1)?.outcome?.en ?? ''),
    // In a large cluster nobody explains.
    ...(branch.world.scale.isLogged ? ofWaiting(stage, texts.join('\n')) : []),
  ].filter(({ about }) => !known.some((one) => one.about === about))
}

const isDark = ({ hosts }: Picture, { node }: PodView): boolean =>
  node !== null && hosts.get(node)?.up === false

/** True if the control plane works well enough to notice and record a change. */
function canNotice({ processes }: Picture): boolean {
  const living = (kind: string) => processes.values().filter((one) => one.kind === kind && one.up)
  const members = processes.values().filter(({ kind }) => kind === 'etcd')
  return (
    living('etcd').length > members.length / 2 &&
    living('kube-apiserver').length > 0 &&
    living('kube-controller-manager').length > 0
  )
}

/** True if every machine with power has a running kube-proxy. */
const rulesFollow = ({ processes, hosts }: Picture): boolean =>
  processes
    .values()
    .every(({ kind, host, up }) => kind !== 'kube-proxy' || up || hosts.get(host)?.up === false)

function ofPods(stage: Picture): readonly Contradiction[] {
  if (!canNotice(stage)) return []
  return stage.pods
    .values()
    .filter((pod) => pod.recorded && pod.ready && isDark(stage, pod))
    .map(({ name, node }) => ({ about: name, says: `${name} counts as ready, and ${node} has no power` }))
}

function ofVisitors(stage: Picture, { services, journeys }: Visits): readonly Contradiction[] {
  const found: Contradiction[] = []
  for (const [name, { perSecond, share, seconds }] of Object.entries(services)) {
    if (perSecond === 0) continue
    const answering = new Set(seconds.flatMap(({ pods }) => Object.keys(pods)))
    const living = stage.pods
      .values()
      .filter((pod) => answering.has(`${pod.namespace}/${pod.name}`) && pod.ready && !isDark(stage, pod))
    const tell = (says: string): void => void found.push({ about: name, says: `${name}: ${says}` })
    if (share === null) tell('has visitors, and nobody knows how they fare')
    else if (share < 100 && living.length > 0 && canNotice(stage) && rulesFollow(stage))
      tell(`${share} % are answered, and ${living.map((pod) => pod.name).join()} could answer all`)
    const last = seconds.at(-1)?.second ?? 0
    const first = journeys.find(({ end }) => end === null)
    if (first !== undefined && first.at < (last - 5) * 1_000_000) tell('a visitor waits for ever')
  }
  return found
}

/** The card's "2 of 3 ready" must fit a workload. */
function ofCounts({ workloads }: Picture, outcome: string): readonly Contradiction[] {
  const [, ready, wanted] = /(\d+) of (\d+) ready/.exec(outcome) ?? []
  if (ready === undefined) return []
  const isSo = workloads
    .values()
    .some(({ progress }) => progress?.ready === Number(ready) && progress.wanted === Number(wanted))
  return isSo ? [] : [{ about: 'the card', says: `the card says "${outcome}", and no workload has so many` }]
}

/** Every waiting Pod must be mentioned, by its own name, its workload's or its node's. Several that fit nowhere are told by their number. */
function ofWaiting(stage: Picture, told: string): readonly Contradiction[] {
  const withoutNode = stage.pods
    .values()
    .filter(({ recorded, ended, node }) => recorded && !ended && node === null)
  const areCounted = told.includes(`no node for ${withoutNode.length} Pods`)
  return stage.pods
    .values()
    .filter((pod) => pod.recorded && pod.namespace !== 'kube-system' && !pod.ended && !pod.ready)
    .filter(({ name, owner, node }) => {
      if (node === null && areCounted) return false
      const names = [name, owner?.slice(owner.indexOf('/') + 1).replace(/-[a-z0-9]+$/, ''), node]
      return !names.some((one) => one != null && one !== '' && told.includes(one))
    })
    .map(({ name, status }) => ({ about: name, says: `${name} is ${status}, and nobody says why` }))
}

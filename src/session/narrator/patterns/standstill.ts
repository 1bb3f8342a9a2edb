// Sentences for the time in which etcd accepts no writes: each card names the missing part that it waits for.
import type { Picture } from '../../../projections/picture.ts'
import { membersOf, missingIn } from '../../../projections/standstill.ts'
import type { Text } from '../../../protocol/text.ts'
import { isAddedNode } from '../../../sim/api/added-node.ts'
import type { RequestMessage } from '../../../sim/api/messages.ts'
import { KINDS } from '../../../sim/apiserver/kinds/index.ts'
import type { Delivery } from '../../../sim/kernel/process.ts'
import type { RecordedEvent } from '../../../sim/kernel/trace.ts'
import { originOf } from '../credit.ts'
import { objectAt } from '../scene.ts'
import type { Act, Scene, Story, Telling } from '../story.ts'
import { text } from '../texts.ts'

const STANDSTILL = 'standstill'

/** The missing part, in words that follow "this". Null: the cluster can be changed. */
function missing(stage: Picture): Text | null {
  const what = missingIn(stage)
  if (what === null) return null
  if (what === 'kube-apiserver')
    return text('waits for kube-apiserver, which isn’t running.', '在等 kube-apiserver，它没有运行。')
  const { all, running, needed } = membersOf(stage)
  return text(
    `waits for etcd: ${running} of ${all} members ${running === 1 ? 'answers' : 'answer'}, and ${needed} are needed.`,
    `在等 etcd：${all} 个成员中只有 ${running} 个响应，至少要 ${needed} 个。`,
  )
}

/** The act that stopped kube-apiserver or took the majority from etcd, while the cluster can't be changed. */
export const actBehindStandstill = (story: Story): number | undefined =>
  missingIn(story.stage) === null ? undefined : actBehindLastStandstill(story)

/** The same act, also after the end of the standstill. */
const actBehindLastStandstill = ({ told }: Story): number | undefined =>
  told.findLast(
    ({ key, tone }) => tone === 'trouble' && (key === 'majority' || key.startsWith('works/kube-apiserver')),
  )?.act

/** A client of kube-apiserver has tried twice by then. */
const AFTERMATH_MICROS = 150_000_000

/** The same act, for some time after the end: by default as long as clients may still be waiting for their next try. */
export function actBehindRecentStandstill(
  story: Story,
  now: number,
  within = AFTERMATH_MICROS,
): number | undefined {
  const act = actBehindLastStandstill(story)
  const last = story.told.findLast(({ key }) => key === 'majority' || key.startsWith('works/kube-apiserver'))
  return missingIn(story.stage) !== null || now - (last?.at ?? 0) < within ? act : undefined
}

/** The reason why nothing else can happen; null: the cluster can be changed. */
export function standstillOf(stage: Picture): Text | null {
  const what = missing(stage)
  return what && text(`Everything else ${what.en}`, `其余的都${what['zh-CN']}`)
}

const waits = ({ seq }: Act, what: Text): Telling => ({
  key: STANDSTILL,
  card: seq,
  about: [],
  tone: 'trouble',
  short: text('waits', '等待中'),
  say: () => text(`This ${what.en}`, `正${what['zh-CN']}`),
  until: /^(majority$|works\/kube-apiserver)/,
  was: text('This had to wait, because the cluster couldn’t be changed.', '当时集群改不了，只能等着。'),
})

const goesOn = (card: number): Telling => ({
  key: STANDSTILL,
  card,
  about: [],
  say: () => text('The cluster can be changed again.', '集群又能改了。'),
})

/** The acts whose last sentence about a standstill says that they wait. */
const waitingActs = ({ acts, told }: Story): readonly number[] =>
  acts.flatMap(({ seq, refused }) =>
    !refused && told.findLast(({ act, key }) => act === seq && key === STANDSTILL)?.tone === 'trouble'
      ? [seq]
      : [],
  )

/** A component stops, so all unfinished acts have to wait. Or it is back, and they go on. */
export function tellStandstill({ before, story }: Scene): readonly Telling[] {
  const [what, last] = [missing(story.stage), missing(before.stage)]
  if (what === null && last !== null) return waitingActs(story).map(goesOn)
  if (what === null || last !== null) return []
  return story.acts.filter((act) => isUnderWay(act, story)).map((act) => waits(act, what))
}

/** A new act has to wait from the start. */
export function tellBegunInVain(
  event: (RecordedEvent & { readonly type: 'command' }) | Delivery<RequestMessage>,
  { story, events }: Scene,
): readonly Telling[] {
  const isWaiting =
    event.type === 'command'
      ? isAddedNode(event.command)
      : // A stopped kube-apiserver refuses the connection at once.
        event.from === 'kubectl' &&
        event.message.request.method !== 'GET' &&
        story.stage.processes.get(event.to)?.up !== false
  const what = isWaiting ? missing(story.stage) : null
  const act = what === null ? undefined : originOf(story, event.seq, events).act
  return what === null || act === undefined ? [] : [waits(act, what)]
}

function isUnderWay({ seq, what, refused }: Act, story: Story): boolean {
  if (what.kind === 'node')
    return !story.told.some(({ act, key }) => act === seq && key === `takes/${what.name}`)
  // A command that has had its result doesn't wait for Pods that are lost later.
  const isDone = story.told.some(({ act, tone }) => act === seq && tone === 'good')
  if (what.kind !== 'command' || refused || isDone) return false
  return what.written.some(({ resource, object }) => {
    const stored = objectAt(story, `${resource}/${object}`)
    const progress = stored === undefined ? undefined : KINDS.find(resource)?.progress?.(stored)
    return progress !== undefined && progress.ready < progress.wanted
  })
}

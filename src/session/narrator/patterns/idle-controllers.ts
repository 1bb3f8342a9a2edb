// A Service's list is mended by kube-controller-manager. While that doesn't work, a Pod that can't answer stays on the list, and
// losses that would end within a minute go on.
import { shortName } from '../../../protocol/names.ts'
import type { Text } from '../../../protocol/text.ts'
import type { Target } from '../../../sim/net/traffic.ts'
import { isCutOff, isLasting } from '../credit.ts'
import { isGone, isListed } from '../scene.ts'
import type { Act, Story, Telling } from '../story.ts'
import { nodesOf, text } from '../texts.ts'
import { actBehindStandstill } from './standstill.ts'

const CONTROLLERS = 'kube-controller-manager'

/** The act that keeps the controllers from working; undefined: they work, or will in a few seconds. */
function actBehindIdleControllers(story: Story): number | undefined {
  const hasStopped = (fault: Act): boolean =>
    isLasting(fault) &&
    story.told.some(
      ({ act, key, tone }) =>
        act === fault.seq && tone === 'trouble' && key.startsWith(`works/${CONTROLLERS}`),
    )
  const fault = isGone(story, CONTROLLERS) ? story.acts.findLast(hasStopped) : undefined
  return fault?.seq ?? actBehindStandstill(story)
}

/**
 * Tells on the card of the idle controllers that they prolong the losses of another act.
 * @param blamed the act that made the Pod unable to answer
 */
export function prolonged(
  service: string,
  target: Target,
  blamed: number | null | undefined,
  story: Story,
): Pick<Telling, 'card' | 'short' | 'wasShort' | 'say' | 'was' | 'why'> | undefined {
  const card = actBehindIdleControllers(story)
  if (card === undefined || card === blamed || !isListed(story, service, target.address)) return undefined
  const name = shortName(service)
  return {
    card,
    short: text('losses go on', '失败持续'),
    wasShort: text('list stayed old', '端点没有更新'),
    say: () =>
      text(
        `Requests to ${name} keep failing while the controllers aren’t working: only they would take the Pod that doesn’t answer off the Service’s list.`,
        `控制器不工作，发往 ${name} 的请求就会一直有失败：只有控制器会把不响应的 Pod 从 Service 的端点列表中去掉。`,
      ),
    was: text(
      `Meanwhile the controllers didn’t work, so nothing could take the Pod that didn’t answer off the list of ${name}.`,
      `这期间控制器没有工作，不响应的 Pod 就没法从 ${name} 的端点列表中去掉。`,
    ),
    why: text(
      'kube-controller-manager watches the heartbeats of the nodes, and writes the list of each Service. Nothing else does.',
      '检查节点的心跳、更新每个 Service 的端点列表，都只由 kube-controller-manager 来做。',
    ),
  }
}

/** Controllers that are back at work have caught up within this time. */
const CAUGHT_UP_MICROS = 1_000_000

/**
 * If a user's start of the controllers has just brought them back to work, that repair is one of the acts behind a new
 * list. It replaces other repairs, because they had to wait for it.
 * @param behind the `seq` of the acts that changed the Pods
 */
export function withReturnOfControllers(
  behind: readonly number[],
  now: number,
  { acts, told }: Story,
): readonly number[] {
  const back = told.findLast(({ key, tone }) => tone === 'good' && key.startsWith(`works/${CONTROLLERS}`))
  if (back === undefined || now - back.at > CAUGHT_UP_MICROS) return behind
  const repairs = acts.filter(({ what }) => what.kind === 'heal')
  const start = repairs.findLast(
    ({ seq, about }) => about.has(CONTROLLERS) && told.some((one) => one.act === seq && one.seq === back.seq),
  )
  const others = behind.filter((act) => !repairs.some(({ seq }) => seq === act))
  return start === undefined ? behind : [...others, start.seq]
}

/** The words for a controller-manager that begins to work while machines are silent and still count as Ready. */
export function countsAnew(kind: string, story: Story): Text {
  const silent = story.stage.nodes
    .values()
    .flatMap(({ name, ready }) => (ready === 'True' && isCutOff(story, name) ? [name] : []))
  if (kind !== CONTROLLERS || silent.length === 0) return text('', '')
  const nodes = nodesOf(silent)
  return text(
    ` Only now does it begin to wait 50 s for a heartbeat of ${nodes.en}.`,
    `它从现在才开始等 ${nodes['zh-CN']} 的心跳，要等 50 秒。`,
  )
}

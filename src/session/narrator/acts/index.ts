// The start and the progress of acts: commands, faults, and the ends of faults. The written objects of a command come from its
// requests.
import { parseApiPath } from '../../../projections/facts.ts'
import type { CauseLookup } from '../../../projections/lookup.ts'
import { shortName } from '../../../protocol/names.ts'
import type { Text } from '../../../protocol/text.ts'
import type { AddedNode } from '../../../sim/api/added-node.ts'
import type { DockerRequestMessage } from '../../../sim/api/docker-engine.ts'
import type { RequestMessage } from '../../../sim/api/messages.ts'
import type { Delivery } from '../../../sim/kernel/process.ts'
import type { RecordedEvent } from '../../../sim/kernel/trace.ts'
import { hasOnlyWaited, refusedHeadline } from '../../catalogue/log/refusals.ts'
import { byYou, faultDeed } from '../../fault-words.ts'
import { outsideWrite } from '../../outside/outside-write.ts'
import { hostOf } from '../scene.ts'
import type { Act, Story, Written } from '../story.ts'
import { text } from '../texts.ts'
import { commandHeadline, outsideHeadline } from './commands.ts'
import { changeOfContainer, dockerHeadline } from './docker.ts'

type FaultEvent = RecordedEvent & { readonly type: 'fault' }
type CommandEvent = RecordedEvent & { readonly type: 'command' }

/** The keys of sentences about events that a client missed start with this. */
export const UNHEARD = 'unheard/'

const withAct = (story: Story, act: Act): Story => ({ ...story, acts: [...story.acts, act] })
const begin = ({ seq, at }: RecordedEvent, what: Act['what'], about: readonly string[] = []): Act => ({
  seq,
  at,
  what,
  about: new Set(about),
  endedAt: null,
  refused: false,
})

export function beginCommand(story: Story, event: CommandEvent): Story {
  const {
    type,
    line,
    service,
    machines = null,
    method,
    path,
  } = event.command as CommandEvent['command'] & {
    readonly line?: unknown
    readonly service?: string
    readonly machines?: readonly string[] | null
    readonly method?: string
    readonly path?: string
  }
  if (type === 'proxy' && method !== undefined && path !== undefined)
    return outsideWrite(method, path) === null ? story : beginOutside(story, event)
  if ((type === 'send-requests' || type === 'stop-requests') && service !== undefined)
    return withAct(
      story,
      begin(event, { kind: 'visits', service, stop: type === 'stop-requests', machines }, [service]),
    )
  if (event.command.type !== 'kubectl' || typeof line !== 'string') return story
  return withAct(story, begin(event, { kind: 'command', line, written: [], stderr: '', stdout: '' }))
}

/** A program outside sends one request for each object of a file, so what comes within a second is one act. */
const ONE_ACT_MICROS = 1_000_000

function beginOutside(story: Story, event: CommandEvent): Story {
  const last = story.acts.at(-1)
  if (last?.what.kind !== 'command' || last.what.line !== '' || event.at - last.at > ONE_ACT_MICROS)
    return withAct(story, begin(event, { kind: 'command', line: '', written: [], stderr: '', stdout: '' }))
  return { ...story, turns: new Map(story.turns).set(event.seq, last.seq) }
}

/** A new machine joins the cluster. */
export function beginNode(story: Story, event: CommandEvent, { node }: AddedNode): Story {
  return withAct(story, begin(event, { kind: 'node', name: node }, [node]))
}

/** A fault starts or ends. An end by itself is not an act, and its consequences belong to the card of the fault. */
export function noteFault(story: Story, event: FaultEvent): Story {
  const { id, fault, target, until } = event
  const about = concernedBy(story, target)
  if (event.step === 'injected') {
    const lasts = faultDeed(event).heal !== undefined
    const act = begin(event, { kind: 'fault', id, fault, target, until }, about)
    return withAct(story, lasts ? act : { ...act, endedAt: event.at })
  }
  const injected = story.acts.find(({ what }) => what.kind === 'fault' && what.id === id)
  const acts = story.acts.map((act) => (act === injected ? { ...act, endedAt: event.at } : act))
  const isTimeUp = injected?.what.kind === 'fault' && injected.what.until === event.at
  // A fault that hides one event from a client ends after that event.
  const isSpent = story.told.some(({ key, at }) => key.startsWith(UNHEARD) && at === event.at)
  const byItself = isTimeUp || isSpent
  if (!byItself) return withAct({ ...story, acts }, begin(event, { kind: 'heal', fault, target }, about))
  if (injected === undefined) return { ...story, acts }
  return { ...story, acts, turns: new Map(story.turns).set(event.seq, injected.seq) }
}

/** The names of the target's hosts and processes, and their kinds. */
function concernedBy(story: Story, target: string): string[] {
  const names = target.split(/[~,]/)
  const hosts = names.map((name) => hostOf(story, name))
  const runs = story.stage.processes
    .values()
    .filter(({ id, host }) => names.includes(host) || names.includes(id))
  return [...names, ...hosts, ...runs.map(({ id }) => id), ...runs.map(({ kind }) => kind)]
}

/** Subresources that create no object, although their requests are POSTs. */
const MAKES_NOTHING: ReadonlySet<string> = new Set(['token', 'exec', 'attach', 'portforward'])

export function noteRequest(story: Story, event: Delivery<RequestMessage>, events: CauseLookup): Story {
  const { method, path, body, query } = event.message.request
  if (method === 'GET' || query.dryRun !== undefined) return story
  const { resource, subresource, namespace, name } = parseApiPath(path)
  if (resource.endsWith('reviews') || MAKES_NOTHING.has(subresource)) return story
  const meta = (body as { readonly metadata?: { readonly name?: unknown } } | undefined)?.metadata
  const called = name === '' ? String(meta?.name ?? '') : name
  const object = namespace === '' ? called : `${namespace}/${called}`
  return noteWritten(story, event, { method, resource, subresource, object, body }, events)
}

export function noteDocker(story: Story, event: Delivery<DockerRequestMessage>, events: CauseLookup): Story {
  const written = changeOfContainer(event, story)
  return written === null ? story : noteWritten(story, event, written, events)
}

function noteWritten(story: Story, { seq }: Delivery, written: Written, events: CauseLookup): Story {
  return changeCommand(story, rootOf(events, seq), (act, what) => ({
    ...act,
    what: { ...what, written: [...what.written, written] },
    about: new Set(act.about).add(written.object),
  }))
}

/** The first characters of the output are enough to see if the command found anything. */
const MOST_PRINTED = 200

/** The exit code after ^C. Nobody has refused such a command. */
const INTERRUPTED = 130

export function noteOutput(story: Story, event: RecordedEvent & { readonly type: 'output' }): Story {
  const { stdout, stderr, exitCode, editor } = event
  // The cluster refused what was saved, so the editor opens again. After an accepted change, kubectl names the object first.
  if (editor !== undefined)
    return changeCommand(story, event.command, (act, what) =>
      what.stdout === '' ? { ...act, what: { ...what, written: [] }, about: new Set() } : act,
    )
  if (stdout === '' && stderr === '' && !exitCode) return story
  return changeCommand(story, event.command, (act, what) => ({
    ...act,
    what: { ...what, stderr: what.stderr + stderr, stdout: (what.stdout + stdout).slice(0, MOST_PRINTED) },
    refused: act.refused || !([0, INTERRUPTED].includes(exitCode ?? 0) || hasRun(what, stderr)),
  }))
}

/** True if Docker has started a container without complaint, so the exit code is that of its program. */
const hasRun = ({ written, stderr }: Command, more: string): boolean =>
  stderr + more === '' && written.some(({ method }) => method === 'Start')

type Command = Act['what'] & { readonly kind: 'command' }

function changeCommand(story: Story, root: number, change: (act: Act, what: Command) => Act): Story {
  const seq = story.turns.get(root) ?? root
  const acts = story.acts.map((act) =>
    act.seq === seq && act.what.kind === 'command' ? change(act, act.what) : act,
  )
  return { ...story, acts }
}

function rootOf(events: CauseLookup, seq: number): number {
  let root = seq
  for (let cause = events.causeOf(seq); cause > 0; cause = events.causeOf(cause)) root = cause
  return root
}

/** Headlines cut longer lines. */
const LONG_LINE = 70

/** The headline of a mistaken command, which may still have ended well. */
export function slipHeadline(line: string, refused: boolean): Text {
  const typed = line.trim()
  const shown = typed.length > LONG_LINE ? `${typed.slice(0, LONG_LINE)}…` : typed
  return refused
    ? text(`“${shown}” didn’t work`, `“${shown}”没有成功`)
    : text(`You ran “${shown}”`, `你执行了“${shown}”`)
}

/** The headline of an act; null for a command that only asked. */
export function headlineOf({ what, refused }: Act): Text | null {
  switch (what.kind) {
    case 'command':
      if (what.line === '') return outsideHeadline(what.written)
      return refused && !hasOnlyWaited(what.line, what.stdout, what.stderr)
        ? refusedHeadline(what.line, what.stdout, what.stderr)
        : (dockerHeadline(what.written) ?? commandHeadline(what.line, what.written))
    case 'fault':
      return byYou(faultDeed(what).did)
    case 'node':
      return text(`You added ${what.name}`, `你添加了 ${what.name}`)
    case 'visits': {
      const service = shortName(what.service)
      return what.stop
        ? text(`You stopped the requests to ${service}`, `你停止了发往 ${service} 的请求`)
        : text(`You sent requests to ${service}`, `你开始向 ${service} 发送请求`)
    }
    case 'heal': {
      const { heal } = faultDeed(what)
      return heal === undefined ? null : byYou(heal.did)
    }
    case 'happening':
      return null
  }
}

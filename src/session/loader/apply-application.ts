// Applies an application to a session's cluster, and finds the file and line of what the apiserver refuses. It reads the apiserver's
// answers from the trace, because kubectl's output doesn't say which object each error is about.

import type { HttpResponse } from '../../cluster/api/http.ts'
import { OWN_WARNING } from '../../cluster/api/ignored-fields.ts'
import type { ResponseMessage } from '../../cluster/api/messages.ts'
import { isRequest } from '../../cluster/api/messages.ts'
import { warningsIn } from '../../cluster/client/transport.ts'
import type { Delivery } from '../../kernel/delivery.ts'
import { deepEqual } from '../../kernel/json.ts'
import type { TraceEvent } from '../../kernel/trace.ts'
import { items, json, nameOf, namespaceOf, text } from '../../tools/shared/fields.ts'
import { CommandOutput } from '../history/command-output.ts'
import type { Recording } from '../history/recording.ts'
import { parseApiPath } from '../projections/facts.ts'
import type { ApplicationReport } from '../protocol/application-report.ts'
import type { Session } from '../session.ts'
import type { ApplyLine } from './apply-lines.ts'
import { applyLinesOf } from './apply-lines.ts'
import { placeOf } from './documents.ts'
import type { KnownKind } from './known-kinds.ts'
import { findKind, knownKinds } from './known-kinds.ts'
import type { Application } from './load-application.ts'
import type { LoadedObject, Path } from './loaded-object.ts'
import { isWorkload, subjectOf } from './loaded-object.ts'
import { Notes } from './notes.ts'

/** A line that takes longer waits for an apiserver that is down. It goes on, but the report doesn't wait for it. */
const LINE_MICROS = 120_000_000

const isResponse = (event: TraceEvent): event is Delivery<ResponseMessage> => event.type === 'response'

/** Follows kubectl's requests, and keeps the last answer about each object. */
class Answers {
  readonly byObject = new Map<string, HttpResponse>()
  private readonly asked = new Map<number, string>()
  private readonly recording: Recording
  private read: number

  constructor(recording: Recording, command: number) {
    this.recording = recording
    this.read = recording.indexOf(command)
  }

  update(): void {
    for (; this.read < this.recording.length; this.read++) {
      const event = this.recording.event(this.read)
      if (event === undefined) continue
      if (isRequest(event) && event.from === 'kubectl') {
        const { path, body } = event.message.request
        const { resource, namespace, name } = parseApiPath(path)
        this.asked.set(event.message.id, `${resource}/${namespace}/${name || nameOf(json(body))}`)
      } else if (isResponse(event) && event.to === 'kubectl')
        this.byObject.set(this.asked.get(event.message.id) ?? '', event.message.response)
    }
  }
}

/** Reads `spec.containers[0].name` and `metadata.labels[app.kubernetes.io/name]`. */
const pathIn = (field: string): Path =>
  [...field.matchAll(/\[(\d+)\]|\[([^\]]*)\]|([^.[\]]+)/g)].map(([, index, key, name = '']) =>
    index === undefined ? (key ?? name) : Number(index),
  )

/** The complaints of an answer, each with the field that it is about. */
function complaintsIn({ body }: HttpResponse): readonly (readonly [field: string, message: string])[] {
  const message = text(json(body), 'message')
  const causes = items(json(body), 'details', 'causes').filter((cause) => text(cause, 'field') !== '')
  if (causes.length > 0)
    return causes.map((cause) => [text(cause, 'field'), `${text(cause, 'field')}: ${text(cause, 'message')}`])
  const unknown = [...message.matchAll(/unknown field "([^"]+)"/g)]
  if (unknown.length > 0) return unknown.map(([whole, field = '']) => [field, whole])
  const [, field = ''] = /struct field \w*\.(\S+) of type/.exec(message) ?? []
  return [[field, message.replace(/^.* cannot be handled as an? \w+: /, '')]]
}

/** Returns true if the apiserver has accepted the object. */
function noteAnswer({ object, origin }: LoadedObject, answer: HttpResponse, notes: Notes): boolean {
  if (answer.status >= 400)
    for (const [field, message] of complaintsIn(answer))
      notes.mistake(placeOf(origin, pathIn(field)), subjectOf(object), message)
  for (const warning of warningsIn(answer.headers.warning ?? '')) {
    const [path] = warning.slice(OWN_WARNING.length).split(' ')
    if (warning.startsWith(OWN_WARNING)) notes.assume('ignored-field', `${subjectOf(object)}: ${path}`)
  }
  return answer.status < 400
}

/** Runs a line to its end, and moves the cursor there. Returns the accepted objects. */
function run(
  session: Session,
  { line, files, objects }: ApplyLine,
  kinds: readonly KnownKind[],
  notes: Notes,
  onAnswers: (count: number) => void,
): readonly LoadedObject[] {
  const seq = session.kubectl(line, files)
  const { branch } = session
  const [output, answers] = [new CommandOutput(branch.recording, seq), new Answers(branch.recording, seq)]
  const limit = branch.head + LINE_MICROS
  const isOver = (): boolean => {
    const before = answers.byObject.size
    answers.update()
    if (answers.byObject.size > before) onAnswers(Math.min(objects.length, answers.byObject.size))
    return output.update()
  }
  while (!isOver() && branch.head < limit) session.simulate(limit, isOver)
  session.goTo(branch.head)
  const answerTo = ({ object }: LoadedObject): HttpResponse | undefined =>
    answers.byObject.get(
      `${findKind(kinds, object)?.resource}/${namespaceOf(object) ?? ''}/${nameOf(object)}`,
    )
  // kubectl asks nothing about an object whose CRD was refused, or while no apiserver answers.
  const errors = output.stderr.split('\n').filter((error) => error !== '' && !error.startsWith('Warning:'))
  return objects.filter((one) => {
    const answer = answerTo(one)
    if (answer !== undefined) return noteAnswer(one, answer, notes)
    const error = errors.find((each) => each.includes(`"${nameOf(one.object)}"`)) ?? errors[0]
    notes.mistake(one.origin, subjectOf(one.object), error ?? 'kube-apiserver: no answer')
    return false
  })
}

/** CRDs are large and seldom edited, so a history gets them once. */
const isRepeated = (
  { actions, cursor }: Session,
  { hasOnlyDefinitions, line, files }: ApplyLine,
): boolean => {
  const last = actions.findLast(
    ({ at, command }) => at <= cursor && command.do === 'kubectl' && /\bcrds?\b/.test(command.line),
  )
  return hasOnlyDefinitions && deepEqual(last?.command, { do: 'kubectl', line, files })
}

/**
 * Applies the objects at the cursor, and leaves the cursor where kubectl has ended. Their Pods start after that.
 * @param onProgress gets the share of the objects that is applied, from 0 to 1
 */
export function applyApplication(
  session: Session,
  application: Application,
  onProgress: (share: number) => void = () => {},
): ApplicationReport {
  const notes = new Notes(application)
  const kinds = knownKinds(application.objects.map(({ object }) => object))
  let done = 0
  const accepted = applyLinesOf(application.objects, notes).flatMap((line) => {
    const before = done
    done += line.objects.length
    if (isRepeated(session, line)) return line.objects
    return run(session, line, kinds, notes, (count) =>
      onProgress((before + count) / application.objects.length),
    )
  })
  return {
    objects: accepted.length,
    workloads: accepted.filter(({ object }) => isWorkload(object)).length,
    machines: application.machines,
    assumptions: notes.assumptions,
    mistakes: notes.mistakes,
  }
}

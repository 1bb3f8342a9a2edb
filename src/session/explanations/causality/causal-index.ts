// Reads a trace and groups its writes by the command or fault that caused them. The index can start at any event,
// because a write belongs to the latest origin that enabled it. `attribution.ts` repairs the trace's causes.

import type { RequestMessage, ResponseMessage, WatchMessage } from '../../../cluster/api/messages.ts'
import type { KubeObject } from '../../../cluster/api/objects.ts'
import type { EtcdWatchResponse } from '../../../cluster/etcd/messages.ts'
import type { CriRequestMessage } from '../../../cluster/node/runtime/cri.ts'
import { isJsonObject } from '../../../simulator/json.ts'
import type { Delivery } from '../../../simulator/process.ts'
import type { RecordedEvent } from '../../../simulator/trace.ts'
import { isMessage } from '../../../simulator/trace.ts'
import type { Branch } from '../../history/branch.ts'
import { skipIdle } from '../../history/idle-time.ts'
import type { Recording } from '../../history/recording.ts'
import { parseApiPath, parseRegistryKey, processKind } from '../../projections/facts.ts'
import { Attribution, computeRank } from './attribution.ts'
import { Disruptions } from './disruptions.ts'
import { LatestChanges, rankOf } from './latest-changes.ts'
import { changesMachine } from './machine-changes.ts'
import { ObservationLog } from './observations.ts'
import { PodAttribution } from './pod-attribution.ts'
import { changesRules, isCoveredBy } from './references.ts'
import { findActor, isBackground, isWriteRequest, TERMINAL, toCommandOrigin } from './requests.ts'
import type { ApiCall, Decision, Link, Origin, Recorded, Round } from './rounds.ts'
import { createOrigin, isFromClient, isTarget } from './rounds.ts'

/** A drain that a PodDisruptionBudget blocks prints an error every five seconds, forever. */
const MAX_ERRORS = 20

/** An event at which a walk along the trace's causes stops, because its own cause is known. */
interface Anchor {
  link: Link | null
  readonly decision?: Decision | undefined
  /** Set for a request, and for the apiserver's transaction on its behalf. */
  readonly call?: ApiCall
  readonly transaction?: Delivery
}

const NO_ANCHOR: Anchor = { link: null }

const linkTo = (origin: Origin, parent: Round | null = null): Link => ({ origin, parent, isInferred: false })

export class CausalIndex {
  /** The index covers the events from position `start` up to `length`. */
  readonly start: number
  length: number
  /** By `seq`, oldest first. */
  readonly origins = new Map<number, Origin>()
  /** The writes of all origins, oldest first, including those that are unanswered or were rejected. */
  readonly writes: ApiCall[] = []
  readonly observations = new ObservationLog()
  private readonly recording: Recording
  private readonly firstSeq: number
  private readonly latest: LatestChanges
  private readonly disruptions: Disruptions
  private readonly pods: PodAttribution
  private readonly attribution: Attribution
  private readonly anchors = new Map<number, Anchor>()
  /** The unanswered writes and all of the terminal's requests, by client and request ID. */
  private readonly openCalls = new Map<string, ApiCall>()
  private readonly roundsByRevision = new Map<number, Round>()
  /** The writes of each controller's sync in progress, by controller and key. */
  private readonly syncWrites = new Map<string, ApiCall[]>()
  /** For each kube-proxy, the changes that it has received since it last updated its rules. */
  private readonly pendingRules = new Map<string, { readonly seq: number; readonly round: Round }[]>()

  /** The line whose prompt receives the next typed line. */
  private promptingLine: Origin | undefined

  constructor({ recording, projections }: Branch, start: number) {
    this.recording = recording
    this.start = start
    this.length = start
    // The event before `start` may be in a dropped segment.
    this.firstSeq = recording.event(start)?.seq ?? recording.segmentAt(start).before.seq + 1
    this.latest = new LatestChanges(projections.objects.at(start))
    this.disruptions = new Disruptions(this.latest)
    this.pods = new PodAttribution(this.latest, this.disruptions)
    this.attribution = new Attribution(this.latest, this.pods, this.disruptions, (uid) =>
      projections.apiErrors.at(this.length).rejections.get(uid),
    )
  }

  /** Reads the events up to position `length`, and replays those that the recording has dropped, unless they are idle. */
  readTo(length: number): void {
    for (; this.length < length; this.length++) {
      this.length = Math.min(length, skipIdle(this.recording, this.length))
      const event = this.length < length ? this.recording.event(this.length) : undefined
      if (event === undefined) return
      if (isMessage(event)) this.addMessage(event)
      else this.addRecorded(event)
    }
  }

  /** Returns why the event with this `seq` happened, or null if it is routine. The event must have been read. */
  findLink(seq: number): Link | null {
    return this.findAnchor(seq).link
  }

  /** Returns the API call that the event with this `seq` is part of: its request, a check, its storage or response. */
  findCall(seq: number): ApiCall | undefined {
    return this.findAnchor(seq).call
  }

  /** Returns the apiserver's request to etcd that led to the `storage` event with this `seq`. */
  findTransaction(seq: number): Delivery | undefined {
    return this.findAnchor(seq).transaction
  }

  /** Returns the controller or component whose request led to this event. Unlike `findCall`, it covers Events. */
  findActor(seq: number): string | undefined {
    const { call, decision } = this.findAnchor(seq)
    return call?.actor ?? (decision?.type === 'reconcile' ? decision.controller : undefined)
  }

  private findAnchor(seq: number): Anchor {
    for (let cause = seq; cause >= this.firstSeq; cause = this.recording.causeOf(cause)) {
      const anchor = this.anchors.get(cause)
      if (anchor !== undefined) return anchor
    }
    return NO_ANCHOR
  }

  private addOrigin(origin: Origin): void {
    this.origins.set(origin.seq, origin)
    this.anchors.set(origin.seq, { link: linkTo(origin) })
  }

  /** The line that closes the editor of `kubectl edit` continues that command. Only a typed line can close it. */
  private addCommand(origin: Origin, isTyped: boolean): void {
    const previous = this.promptingLine
    if (isTyped) this.promptingLine = undefined
    const closesEditor = isTyped && previous?.end?.editor !== undefined && previous.requests.length > 0
    const command = closesEditor ? { ...origin, line: previous.line } : origin
    if (closesEditor) previous.continuation = command
    this.addOrigin(command)
  }

  private addMessage(event: Delivery): void {
    switch (event.type) {
      case 'request':
        return this.addRequest(event as Delivery<RequestMessage>)
      case 'response':
      case 'stream':
      case 'watch-end':
        return this.addReply(event)
      case 'watch':
        return event.to === TERMINAL
          ? this.addReply(event)
          : this.addWatchEvent(event as Delivery<WatchMessage>)
      case 'etcd-request': {
        const anchor = this.findAnchor(event.cause)
        if (anchor.call?.isWrite === true) this.anchors.set(event.seq, { ...anchor, transaction: event })
        return
      }
      case 'etcd-watch':
        for (const { kv } of (event.message as EtcdWatchResponse).events)
          this.roundsByRevision.get(kv.modRevision)?.notifications.push(event)
        return
      case 'machine':
      case 'docker': {
        const link = event.from === TERMINAL ? this.findSender(this.findAnchor(event.cause)) : null
        if (link === null || !changesMachine(event)) return
        link.origin.firstChange ??= event
        this.anchors.set(event.seq, { link })
        return
      }
      case 'cri': {
        if ((event.message as CriRequestMessage).call.method !== 'StopContainer') return
        const link = this.findLink(event.cause)
        if (this.disruptions.findRecovery(event.from, link, event.at) === null) link?.parent?.work.push(event)
      }
    }
  }

  private addRequest(request: Delivery<RequestMessage>): void {
    const { from, seq, message } = request
    const isFromTerminal = from === TERMINAL
    if (!isFromTerminal && message.request.method === 'GET') return
    const cause = this.findAnchor(request.cause)
    const path = parseApiPath(message.request.path)
    const isWrite = isWriteRequest(message.request, path)
    const isIndexedWrite = isWrite && !isBackground(path.resource)
    const traced = isFromTerminal
      ? (this.findSender(cause) ?? (isIndexedWrite ? this.latest.earlier : null))
      : cause.link
    if (isFromTerminal ? traced === null : !isIndexedWrite) {
      // Keeps this request's transaction from being taken for that of an earlier write.
      if (cause !== NO_ANCHOR) this.anchors.set(seq, { link: traced, decision: cause.decision })
      return
    }
    const decision = cause.decision?.process === from ? cause.decision : null
    const link = traced ?? linkTo(createOrigin(request, 'cluster'))
    const actor = findActor(request, decision, link.origin)
    const call: ApiCall = {
      ...path,
      request,
      actor,
      isWrite,
      link,
      rank: isFromTerminal ? seq : rankOf(link),
      decision,
      response: null,
      hasStreamed: false,
      phases: [],
      rounds: [],
    }
    this.anchors.set(seq, { link: traced, decision: decision ?? undefined, call })
    this.openCalls.set(`${from}/${message.id}`, call)
    if (isFromTerminal) link.origin.requests.push(call)
    if (isFromTerminal && isWrite) link.origin.firstChange ??= request
    if (isWrite) link.origin.writes.push(call)
    if (isWrite) this.writes.push(call)
    if (decision?.type === 'reconcile')
      this.syncWrites.get(`${decision.controller}/${decision.key}`)?.push(call)
  }

  /** A command's chain of causes breaks if its connection is reset, so it is then found by being the one that runs. */
  private findSender({ link }: Anchor): Link | null {
    if (link === null || link.origin.type === 'earlier' || (link.origin.line !== '' && link.parent === null))
      return link
    const running = [...this.origins.values()].findLast(({ type, end }) => type === 'line' && end === null)
    return running === undefined ? null : { origin: running, parent: null, isInferred: true }
  }

  private addReply(event: Delivery): void {
    const id = `${event.to}/${(event.message as ResponseMessage).id}`
    const call = this.openCalls.get(id)
    if (call === undefined) {
      if (event.to === TERMINAL) this.anchors.set(event.seq, NO_ANCHOR)
      return
    }
    if (event.type === 'response') call.response ??= event as Delivery<ResponseMessage>
    if (event.type === 'stream') call.hasStreamed = true
    if (call.isWrite) this.openCalls.delete(id)
    const anchor = this.anchors.get(call.request.seq) ?? NO_ANCHOR
    // The rest of a sync follows from the write that began its origin.
    const [round] = call.link.origin.seq === call.request.seq ? call.rounds : []
    this.anchors.set(
      event.seq,
      round === undefined ? anchor : { ...anchor, link: linkTo(call.link.origin, round) },
    )
  }

  private addWatchEvent(event: Delivery<WatchMessage>): void {
    const { type, object } = event.message.event
    const { kind, metadata } = object as Partial<KubeObject>
    if (type === 'BOOKMARK' || kind === 'Lease') return
    const round = this.roundsByRevision.get(Number(metadata?.resourceVersion))
    this.anchors.set(
      event.seq,
      round === undefined ? NO_ANCHOR : { link: linkTo(round.write.link.origin, round) },
    )
    if (round === undefined) return
    round.notifications.push(event)
    if (processKind(event.to) === 'kube-proxy' && changesRules(round))
      this.pendingRules.set(event.to, [...(this.pendingRules.get(event.to) ?? []), { seq: event.seq, round }])
  }

  private addRecorded(event: RecordedEvent): void {
    this.observations.add(event)
    switch (event.type) {
      case 'command': {
        const origin = toCommandOrigin(event)
        const isTyped = isJsonObject(event.command) && event.command.typed === true
        return origin === null ? undefined : this.addCommand(origin, isTyped)
      }
      case 'fault':
      case 'process':
        return this.addMachineChange(event)
      case 'output': {
        const origin = this.origins.get(event.command)
        const isIdle = (event.exitCode ?? event.rests ?? event.prompt ?? event.editor) !== undefined
        if (origin === undefined) return
        if (isIdle) origin.end = event
        if (event.prompt !== undefined) this.promptingLine = origin
        if (event.stderr !== '' && origin.errors.length < MAX_ERRORS) origin.errors.push(event)
        return
      }
      case 'phase': {
        const call = this.anchors.get(event.request)?.call
        if (call !== undefined && isFromClient(call)) call.phases.push(event)
        return
      }
      case 'restored':
        // The restored objects owe nothing to the changes after the backup.
        this.latest.clear()
        this.roundsByRevision.clear()
        this.disruptions.addStorage(event)
        return this.pods.clear()
      case 'storage':
        this.disruptions.addStorage(event)
        return this.addStorage(event)
      case 'reconcile':
      case 'schedule':
        return this.addDecision(event)
      case 'runtime':
      case 'files':
        return this.addPodWork(event)
      case 'eviction':
        this.anchors.set(event.seq, { link: this.pods.addEviction(event) })
        return
      case 'network':
        if (event.step === 'rules-synced') this.addRuleUpdate(event)
    }
  }

  private addMachineChange(event: Recorded<'fault' | 'process'>): void {
    if (event.type === 'fault') this.addOrigin({ ...createOrigin(event, 'fault'), faultId: event.id })
    const link = this.findLink(event.seq)
    if (link === null || link.parent !== null) return
    if (event.type === 'process') link.origin.processChangedAt ??= event.at
    else this.pods.addFault(event, { ...link, isInferred: true })
    this.disruptions.addChange(event, link.origin)
  }

  private addDecision(event: Decision): void {
    if (event.type === 'schedule' || event.step !== 'end')
      this.anchors.set(event.seq, { link: this.findLink(event.cause), decision: event })
    if (event.type === 'schedule') return
    const sync = `${event.controller}/${event.key}`
    if (event.step === 'start') this.syncWrites.set(sync, [])
    if (event.step !== 'end') return
    // Only a sync's first decision has an event of its own.
    for (const write of this.syncWrites.get(sync) ?? []) {
      const later = event.decisions?.findLast(({ at }) => at <= write.request.at)
      if (later !== undefined && write.decision?.type === 'reconcile')
        write.decision = { ...write.decision, ...later }
    }
    this.syncWrites.delete(sync)
  }

  private addStorage(stored: Recorded<'storage'>): void {
    // Every etcd member records the same revision.
    if (this.roundsByRevision.has(stored.revision)) return
    const object = (stored.object ?? stored.previous) as KubeObject | null
    const { call: write, transaction } = this.findAnchor(stored.cause)
    if (write === undefined || transaction === undefined || object?.metadata?.uid === undefined) return
    if ((keyOfTransaction(transaction) ?? stored.key) !== stored.key) return
    const { resource, object: name } = parseRegistryKey(stored.key)
    const key = `${resource}/${name}`
    const before = (stored.previous ?? null) as KubeObject | null
    // A deletion or an eviction can take several transactions.
    const earlier = write.rounds.findLast((round) => round.key === key)
    const round = earlier ?? { write, key, before, object, transaction, stored, notifications: [], work: [] }
    if (earlier === undefined) write.rounds.push(round)
    else Object.assign(earlier, { object, transaction, stored })
    if (earlier === undefined && !isFromClient(write) && write.rounds.find(isTarget) === round)
      this.attribute(round)
    this.roundsByRevision.set(stored.revision, round)
    this.anchors.set(stored.seq, { link: write.link, call: write, transaction })
    this.latest.addRound(round)
    if (resource === 'pods') this.pods.addRound(round)
  }

  /** Replaces a write's traced link, now that its change is known. */
  private attribute(round: Round): void {
    const { write } = round
    const anchor = this.anchors.get(write.request.seq)
    if (anchor === undefined) return
    // The later writes of a sync stay with the origin that its first write began.
    const { link: traced } = anchor
    const continuesSync =
      write.decision !== null &&
      traced?.origin.type === 'cluster' &&
      traced.parent?.write.decision === write.decision
    const enabler = continuesSync ? traced : this.attribution.findLink(round, traced)
    const link = enabler ?? linkTo(createOrigin(write.request, 'cluster'))
    const { writes } = write.link.origin
    if (link.origin !== write.link.origin) {
      writes.splice(writes.lastIndexOf(write), 1)
      const position = link.origin.writes.findLastIndex(({ request }) => request.seq < write.request.seq)
      link.origin.writes.splice(position + 1, 0, write)
    }
    if (link.origin.type === 'cluster') this.origins.set(link.origin.seq, link.origin)
    write.link = link
    write.rank = computeRank(write)
    anchor.link = link
    const decisionAnchor = this.anchors.get(write.decision?.seq ?? 0)
    if (decisionAnchor !== undefined && decisionAnchor.link?.origin !== link.origin)
      decisionAnchor.link = link
  }

  private addPodWork(event: Recorded<'runtime' | 'files'>): void {
    const traced = this.findLink(event.cause)
    const isByCommand = traced?.parent === null && traced.origin.line !== ''
    if (isByCommand) this.pods.addPodChange(event.uid, traced, event.at)
    if (event.type === 'files') {
      if (event.writer === 'kubelet') this.pods.findVolumeSource(event.uid, event.name)?.work.push(event)
      return
    }
    const link = this.pods.findPodLink(event.pod, event.uid, event.at, traced)
    const isTraced = link?.origin === traced?.origin && link?.parent === traced?.parent
    this.anchors.set(event.seq, { link: isTraced ? traced : link && { ...link, isInferred: true } })
    link?.parent?.work.push(event)
  }

  /** One update covers every change up to its cause. A change that didn't affect the rules was handled before it. */
  private addRuleUpdate(event: Recorded<'network'>): void {
    const pending = this.pendingRules.get(event.process) ?? []
    for (const { seq, round } of pending)
      if (seq === event.cause || (seq < event.cause && isCoveredBy(event, round))) round.work.push(event)
    this.pendingRules.set(
      event.process,
      pending.filter(({ seq }) => seq > event.cause),
    )
  }
}

const keyOfTransaction = ({ message }: Delivery): string | undefined =>
  (message as { readonly request?: { readonly key?: string } }).request?.key

// Holds the code that the backend loads on demand. Loading is asynchronous but calls are synchronous, so the
// backend awaits `loadFor` before each call.

import type * as Authoring from '../../features/authoring/model/authoring-calls.ts'
import type * as OpenExercise from '../../features/practice/model/open-exercise.ts'
import { isSimpleValidCall } from '../../session/input/simple-calls.ts'
import type { OpenOptions } from '../../session/protocol/calls.ts'
import type { ApplicationReader } from '../../session/readers/application/index.ts'
import type * as EtcdLog from '../../session/readers/etcd-log/etcd-log.ts'
import type * as Packets from '../../session/readers/packets/packet-calls.ts'
import type { Session } from '../../session/session.ts'
import type * as PackedLink from '../../session/share-links/compressed-link.ts'
import type { SharedSession } from '../../session/share-links/write-link.ts'
import { hasCompressedLink, isWithinLinkLimits } from '../../session/share-links/write-link.ts'
import type * as Applications from './application-calls.ts'
import { loadScenarios, scenarioNames } from './built-in-scenarios.ts'
import { loadAllCode } from './lazy-code.ts'
import type { LazyParts } from './lazy-parts.ts'
import { loadLazyParts } from './lazy-parts.ts'
import { isAuthoringCall, needsExerciseCode } from './read-only-calls.ts'

export class LoadedCode {
  private lazyParts: LazyParts | null = null
  private exerciseCode: typeof OpenExercise | null = null
  private authoringCode: typeof Authoring | null = null
  private packetCode: typeof Packets | null = null
  private applicationCode: typeof Applications | null = null
  private etcdLogCode: typeof EtcdLog | null = null
  private linkCompressionCode: typeof PackedLink | null = null
  /** Undefined until the page shows the Application view. */
  application: ApplicationReader | undefined

  /** Loads the code for a call. `args` has not been validated yet. */
  async loadFor(name: string, args: readonly unknown[]): Promise<void> {
    if (name === 'scenarios') await loadScenarios()
    if (!isSimpleValidCall(name, args)) this.lazyParts ??= await loadLazyParts()
    if (needsExerciseCode(name) || hasExercise(args))
      this.exerciseCode ??= await import('../../features/practice/model/open-exercise.ts')
    if (isAuthoringCall(name))
      this.authoringCode ??= await import('../../features/authoring/model/authoring-calls.ts')
    if (name === 'share' || name === 'export' || hasCompressedLink(args[0]))
      this.linkCompressionCode ??= await import('../../session/share-links/compressed-link.ts')
    if (name === 'openApplication') await loadScenarios(['lab'])
    if (name.endsWith('Application')) this.applicationCode ??= await import('./application-calls.ts')
    // The page calls `showGrid` when it shows the Application view.
    if (name === 'showGrid')
      this.application ??= new (
        await import('../../session/readers/application/index.ts')
      ).ApplicationReader()
    if (name.startsWith('packet'))
      this.packetCode ??= await import('../../session/readers/packets/packet-calls.ts')
    if (name === 'etcdLog') this.etcdLogCode ??= await import('../../session/readers/etcd-log/etcd-log.ts')
  }

  /**
   * Loads the scenarios that `open` would look up for these unvalidated options, and the code that their
   * commands need.
   */
  async loadForOpen(options: unknown): Promise<void> {
    // Skip unknown names, because `open` reports them later.
    const scenarios = this.getScenarioNames(options).filter((name) => scenarioNames().includes(name))
    await loadScenarios(scenarios)
    await loadAllCode()
  }

  private getScenarioNames(options: unknown): readonly string[] {
    const { scenario, shared, history } = (options ?? {}) as {
      readonly [Name in keyof OpenOptions]?: unknown
    }
    const names = typeof scenario === 'string' ? [scenario] : []
    try {
      if (typeof shared === 'string') names.push(this.readLink(shared).scenario)
      if (typeof history === 'string') names.push(this.parts.readHistory(history).scenario)
    } catch {
      // `open` itself rejects a corrupt link and reports the reason.
    }
    return names
  }

  get parts(): LazyParts {
    return requireLoaded(this.lazyParts)
  }

  get exercises(): typeof OpenExercise {
    return requireLoaded(this.exerciseCode)
  }

  get authoring(): typeof Authoring {
    return requireLoaded(this.authoringCode)
  }

  get applications(): typeof Applications {
    return requireLoaded(this.applicationCode)
  }

  get packets(): typeof Packets {
    return requireLoaded(this.packetCode)
  }

  get etcdLog(): typeof EtcdLog {
    return requireLoaded(this.etcdLogCode)
  }

  /** Undefined until the lazy parts are loaded, so the first frames have no checks. */
  get checksAt(): LazyParts['checksAt'] | undefined {
    return this.lazyParts?.checksAt
  }

  readLink(text: string): SharedSession {
    return (
      (hasCompressedLink({ shared: text }) ? this.linkCompressionCode : null)?.readCompressedLink(text) ??
      this.parts.readSharedSession(text)
    )
  }

  toHistoryFile(shared: string): string {
    return requireLoaded(this.linkCompressionCode).formatHistoryFile(shared)
  }

  compressIfLong(session: Session, link: string): string {
    return this.linkCompressionCode === null || isWithinLinkLimits(session, link)
      ? link
      : this.linkCompressionCode.compressLink(session, link)
  }
}

function requireLoaded<T>(code: T | null): T {
  if (code === null) throw new Error('code is not loaded: await loadFor() first')
  return code
}

const hasExercise = ([options]: readonly unknown[]): boolean =>
  typeof options === 'object' && options !== null && 'exercise' in options

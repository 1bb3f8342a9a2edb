// Runs a backend whose code arrives while it is in use. If an operation misses a module, its result is
// discarded, and it runs again once that module has arrived. A miss inside the simulation leaves a delivery
// half handled, so the backend, which is deterministic, is first rebuilt from a journal of its operations.
// The journal is dropped when all of the simulation's code has arrived, which normally takes seconds.

import RECORDED_MODULES from '../../features/lessons/scenarios/golden/modules.json'
import { isSimpleValidCall } from '../../session/input/simple-calls.ts'
import type { CallArguments, CallName, CallResult, OpenOptions } from '../../session/protocol/calls.ts'
import type { BackendOptions } from '../backend/backend-options.ts'
import { lazyCode } from '../backend/lazy-code.ts'
import type { Download } from '../backend/load-modules.ts'
import {
  ALL_MODULES,
  COMMON_SIMULATION_MODULES,
  isSimulationModule,
  loadModules,
} from '../backend/load-modules.ts'
import { SessionBackend } from '../backend/session-backend.ts'

/** It must use its modules synchronously, even if it returns a promise. */
type Operation<T> = (backend: SessionBackend) => T | Promise<T>

const SIMULATION_MODULES = ALL_MODULES.filter(isSimulationModule)
/** The modules that each built-in scenario uses, as recorded by the tests. */
const MODULES_BY_SCENARIO: ReadonlyMap<unknown, readonly string[]> = new Map(Object.entries(RECORDED_MODULES))
/**
 * The modules that every exercise needs, because its scripts run kubectl on a kubeadm node. The largest come
 * first, so that they keep the network busy while the small files wait for a connection.
 */
const EXERCISE_MODULES = ['tools', 'exercises', 'kubectl', 'controllers', 'node', 'validation', 'grid']

/** Lists the modules to download together before a call. An unlisted module only costs a retry. */
function listModulesToPreload(name: CallName, args: readonly unknown[]): readonly string[] {
  const schemas = isSimpleValidCall(name, args) ? [] : ['schemas']
  if (name === 'openApplication') return [...schemas, ...COMMON_SIMULATION_MODULES]
  // The page opens the incident next.
  if (name === 'makeIncident') return [...EXERCISE_MODULES, ...schemas]
  if (name !== 'open') return schemas
  const { scenario, file, shared, history, exercise }: Partial<OpenOptions> = Object(args[0])
  if (exercise !== undefined && shared === undefined) return [...EXERCISE_MODULES, ...schemas]
  const isBuiltIn = (file ?? shared ?? history) === undefined
  const scenarioModules = isBuiltIn ? (MODULES_BY_SCENARIO.get(scenario) ?? []) : COMMON_SIMULATION_MODULES
  return [...schemas, ...scenarioModules]
}

export class OnDemandBackend {
  private readonly options: BackendOptions
  private readonly download: Download
  private backend: SessionBackend
  private journal: Operation<unknown>[] = []
  /** Non-null from a miss inside the simulation until the backend has been rebuilt. */
  private recovery: Promise<void> | null = null

  constructor(options: BackendOptions, download: Download) {
    const onOpening = (fraction: number): void => {
      if (this.recovery === null) options.onOpening?.(fraction)
    }
    this.options = { ...options, onOpening }
    this.download = download
    this.backend = new SessionBackend(this.options)
  }

  async call<Name extends CallName>(name: Name, args: CallArguments<Name>): Promise<CallResult<Name>> {
    // A remote cluster changes the session outside of any operation, so the journal couldn't rebuild it.
    if (name === 'open' && 'attached' in Object(args[0])) await this.download(() => loadModules(ALL_MODULES))
    await this.download(() =>
      Promise.all([
        loadModules(listModulesToPreload(name, args)),
        this.read((backend) => backend.loadInputs(name, args)),
      ]),
    )
    return this.change((backend) => backend.callAsync(name, args))
  }

  /** Runs an operation on which later ones may depend. It must have the same effect when it is repeated. */
  change<T>(operation: Operation<T>): Promise<T> {
    return this.run(operation, () => {
      if (SIMULATION_MODULES.every((name) => lazyCode.has(name))) this.journal = []
      else this.journal.push(operation)
    })
  }

  /** Runs an operation that a rebuilt backend doesn't need to repeat. */
  read<T>(operation: Operation<T>): Promise<T> {
    return this.run(operation, () => {})
  }

  private async run<T>(operation: Operation<T>, onCompleted: () => void): Promise<T> {
    for (;;) {
      while (this.recovery !== null) await this.recovery
      const result = this.attempt(operation)
      const missing = lazyCode.takeMissing()
      if (missing === undefined) {
        onCompleted()
        return result
      }
      if (isSimulationModule(missing)) this.recovery = this.rebuild(missing)
      else await this.download(() => loadModules([missing]))
    }
  }

  /** Runs an operation synchronously. The caller may ignore the outcome, even if it is an error. */
  private attempt<T>(operation: Operation<T>): Promise<T> {
    const result = new Promise<T>((resolve) => resolve(operation(this.backend)))
    result.catch(() => {})
    return result
  }

  private async rebuild(missing: string): Promise<void> {
    await this.download(() => loadModules([missing]))
    this.backend = new SessionBackend(this.options)
    for (const operation of this.journal) void this.attempt(operation)
    this.recovery = null
  }
}

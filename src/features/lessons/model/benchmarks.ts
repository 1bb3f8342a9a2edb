// Runs one command in several hidden clusters of different sizes. Measures the time until an event happens, and the writes to etcd.
// Each call does a small part of the work, so that the page never waits long.

import { Kernel } from '../../../kernel/kernel.ts'
import type { TraceEvent } from '../../../kernel/trace.ts'
import { isMessage } from '../../../kernel/trace.ts'
import { perform } from '../../../session/commands/commands.ts'
import { factsOf } from '../../../session/projections/facts.ts'
import { matches } from '../../../session/projections/milestones.ts'
import type { BenchmarkView, FaultSpec } from '../../../session/protocol/views.ts'
import type { Scenario } from '../../../session/scenarios/scenario.ts'
import { durationMicros } from '../../../session/scenarios/scenario.ts'
import type { Session } from '../../../session/session.ts'
import { worldFor } from '../../../session/world.ts'

/** Deliveries per call: about 30 ms of work. */
const PIECE = 4_000
/** The time limit of a benchmark, in microseconds of virtual time. */
const MAX_MICROS = 600_000_000

type Benchmarks = NonNullable<Scenario['benchmarks']>

/** One cluster: it comes to rest, its faults begin, and the command runs until the event happens. */
class Benchmark {
  view: BenchmarkView
  private kernel: Kernel | null
  private begun: number | null = null
  private revision = 0
  private readonly scenario: Scenario
  private readonly benchmarks: Benchmarks
  private readonly cluster: Benchmarks['clusters'][number]

  constructor(
    { scenario, seed, branch }: Session,
    benchmarks: Benchmarks,
    cluster: Benchmarks['clusters'][number],
  ) {
    this.scenario = scenario
    this.benchmarks = benchmarks
    this.cluster = cluster
    this.view = { label: cluster.label, micros: 0, writes: 0, isOver: false }
    const topology = { ...scenario.topology, etcd: cluster.etcd }
    const { options, build } = worldFor({ topology, chapters: [] }, seed, branch.kernel.lazyCode)
    this.kernel = new Kernel({ ...options, onEvent: (event) => this.note(event) })
    build(this.kernel)
  }

  advance(): void {
    const { kernel } = this
    if (kernel === null) return
    const settled = durationMicros(this.scenario.settle)
    for (let count = 0; count < PIECE && !this.view.isOver; count++) {
      if (this.begun === null && kernel.now >= settled) this.begin(kernel)
      if (!kernel.step() || kernel.now > settled + MAX_MICROS) this.view = { ...this.view, isOver: true }
    }
    if (this.view.isOver) this.kernel = null
  }

  private begin(kernel: Kernel): void {
    for (const spec of this.cluster.faults)
      perform(kernel, { do: 'fault', spec: spec as FaultSpec, as: null })
    this.begun = kernel.now
    perform(kernel, { do: 'kubectl', line: this.benchmarks.kubectl, files: {} })
  }

  private note(event: TraceEvent): void {
    if (this.begun === null || this.view.isOver || isMessage(event) || event.type !== 'storage') return
    // Each member of etcd reports each write. Count it once.
    if (event.revision <= this.revision) return
    this.revision = event.revision
    this.view = {
      ...this.view,
      micros: event.at - this.begun,
      writes: this.view.writes + 1,
      isOver: matches(
        this.benchmarks.until,
        factsOf(event, () => undefined),
      ),
    }
  }
}

// cache: the benchmarks of a session. Each call continues them.
const known = new WeakMap<Session, readonly Benchmark[]>()

/** The current results of the scenario's benchmarks. Each call does a part of the work. Empty if the scenario has none. */
export function benchmarksOf(session: Session): readonly BenchmarkView[] {
  const { benchmarks } = session.scenario
  if (benchmarks === undefined) return []
  const all = known.get(session) ?? benchmarks.clusters.map((one) => new Benchmark(session, benchmarks, one))
  known.set(session, all)
  all.find(({ view }) => !view.isOver)?.advance()
  return all.map(({ view }) => view)
}

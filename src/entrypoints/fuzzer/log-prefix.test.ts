// Checks that the log is append-only: in a random history, the log at an earlier time is a prefix of the
// later log. The earlier log comes from a separate run that stops at that time.
import { expect, test } from 'vitest'
import { runScenario } from '../../session/headless.ts'
import { log } from '../../session/readers/log/index.ts'
import { sampleRows } from '../../simulator/testing/sample.ts'
import { lazyCode } from '../backend/lazy-code.ts'
import { generateTestCase, MIN_DURATION_MICROS } from './generate.ts'
import { profiles } from './profiles.ts'
import { testCaseToScenario } from './test-case.ts'

const PROFILES = [...profiles.values()]
/** One seed for each profile. */
const SEEDS = PROFILES.map((_, index) => index + 1)
/** Extends the minimal 30 s of user actions and faults to 90 s. */
const EXTRA_DURATION_MICROS = 60_000_000
const END_MICROS = 150_000_000

test.each(sampleRows(SEEDS, SEEDS.length))(
  'seed %i: the earlier log is a prefix of the later log',
  (seed) => {
    const profile = PROFILES[(seed - 1) % PROFILES.length]!
    const scenario = testCaseToScenario(
      generateTestCase(seed, profile, MIN_DURATION_MICROS + EXTRA_DURATION_MICROS),
      {
        en: '',
        'zh-CN': '',
      },
    )
    const { session } = runScenario(scenario, lazyCode, { until: END_MICROS })
    const fullLog = log(session)
    // Stop the second run at the middle entry, to expose any log entry that depends on later events.
    const entriesAfterStartup = fullLog.filter(({ at }) => at > session.start)
    const cutoff = entriesAfterStartup[Math.floor(entriesAfterStartup.length / 2)]!.at + 1
    const partialLog = log(runScenario(scenario, lazyCode, { until: cutoff }).session)
    expect(partialLog).toEqual(fullLog.slice(0, partialLog.length))
    expect(fullLog[partialLog.length]?.at ?? cutoff).toBeGreaterThanOrEqual(cutoff)

    // A new branch inherits some entries and derives the rest from the projections of its recording.
    session.branchOffAt(END_MICROS, '')
    expect(log(session)).toEqual(fullLog)
  },
)

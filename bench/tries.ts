// Compares the processor time of a try with that of the same scenario in a full session: `npx tsx bench/tries.ts [LESSON]`. Both
// are played in turns, so a busy machine slows both. It fails if the try costs more than three quarters.

import { readFileSync } from 'node:fs'
import { lazyCode } from '../src/hosts/session-host/lazy-code.ts'
import { TryRecorder } from '../src/session/experiments/try-recorder.ts'
import { playScenario } from '../src/session/headless.ts'
import { playRecorded } from '../src/session/runner/play-recorded.ts'
import { settingOf } from '../src/session/scenarios/experiment/knobs.ts'
import { tryFile } from '../src/session/scenarios/experiment/try-file.ts'
import { parseScenario } from '../src/session/scenarios/scenario-file.ts'
import { COMMANDS } from '../src/tools/kubectl/commands/index.ts'
import { LAZY_COMMANDS } from '../src/tools/kubectl/commands/lazy.ts'
import { cpuOf, summary } from './measure.ts'

const MAX_RATIO = 0.75
/** The compiler is still at work in the first rounds. */
const WARM_UPS = 6
const ROUNDS = 5

const [name = 'rolling-update'] = process.argv.slice(2)
const lesson = parseScenario(
  readFileSync(new URL(`../src/features/lessons/scenarios/${name}.yaml`, import.meta.url), 'utf8'),
)
const { experiment } = lesson
if (experiment === undefined) throw new Error(`${name} has no experiment.`)
const setting = settingOf(experiment.knobs)
const scenario = parseScenario(tryFile(lesson, experiment, setting))
lazyCode.set(LAZY_COMMANDS, COMMANDS)

const rounds = Array.from({ length: WARM_UPS + ROUNDS }, () => ({
  light: cpuOf(() => {
    Array.from(playRecorded(scenario, lazyCode, (session) => new TryRecorder(session, experiment, setting)))
  }),
  full: cpuOf(() => playScenario(scenario, lazyCode)),
})).slice(WARM_UPS)
const light = summary(rounds.map((round) => round.light)).median
const full = summary(rounds.map((round) => round.full)).median
const ratio = light / full
console.log(
  `${name}: a try ${light.toFixed(0)} ms, a full session ${full.toFixed(0)} ms, ratio ${ratio.toFixed(2)}`,
)
if (ratio > MAX_RATIO) process.exitCode = 1

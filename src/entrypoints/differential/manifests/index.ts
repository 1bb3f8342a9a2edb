// Compares how the real apiserver and ours validate manifests that each contain one mutation.
import type { ApiClientResponse } from '../api-client.ts'
import type { Comparison, ComparisonOptions, ComparisonResult } from '../comparison.ts'
import { KNOWN_MANIFEST_DIFFERENCES } from '../known-differences.ts'
import { startRealControlPlane } from '../real-control-plane.ts'
import { findMissingControlPlanePrograms } from '../real-programs.ts'
import { startSimulatedCluster } from '../simulated-cluster.ts'
import type { Outcome, Server } from './case-runner.ts'
import { CaseRunner, sortCreatesFirst } from './case-runner.ts'
import type { ManifestCase } from './cases.ts'
import { sampleCases } from './cases.ts'
import type { OutcomeDifferences } from './compare-outcomes.ts'
import { compareOutcomes } from './compare-outcomes.ts'
import type { Manifest } from './corpus.ts'
import { readCorpus } from './corpus.ts'
import { selectSample, writeSample } from './sample.ts'

const CASE_COUNT = 600
const MIN_AGREEMENT_RATIO = 0.995

export const manifests: Comparison = {
  name: 'manifests',
  findMissingDependencies: findMissingControlPlanePrograms,
  run,
}

/**
 * The real apiserver closes the connection after some panics. This is treated as a rejection with status 500.
 */
const CONNECTION_CLOSED_RESPONSE: ApiClientResponse = {
  status: 500,
  body: { message: 'the connection was closed' },
  warnings: [],
}

async function runOnRealServer(
  prerequisites: readonly Manifest[],
  cases: readonly ManifestCase[],
): Promise<readonly Outcome[]> {
  const { api, stop } = await startRealControlPlane({ hasControllers: false })
  const server: Server = {
    request: (...args) =>
      api
        .request(...args)
        .catch((error) =>
          error?.code === 'ECONNRESET' ? CONNECTION_CLOSED_RESPONSE : Promise.reject(error),
        ),
  }
  try {
    const runner = new CaseRunner(server)
    await runner.store(prerequisites)
    const outcomes: Outcome[] = []
    for (const testCase of cases) outcomes.push(await runner.run(testCase))
    return outcomes
  } finally {
    await stop()
  }
}

/** Stops the controller manager and scheduler so that stored objects stay unchanged, as on the real side. */
async function startSimulatedServer(prerequisites: readonly Manifest[]) {
  const cluster = await startSimulatedCluster(1)
  for (const target of ['kube-controller-manager-1', 'kube-scheduler-1'])
    await cluster.control.requestOrThrow('POST', '/faults', { body: { fault: 'process-down', target } })
  const runner = new CaseRunner(cluster.api)
  await runner.store(prerequisites)
  return { cluster, runner }
}

/**
 * If a case crashes the simulation, the error becomes its outcome and the next case runs on a new cluster.
 */
async function runOnSimulatedServer(
  prerequisites: readonly Manifest[],
  cases: readonly ManifestCase[],
): Promise<readonly (Outcome | Error)[]> {
  const outcomes: (Outcome | Error)[] = []
  let ours = await startSimulatedServer(prerequisites)
  for (const testCase of cases) {
    try {
      outcomes.push(await ours.runner.run(testCase))
    } catch (error) {
      // If the simulation has crashed, `stop` rejects with the exception behind the failed request.
      const cause = await ours.cluster.stop().then(
        () => error,
        (stopError) => stopError,
      )
      outcomes.push(new Error(String(cause)))
      ours = await startSimulatedServer(prerequisites)
    }
  }
  await ours.cluster.stop()
  return outcomes
}

/** Formats how many cases agree in `aspect`, out of those it applies to, such as `598 of 600`. */
function formatAgreement(
  comparisons: readonly OutcomeDifferences[],
  aspect: keyof OutcomeDifferences,
): string {
  const texts = comparisons.flatMap((differences) => differences[aspect] ?? [])
  return `${texts.filter((text) => text === '').length} of ${texts.length}`
}

async function run({ seed, match, isRecording }: ComparisonOptions): Promise<ComparisonResult> {
  const { prerequisites, manifests: validManifests } = readCorpus()
  const sampledCases = isRecording
    ? selectSample(validManifests)
    : sampleCases(validManifests, seed, CASE_COUNT)
  const cases = sortCreatesFirst(
    sampledCases.filter(({ name }) => isRecording || new RegExp(match).test(name)),
  )
  const [real, ours] = await Promise.all([
    runOnRealServer(prerequisites, cases),
    runOnSimulatedServer(prerequisites, cases),
  ])
  if (isRecording) writeSample(cases, real)
  const failures: string[] = []
  const verdictMismatches: string[] = []
  const comparisons = cases.flatMap(({ name }, index) => {
    const [realOutcome, ourOutcome] = [real[index], ours[index]]
    if (realOutcome === undefined || ourOutcome === undefined) return []
    if (ourOutcome instanceof Error || (ourOutcome.status >= 500 && realOutcome.status < 500)) {
      const message = ourOutcome instanceof Error ? ourOutcome.message : ourOutcome.body.message
      failures.push(`${name}\nours failed: ${message}`)
      return []
    }
    const differences = compareOutcomes(realOutcome, ourOutcome)
    if (differences.verdict !== '') verdictMismatches.push(`${name}\n${differences.verdict}`)
    return [differences]
  })
  const matchCount = comparisons.length - verdictMismatches.length
  const unknownMismatches = verdictMismatches.filter(
    (text) => !KNOWN_MANIFEST_DIFFERENCES.some(({ pattern }) => pattern.test(text)),
  )
  const summary = [
    `${matchCount} of ${cases.length} accepted or refused alike, ${verdictMismatches.length - unknownMismatches.length} known differences, ${failures.length} failures of ours`,
    `the same status in ${formatAgreement(comparisons, 'status')}`,
    `the same fields in ${formatAgreement(comparisons, 'fields')} invalid ones`,
    `the same warnings in ${formatAgreement(comparisons, 'warnings')} accepted ones, and the same object in ${formatAgreement(comparisons, 'object')}`,
  ].join('; ')
  const hasPassed =
    failures.length === 0 && cases.length > 0 && matchCount >= MIN_AGREEMENT_RATIO * cases.length
  return {
    summary,
    stats: { verdicts: [matchCount, cases.length] },
    differences: [...failures, ...unknownMismatches],
    hasPassed,
  }
}

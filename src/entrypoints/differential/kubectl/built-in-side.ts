// Runs a line with the built-in kubectl, on a copy of a cluster.
import type { Session } from '../../../session/session.ts'
import { seconds } from '../../../simulator/micros.ts'
import type { HomeFiles, Outcome } from './case.ts'
import { findChangedFiles, mayWriteFiles } from './case.ts'
import { buildScript, copyCluster, readHomeFiles, readWrittenObjects, runCommand } from './clusters.ts'

/** Less than the default timeout of `kubectl wait`, which the real client would spend in wall-clock time. */
const TIME_LIMIT = seconds(20)

export interface TimedOutcome extends Outcome {
  /** In virtual time. */
  readonly durationMicros: number
}

export function runBuiltIn(original: Session, line: string, files: HomeFiles): TimedOutcome {
  const cluster = copyCluster(original)
  const initialEventCount = cluster.branch.recording.length
  const { stdout, stderr, finalEvent } = runCommand(cluster, buildScript(line), TIME_LIMIT)
  return {
    exitCode: finalEvent?.exitCode ?? null,
    stdout: stdout + (finalEvent?.editor?.text ?? ''),
    stderr,
    durationMicros: cluster.branch.head - cluster.start,
    objects: readWrittenObjects(cluster, initialEventCount),
    files: mayWriteFiles(line) ? findChangedFiles(files, readHomeFiles(cluster)) : {},
  }
}

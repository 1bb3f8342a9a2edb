// Reduces the request log of a workflow (a scripted etcd failure, real or simulated) to the observations
// listed in observations.md. Each sample in the log is one request and its result.
import type { Observation, Observations } from '../observations.ts'
import { roundTime } from '../observations.ts'
import type { Sample, WorkflowLog } from './run-workflow.ts'
import type { EtcdWorkflow } from './workflows.ts'

const hasFailed = ({ error }: Sample): boolean => error !== null
const maxTime = (times: readonly number[]) => (times.length === 0 ? undefined : roundTime(Math.max(...times)))
const timeOrNever = (time?: number): Observation => (time === undefined ? 'never' : roundTime(time))
const formatError = ({ status, error }: Sample): string =>
  `${status} ${error?.replaceAll(/\w[\w.-]*:\d+/g, 'ADDRESS')}`

function findMostFrequent(values: readonly string[]): string | undefined {
  const count = (value: string): number => values.filter((other) => other === value).length
  // The first sort breaks ties alphabetically.
  return [...new Set(values)].sort().sort((a, b) => count(b) - count(a))[0]
}

function describeFailedShare(samples: readonly Sample[]): string {
  if (samples.every(hasFailed)) return 'all'
  return samples.some(hasFailed) ? 'some' : 'none'
}

/** The last seconds of a workflow, in which every write must succeed. */
const FINAL_SECONDS = 3
/** Less than half the interval between two writes, so that at most one of them counts as racing. */
const RACE_SECONDS = 0.2

/** Throws if a request failed before the fault, because the run then says nothing about the fault. */
export function observe({ name, targets, restartAt, endAt }: EtcdWorkflow, log: WorkflowLog): Observations {
  const earlyFailure = log.samples.find((sample) => hasFailed(sample) && sample.sentAt + sample.duration < 0)
  if (earlyFailure !== undefined) throw new Error(`${name}: before the fault: ${formatError(earlyFailure)}`)
  const samplesOfKind = (kind: Sample['kind']) => log.samples.filter((sample) => sample.kind === kind)
  const failuresOfKind = (kind: Sample['kind']) => samplesOfKind(kind).filter(hasFailed)
  const writes = samplesOfKind('write')
  const writesBetween = (from: number, to: number) =>
    writes.filter(({ sentAt }) => sentAt >= from && sentAt <= to)
  const failedWrites = failuresOfKind('write')
  const isStored = (write: Sample): boolean => log.storedNames.includes(write.name ?? '')
  const outlastsOutage = (write: Sample, outageEnd: number): boolean =>
    !hasFailed(write) && write.sentAt < outageEnd && write.sentAt + write.duration > outageEnd
  // Chance decides whether a write is stored if it times out just as the restarted members commit their backlog.
  const backlog = writes.filter((write) => restartAt !== undefined && outlastsOutage(write, restartAt))
  const recoveredAt = Math.min(...backlog.map(({ sentAt, duration }) => sentAt + duration))
  const racesRecovery = ({ sentAt, duration }: Sample): boolean =>
    Math.abs(sentAt + duration - recoveredAt) < RACE_SECONDS
  return {
    'a write fails': failedWrites.length > 0,
    'write error': findMostFrequent(failedWrites.map(formatError)),
    'slowest failed write': maxTime(failedWrites.map(({ duration }) => duration)),
    'last failed write': maxTime(failedWrites.map(({ sentAt }) => sentAt)),
    'failed writes at 3 to 9 s': describeFailedShare(writesBetween(3, 9)),
    'a failed write is stored':
      failedWrites.length === 0
        ? undefined
        : failedWrites.some((write) => isStored(write) && !racesRecovery(write)),
    'GET error': findMostFrequent(failuresOfKind('get').map(formatError)) ?? 'none',
    'slowest GET': maxTime(samplesOfKind('get').map(({ duration }) => duration)),
    'cached LIST error':
      findMostFrequent(failuresOfKind('list').map(({ status }) => String(status))) ?? 'none',
    'watch ends': timeOrNever(log.endedAt.watch),
    'livez fails': failuresOfKind('livez').length > 0,
    'readyz fails': failuresOfKind('readyz').length > 0,
    'scheduler exits': timeOrNever(log.endedAt['kube-scheduler']),
    'controller manager exits': timeOrNever(log.endedAt['kube-controller-manager']),
    'a waiting write succeeds':
      restartAt === undefined || targets.includes('apiserver')
        ? undefined
        : writes.some((write) => outlastsOutage(write, restartAt)),
    'writes succeed at the end': !writesBetween(endAt - FINAL_SECONDS, endAt).some(hasFailed),
  }
}

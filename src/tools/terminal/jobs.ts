// Tracks the terminal's background jobs, which are started by `&` or by a program and managed with `jobs`,
// `wait` and `kill`.

import type { ProcessStart, ProcessView } from '../../linux/shell/system.ts'
import type { Micros } from '../../simulator/micros.ts'
import type { Context } from '../../simulator/process.ts'
import type { Outcome, TaskState, TaskTable, Token } from '../../simulator/task.ts'
import { newShell } from '../shared/new-shell.ts'
import type { CommandLine } from './line.ts'

/** The `pid` with which a command waits for all of its child jobs. */
const ALL_CHILDREN = 0
/** Replaces the PID of a foreground command, which isn't a job. */
const FOREGROUND_PID = 0

/** A command that is waiting for a job, or for `ALL_CHILDREN`. */
interface JobWaiter {
  readonly token: Token
  readonly pid: number
  /** The PID of the job that is waiting, or `FOREGROUND_PID`. */
  readonly parent: number
}

export interface Jobs {
  waiters: readonly JobWaiter[]
  /** The exit codes of the most recently finished jobs. */
  exitCodes: readonly (readonly [pid: number, exitCode: number])[]
}

/** The timer message that is sent when waiting for a job times out. */
export interface WaitTimeoutMessage {
  readonly type: 'wait-timeout'
  readonly waiting: JobWaiter
}

const MAX_EXIT_CODES = 100
/** The result of `program-wait` when it times out. */
const WAIT_TIMED_OUT = -1
const UNKNOWN_JOB_EXIT_CODE = 127

type Resolve = (token: Token, value: unknown) => void

/** The running jobs. The process id of a job is the id of its task. */
export const listRunningJobs = ({
  running,
}: TaskTable): readonly (ProcessView & { readonly parent: number })[] =>
  [...running.values()].flatMap(({ id, args }) => {
    const { job, shell } = args[0] as CommandLine
    if (job === undefined) return []
    const { number, parent, startedAt } = job
    const isDaemon = parent !== FOREGROUND_PID && !running.has(parent)
    return [{ pid: id, job: number, parent, isDaemon, command: shell.script.split(' '), startedAt }]
  })

/** The command line for a job. A job that a program has started gets a new shell with the program's environment. */
export function buildJobCommandLine(
  { command, shell, environment, directory }: ProcessStart,
  tasks: TaskTable,
  parent: TaskState,
  now: Micros,
): CommandLine {
  const jobNumbers = listRunningJobs(tasks).map(({ job = 0 }) => job)
  const script = command.map((arg) => `'${arg.replaceAll("'", "'\\''")}'`).join(' ')
  return {
    stdin: '',
    isBackground: true,
    shell: shell ?? { ...newShell({ ...Object.fromEntries(environment), PWD: directory }), script },
    job: { number: Math.max(0, ...jobNumbers) + 1, parent: jobPidOf(parent), startedAt: now },
  }
}

const jobPidOf = ({ id, args }: TaskState): number =>
  (args[0] as CommandLine).job === undefined ? FOREGROUND_PID : id

const isWaitSatisfied = ({ pid, parent }: JobWaiter, tasks: TaskTable): boolean =>
  !listRunningJobs(tasks).some((job) => (pid === ALL_CHILDREN ? job.parent === parent : job.pid === pid))

const getExitCode = ({ exitCodes }: Jobs, pid: number): number =>
  pid === ALL_CHILDREN ? 0 : (exitCodes.findLast(([jobPid]) => jobPid === pid)?.[1] ?? UNKNOWN_JOB_EXIT_CODE)

export function waitForJob(
  jobs: Jobs,
  tasks: TaskTable,
  { pid, timeout }: { readonly pid: number; readonly timeout: Micros | null },
  token: Token,
  context: Context,
): Outcome {
  const task = tasks.running.get(token.task)
  const waiter: JobWaiter = { token, pid, parent: task === undefined ? FOREGROUND_PID : jobPidOf(task) }
  if (isWaitSatisfied(waiter, tasks)) return { value: getExitCode(jobs, pid) }
  jobs.waiters = [...jobs.waiters, waiter]
  const timeoutMessage: WaitTimeoutMessage = { type: 'wait-timeout', waiting: waiter }
  if (timeout !== null) context.timer(timeout, timeoutMessage, { continues: true })
  return 'pending'
}

export function handleWaitTimeout(
  jobs: Jobs,
  { waiting: { token, pid } }: WaitTimeoutMessage,
  resolve: Resolve,
): void {
  const isTimedOutWaiter = (waiter: JobWaiter): boolean =>
    waiter.token.task === token.task && waiter.pid === pid
  if (!jobs.waiters.some(isTimedOutWaiter)) return
  jobs.waiters = jobs.waiters.filter((waiter) => !isTimedOutWaiter(waiter))
  resolve(token, WAIT_TIMED_OUT)
}

/**
 * Records a job's exit code and resumes the commands that were waiting for it.
 * @param tasks the running tasks, which must no longer include the job
 */
export function handleJobExit(
  jobs: Jobs,
  tasks: TaskTable,
  pid: number,
  exitCode: number,
  resolve: Resolve,
): void {
  jobs.exitCodes = [...jobs.exitCodes, [pid, exitCode] as const].slice(-MAX_EXIT_CODES)
  const satisfiedWaiters = jobs.waiters.filter((waiter) => isWaitSatisfied(waiter, tasks))
  jobs.waiters = jobs.waiters.filter((waiter) => !satisfiedWaiters.includes(waiter))
  for (const waiter of satisfiedWaiters) resolve(waiter.token, getExitCode(jobs, waiter.pid))
}

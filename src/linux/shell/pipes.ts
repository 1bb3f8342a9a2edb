// Runs pipelines lazily. The last command runs first, and each read resumes the previous command until that
// command writes something. As a result, `kubectl logs -f web | grep error` prints lines as they arrive, and
// `yes | head -3` terminates.
import type { Pipeline } from 'unbash'
import type { Effect, Task } from '../../simulator/task.ts'
import { completedTask } from '../../simulator/task.ts'
import { enforceLengthLimit } from './limits.ts'
import type { ShellContext } from './shell-context.ts'
import type { Output } from './streams.ts'
import { BrokenPipe, PIPE_CAPACITY, TextInput } from './streams.ts'

class Pipe extends TextInput implements Output {
  readonly capacity = PIPE_CAPACITY
  /** The writer's exit code. */
  status = 0
  private readonly writer: Task<number>
  /** The effect that the writer last yielded. It is performed when the writer is resumed. */
  private pendingEffect: Effect | null = null
  private isWriterDone = false
  private isReaderOpen = true

  constructor(startWriter: (pipe: Output) => Task<number>) {
    super('')
    this.writer = startWriter(this)
  }

  write(text: string): Task<void> {
    if (!this.isReaderOpen && text !== '') throw new BrokenPipe()
    this.buffer = enforceLengthLimit(this.buffer + text)
    return completedTask(undefined)
  }

  protected override *readMore(): Task<boolean> {
    const initialLength = this.buffer.length
    while (!this.isWriterDone) {
      const writtenLength = this.buffer.length - initialLength
      // Keep running through effects that take no time, because the output after them arrives at the same
      // instant.
      const isInstant =
        this.pendingEffect?.effect === 'program-step' || this.pendingEffect?.isConstant === true
      if (writtenLength >= PIPE_CAPACITY || (writtenLength > 0 && !isInstant)) return true
      yield* this.stepWriter()
    }
    return this.buffer.length > initialLength
  }

  private *stepWriter(): Task<void> {
    const effectResult: unknown = this.pendingEffect === null ? undefined : yield this.pendingEffect
    const next = this.writer.next(effectResult)
    this.pendingEffect = next.done === true ? null : next.value
    if (next.done !== true) return
    this.isWriterDone = true
    this.status = next.value
  }

  /**
   * Closes the read end, so that the writer's next write fails with a broken pipe. If the writer hasn't
   * started yet, it first runs until it produces output.
   */
  *close(): Task<void> {
    if (this.pendingEffect === null) yield* this.readMore()
    this.isReaderOpen = false
    while (!this.isWriterDone) yield* this.stepWriter()
  }

  /** Abandons the writer without running it further. */
  abandon(): void {
    this.writer.return(0)
  }
}

/** Runs a pipeline and returns the exit code of each command. */
export function* runPipeline(shell: ShellContext, pipeline: Pipeline): Task<readonly number[]> {
  const { commands, operators } = pipeline
  const { stdout, stderr } = shell.streams
  const pipes: Pipe[] = []
  let status = 0
  try {
    for (const [index, command] of commands.entries()) {
      const stdin = pipes.at(-1) ?? shell.streams.stdin
      const startCommand = (output: Output): Task<number> => {
        const errorOutput = operators[index] === '|&' ? output : stderr
        return shell.runInSubshell(
          { ...shell.streams, stdin, stdout: output, stderr: errorOutput },
          (subshell) => subshell.runCommand(command),
        )
      }
      if (index === commands.length - 1) status = yield* startCommand(stdout)
      else pipes.push(new Pipe(startCommand))
    }
    for (const pipe of pipes.toReversed()) yield* pipe.close()
  } finally {
    for (const pipe of pipes) pipe.abandon()
  }
  return [...pipes.map((pipe) => pipe.status), status]
}

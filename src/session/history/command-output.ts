// Collects the output of a command line from the recording as the simulation advances.
import type { RecordedEvent } from '../../simulator/trace.ts'
import type { StampedCommand } from '../commands/commands.ts'
import type { Branch } from './branch.ts'
import type { Recording } from './recording.ts'

export type OutputEvent = RecordedEvent & { readonly type: 'output' }

export class CommandOutput {
  stdout = ''
  stderr = ''
  /** Null while the command runs. */
  exitCode: number | null = null
  /**
   * The event with which the command exited or started waiting for external input. Null while it is running.
   */
  finalEvent: OutputEvent | null = null
  private readonly recording: Recording
  readonly command: number
  private nextIndex: number

  /** @param command The `seq` of the command. */
  constructor(recording: Recording, command: number) {
    this.recording = recording
    this.command = command
    this.nextIndex = recording.indexOf(command)
  }

  get isFinished(): boolean {
    return this.finalEvent !== null
  }

  /** True if the command belongs to this history. */
  belongsTo(recording: Recording): boolean {
    return this.recording === recording
  }

  /** Reads the new events and returns `isFinished`. */
  update(): boolean {
    const { recording, command } = this
    for (; this.nextIndex < recording.length && !this.isFinished; this.nextIndex++) {
      const event = recording.event(this.nextIndex)
      if (event?.type !== 'output' || !('command' in event) || event.command !== command) continue
      this.stdout += event.stdout
      this.stderr += event.stderr
      // `prompt` and `rests` mark a command that is waiting for input or external events instead of exiting.
      if ((event.exitCode ?? event.prompt ?? event.rests) === undefined) continue
      this.finalEvent = event
      this.exitCode = event.exitCode ?? 0
    }
    return this.isFinished
  }
}

/** The output of a command line that the branch has run. */
export function findCommandOutput(
  { recording, commands }: Branch,
  stampedCommand: StampedCommand,
): CommandOutput {
  // A script can start several lines in one microsecond.
  const isSimultaneous = ({ at, command }: StampedCommand): boolean =>
    at === stampedCommand.at && command.do === 'kubectl'
  let commandsToSkip = commands.filter(isSimultaneous).indexOf(stampedCommand)
  for (let index = recording.lengthAt(stampedCommand.at - 1); index < recording.length; index++) {
    const event = recording.event(index)
    if (event?.type !== 'command' || !('command' in event) || event.command.type !== 'kubectl') continue
    if (commandsToSkip === 0) return new CommandOutput(recording, event.seq)
    commandsToSkip--
  }
  throw new Error('the command line has no trace event')
}

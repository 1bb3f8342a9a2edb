// The output of a command line, read from the recording as the simulation goes on.
import type { Recording } from './recording.ts'

export class CommandOutput {
  stdout = ''
  stderr = ''
  /** Null while the command runs. */
  exitCode: number | null = null
  /** True if the command has ended, or if it waits for something from outside. */
  isOver = false
  private readonly recording: Recording
  private readonly command: number
  private read: number

  /** @param command its `seq` */
  constructor(recording: Recording, command: number) {
    this.recording = recording
    this.command = command
    this.read = recording.indexOf(command)
  }

  /** True if the command belongs to this history. */
  isIn(recording: Recording): boolean {
    return this.recording === recording
  }

  /** Reads the new events. Returns `isOver`. */
  update(): boolean {
    const { recording, command } = this
    for (; this.read < recording.length && !this.isOver; this.read++) {
      const event = recording.event(this.read)
      if (event?.type !== 'output' || !('command' in event) || event.command !== command) continue
      this.stdout += event.stdout
      this.stderr += event.stderr
      this.isOver = (event.exitCode ?? event.prompt ?? event.rests) !== undefined
      if (this.isOver) this.exitCode = event.exitCode ?? 0
    }
    return this.isOver
  }
}

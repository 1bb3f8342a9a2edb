// The line discipline for `kubectl exec -it`. The client sends individual keystrokes but simulated programs
// read whole lines, so this class echoes keys, supports line editing, and sends the line on Enter.

interface TerminalCallbacks {
  /** Shows text to the user. */
  show(text: string): void
  /** Sends a completed line, or a control character such as ^C, to the program. */
  sendInput(text: string): void
}

const CTRL_C = '\u0003'
const CTRL_D = '\u0004'
const CTRL_U = '\u0015'
const CTRL_W = '\u0017'
const DELETE = '\u007f'
const ESCAPE = '\u001b'
/** Matches one keystroke: an escape sequence or a single character. */
const KEY = new RegExp(`${ESCAPE}(?:\\[[0-9;]*.|O.|.)?|[\\s\\S]`, 'gu')
const ERASE = '\b \b'

export class Terminal {
  private readonly callbacks: TerminalCallbacks
  private line = ''
  private readonly history: string[] = []
  private historyIndex = 0

  constructor(callbacks: TerminalCallbacks) {
    this.callbacks = callbacks
  }

  /** Shows the program's output. */
  print(text: string): void {
    this.callbacks.show(text.replace(/\r?\n/g, '\r\n'))
  }

  /** Shows the prompt, followed by the text that the user has already typed. */
  prompt(text: string): void {
    this.print(text + this.line)
  }

  /** Handles keystrokes from the client. */
  type(keys: string): void {
    for (const [key] of keys.matchAll(KEY)) this.press(key)
  }

  private press(key: string): void {
    switch (key) {
      case '\r':
      case '\n':
        return this.submitLine()
      case DELETE:
      case '\b':
        return this.replaceLine(this.line.replace(/.$/u, ''))
      case CTRL_U:
        return this.replaceLine('')
      case CTRL_W:
        return this.replaceLine(this.line.replace(/\S*\s*$/, ''))
      case CTRL_C:
        this.line = ''
        this.callbacks.show('^C\r\n')
        return this.callbacks.sendInput(key)
      case CTRL_D:
        return this.line === '' ? this.callbacks.sendInput(key) : undefined
      // Up and Down each have two encodings, depending on the terminal's cursor key mode.
      case '\u001b[A':
      case '\u001bOA':
        return this.navigateHistory(-1)
      case '\u001b[B':
      case '\u001bOB':
        return this.navigateHistory(1)
    }
    // Ignore other control characters and escape sequences, which would garble the line.
    if (key < ' ' && key !== '\t') return
    this.line += key
    this.callbacks.show(key)
  }

  private submitLine(): void {
    const { line } = this
    if (line.trim() !== '' && line !== this.history.at(-1)) this.history.push(line)
    this.historyIndex = this.history.length
    this.line = ''
    this.callbacks.show('\r\n')
    this.callbacks.sendInput(`${line}\n`)
  }

  private navigateHistory(step: number): void {
    const index = this.historyIndex + step
    if (index < 0 || index > this.history.length) return
    this.historyIndex = index
    this.replaceLine(this.history[index] ?? '')
  }

  private replaceLine(line: string): void {
    let keptLength = 0
    if (line.startsWith(this.line)) keptLength = this.line.length
    else if (this.line.startsWith(line)) keptLength = line.length
    const erasedCharacters = [...this.line.slice(keptLength)]
    this.callbacks.show(ERASE.repeat(erasedCharacters.length) + line.slice(keptLength))
    this.line = line
  }
}

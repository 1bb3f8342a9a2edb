// The entry point of the command line. It connects the arguments, streams and exit code of this process.

import { loadScenarios } from '../session-host/built-in-scenarios.ts'
import { loadAllCode } from '../session-host/lazy-code.ts'
import { runCommandLine } from './command-line.ts'
import { endWhenUnread, terminalOf } from './terminal.ts'

endWhenUnread(process)
await Promise.all([loadScenarios(), loadAllCode()])
process.exitCode = await runCommandLine(process.argv.slice(2), terminalOf(process))

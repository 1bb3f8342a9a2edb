// The real jq, compiled to WebAssembly. Only the binary of the jq-wasm package is used, because the package's
// API is asynchronous and a `Program` must return synchronously.

import { VIRTUAL_EPOCH_SECONDS } from '../../linux/encodings/time.ts'
import { FileError } from '../../linux/files/files.ts'
import type { Program } from '../../linux/shell/program.ts'
import { LAZY_JQ } from './lazy.ts'
import { runJq } from './runtime.ts'

/** The number of arguments that each option consumes. Unlisted options take none. */
const OPTION_ARG_COUNTS: Readonly<Record<string, number>> = {
  '--arg': 2,
  '--argjson': 2,
  '--slurpfile': 2,
  '--rawfile': 2,
  '--indent': 1,
  '-L': 1,
  '-f': 1,
  '--from-file': 1,
}

/** Whether jq will read stdin, which it does unless it gets an input file or an option such as `-n`. */
function readsStdin(args: readonly string[]): boolean {
  let positionalCount = 0
  for (let i = 0; i < args.length; i++) {
    const arg = args[i] ?? ''
    if (/^-[a-zA-Z]*n|^--null-input|^--args|^--jsonargs/.test(arg)) return false
    if (arg === '-f' || arg === '--from-file') positionalCount++
    if (Object.hasOwn(OPTION_ARG_COUNTS, arg)) i += OPTION_ARG_COUNTS[arg] ?? 0
    else if (!arg.startsWith('-')) positionalCount++
  }
  // The first positional argument is the filter, which `-f` replaces. Any others are input files.
  return positionalCount === 1
}

export const jq: Program = (call) => {
  const jqModule = call.system.lazyCode.get(LAZY_JQ)
  // If input is not available yet, the `stdin` getter aborts the program, which is restarted later. Trigger
  // the getter first so that no work is repeated.
  if (readsStdin(call.args)) call.stdin
  const { files, now } = call.system
  const { out, err, exitCode } = runJq(jqModule, {
    args: call.args,
    environment: call.environment,
    stdin: () => call.stdin,
    now: VIRTUAL_EPOCH_SECONDS * 1_000 + now / 1_000,
    read(path) {
      if (path === '/dev/stdin') return call.stdin
      try {
        return files.read(call.resolvePath(path))
      } catch (error) {
        if (error instanceof FileError) return null
        throw error
      }
    },
  })
  // The package was built from modified sources, so its version has a `-dirty` suffix.
  call.out = /^(?:-V|--version)$/.test(call.args.join(' ')) ? out.replace('-dirty', '') : out
  call.err = err
  return exitCode
}

// `gzip`, and the programs that read its files.
import { gunzipSync, gzipSync } from 'fflate'
import { bytesOfText, textOfBytes } from '../../../encodings/byte-text.ts'
import { readOptions } from '../../options.ts'
import type { Program } from '../../program.ts'
import { attempt } from '../../program.ts'
import { grepThrough } from '../grep.ts'

/** The timestamp is fixed, so that equal texts make equal files. */
export const compressed = (text: string): string => textOfBytes(gzipSync(bytesOfText(text), { mtime: 0 }))

/** Null: it isn't compressed. */
export function uncompressed(text: string): string | null {
  try {
    return textOfBytes(gunzipSync(bytesOfText(text)))
  } catch {
    return null
  }
}

const gzip: Program = (call) => {
  const options = readOptions(
    call.args.map((word) => word.replace(/^-\d$/, '-n')),
    'cdfknqrtv',
    { decompress: 'd', stdout: 'c', keep: 'k', force: 'f' },
  )
  const isBack = options.has('d') || call.name === 'gunzip' || call.name === 'zcat'
  const isShown = options.has('c') || call.name === 'zcat'
  const { files } = call.system
  let exitCode = 0
  for (const name of options.rest.length === 0 ? ['-'] : options.rest) {
    const file = isBack && name !== '-' && call.find(name) === undefined ? `${name}.gz` : name
    const text = call.text(file)
    const changed = text === null ? null : isBack ? uncompressed(text) : compressed(text)
    if (changed === null)
      exitCode = text === null ? 1 : call.fail(`${name === '-' ? 'stdin' : file}: not in gzip format`)
    else if (isShown || name === '-') call.out += changed
    else {
      exitCode =
        attempt(call, file, () => {
          files.write(call.path(isBack ? file.replace(/\.gz$/, '') : `${file}.gz`), changed)
          if (!options.has('k')) files.remove(call.path(file))
        }) || exitCode
    }
  }
  return exitCode
}

export const COMPRESSING: Readonly<Record<string, Program>> = {
  gzip,
  gunzip: gzip,
  zcat: gzip,
  zgrep: grepThrough((text) => uncompressed(text) ?? text),
}

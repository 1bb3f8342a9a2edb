// Most programs that work on text.
import type { Program } from '../../program.ts'
import { printfProgram } from '../printf.ts'
import { bc } from './bc.ts'
import { BYTES } from './bytes.ts'
import { CHECKSUMS } from './checksums.ts'
import { COLUMNS } from './columns.ts'
import { ENCODING } from './encoding.ts'
import { CHANGING } from './filters.ts'
import { COMPRESSING } from './gzip.ts'
import { RESHAPING } from './layout.ts'
import { COUNTING } from './numbers.ts'
import { sort } from './sort.ts'

export const TEXT_PROGRAMS: Readonly<Record<string, Program>> = {
  ...RESHAPING,
  ...COLUMNS,
  ...CHANGING,
  ...COUNTING,
  ...ENCODING,
  ...BYTES,
  ...CHECKSUMS,
  ...COMPRESSING,
  sort,
  bc,
  printf: printfProgram('printf'),
}

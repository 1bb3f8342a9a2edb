// Explanations put values into sentences only through `session/shared/quote-value.ts`.

import { expect, test } from 'vitest'
import { root } from '../run/install.mjs'
import { readSources } from './source-tree.ts'

const FOLDERS = ['src/session/explanations', 'src/session/readers/log', 'src/session/projections/phrases']

/** A code span that is written by hand around a value, which a backtick in the value would end. */
const RAW_CODE_SPAN = /(?<=^|[\s`(：])\\`[^\s`]*\$\{/u
/** A component's message that is passed on as it is. */
const RAW_MESSAGE = /untranslated\(message\)/

test('no explanation quotes a value by hand, or shows a raw message', () => {
  const violations = FOLDERS.flatMap((folder) => readSources(root, folder))
    .filter(({ path }) => !path.endsWith('.test.ts'))
    .flatMap(({ path, text }) =>
      text
        .split('\n')
        .flatMap((line, index) =>
          RAW_CODE_SPAN.test(line) || RAW_MESSAGE.test(line)
            ? `${path}:${index + 1}: use quoteValue or quoteMessage`
            : [],
        ),
    )
  expect(violations).toEqual([])
})

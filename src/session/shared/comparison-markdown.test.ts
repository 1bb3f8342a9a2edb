import { expect, test } from 'vitest'
import { toLocalizedText } from '../../simulator/localized-text.ts'
import { formatComparison } from './comparison-markdown.ts'

test('a label or a cell from a link can’t become a link, a mention or HTML', () => {
  const text = toLocalizedText('www.example.com @ann <b>$x$</b> | y')
  const run = { label: text, change: text, link: null, heading: text, picture: null }
  const rows = [{ kind: 'reason', label: text, cells: [{ text }] }] as const
  const view = { isComplete: true, runs: [run], clock: null, rows, same: text, hasDifference: false }
  const markdown = formatComparison({ title: toLocalizedText('Title'), view }, 'en')
  const escaped = '`www.example.com` `@ann` \\<b\\>\\$x\\$\\</b\\> \\| y'
  expect(markdown.replaceAll(escaped, '')).not.toContain('example')
})

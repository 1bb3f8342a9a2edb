import { describe, expect, it, test } from 'vitest'
import { LIMITS } from '../../../../../session/input/limits.ts'
import type { Block, Inline } from '../../../../../session/protocol/markdown-document.ts'
import { sampleRows } from '../../../../../simulator/testing/sample.ts'
import { preprocessMarkdown } from './preprocess.ts'
import { readMarkdown } from './read-markdown.ts'

const read = (...lines: readonly string[]): readonly Block[] =>
  readMarkdown(lines.join('\n'), 'step1/text.md')
const text = (value: string): Inline => ({ kind: 'text', text: value })
/** Returns the inline nodes of a single-paragraph text. */
function parseInlines(markdown: string): readonly Inline[] {
  const [block] = read(markdown)
  return block?.kind === 'paragraph' ? block.content : []
}

describe('a marker sets the click action of code', () => {
  it.each([
    ['`ls`', 'copy'],
    ['`ls`{{copy}}', 'copy'],
    ['`ls`{{exec}}', 'exec'],
    ['`ls`{{exec interrupt}}', 'interrupt'],
    ['`ls`{{execute}}', 'exec'],
    ['`ls`{{}}', null],
  ])('%s', (markdown, action) => {
    expect(parseInlines(markdown)).toEqual([{ kind: 'code', text: 'ls', action }])
  })

  test('a marker after a code block applies to the block, and the following text is kept', () => {
    expect(read('```bash', 'ls', '```{{exec}}', 'Then go on.')).toEqual([
      { kind: 'listing', language: 'bash', code: { kind: 'code', text: 'ls', action: 'exec' } },
      { kind: 'paragraph', content: [text('Then go on.')] },
    ])
  })

  test('a longer fence can contain a shorter one', () => {
    expect(read('````', '```{{exec}}', '````{{copy}}')).toMatchObject([
      { code: { text: '```{{exec}}', action: 'copy' } },
    ])
  })
})

describe('HTML', () => {
  test('a details block can contain Markdown without surrounding blank lines', () => {
    const lines = [
      '<details><summary>Hint</summary>',
      '```',
      'k get po',
      '```{{exec}}',
      '</details>',
      'After it.',
    ]
    expect(read(...lines)).toEqual([
      {
        kind: 'details',
        summary: [text('Hint')],
        blocks: [{ kind: 'listing', language: '', code: { kind: 'code', text: 'k get po', action: 'exec' } }],
      },
      { kind: 'paragraph', content: [text('After it.')] },
    ])
  })

  it.each<[string, readonly Inline[]]>([
    ['a<br>b', [text('a'), { kind: 'break' }, text('b')]],
    ['<strong>a</strong>', [text('a')]],
    ['in <namespace>', [text('in '), text('<namespace>')]],
    ['a<!-- secret -->', [text('a')]],
    [
      'a <img src="../a.png" onerror="alert(1)">',
      [text('a '), { kind: 'picture', path: 'a.png', description: '' }],
    ],
  ])('%s', (markdown, inlines) => {
    expect(parseInlines(markdown)).toEqual(inlines)
  })

  test('a script element becomes plain text', () => {
    expect(read('<script>alert(1)</script>')).toEqual([{ kind: 'paragraph', content: [text('alert(1)')] }])
  })
})

describe('links', () => {
  const content = [text('x')]
  it.each<[string, readonly Inline[]]>([
    ['[x](https://a.io)', [{ kind: 'link', url: 'https://a.io', content }]],
    ['[x]({{TRAFFIC_HOST1_80}}/a)', [{ kind: 'port', machine: 1, port: 80, path: '/a', content }]],
    ['[x]({{TRAFFIC_SELECTOR}})', [{ kind: 'port', machine: 1, port: null, path: '', content }]],
    ['at {{TRAFFIC_HOST2_80}}', [text('at '), { kind: 'port', machine: 2, port: 80, path: '', content: [] }]],
    ['[x](javascript:alert(1))', content],
    ['![x](./a.png)', [{ kind: 'picture', path: 'step1/a.png', description: 'x' }]],
    ['![x](https://a.io/a.png)', content],
    ['![x](../../a.png)', content],
  ])('%s', (markdown, inlines) => {
    expect(parseInlines(markdown)).toEqual(inlines)
  })
})

test('lists, tables and quotes keep their structure', () => {
  expect(read('3. a', '', '| h |', '|---|', '| c |', '', '> q')).toEqual([
    { kind: 'list', start: 3, items: [[{ kind: 'paragraph', content: [text('a')] }]] },
    { kind: 'table', head: [[text('h')]], rows: [[[text('c')]]] },
    { kind: 'quote', blocks: [{ kind: 'paragraph', content: [text('q')] }] },
  ])
})

test.each(sampleRows(['> ', '- ', '*a **b ', '[', '<details>', '~~a', '{{TRAFFIC_HOST1_80}}', '[a]('], 2))(
  'a text that repeats "%s" is read without exhausting the stack',
  (part) => {
    expect(() => readMarkdown(part.repeat(LIMITS.exerciseText / part.length), '')).not.toThrow()
  },
)

test.each(['> ', '- ', '1. '])('the parser gets at most twenty levels of "%s"', (marker) => {
  expect(preprocessMarkdown(`${marker.repeat(10_000)}a`)).toBe(`${marker.repeat(20)}a`)
})

test('list nesting is limited', () => {
  const lines = Array.from({ length: 280 }, (_, depth) => `${'  '.repeat(depth)}- a`)
  expect(JSON.stringify(read(...lines)).split('"list"').length).toBeLessThan(25)
})

import { expect, test } from 'vitest'
import { root } from '../run/install.mjs'
import { drawingPaths, findDesignViolations } from './design.ts'
import { readSources } from './source-tree.ts'

const sources = readSources(root, 'src')
const lint = (files: Readonly<Record<string, string>>): readonly string[] =>
  findDesignViolations(Object.entries(files).map(([path, text]) => ({ path, text })))

test('the UI follows the design system', () => {
  expect(findDesignViolations(sources)).toEqual([])
})

test('every entry of drawingPaths matches a file', () => {
  expect(drawingPaths.filter((prefix) => !sources.some(({ path }) => path.startsWith(prefix)))).toEqual([])
})

test.each([
  ['<p style={{ fontSize: 12 }} />', 'a literal fontSize'],
  ['<p style={{ font: "12px serif" }} />', 'a literal font'],
  ['<p style={{ borderRadius: "5px" }} />', 'a literal borderRadius'],
  ['<text fontSize="12" />', 'a literal fontSize'],
  ['<text fontSize={12} />', 'a literal fontSize'],
])('%s is rejected outside the design system', (code, message) => {
  expect(lint({ 'src/features/a/ui/a.tsx': code })).toEqual([expect.stringContaining(message)])
  expect(lint({ 'src/ui/design/a.tsx': code })).toEqual([])
})

test.each([
  ['p:has(b) > :not(i)', 1],
  ['p:not(:has(b[title="a b"])) *', 1],
  ['p:has(b) i > :disabled', 1],
  ['p:has(b) > [disabled]', 0],
  ['p:has(b) ~ *', 0],
  ['p > :has(> b)', 0],
])('%s has %i descendants after :has() without a name', (selector, count) => {
  expect(lint({ 'src/ui/design/a.css': `${selector} { color: red }` })).toHaveLength(count)
})

test('a drawing may use custom sizes', () => {
  expect(lint({ 'src/ui/drawing/shapes/a.tsx': '<text fontSize={12} />' })).toEqual([])
})

test.each([
  'font-size: 13px',
  'font-size: 0.9em',
  'font-size: calc(var(--text) + 1px)',
  'font-size: var(--own-size)',
  'font: 500 11px / 16px var(--sans)',
  '--text: 15px',
  'border-radius: 7px',
  'border-radius: 0 0 var(--radius) 3px',
  'border-top-left-radius: 1em',
])('%s is rejected outside the design system and drawings', (declaration) => {
  const text = `p {\n${declaration} }`
  expect(lint({ 'src/ui/a/a.css': text })).toEqual([expect.stringContaining(`a.css:2: ${declaration}`)])
  expect(lint({ 'src/ui/design/a.css': text, 'src/ui/drawing/shapes/a.css': text })).toEqual([])
})

test.each([
  'font-size: var(--text-small)',
  'font: inherit',
  'font: 500 var(--text) / 20px var(--sans)',
  'border-radius: 50%',
  'border-radius: 0 0 var(--radius) var(--radius-large)',
])('%s is allowed', (declaration) => {
  expect(lint({ 'src/ui/a/a.css': `p { ${declaration} }` })).toEqual([])
})

const dockFiles = {
  'src/entrypoints/page/dock.tsx': '<p className="dock is-open" />',
  'src/entrypoints/page/dock.css': '.dock.is-open {}',
}
const lintPacketView = (code: string, text: string): readonly string[] =>
  lint({ ...dockFiles, 'src/ui/views/packet/view.tsx': code, 'src/ui/views/packet/styles/view.css': text })

test.each(['.dock {}', '.packet .dock {}', '.packet:has(> .dock) {}', '@media (width < 1px) { .dock {} }'])(
  "another part's class in %s is rejected",
  (text) => {
    expect(lintPacketView('<p className="packet" />', text)).toEqual([
      expect.stringContaining('writes .dock'),
    ])
  },
)

test("using another part's class does not grant ownership of it", () => {
  expect(lintPacketView('<p className="dock" />', '.dock {}')).toContainEqual(
    expect.stringContaining('src/entrypoints/page/ styles .dock, too'),
  )
})

test.each([
  ['<p className="packet is-open" />', '[data-view="a.b"] .packet.is-open {}'],
  [`<p className={\`mark-\${kind}\`} />`, '.mark-fault {}'],
  ['<p className="packet" />', '.packet .react-flow__node {}'],
])('%s may be styled with %s', (code, text) => {
  expect(lintPacketView(code, text)).toEqual([])
})

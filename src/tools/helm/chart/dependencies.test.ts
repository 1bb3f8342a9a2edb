// Tests how a dependency's condition affects `import-values`.
import { expect, test } from 'vitest'
import type { Chart } from './chart.ts'
import { processDependencies } from './dependencies.ts'

const subchart: Chart = {
  name: 'cart',
  metadata: {},
  values: {},
  schema: null,
  templates: [],
  files: [],
  dependencies: [],
  raw: [],
}

test('values are imported only from enabled dependencies', () => {
  const chart: Chart = {
    ...subchart,
    name: 'shop',
    metadata: { dependencies: [{ name: 'cart', condition: 'cart.enabled', 'import-values': ['theme'] }] },
    values: { cart: { exports: { theme: { color: 'red' } } } },
    dependencies: [subchart],
  }
  expect(processDependencies(chart, { cart: { enabled: true } }).values.color).toBe('red')
  expect(processDependencies(chart, { cart: { enabled: false } }).values.color).toBeUndefined()
})

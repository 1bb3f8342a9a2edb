import { expect, test } from 'vitest'
import { extractData } from './extract-data.ts'

const toModule = (json: string): string => `export default JSON.parse(${JSON.stringify(json)}, revive)\n`

test('moves large data out of its module, and leaves small data', () => {
  const json = JSON.stringify({ text: '"集群")\n'.repeat(5_000) })
  const extracted = extractData(toModule(json))
  expect(extracted).toMatchObject({
    json,
    code: `export default JSON.parse(vitrineReadPackedText('${extracted?.path}'), revive)\n`,
  })
  expect(extractData(toModule('[]'))).toBeNull()
})

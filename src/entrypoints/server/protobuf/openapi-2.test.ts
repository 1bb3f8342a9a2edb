import { expect, test } from 'vitest'
import { findFieldDescription } from '../../../cluster/api/schema/field-descriptions.ts'
import { buildOpenapiDocument } from '../../../cluster/apiserver/handlers/openapi.ts'
import { KINDS } from '../../../cluster/apiserver/kinds/index.ts'
import type { Json, JsonObject } from '../../../simulator/json.ts'
import { encodeOpenapi2 } from './openapi-2.ts'

/** Returns the values at a path of nested field numbers. */
function selectFields(bytes: Buffer, ...[number, ...rest]: readonly number[]): readonly Buffer[] {
  if (number === undefined) return [bytes]
  const values: Buffer[] = []
  let offset = 0
  const readVarint = (): number => {
    let value = 0
    for (let scale = 1; ; scale *= 128) {
      const byte = bytes[offset++] ?? 0
      value += (byte % 128) * scale
      if (byte < 128) return value
    }
  }
  while (offset < bytes.length) {
    const tag = readVarint()
    const length = readVarint()
    if (tag >> 3 === number) values.push(...selectFields(bytes.subarray(offset, offset + length), ...rest))
    offset += length
  }
  expect(offset).toBe(bytes.length)
  return values
}

const toStrings = (values: readonly Buffer[]): readonly string[] => values.map((value) => value.toString())

test('lists the available kinds and advertises fieldValidation for each', () => {
  const document = buildOpenapiDocument('/openapi/v2', KINDS.all, findFieldDescription) as JsonObject
  const bytes = encodeOpenapi2(document)
  expect(toStrings(selectFields(bytes, 1))).toEqual(['2.0'])
  expect(toStrings(selectFields(bytes, 8, 2, 1))).toEqual(Object.keys(document.paths as JsonObject))
  // The field numbers 8, 2, 2, 8 select `paths.path.value.patch`. The remaining numbers select the
  // extension's YAML value here, and the query parameter names below.
  const kinds = toStrings(selectFields(bytes, 8, 2, 2, 8, 13, 2, 2)).map((yaml) => JSON.parse(yaml) as Json)
  expect(kinds).toContainEqual({ group: 'apps', version: 'v1', kind: 'Deployment' })
  expect(
    toStrings(selectFields(bytes, 8, 2, 2, 8, 8, 1, 2, 3, 4)).filter((name) => name === 'fieldValidation'),
  ).toHaveLength(kinds.length)
})

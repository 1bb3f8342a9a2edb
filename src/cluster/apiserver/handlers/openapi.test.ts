import { expect, test } from 'vitest'
import { findFieldDescription } from '../../api/schema/field-descriptions.ts'
import { KINDS } from '../kinds/index.ts'
import { buildOpenapiDocument } from './openapi.ts'

const getPath = (value: unknown, ...path: readonly string[]): unknown =>
  path.reduce((inner, name) => (inner as Record<string, unknown> | undefined)?.[name], value)

const apps = buildOpenapiDocument('/openapi/v3/apis/apps/v1', KINDS.all, findFieldDescription)
const schemas = getPath(apps, 'components', 'schemas') as Readonly<Record<string, object>>

test('the index links to every document', () => {
  const paths = getPath(
    buildOpenapiDocument('/openapi/v3', KINDS.all, findFieldDescription),
    'paths',
  ) as Record<string, object>
  expect(Object.keys(paths)).toEqual(expect.arrayContaining(['api/v1', 'apis/apps/v1']))
  for (const entry of Object.values(paths))
    expect(
      buildOpenapiDocument(String(getPath(entry, 'serverRelativeURL')), KINDS.all, findFieldDescription),
    ).toBeDefined()
  expect(buildOpenapiDocument('/openapi/v3/apis/apps/v9', KINDS.all, findFieldDescription)).toBeUndefined()
})

test('a kind has a group-version-kind extension, and all schema references resolve', () => {
  const gvk = { group: 'apps', version: 'v1', kind: 'Deployment' }
  expect(schemas.Deployment).toMatchObject({ 'x-kubernetes-group-version-kind': [gvk] })
  for (const [, name = ''] of JSON.stringify(apps).matchAll(/#\/components\/schemas\/(\w+)/g))
    expect(Object.keys(schemas[name] ?? {}), name).not.toEqual([])
})

test('list fields declare their patch strategy', () => {
  expect(getPath(schemas.PodSpec, 'properties', 'volumes')).toMatchObject({
    type: 'array',
    'x-kubernetes-patch-strategy': 'merge,retainKeys',
    'x-kubernetes-patch-merge-key': 'name',
  })
})

test('PATCH declares the fieldValidation parameter that kubectl checks for', () => {
  const path = '/apis/apps/v1/namespaces/{namespace}/deployments/{name}'
  const { parameters } = getPath(apps, 'paths', path, 'patch') as { parameters: readonly { name: string }[] }
  expect(parameters.map(({ name }) => name)).toContain('fieldValidation')
})

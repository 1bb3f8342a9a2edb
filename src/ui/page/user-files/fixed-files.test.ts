import { expect, test } from 'vitest'
import { listFixedFiles } from './fixed-files.ts'

test.each([
  [['a/deploy.yaml', 'web.yaml'], ['a/deploy.yaml'], ['a/deploy.redacted.yaml', 'web.yaml']],
  [['v1.2/manifest'], ['v1.2/manifest'], ['v1.2/manifest.redacted']],
  [
    ['a.yaml', 'a.redacted.yaml'],
    ['a.yaml', 'a.redacted.yaml'],
    ['a.redacted.redacted.yaml', 'a.redacted.redacted.redacted.yaml'],
  ],
])('%j with placeholders in %j are saved as %j', (fixedPaths, redactedPaths, expected) => {
  const files = Object.fromEntries(fixedPaths.map((path) => [path, `# ${path}`]))
  const saved = listFixedFiles({ files, fixedPaths }, redactedPaths)
  expect(saved.map(({ path }) => path)).toEqual(expected)
  expect(saved.map(({ content }) => content)).toEqual(Object.values(files))
})

// Tests that `helm lint` rejects the charts that Helm 3.17 rejects, with its messages.
import { expect, test } from 'vitest'
import { Terminal } from '../../terminal/testing/terminal.ts'

const terminal = new Terminal(1)
const lintAfter = (change: string) => terminal.type(`rm -rf c; helm create c; (cd c; ${change}); helm lint c`)

test.each([
  ['helm create charts/sub', 'chart metadata is missing these dependencies: sub'],
  ['echo a > templates/a.json', "file extension '.json' not valid"],
  ['echo hello > templates/a.yaml', 'cannot unmarshal string into Go value'],
  [
    "sed -i 's/^appVersion.*/appVersion: 1.2/' Chart.yaml",
    "appVersion should be of type string but it's of type float64",
  ],
  ["sed -i 's/^apiVersion.*/apiVersion: v1/' Chart.yaml", "chart type is not valid in apiVersion 'v1'"],
  ["echo 'maintainers: [{email: a@b.test}]' >> Chart.yaml", 'each maintainer requires a name'],
  ["echo 'maintainers: [{name: a, email: x}]' >> Chart.yaml", "invalid email 'x' for maintainer 'a'"],
  ["echo 'sources: [nope]' >> Chart.yaml", "invalid source URL 'nope'"],
])('fails after %s', (change, message) => {
  expect(lintAfter(change)).toMatchObject({ stdout: expect.stringContaining(message), exitCode: 1 })
})

test('accepts a subchart that is listed under an alias', () => {
  const change =
    "helm create charts/sub; echo 'dependencies: [{name: sub, version: 0.1.0, alias: db}]' >> Chart.yaml"
  expect(lintAfter(change).exitCode).toBe(0)
})

// Expressions of yq 4, as its documentation shows them.
import { expect, test } from 'vitest'
import { Computer } from '../../linux/shell/testing/computer.ts'
import { yq } from './index.ts'

const FILE = `# the shop
kind: Pod
metadata: {name: web, labels: {app: shop}}
spec:
  containers:
    - name: a # first
      image: nginx:1.0
    - name: b
      image: redis
`

const run = (line: string) =>
  new Computer({ '/a.yaml': FILE }, undefined, { quick: { yq } }).sh(`cd /; ${line}`)

test.each([
  ["yq '.metadata.name' a.yaml", 'web\n'],
  ["yq '.spec.containers[].image' a.yaml", 'nginx:1.0\nredis\n'],
  ["yq '.spec.containers | length' a.yaml", '2\n'],
  [`yq '.spec.containers[] | select(.name == "b") | .image' a.yaml`, 'redis\n'],
  ["yq -o=json -I=0 '.metadata' a.yaml", '{"name":"web","labels":{"app":"shop"}}\n'],
  [
    `yq -i '.metadata.labels.tier = "web" | del(.spec.containers[0])' a.yaml; cat a.yaml`,
    '# the shop\nkind: Pod\nmetadata: {name: web, labels: {app: shop, tier: web}}\nspec:\n  containers:\n    - name: b\n      image: redis\n',
  ],
  [
    `yq '.spec.containers[1].image | [test("^r"), sub("(r)ed", "\${1}ea"), capture("(?P<end>s$)").end]' a.yaml`,
    '- true\n- reais\n- s\n',
  ],
  [`yq '[.spec.containers[].name] | [sort_by(.) | .[1], fi, (.[1] > "a")]' a.yaml`, '- b\n- 0\n- true\n'],
  ["yq -n '.a.b = 1'", 'a:\n  b: 1\n'],
  ["yq '.nothing' a.yaml", 'null\n'],
])('%s', (line, stdout) => {
  expect(run(line)).toEqual({ stdout, stderr: '', exitCode: 0 })
})

// Tests yq 4 expressions in the forms that its documentation uses.

import { beforeAll, expect, test } from 'vitest'
import { Computer, LOADED_CODE } from '../../linux/shell/testing/computer.ts'
import { compileJq } from '../jq/compile.ts'
import { LAZY_JQ } from '../jq/lazy.ts'
import { yq } from './index.ts'

const POD_YAML = `# the shop
kind: Pod
metadata: {name: web, labels: {app: shop}}
spec:
  containers:
    - name: a # first
      image: nginx:1.0
    - name: b
      image: redis
`

const TWO_DOCUMENTS = 'kind: A\nmode: 0644\nv: 1.10\napp-name: "x"\nnone:\n---\nkind: B\n'

beforeAll(async () => {
  LOADED_CODE.set(LAZY_JQ, await compileJq())
})

const run = (line: string) =>
  new Computer({ '/a.yaml': POD_YAML, '/two.yaml': TWO_DOCUMENTS }, undefined, { quick: { yq } }).sh(
    `cd /; ${line}`,
  )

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
    `yq '.spec.containers[1].image | [test("^r"), sub("red", "rea"), capture("(?<end>s$)").end]' a.yaml`,
    '- true\n- reais\n- s\n',
  ],
  [`yq '[.spec.containers[].name] | [sort_by(.) | .[1], fi, (.[1] > "a")]' a.yaml`, '- b\n- 0\n- true\n'],
  ["yq -n '.a.b = 1'", 'a:\n  b: 1\n'],
  ["yq '.nothing' a.yaml", 'null\n'],
  ["yq '.nothing[].name' a.yaml", ''],
  ['cat a.yaml | yq', POD_YAML],
  ["yq e '.spec.containers[0]' - < a.yaml", 'name: a # first\nimage: nginx:1.0\n'],
  [`yq '.spec.containers[0].name = "c"' a.yaml`, POD_YAML.replace('name: a', 'name: c')],
  [`yq '(.spec.containers[] | select(.name == "b")).image = "x"' a.yaml`, POD_YAML.replace('redis', 'x')],
  ['yq .kind two.yaml', 'A\n---\nB\n'],
  ['yq -N .kind two.yaml a.yaml', 'A\nB\nPod\n'],
  ["yq 'select(di == 0) | .v, .app-name, .mode' two.yaml", '1.10\nx\n0644\n'],
  [`yq -i 'select(.kind == "A").kind = "C"' two.yaml; cat two.yaml`, TWO_DOCUMENTS.replace('A', 'C')],
  [`echo '{"b": ["1", "x", "no"], "a": 1}' | yq -P`, 'b:\n  - "1"\n  - x\n  - "no"\na: 1\n'],
  ['yq -o json .kind a.yaml', '"Pod"\n'],
  ["yq '.metadata | keys' a.yaml", '- name\n- labels\n'],
  ["N=3 yq -n '.a = env(N) | .b = strenv(N)'", 'a: 3\nb: "3"\n'],
  [`yq -n '{"a": 1} * load("a.yaml") | .kind | tag'`, '!!str\n'],
  [`printf 'a: &x {k: 1}\\nb: *x\\n' | yq '.c = .b.k'`, 'a: &x {k: 1}\nb: *x\nc: 1\n'],
])('%s', (line, stdout) => {
  expect(run(line)).toEqual({ stdout, stderr: '', exitCode: 0 })
})

test.each([
  ["yq '.kind | line_comment' a.yaml", '"line_comment" is not supported here'],
  [`yq '.kind style="double"' a.yaml`, 'the syntax of this expression is not supported here'],
  [`yq 'select(.kind == "P*")' a.yaml`, 'a comparison with a wildcard is not supported here'],
  [`yq '.kind | sub("(P)", "$1")' a.yaml`, 'groups in the replacement of sub are not supported here'],
  ['yq ea . a.yaml', 'eval-all is not supported here'],
  ['yq -o xml a.yaml', 'the format xml is not supported here'],
  ['yq . b.yaml', 'open b.yaml: no such file or directory'],
  [`yq -e 'select(.kind == "Job")' a.yaml`, 'no matches found'],
])('%s fails', (line, message) => {
  expect(run(line)).toEqual({ stdout: '', stderr: expect.stringContaining(`Error: ${message}`), exitCode: 1 })
})

test('an error in one document leaves the file unchanged', () => {
  expect(run("yq -i '.mode += [1]' two.yaml; cat two.yaml").stdout).toBe(TWO_DOCUMENTS)
})

import { expect, test } from 'vitest'
import { locateErrors } from './error-locations.ts'

const manifest = `apiVersion: v1
kind: Service
metadata:
  name: web
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: web
spec:
  replicas: -1
  template:
    spec:
      containers:
        - image: nginx
          name: Web
`

test.each([
  ['error parsing web.yaml: line 3, column 7: bad indentation', 3, 7],
  ['error: yaml: line 12: did not find expected key', 12, null],
  ['error converting YAML to JSON: yaml: line 12: did not find expected key', 13, null],
  ['The ReplicaSet "web" is invalid: spec.replicas: Invalid value: -1: must be >= 0', 11, null],
  ['The ReplicaSet "web" is invalid: spec.template.spec.containers[0].name: Invalid value: "Web"', 16, null],
  ['The ReplicaSet "web" is invalid: spec.selector: Required value', 10, null],
  ['strict decoding error: unknown field "metadata.nam"', 3, null],
])('%s', (message, line, column) => {
  expect(locateErrors(message, manifest)).toEqual([{ message, position: { line, column } }])
})

test('locates each line of a multiline error separately', () => {
  const stderr = `The ReplicaSet "web" is invalid:
* spec.replicas: Invalid value: -1: must be >= 0
* something else
`
  expect(locateErrors(stderr, manifest).map(({ position }) => position?.line ?? null)).toEqual([
    null,
    11,
    null,
  ])
})

test('returns no position for a field if the text is not valid YAML', () => {
  expect(locateErrors('spec.replicas: Required value', ': :\n\t- [')).toEqual([
    { message: 'spec.replicas: Required value', position: null },
  ])
})

test.each([
  ['securityContext.runAsNonRoot', 'string', 'bool', 7],
  ['env.value', 'number', 'string', 10],
])('a type error in %s is located in the list item that has the rejected type', (path, found, type, line) => {
  const pod = `spec:
  containers:
    - securityContext:
        runAsNonRoot: true
    - name: web
      securityContext:
        runAsNonRoot: ture
      env:
        - value: a
        - value: 1
`
  const message = `json: cannot unmarshal ${found} into Go struct field X.spec.containers.${path} of type ${type}`
  expect(locateErrors(message, pod)[0]?.position?.line).toBe(line)
})

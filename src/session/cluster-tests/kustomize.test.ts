// Tests that kubectl renders, applies, gets and deletes the resources of a kustomization directory.
import { expect, test } from 'vitest'
import { openPage } from '../testing/page.ts'

const createFiles = (color: string): Readonly<Record<string, string>> => ({
  'app/kustomization.yaml': `resources: [pod.yaml]
configMapGenerator: [{name: settings, literals: [COLOUR=${color}]}]
`,
  'app/pod.yaml': `apiVersion: v1
kind: Pod
metadata: {name: one}
spec: {containers: [{name: web, image: nginx, envFrom: [{configMapRef: {name: settings}}]}]}
`,
})

test('kubectl kustomize shows what apply -k applies', async () => {
  const page = await openPage('lab')
  page.wait(20)
  const typeCommand = (line: string): string => page.type(line, createFiles('blue'), 20)
  const manifests = typeCommand('kustomize app')
  const [, name = ''] = /^ {2}name: (settings-\w{10})$/m.exec(manifests) ?? []
  expect(manifests).toContain(`---\napiVersion: v1\nkind: Pod\n`)
  expect(typeCommand('apply -k app/')).toBe(`configmap/${name} created\npod/one created\n`)
  expect(typeCommand('apply -k app')).toBe(`configmap/${name} unchanged\npod/one unchanged\n`)
  page.wait(15)
  expect(typeCommand('exec one -- printenv COLOUR')).toBe('blue\n')
  expect(typeCommand('get -k app -o name')).toBe(`configmap/${name}\npod/one\n`)
  expect(typeCommand('delete -k app')).toMatch(/^configmap "settings-\w+" deleted .*\npod "one" deleted /)
  expect(typeCommand('apply -k nowhere')).toContain("not a valid directory: evalsymlink failure on 'nowhere'")
})

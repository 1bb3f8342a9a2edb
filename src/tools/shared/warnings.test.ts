// Tests that every client prints the apiserver's warnings on its standard error.
import { beforeAll, expect, test } from 'vitest'
import { Terminal } from '../terminal/testing/terminal.ts'

const POLICY = `apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: secrets}
spec:
  matchConstraints:
    resourceRules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [secrets]}]
  validations: [{expression: 'false', message: use the vault}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: secrets}
spec: {policyName: secrets, validationActions: [Warn]}
`

const terminal = new Terminal(1, { kubeadm: true })

beforeAll(() => {
  terminal.type('kubectl label namespace default pod-security.kubernetes.io/warn=restricted; helm create c')
  terminal.type('kubectl apply -f policy.yaml; sleep 2', { 'policy.yaml': POLICY })
})

test.each([
  ['helm install r ./c', 'would violate PodSecurity'],
  [
    'helm install s ./c --set-json \'podSecurityContext.sysctls=[{"name":"kernel.msgmax","value":"1"}]\'',
    'has no effect',
  ],
  ['helm install t ./c', 'use the vault'],
  ['kubectl create secret generic a', 'use the vault'],
  ['ssh control-plane-1 sudo kubeadm token create', 'use the vault'],
])('%s warns once: %s', (line, warning) => {
  const { stdout, stderr, exitCode } = terminal.type(line)
  expect(stderr.split('\n').filter((text) => text.includes(warning))).toHaveLength(1)
  expect(stdout).not.toContain(warning)
  expect(exitCode).toBe(0)
})

test.each([
  'helm install quiet ./c 2>/dev/null',
  "ssh control-plane-1 'sudo kubeadm token create 2>/dev/null'",
])('%s discards the warnings', (line) => {
  expect(terminal.type(line)).toMatchObject({ stderr: '', exitCode: 0 })
})

test('kubectl apply warns about an object that is being deleted', () => {
  const files = {
    'held.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: held, finalizers: [a.test/b]}',
  }
  const apply = (flags: string): string => terminal.type(`kubectl apply -f held.yaml ${flags}`, files).stderr
  expect(apply('')).toBe('')
  terminal.type('kubectl delete configmap held --wait=false')
  for (const flags of ['', '--server-side', '--dry-run=server', '-o yaml'])
    expect(apply(flags)).toBe(
      'Warning: Detected changes to resource held which is currently being deleted.\n',
    )
  expect(apply('--dry-run=client')).toBe('')
})

// Tests how PodDisruptionBudgets affect the scheduler's choice of a preemption victim.
import { expect, test } from 'vitest'
import { Terminal } from '../terminal/testing/terminal.ts'

const PROTECT_LOW = '--selector=run=low --min-available=1'

test.each([
  ['spares a protected Pod on the same node', 1, PROTECT_LOW, 'low'],
  ['prefers the node on which no budget is violated', 2, PROTECT_LOW, 'low'],
  ['uses a disruption that the budget allows', 2, '--selector=run=low --min-available=0', 'medium'],
  ['ignores a budget in another namespace', 1, `${PROTECT_LOW} -n kube-system`, 'medium'],
  ['violates a budget if it has no choice', 1, '--selector=run --min-available=2', 'medium'],
])('preemption %s', (_title, nodes, budgetFlags, survivor) => {
  const terminal = new Terminal(nodes)
  const cores = Number(terminal.type('kubectl get node node-1 -o jsonpath={.status.capacity.cpu}').stdout)
  // The cluster has capacity for two of these Pods.
  const containers = [
    { name: 'app', image: 'nginx', resources: { requests: { cpu: `${400 * cores * nodes}m` } } },
  ]
  const runPod = (name: string, priority: number): void => {
    const overrides = JSON.stringify({ spec: { priorityClassName: name, containers } })
    terminal.type(`kubectl create priorityclass ${name} --value=${priority}; sleep 1`)
    terminal.type(`kubectl run ${name} --image=nginx --overrides='${overrides}'`)
    terminal.type(`kubectl wait --for=condition=Ready pod/${name}`)
  }
  runPod('low', 1)
  runPod('medium', 2)
  expect(terminal.type(`kubectl create pdb budget ${budgetFlags}`).stderr).toBe('')
  runPod('high', 3)
  expect(terminal.type('kubectl get pods -o name').stdout).toBe(`pod/high\npod/${survivor}\n`)
})

import { expect, test } from 'vitest'
import { startInProcessCluster } from './testing/in-process-cluster.ts'

const CREATE = 'create secret generic db --from-literal=a=hunter2'
const decode = (link: string): string => Buffer.from(link, 'base64url').toString()

test('links, histories and error messages omit a Secret’s value', async () => {
  const cluster = await startInProcessCluster({ nodes: 1 })
  await cluster.kubectl(CREATE)
  const error = await cluster.kubectl(`get secret db -o yaml; kubectl ${CREATE}`).catch(String)
  for (const output of [String(error), decode(await cluster.link()), await cluster.history()]) {
    expect(output).toContain('a=replaced-by-vitrine')
    expect(output).not.toMatch(/hunter2|aHVudGVyMg/)
  }
  await cluster.kubectl('A=hun; kubectl create secret generic b --from-literal=a="$A"ter3')
  await expect(cluster.link()).rejects.toThrow('includeSecrets: true')
})

test('includeSecrets keeps the values', async () => {
  const cluster = await startInProcessCluster({ nodes: 1, includeSecrets: true })
  await cluster.kubectl(CREATE)
  await expect(cluster.kubectl(CREATE)).rejects.toThrow('hunter2')
  expect(decode(await cluster.link())).toContain('hunter2')
})

test('an error of the control API omits a Secret’s value', async () => {
  const cluster = await startInProcessCluster({ nodes: 1 })
  await cluster.kubectl(CREATE)
  await expect(cluster.get('configmap/hunter2')).rejects.toThrow('replaced-by-vitrine')
})

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { findPrograms } from './real-programs.ts'

function folderWith(...programs: readonly string[]): string {
  const folder = mkdtempSync(join(tmpdir(), 'vitrine-programs-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const name of programs) writeFileSync(join(folder, name), '', { mode: 0o755 })
  return folder
}

test('the setting comes before PATH', () => {
  const own = folderWith('kube-apiserver', 'kube-controller-manager', 'kube-scheduler')
  const path = folderWith('etcd', 'kube-apiserver')
  const found = findPrograms({ VITRINE_CONTROL_PLANE: own, PATH: path })
  expect([found.get('kube-apiserver'), found.get('etcd')]).toEqual([
    join(own, 'kube-apiserver'),
    join(path, 'etcd'),
  ])
})

test('the error names the missing programs, and how to install them', () => {
  const find = () => findPrograms({ PATH: folderWith('etcd', 'kube-apiserver') })
  expect(find).toThrow(/: kube-controller-manager, kube-scheduler\. .*kubernetes-server/s)
})

// Finds the programs of the real control plane.
import { accessSync, constants } from 'node:fs'
import { delimiter, join } from 'node:path'

const NAMES = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'] as const

export type ProgramName = (typeof NAMES)[number]

function isProgram(path: string): boolean {
  try {
    accessSync(path, constants.X_OK)
    return true
  } catch {
    return false
  }
}

/**
 * The path of each program, from the folders in `VITRINE_CONTROL_PLANE` or else in `PATH`. Throws an error that
 * says how to install them.
 */
export function findPrograms(env: NodeJS.ProcessEnv = process.env): ReadonlyMap<ProgramName, string> {
  const folders = [env.VITRINE_CONTROL_PLANE, env.PATH].flatMap((list) => list?.split(delimiter) ?? [])
  const found = new Map<ProgramName, string>()
  for (const name of NAMES) {
    const path = folders.map((folder) => join(folder, name)).find(isProgram)
    if (path !== undefined) found.set(name, path)
  }
  const missing = NAMES.filter((name) => !found.has(name))
  if (missing.length === 0) return found
  throw new Error(`Not found in VITRINE_CONTROL_PLANE or PATH: ${missing.join(', ')}. On Linux, install them with

  micromamba create -p .cache/control-plane -c conda-forge kubernetes-server=1.34
  sudo apt-get install etcd-server

and then set VITRINE_CONTROL_PLANE=.cache/control-plane/bin.`)
}

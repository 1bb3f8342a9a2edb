// Locates the binaries for the real cluster.
import { accessSync, constants } from 'node:fs'
import { delimiter, join, resolve } from 'node:path'

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK)
    return true
  } catch {
    return false
  }
}

/** The locations of iptables and the CNI plugins on Debian, and of the CNI plugins on other systems. */
const FALLBACK_DIRECTORIES = ['/usr/sbin', '/usr/lib/cni', '/opt/cni/bin']

/** Builds a `PATH` value from `VITRINE_CONTROL_PLANE`, `PATH` and the fallback directories, in that order. */
export const buildSearchPath = (env: NodeJS.ProcessEnv = process.env): string =>
  [env.VITRINE_CONTROL_PLANE, env.PATH]
    .flatMap((list) => list?.split(delimiter) ?? [])
    .map((folder) => resolve(folder))
    .concat(FALLBACK_DIRECTORIES)
    .join(delimiter)

export const findProgram = (name: string, env: NodeJS.ProcessEnv = process.env): string | undefined =>
  buildSearchPath(env)
    .split(delimiter)
    .map((folder) => join(folder, name))
    .find(isExecutable)

/** Lists each missing program with the package that provides it. */
export const findMissingPrograms = (
  packages: Readonly<Record<string, readonly string[]>>,
  env: NodeJS.ProcessEnv = process.env,
): readonly string[] =>
  Object.entries(packages).flatMap(([packageName, names]) =>
    names.flatMap((name) => (findProgram(name, env) === undefined ? `${name}, from ${packageName}` : [])),
  )

export const SERVER_PACKAGE = 'conda-forge’s kubernetes-server'

export const findMissingControlPlanePrograms = (): readonly string[] =>
  findMissingPrograms({
    'etcd-server': ['etcd'],
    [SERVER_PACKAGE]: ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'],
  })

export const INSTALL_INSTRUCTIONS = `Programs are taken from the folders in VITRINE_CONTROL_PLANE, and then in PATH. On Debian:

  micromamba create -p .cache/control-plane -c conda-forge kubernetes-server=1.34 kubernetes-client=1.34 runc
  sudo apt-get install etcd-server etcd-client iptables iproute2 containerd containernetworking-plugins busybox-static
  export VITRINE_CONTROL_PLANE=.cache/control-plane/bin`

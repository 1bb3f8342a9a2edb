// Runs workflows (scripted test cases) on real nodes in a sandbox with its own Linux namespaces and cgroup,
// which `sandbox.sh` creates and removes.
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'
import {
  buildSearchPath,
  findMissingControlPlanePrograms,
  findMissingPrograms,
  findProgram,
  SERVER_PACKAGE,
} from '../real-programs.ts'

export const SCRIPTS_DIRECTORY = 'src/entrypoints/differential/real-nodes'

const CGROUP_CONTROLLERS = 'cpu cpuacct cpuset memory devices freezer blkio pids systemd'

const PROGRAMS_BY_PACKAGE = {
  [SERVER_PACKAGE]: ['kubelet', 'kube-proxy'],
  containerd: ['containerd', 'containerd-shim-runc-v2'],
  runc: ['runc'],
  'containernetworking-plugins': ['host-local'],
  'busybox-static': ['busybox'],
  iptables: ['iptables'],
  iproute2: ['ip'],
  'util-linux': ['unshare'],
}

const hasSeparateHierarchy = (controller: string): boolean =>
  spawnSync('mountpoint', ['--quiet', '--nofollow', `/sys/fs/cgroup/${controller}`]).status === 0

/** Lists the prerequisites for real nodes that this machine lacks. */
export function findMissingNodePrerequisites(): readonly string[] {
  if (process.platform !== 'linux') return ['Linux']
  const busybox = findProgram('busybox')
  const hasCgroups = CGROUP_CONTROLLERS.split(' ').every(hasSeparateHierarchy)
  const isBusyboxDynamic = busybox !== undefined && spawnSync('ldd', [busybox]).status === 0
  return [
    ...(process.getuid?.() === 0 ? [] : ['the rights of root']),
    ...(hasCgroups ? [] : [`cgroup v1, with a hierarchy for each of: ${CGROUP_CONTROLLERS}`]),
    ...(existsSync('/proc/sys/net/bridge') ? [] : ['the kernel module br_netfilter']),
    ...findMissingPrograms(PROGRAMS_BY_PACKAGE),
    ...(isBusyboxDynamic ? [`a busybox that needs no libraries, unlike ${busybox}`] : []),
    ...findMissingControlPlanePrograms(),
  ]
}

/**
 * Runs an entry of `scripts/run/differential.mjs` in a new sandbox, which terminates when this process exits for
 * any reason. The entry reads `workflows` from the file in its argument, and prints each result as a line of JSON.
 */
export async function runInSandbox<Result>(
  entry: 'inside' | 'node-failures-inside',
  workflows: object,
  onResult: (result: Result) => void,
): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'vitrine-nodes-'))
  const input = join(folder, 'workflows.json')
  writeFileSync(input, JSON.stringify(workflows))
  const entryScript = join(dirname(fileURLToPath(import.meta.url)), `${entry}.js`)
  const sandbox = spawn(
    'bash',
    [resolve(SCRIPTS_DIRECTORY, 'sandbox.sh'), folder, process.execPath, entryScript, input],
    {
      env: { PATH: buildSearchPath(), CGROUP_CONTROLLERS },
      stdio: ['pipe', 'pipe', 'inherit'],
      // Detach so that Ctrl+C doesn't interrupt the cleanup script.
      detached: true,
    },
  )
  const closePromise = once(sandbox, 'close')
  for await (const line of createInterface(sandbox.stdout)) onResult(JSON.parse(line))
  const [status] = await closePromise
  if (status !== 0) throw new Error(`The real nodes exited with code ${status}.`)
}

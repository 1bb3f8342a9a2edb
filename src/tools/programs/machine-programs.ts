// The programs on cluster machines: the standard Linux programs, kubectl and administration tools.

import { ADMIN_KUBECONFIG } from '../../cluster/api/admin-config.ts'
import { DPKG_STATUS_PATH, parseDpkgStatus } from '../../cluster/api/packages.ts'
import type { ClusterProfile } from '../../cluster/api/profile.ts'
import { MINOR_VERSION } from '../../cluster/api/release.ts'
import type { MachineSnapshot } from '../../cluster/node/machine/machine-calls.ts'
import type { FileTree } from '../../linux/files/files.ts'
import { buildFileTree } from '../../linux/files/files.ts'
import type { LongProgram, Programs } from '../../linux/shell/program.ts'
import { ELF_MAGIC } from '../../linux/shell/program.ts'
import { PROGRAMS } from '../../linux/shell/programs/index.ts'
import type { Task } from '../../simulator/task.ts'
import { crictl } from '../crictl/index.ts'
import { DAEMON_FILES } from '../docker/on-machine/daemon.ts'
import { containerTools } from '../docker/on-machine/index.ts'
import { ETCD_PROGRAMS } from '../etcdctl/index.ts'
import { jq } from '../jq/index.ts'
import { kubeadm } from '../kubeadm/index.ts'
import { convert } from '../kubectl/convert-plugin.ts'
import { ACCOUNT_PROGRAMS } from '../machines/accounts.ts'
import { APPARMOR_FILES, APPARMOR_PROGRAMS } from '../machines/apparmor.ts'
import { CRON_FILES, CRON_PROGRAMS } from '../machines/cron.ts'
import { startUnit } from '../machines/custom-units.ts'
import { file } from '../machines/file-types.ts'
import { KERNEL_FILES, KERNEL_PROGRAMS } from '../machines/kernel-settings.ts'
import { SERVER_PROGRAMS } from '../machines/local-servers.ts'
import { SYSTEMD_PROGRAMS } from '../machines/systemctl.ts'
import { NETWORK_TOOLS } from '../network/programs/index.ts'
import { APT_PROGRAMS } from '../packages/apt.ts'
import { DPKG_PROGRAMS } from '../packages/dpkg.ts'
import { formatAptSource, KUBERNETES_PACKAGES, SOURCE_FILE } from '../packages/repositories.ts'
import { MICROK8S, SNAP_PROGRAMS } from '../packages/snaps.ts'
import { ConnectionLostError } from '../shared/machine-client.ts'
import { runRemoteTask } from '../ssh/on-machine.ts'
import type { MachineSoftware } from '../ssh/ssh.ts'
import { createScp, createSsh, ROOT_PROGRAMS, SSH_ERROR_EXIT_CODE } from '../ssh/ssh.ts'
import { yq } from '../yq/index.ts'
import { KEY_PROGRAMS } from './key-programs.ts'
import { CLIENT_PROGRAMS } from './kubectl-and-editors.ts'
import { helmStub } from './lazy.ts'

export const SSH_PROGRAMS = {
  ssh: createSsh(() => MACHINE_SOFTWARE),
  scp: createScp((snapshot, profile) => getInstalledFiles(snapshot, profile)),
} as const satisfies Readonly<Record<string, LongProgram>>

const KUBECTL_CONVERT = 'kubectl-convert'
/** Programs that the user must install before running them. */
const OPTIONAL_PROGRAMS: readonly string[] = [KUBECTL_CONVERT, MICROK8S, 'runsc']

/** `quick` programs are synchronous functions. `long` programs are tasks, which can wait. */
const MACHINE_PROGRAMS: Programs = {
  quick: {
    ...PROGRAMS.quick,
    ...KEY_PROGRAMS,
    ...KERNEL_PROGRAMS,
    ...APPARMOR_PROGRAMS,
    ...ACCOUNT_PROGRAMS,
    file,
    jq,
    yq,
    ...SNAP_PROGRAMS.quick,
  },
  long: {
    ...PROGRAMS.long,
    ...ROOT_PROGRAMS,
    ...CLIENT_PROGRAMS,
    ...SSH_PROGRAMS,
    ...SYSTEMD_PROGRAMS,
    ...ETCD_PROGRAMS,
    ...SERVER_PROGRAMS,
    ...CRON_PROGRAMS,
    crictl,
    helm: helmStub,
    kubeadm,
    ...APT_PROGRAMS,
    ...DPKG_PROGRAMS,
    ...containerTools(startUnit),
    [KUBECTL_CONVERT]: convert,
    ...SNAP_PROGRAMS.long,
    ...NETWORK_TOOLS.long,
  },
  expandShorthand: (args) => (args[0] === 'logout' ? ['exit', ...args.slice(1)] : args),
}

export const MACHINE_SOFTWARE: MachineSoftware = {
  programs: MACHINE_PROGRAMS,
  getInstalledFiles: (snapshot, profile) => getInstalledFiles(snapshot, profile),
}

const PREINSTALLED_PROGRAMS = [
  ...Object.keys(MACHINE_PROGRAMS.quick),
  ...Object.keys(MACHINE_PROGRAMS.long),
].filter((name) => !OPTIONAL_PROGRAMS.includes(name))
/** Directories that users commonly write to, which must exist even when they are empty. */
const DIRECTORIES = [
  '/etc/systemd/system/kubelet.service.d/',
  '/etc/sysctl.d/',
  '/etc/modules-load.d/',
  '/etc/apt/keyrings/',
  '/usr/share/keyrings/',
  '/usr/local/bin/',
  '/usr/local/sbin/',
  '/usr/local/lib/',
  '/usr/local/share/ca-certificates/',
  '/etc/cron.d/',
  '/etc/ssl/certs/',
  '/var/spool/',
  '/var/tmp/',
  '/home/',
]

const BASE_FILES = buildFileTree(
  {
    ...Object.fromEntries(DIRECTORIES.map((path) => [path, ''])),
    ...Object.fromEntries(PREINSTALLED_PROGRAMS.map((name) => [`/usr/bin/${name}`, ELF_MAGIC])),
    [SOURCE_FILE]: formatAptSource(MINOR_VERSION),
    '/etc/default/kubelet': 'KUBELET_EXTRA_ARGS=\n',
    ...KERNEL_FILES,
    ...APPARMOR_FILES,
    ...CRON_FILES,
  },
  0o755,
)

const INSTALLED_FILES: FileTree = new Map([...BASE_FILES, ...DAEMON_FILES])

/** Files that kubeadm creates for the administrator of the cluster. */
const ADMIN_FILES = buildFileTree({
  '/etc/kubernetes/admin.conf': ADMIN_KUBECONFIG,
  '/root/.kube/config': ADMIN_KUBECONFIG,
})

/** Returns the files preinstalled on a machine, excluding the binaries of packages that were removed. */
export function getInstalledFiles(
  { role, files }: Pick<MachineSnapshot, 'role' | 'files'>,
  profile: ClusterProfile,
): FileTree {
  const needsAdminKubeconfig = role === 'control-plane' && !profile.hasKubeconfigsOnDisk
  const packageDatabase = files.find(([path]) => path === DPKG_STATUS_PATH)?.[1]
  if (!needsAdminKubeconfig && packageDatabase === undefined) return INSTALLED_FILES
  const tree = new Map([...INSTALLED_FILES, ...(needsAdminKubeconfig ? ADMIN_FILES : [])])
  const installedPackages = parseDpkgStatus(
    packageDatabase?.kind === 'file' ? packageDatabase.text : undefined,
  ).map(({ name }) => name)
  for (const name of KUBERNETES_PACKAGES)
    if (!installedPackages.includes(name)) tree.delete(`/usr/bin/${name}`)
  return tree
}

export function* runOnMachine<R>(
  machine: string,
  run: (programs: Programs) => Task<R>,
  onConnectionLost: (exitCode: number) => R,
): Task<R> {
  try {
    return yield* runRemoteTask(machine, getInstalledFiles, run(MACHINE_PROGRAMS))
  } catch (error) {
    if (error instanceof ConnectionLostError) return onConnectionLost(SSH_ERROR_EXIT_CODE)
    throw error
  }
}

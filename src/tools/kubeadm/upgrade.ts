// `kubeadm upgrade` changes the version of the control plane by rewriting its static Pod manifests. Kubelets
// are upgraded separately with the package manager.

import { KUBELET_CONFIG_PATH } from '../../cluster/api/kubelet-config.ts'
import type { KubeObject } from '../../cluster/api/objects.ts'
import { ETCD_RELEASE } from '../../cluster/api/release.ts'
import { CONFIG_MAPS, NODES, resourceRef } from '../../cluster/api/resources.ts'
import { api } from '../../cluster/client/index.ts'
import type { Run } from '../../linux/shell/program.ts'
import { step } from '../../linux/shell/system.ts'
import type { Task } from '../../simulator/task.ts'
import { listPackageVersions, readConfiguredMinors } from '../packages/repositories.ts'
import { asJsonObject, getString } from '../shared/fields.ts'
import { alignTabs } from '../shared/print/tab-writer.ts'
import { fetchServerVersion, MANIFESTS_DIR, phaseFailure, pollUntil, withRelease } from './files.ts'

const COMPONENTS = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler']
const TABLE_LAYOUT = { minWidth: 10, padding: 3 }

/** Converts a version to a number for comparison, so that `v1.35.10` sorts after `v1.35.9`. */
const versionOrdinal = (release: string): number => {
  const [major = 0, minor = 0, patch = 0] = release.replace(/^v/, '').split('.').map(Number)
  return major * 1_000_000 + minor * 1_000 + patch
}
const minorOrdinal = (release: string): number => Math.floor(versionOrdinal(release) / 1_000)
/** Returns 35 for `v1.35.2`. */
const minorNumber = (release: string): number => minorOrdinal(release) % 1_000

const formatTable = (rows: readonly (readonly string[])[]): string =>
  alignTabs(rows.map((cells) => `${cells.join('\t')}\n`).join(''), TABLE_LAYOUT)

export function* planUpgrade({ streams }: Run, kubeadmVersion: string): Task<number> {
  const clusterVersion = yield* fetchServerVersion()
  if (clusterVersion === '') throw phaseFailure('upgrade', 'failed to get the version of the cluster')
  const minors = yield* step(({ files }) => readConfiguredMinors(files))
  const availableVersions = minors
    .flatMap(listPackageVersions)
    .map((version) => `v${version.replace(/-.*/, '')}`)
  const targets = availableVersions.filter(
    (version) =>
      minorOrdinal(version) <= minorOrdinal(kubeadmVersion) &&
      minorOrdinal(version) <= minorOrdinal(clusterVersion) + 1,
  )
  const target = targets.toSorted((a, b) => versionOrdinal(b) - versionOrdinal(a))[0] ?? clusterVersion
  yield* streams.stdout.write(
    `[preflight] Running pre-flight checks.\n[upgrade/config] Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...\n[upgrade] Running cluster health checks\n[upgrade] Fetching available versions to upgrade to\n[upgrade/versions] Cluster version: ${clusterVersion.slice(1)}\n[upgrade/versions] kubeadm version: ${kubeadmVersion}\n[upgrade/versions] Target version: ${target}\n`,
  )
  if (versionOrdinal(target) <= versionOrdinal(clusterVersion)) return 0
  const nodeList = yield* api.list(NODES, null)
  const kubelets = (nodeList.ok ? nodeList.object.items : []).map((node) => [
    'kubelet',
    node.metadata.name,
    node.status.nodeInfo?.kubeletVersion ?? '',
    target,
  ])
  const host = yield* step(({ hostname }) => hostname)
  const headers = ['COMPONENT', 'NODE', 'CURRENT', 'TARGET']
  const controlPlaneTable = formatTable([
    headers,
    ...COMPONENTS.map((name) => [name, host, clusterVersion, target]),
    ['kube-proxy', '', clusterVersion.slice(1), target],
    ['CoreDNS', '', 'v1.13.1', 'v1.13.1'],
    ['etcd', host, `${ETCD_RELEASE}-0`, `${ETCD_RELEASE}-0`],
  ])
  const kubeadmNote =
    versionOrdinal(kubeadmVersion) < versionOrdinal(target)
      ? `Note: Before you can perform this upgrade, you have to update kubeadm to ${target}.\n\n`
      : ''
  yield* streams.stdout.write(
    `\nComponents that must be upgraded manually after you have upgraded the control plane with 'kubeadm upgrade apply':\n${formatTable([headers, ...kubelets])}\nUpgrade to the latest version:\n\n${controlPlaneTable}\nYou can now apply the upgrade by executing the following command:\n\n\tkubeadm upgrade apply ${target}\n\n${kubeadmNote}`,
  )
  return 0
}

interface VersionSkewErrors {
  readonly fatal: readonly string[]
  /** Errors that `--force` bypasses. */
  readonly skippable: readonly string[]
}

/** Checks the target version against the cluster and kubeadm versions. Models phases/upgrade/policy.go. */
function checkVersionSkew(target: string, clusterVersion: string, kubeadmVersion: string): VersionSkewErrors {
  const fatal: string[] = []
  const skippable: string[] = []
  const [targetMinor, clusterMinor, kubeadmMinor] = [
    minorOrdinal(target),
    minorOrdinal(clusterVersion),
    minorOrdinal(kubeadmVersion),
  ]
  if (targetMinor < kubeadmMinor - 1)
    fatal.push(
      `Specified version to upgrade to "${target}" is equal to or lower than the minimum supported version "${clusterVersion}". Please specify a higher version to upgrade to`,
    )
  if (targetMinor > clusterMinor + 1)
    fatal.push(
      `Specified version to upgrade to "${target}" is too high; kubeadm can upgrade only 1 minor version at a time`,
    )
  if (targetMinor < clusterMinor - 1)
    fatal.push(
      `Specified version to downgrade to "${target}" is too low; kubeadm can downgrade only 1 minor version at a time`,
    )
  if (targetMinor > kubeadmMinor)
    fatal.push(
      `Specified version to upgrade to "${target}" is at least one minor release higher than the kubeadm minor release (${minorNumber(target)} > ${minorNumber(kubeadmVersion)}). Such an upgrade is not supported`,
    )
  else if (versionOrdinal(target) > versionOrdinal(kubeadmVersion))
    skippable.push(
      `Specified version to upgrade to "${target}" is higher than the kubeadm version "${kubeadmVersion}". Upgrade kubeadm first using the tool you used to install kubeadm`,
    )
  if (kubeadmMinor > targetMinor)
    skippable.push(
      `Kubeadm version ${kubeadmVersion} can only be used to upgrade to Kubernetes version 1.${minorNumber(kubeadmVersion)}`,
    )
  return { fatal, skippable }
}

export function* applyUpgrade({ args, streams }: Run, kubeadmVersion: string): Task<number> {
  const [, , ...rest] = args
  const versionArg = rest.find((arg) => !arg.startsWith('-')) ?? ''
  const target = versionArg.startsWith('v') ? versionArg : `v${versionArg}`
  if (!/^v1\.\d+\.\d+$/.test(target))
    throw phaseFailure(
      'upgrade',
      `version "${versionArg}" doesn't match patterns for neither semantic version nor labels`,
    )
  const clusterVersion = yield* fetchServerVersion()
  if (clusterVersion === '') throw phaseFailure('upgrade/health', 'failed to get the version of the cluster')
  const printLine = (line: string): Task<void> => streams.stdout.write(`${line}\n`)
  yield* printLine('[upgrade] Running cluster health checks')
  yield* printLine(`[upgrade/version] You have chosen to upgrade the cluster version to "${target}"`)
  yield* printLine(
    `[upgrade/versions] Cluster version: ${clusterVersion}\n[upgrade/versions] kubeadm version: ${kubeadmVersion}`,
  )
  const skewErrors = checkVersionSkew(target, clusterVersion, kubeadmVersion)
  const isForced = rest.some((arg) => /^(?:-f|--force)$/.test(arg))
  const formatErrors = (messages: readonly string[]): string =>
    messages.map((message) => `\t- ${message}\n`).join('')
  if (skewErrors.fatal.length > 0)
    throw phaseFailure(
      'upgrade/version',
      `the version argument is invalid due to these fatal errors:\n\n${formatErrors(skewErrors.fatal)}\nPlease fix the misalignments highlighted above and try upgrading again`,
    )
  if (skewErrors.skippable.length > 0 && !isForced)
    throw phaseFailure(
      'upgrade/version',
      `the version argument is invalid due to these errors:\n\n${formatErrors(skewErrors.skippable)}\nCan be bypassed if you pass the --force flag`,
    )
  if (!isForced && !rest.some((arg) => /^(?:-y|--yes)$/.test(arg))) {
    yield* printLine('[upgrade] Are you sure you want to proceed? [y/N]: ')
    if (!/^y/i.test((yield* streams.stdin.readLine()) ?? ''))
      throw phaseFailure('upgrade', "won't proceed; the user didn't answer (Y|y) in order to continue")
  }
  for (const name of COMPONENTS) {
    yield* printLine(`[upgrade/staticpods] Preparing for "${name}" upgrade`)
    yield* step(({ files }) => {
      const path = `${MANIFESTS_DIR}/${name}.yaml`
      files.write(path, withRelease(files.read(path), target))
    })
    const isUp = yield* pollUntil(function* () {
      const release = yield* fetchServerVersion()
      return name === 'kube-apiserver' ? release === target : release !== ''
    })
    if (!isUp)
      throw phaseFailure('upgrade/apply', `couldn't upgrade control plane: timed out waiting for ${name}`)
    yield* printLine(`[upgrade/staticpods] Component "${name}" upgraded successfully!`)
  }
  yield* upgradeAddons(target)
  yield* printLine('[addons] Applied essential addon: CoreDNS\n[addons] Applied essential addon: kube-proxy')
  yield* printLine(
    `\n[upgrade] SUCCESS! A control plane node of your cluster was upgraded to "${target}".\n\n[upgrade] Now please proceed with upgrading the rest of the nodes by following the right order.`,
  )
  return 0
}

const DAEMON_SETS = resourceRef<KubeObject>('apps', 'daemonsets', 'DaemonSet')

function* upgradeAddons(release: string): Task<void> {
  const image = `registry.k8s.io/kube-proxy:${release}`
  const template = { spec: { containers: [{ name: 'kube-proxy', image }] } }
  yield* api.patch(DAEMON_SETS, 'kube-system', 'kube-proxy', 'strategic', { spec: { template } })
  const configMap = yield* api.get(CONFIG_MAPS, 'kube-system', 'kubeadm-config')
  if (!configMap.ok) return
  const oldConfig = getString(asJsonObject(configMap.object), 'data', 'ClusterConfiguration')
  const ClusterConfiguration = oldConfig.replace(/kubernetesVersion: .*/, `kubernetesVersion: ${release}`)
  yield* api.patch(CONFIG_MAPS, 'kube-system', 'kubeadm-config', 'strategic', {
    data: { ClusterConfiguration },
  })
}

/** Writes the cluster's kubelet configuration to disk. The kubelet picks it up on its next restart. */
export function* upgradeNode({ streams }: Run): Task<number> {
  const configMap = yield* api.get(CONFIG_MAPS, 'kube-system', 'kubelet-config')
  if (!configMap.ok)
    throw phaseFailure(
      'kubelet-config',
      configMap.status.message ?? 'failed to get the ConfigMap "kubelet-config"',
    )
  const config = getString(asJsonObject(configMap.object), 'data', 'kubelet')
  yield* step(({ files }) => files.write(KUBELET_CONFIG_PATH, config))
  const isControlPlane = yield* step(
    ({ files }) => files.find(`${MANIFESTS_DIR}/kube-apiserver.yaml`) !== undefined,
  )
  yield* streams.stdout.write(
    `[upgrade] Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...\n[preflight] Running pre-flight checks\n${isControlPlane ? '' : '[preflight] Skipping prepull. Not a control plane node.\n[upgrade/control-plane] Skipping phase. Not a control plane node.\n'}[upgrade/kubelet-config] Writing kubelet configuration to file "/var/lib/kubelet/config.yaml"\n[upgrade] The configuration for this node was successfully updated!\n[upgrade] Now you should go ahead and upgrade the kubelet package using your package manager.\n`,
  )
  return 0
}

// Checks whether a kubelet can start. A kubelet reads its files once at startup and exits if one is invalid.
// Models the checks in cmd/kubelet for the files that learners break and repair. Also detects kubelet flags
// and configuration fields that the simulation ignores.

import type { FileTree } from '../../../linux/files/files.ts'
import { formatIgnoredFieldWarning, IGNORED_FIELDS, splitPathAndDefault } from '../../api/ignored-fields.ts'
import { KUBELET_CONFIG_PATH } from '../../api/kubelet-config.ts'
import { KUBELET_KUBECONFIG_PATH } from '../runtime/programs/default-node-files.ts'

const BOOTSTRAP_KUBECONFIG_PATH = '/etc/kubernetes/bootstrap-kubelet.conf'
const KUBELET_BINARY = '/usr/bin/kubelet'
const UNIT_PATH = '/usr/lib/systemd/system/kubelet.service'
const OVERRIDE_UNIT_PATH = '/etc/systemd/system/kubelet.service'
const DROP_IN = /^(?:\/usr\/lib|\/etc)\/systemd\/system\/kubelet\.service\.d\/([^/]+\.conf)$/

/** Returns the kubelet's systemd unit files and drop-ins. Later files override earlier ones. */
function listUnitFiles(files: FileTree): readonly string[] {
  const nameOf = (path: string): string => DROP_IN.exec(path)?.[1] ?? ''
  const dropIns = [...files.keys()].filter((path) => DROP_IN.test(path))
  return [UNIT_PATH, OVERRIDE_UNIT_PATH, ...dropIns.sort((a, b) => (nameOf(a) < nameOf(b) ? -1 : 1))]
}

/** The environment files whose flags the unit adds to the command line. */
const FLAG_FILES = ['/var/lib/kubelet/kubeadm-flags.env', '/etc/default/kubelet']
/** Commonly used flags of kubelet 1.35. */
const KNOWN_FLAGS: ReadonlySet<string> = new Set(
  `address bootstrap-kubeconfig cert-dir cgroup-driver cloud-provider cluster-dns cluster-domain config config-dir
  container-log-max-files container-log-max-size container-runtime-endpoint enforce-node-allocatable eviction-hard eviction-soft
  fail-swap-on feature-gates hostname-override image-credential-provider-bin-dir image-credential-provider-config image-gc-high-threshold
  image-gc-low-threshold kube-reserved kubeconfig log-flush-frequency logging-format max-pods node-ip node-labels node-status-update-frequency
  pod-cidr pod-infra-container-image pod-manifest-path read-only-port register-node register-with-taints resolv-conf root-dir rotate-certificates
  runtime-cgroups serialize-image-pulls system-reserved tls-cert-file tls-private-key-file topology-manager-policy v`.split(
    /\s+/,
  ),
)
const CONTAINERD_SOCKET = /^(?:unix:\/\/)?(?:\/var)?\/run\/containerd\/containerd\.sock$/

const readText = (files: FileTree, path: string): string | null => {
  const entry = files.get(path)
  return entry?.kind === 'file' ? entry.text : null
}

/** Returns the error that the kubelet exits with at startup, or an empty string if it can start. */
export function findKubeletStartError(files: FileTree): string {
  const commands = listUnitFiles(files).flatMap(
    (path) => readText(files, path)?.match(/^ExecStart=\S+/gm) ?? [],
  )
  const program = commands.at(-1)?.slice('ExecStart='.length) ?? KUBELET_BINARY
  if (program !== KUBELET_BINARY)
    return `kubelet.service: Unable to locate executable '${program}': No such file or directory`
  const config = readText(files, KUBELET_CONFIG_PATH)
  const errorPrefix = `failed to load kubelet config file, path: ${KUBELET_CONFIG_PATH}, error:`
  if (config === null) return `${errorPrefix} ${fileNotFoundError(KUBELET_CONFIG_PATH)}`
  if (!/^kind: *["']?KubeletConfiguration["']? *$/m.test(config))
    return `${errorPrefix} Object 'Kind' is missing in '${config.slice(0, 80).replaceAll('\n', '\\n')}'`
  const clientCaPath = /^ *clientCAFile: *["']?([^"'\s]+)/m.exec(config)?.[1]
  if (clientCaPath !== undefined && readText(files, clientCaPath) === null)
    return `failed to construct kubelet dependencies: unable to load client CA file ${clientCaPath}: ${fileNotFoundError(clientCaPath)}`
  const flags = FLAG_FILES.flatMap((path) => readText(files, path)?.match(/--[\w-]+(?:=[^\s"']*)?/g) ?? [])
  const unknownFlag = flags
    .map((flag) => flag.slice(2).replace(/=.*/, ''))
    .find((name) => !KNOWN_FLAGS.has(name))
  if (unknownFlag !== undefined) return `failed to parse kubelet flag: unknown flag: --${unknownFlag}`
  const endpoint =
    flags.findLast((flag) => flag.startsWith('--container-runtime-endpoint='))?.replace(/^[^=]*=/, '') ??
    /^containerRuntimeEndpoint: *["']?([^"'\s]+)/m.exec(config)?.[1]
  if (endpoint !== undefined && !CONTAINERD_SOCKET.test(endpoint)) {
    const path = endpoint.replace(/^unix:\/\//, '')
    return `failed to run Kubelet: validate service connection: validate CRI v1 runtime API for endpoint "${endpoint}": rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial unix ${path}: connect: no such file or directory"`
  }
  if (
    readText(files, KUBELET_KUBECONFIG_PATH) === null &&
    readText(files, BOOTSTRAP_KUBECONFIG_PATH) === null
  )
    return `failed to run Kubelet: unable to load bootstrap kubeconfig: stat ${BOOTSTRAP_KUBECONFIG_PATH}: no such file or directory`
  return ''
}

const fileNotFoundError = (path: string): string => `open ${path}: no such file or directory`

/** Removes quotes, brackets, list dashes and comments from a YAML value. */
const stripYamlSyntax = (value: string): string => value.replace(/#.*|^\s*- |["'[\]{}]/gm, '').trim()

/** kubeadm writes `0s` for each duration that it leaves at its default. */
const UNSET_VALUES = ['', '0s', 'null']

/** The top-level fields of the configuration and the flags of the service, each with its value. */
function readSettings(files: FileTree): readonly (readonly [name: string, value: string])[] {
  // A field's value includes the indented, comment and list lines that follow it.
  const fields = (readText(files, KUBELET_CONFIG_PATH) ?? '').matchAll(/^(\w+):(.*(?:\n[ #-].*)*)/gm)
  // Matches `--name`, `--name=value` and `--name value`.
  const flags = [...listUnitFiles(files), ...FLAG_FILES].flatMap((path) => [
    ...(readText(files, path) ?? '').replace(/^#.*/gm, '').matchAll(/(--[\w-]+)(?:(?:=| (?!-))([^\s"']*))?/g),
  ])
  return [...fields, ...flags].map(([, name = '', value = 'true']) => [name, stripYamlSyntax(value)])
}

/** `maxPods` and `--max-pods` are the same setting. */
const normalizeSettingName = (name: string): string => name.replaceAll('-', '').toLowerCase()

/** The warnings about settings that the simulated kubelet ignores. */
export function findKubeletWarnings(files: FileTree): readonly string[] {
  const ignoredFieldGroups = IGNORED_FIELDS.filter(({ scope }) => scope === 'kubelet')
  return readSettings(files).flatMap(([name, value]) => {
    const isOverridden = ([path, defaultValue]: ReturnType<typeof splitPathAndDefault>): boolean =>
      normalizeSettingName(path) === normalizeSettingName(name) &&
      value !== defaultValue &&
      !UNSET_VALUES.includes(value)
    return ignoredFieldGroups
      .filter(({ fields }) => fields.map(splitPathAndDefault).some(isOverridden))
      .map((group) => formatIgnoredFieldWarning(name, group))
  })
}

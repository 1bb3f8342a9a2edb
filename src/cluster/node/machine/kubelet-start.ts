// Checks whether a kubelet can start. A kubelet reads its files once at startup and exits if one is invalid.
// Models the checks in cmd/kubelet for the files that learners break and repair. Also detects kubelet flags
// and configuration fields that the simulation ignores.

import type { FileTree } from '../../../linux/files/files.ts'
import { HAS_NO_EFFECT } from '../../api/add-ons.ts'
import {
  formatIgnoredFieldWarning,
  IGNORED_FIELDS,
  splitPathAndDefault,
  VITRINE_WARNING_PREFIX,
} from '../../api/ignored-fields.ts'
import { KUBELET_CONFIG_PATH } from '../../api/kubelet-config.ts'
import { DPKG_STATUS_PATH, findInstalledRelease } from '../../api/packages.ts'
import { RELEASE } from '../../api/release.ts'
import { KUBELET_FLAGS } from '../../images/component-flags.ts'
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
/** The flags that need no warning: those of kubeadm's drop-in with their values, and the one that is simulated. */
const EXPECTED_FLAG = new RegExp(
  `^--(?:config=${KUBELET_CONFIG_PATH}|kubeconfig=${KUBELET_KUBECONFIG_PATH}|bootstrap-kubeconfig=${BOOTSTRAP_KUBECONFIG_PATH}|container-runtime-endpoint=.*)$`,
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
  const flags = readFlags(files)
  const [unknownFlag] = flags.find(([name]) => !isKnownFlag(name, files)) ?? []
  if (unknownFlag !== undefined) return `failed to parse kubelet flag: unknown flag: ${unknownFlag}`
  const endpoint =
    flags.findLast(([name]) => name === '--container-runtime-endpoint')?.[1] ??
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

type Setting = readonly [name: string, value: string]

/** Returns the top-level fields of the configuration. */
function readFields(files: FileTree): readonly Setting[] {
  // A field's value includes the indented, comment and list lines that follow it.
  const fields = (readText(files, KUBELET_CONFIG_PATH) ?? '').matchAll(/^(\w+):(.*(?:\n[ #-].*)*)/gm)
  return [...fields].map(([, name = '', value = '']) => [name, stripYamlSyntax(value)])
}

/** Returns the flags of the service, with their dashes. The kubelet reads an underscore in a name as a dash. */
function readFlags(files: FileTree): readonly Setting[] {
  // The other commands of a unit, such as `ExecStartPre`, have their own flags.
  const readLines = (path: string): string =>
    (readText(files, path) ?? '').replace(/^(?:#|Exec(?!Start=)).*/gm, '')
  // Matches `--name`, `--name=value` and `--name value`.
  const flags = [...listUnitFiles(files), ...FLAG_FILES].flatMap((path) => [
    ...readLines(path).matchAll(/(--[\w-]+)(?:(?:=| (?!-))([^\s"']*))?/g),
  ])
  return flags.map(([, name = '', value = 'true']) => [name.replaceAll('_', '-'), value])
}

function isKnownFlag(flag: string, files: FileTree): boolean {
  if (flag !== '--pod-infra-container-image') return KUBELET_FLAGS.has(flag.slice('--'.length))
  const release = findInstalledRelease(readText(files, DPKG_STATUS_PATH) ?? '', 'kubelet') ?? RELEASE
  return release < 'v1.35'
}

/** `maxPods` and `--max-pods` are the same setting. */
const normalizeSettingName = (name: string): string => name.replaceAll('-', '').toLowerCase()

/** The warnings about settings that the simulated kubelet ignores. */
export function findKubeletWarnings(files: FileTree): readonly string[] {
  const ignoredFieldGroups = IGNORED_FIELDS.filter(({ scope }) => scope === 'kubelet')
  return [...readFields(files), ...readFlags(files)].flatMap(([name, value]) => {
    for (const group of ignoredFieldGroups)
      for (const [path, defaultValue] of group.fields.map(splitPathAndDefault)) {
        if (normalizeSettingName(path) !== normalizeSettingName(name)) continue
        return value === defaultValue || UNSET_VALUES.includes(value)
          ? []
          : formatIgnoredFieldWarning(name, group)
      }
    const isIgnoredFlag = name.startsWith('--') && !EXPECTED_FLAG.test(`${name}=${value}`)
    return isIgnoredFlag ? `${VITRINE_WARNING_PREFIX}${name} ${HAS_NO_EFFECT}` : []
  })
}

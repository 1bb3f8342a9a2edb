// The profiles of `kubectl debug`, which decide the privileges of the debug container, and the `--custom`
// file that adjusts them. Models kubectl/pkg/cmd/debug/profiles.go.

import { applyStrategicMergePatch } from '../../../cluster/api/patches/strategic-merge-patch.ts'
import type { JsonObject } from '../../../simulator/json.ts'
import { getOwn, isJsonObject } from '../../../simulator/json.ts'
import { readYaml, YamlReadError } from '../../shared/bounded-yaml.ts'
import { failure } from '../../shared/failure.ts'
import { getArray, getMap } from '../../shared/fields.ts'
import type { Invocation } from '../command.ts'
import { readCommandFile } from '../manifests/files.ts'

interface BuiltInProfile {
  /** Computes the debug container's security context from its current one. */
  readonly securityContext: (current: JsonObject, isNode: boolean) => JsonObject
  /** Whether a node debugging Pod joins the namespaces of the node. */
  readonly usesHostNamespaces?: boolean
  /** Whether a node debugging Pod mounts the node's filesystem at /host. */
  readonly mountsHost?: boolean
}

export interface DebugProfile extends BuiltInProfile {
  /** The legacy profile ignores the `--keep-*` flags, and removes only the labels from a Pod copy. */
  readonly isLegacy: boolean
  /** The partial container from `--custom`. */
  readonly custom: JsonObject
}

const addCapabilities = (context: JsonObject, ...names: readonly string[]): JsonObject => ({
  ...context,
  capabilities: {
    ...getMap(context, 'capabilities'),
    add: [...getArray(context, 'capabilities', 'add'), ...names],
  },
})

const HOST_ACCESS = { usesHostNamespaces: true, mountsHost: true }

const PROFILES: Readonly<Record<string, BuiltInProfile>> = {
  legacy: { ...HOST_ACCESS, securityContext: (current) => current },
  general: {
    ...HOST_ACCESS,
    securityContext: (current, isNode) => (isNode ? {} : addCapabilities(current, 'SYS_PTRACE')),
  },
  baseline: { securityContext: () => ({}) },
  restricted: {
    securityContext: () => ({
      allowPrivilegeEscalation: false,
      capabilities: { drop: ['ALL'] },
      runAsNonRoot: true,
      seccompProfile: { type: 'RuntimeDefault' },
    }),
  },
  netadmin: {
    usesHostNamespaces: true,
    securityContext: (current) => addCapabilities(current, 'NET_ADMIN', 'NET_RAW'),
  },
  sysadmin: { ...HOST_ACCESS, securityContext: (current) => ({ ...current, privileged: true }) },
}

/** Reads `--profile` and `--custom`, and throws if either is invalid. */
export function resolveProfile(invocation: Invocation): DebugProfile {
  const name = invocation.flags.text('profile') || 'legacy'
  const profile = getOwn(PROFILES, name)
  if (profile === undefined) throw failure(`unknown profile: ${name}`)
  const custom = readCustomProfile(invocation)
  if (['name', 'command', 'image', 'lifecycle', 'volumeDevices'].some((field) => custom[field] !== undefined))
    throw failure('name, command, image, lifecycle and volume devices are not modifiable via custom profile')
  return { ...profile, isLegacy: name === 'legacy', custom }
}

function readCustomProfile({ flags, files }: Invocation): JsonObject {
  const path = flags.text('custom')
  if (path === '') return {}
  const text = readCommandFile(files, path)
  if (text === undefined)
    throw failure(
      `must pass a container spec json file for custom profile: open ${path}: no such file or directory`,
    )
  const errorPrefix = `${path} does not contain a valid container spec`
  try {
    const [document] = readYaml(text)
    const value = document?.value ?? {}
    if (!isJsonObject(value)) throw failure(`${errorPrefix}: expected an object`)
    return value
  } catch (error) {
    throw error instanceof YamlReadError ? failure(`${errorPrefix}: ${error.message}`) : error
  }
}

/** Applies the built-in profile to the debug container, and then the custom one. */
export function applyProfile(
  profile: DebugProfile,
  container: JsonObject,
  { isNode = false } = {},
): JsonObject {
  const { securityContext: current, ...otherFields } = container
  const securityContext = profile.securityContext(getMap(current), isNode)
  const base = Object.keys(securityContext).length === 0 ? otherFields : { ...otherFields, securityContext }
  const result = applyStrategicMergePatch('Container', base, profile.custom)
  if ('error' in result)
    throw failure(`error creating three way patch to add debug container: ${result.error}`)
  return getMap(result.value)
}

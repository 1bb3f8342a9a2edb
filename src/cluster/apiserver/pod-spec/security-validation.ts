// Validates the security contexts of a Pod and its containers, including the restrictions that follow from
// `os` and `hostUsers`, and the deprecated seccomp and AppArmor annotations. Models
// validatePodSpecSecurityContext and ValidateSecurityContext of kubernetes/pkg/apis/core/validation.

import { getOwn } from '../../../simulator/json.ts'
import { isDNS1123Subdomain } from '../../api/formats/name-formats.ts'
import type { Container, Labels, Pod, PodSpec } from '../../api/objects.ts'
import type { FieldError, FieldPath } from '../../api/schema/field-errors.ts'
import { forbidden, invalid, notSupported, required } from '../../api/schema/field-errors.ts'
import {
  validateEach,
  validateEnumIfSet,
  validateFormatIfSet,
  validateInRange,
  validateNoDuplicates,
} from '../strategy/field-validators.ts'
import { METADATA } from '../strategy/kind-definition.ts'
import { isBlank } from '../strategy/object-meta.ts'
import { validateLocalPath } from './volume-validation.ts'

type PodSecurityContext = NonNullable<PodSpec['securityContext']> & {
  readonly supplementalGroupsPolicy?: string
  readonly seLinuxChangePolicy?: string
}
type SecurityContext = NonNullable<Container['securityContext']>

const MAX_ID = 2_147_483_647
const PROFILE_TYPES: readonly string[] = ['Localhost', 'RuntimeDefault', 'Unconfined']
const SYSCTL = '([a-z0-9]([-_a-z0-9]*[a-z0-9])?[\\./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?'
const SYSCTL_PATTERN = new RegExp(`^${SYSCTL}$`)

export function validatePodSecurity(spec: PodSpec, specPath: FieldPath): FieldError[] {
  const context: PodSecurityContext = spec.securityContext ?? {}
  const path = specPath.child('securityContext')
  const errors = [
    ...validateCommonSecurityFields(context, path),
    ...validateInRange(context.fsGroup, 0, MAX_ID, path.child('fsGroup')),
    ...validateEach(context.supplementalGroups, path.child('supplementalGroups'), (id, groupPath) =>
      validateInRange(id, 0, MAX_ID, groupPath),
    ),
    ...validateSysctls(spec, path.child('sysctls')),
    ...validateEnumIfSet(
      context.fsGroupChangePolicy,
      ['Always', 'OnRootMismatch'],
      path.child('fsGroupChangePolicy'),
    ),
    ...validateEnumIfSet(
      context.supplementalGroupsPolicy,
      ['Merge', 'Strict'],
      path.child('supplementalGroupsPolicy'),
    ),
    ...validateEnumIfSet(context.seLinuxChangePolicy, ['Recursive'], path.child('seLinuxChangePolicy')),
    ...validateOSFields(spec, specPath),
  ]
  if (spec.shareProcessNamespace === true && spec.hostPID === true)
    errors.push(
      invalid(
        path.child('shareProcessNamespace'),
        true,
        'ShareProcessNamespace and HostPID cannot both be enabled',
      ),
    )
  const hasHostProcessContainer = listContainersWithPaths(spec, specPath).some(
    ([{ securityContext: containerContext }]) =>
      containerContext?.windowsOptions?.hostProcess ?? context.windowsOptions?.hostProcess,
  )
  if (hasHostProcessContainer && spec.hostNetwork !== true)
    errors.push(
      invalid(
        specPath.child('hostNetwork'),
        false,
        'hostNetwork must be true if pod contains any hostProcess containers',
      ),
    )
  if (spec.hostUsers !== false) return errors
  const detail = 'when `hostUsers` is false'
  // Upstream's error paths capitalize `HostPID` and `HostIPC`, but not `hostNetwork`.
  for (const field of ['hostNetwork', 'hostPID', 'hostIPC'] as const)
    if (spec[field] === true)
      errors.push(forbidden(specPath.child(field.replace(/^host(?=[PI])/, 'Host')), detail))
  for (const [{ volumeDevices = [] }, containerPath] of listContainersWithPaths(spec, specPath))
    if (volumeDevices.length > 0) errors.push(forbidden(containerPath.child('volumeDevices'), detail))
  return errors
}

/** Returns the init containers and then the regular containers, each paired with its field path. */
export const listContainersWithPaths = (
  spec: PodSpec,
  path: FieldPath,
): readonly (readonly [Container, FieldPath])[] =>
  (['initContainers', 'containers'] as const).flatMap((list) =>
    (spec[list] ?? []).map((container, index) => [container, path.child(list).index(index)] as const),
  )

export function validateContainerSecurity(
  context: SecurityContext,
  hasHostUsers: boolean,
  path: FieldPath,
): FieldError[] {
  const { procMount, allowPrivilegeEscalation, privileged, capabilities } = context
  const errors = [
    ...validateCommonSecurityFields(context, path),
    ...validateEnumIfSet(procMount, ['Default', 'Unmasked'], path.child('procMount')),
  ]
  if (procMount === 'Unmasked' && hasHostUsers)
    errors.push(invalid(path.child('procMount'), procMount, '`hostUsers` must be false to use `Unmasked`'))
  if (allowPrivilegeEscalation !== false) return errors
  const detail = 'cannot set `allowPrivilegeEscalation` to false and'
  if (privileged === true) errors.push(invalid(path, context, `${detail} \`privileged\` to true`))
  if (capabilities?.add?.includes('CAP_SYS_ADMIN') === true)
    errors.push(invalid(path, context, `${detail} \`capabilities.Add\` CAP_SYS_ADMIN`))
  return errors
}

/** Validates the fields that Pod and container security contexts have in common. */
const validateCommonSecurityFields = (
  {
    runAsUser,
    runAsGroup,
    seccompProfile,
    appArmorProfile,
    windowsOptions,
  }: SecurityContext | PodSecurityContext,
  path: FieldPath,
): FieldError[] => [
  ...validateInRange(runAsUser, 0, MAX_ID, path.child('runAsUser')),
  ...validateInRange(runAsGroup, 0, MAX_ID, path.child('runAsGroup')),
  ...validateProfile(seccompProfile, 'seccomp', path.child('seccompProfile')),
  ...validateProfile(appArmorProfile, 'AppArmor', path.child('appArmorProfile')),
  ...validateFormatIfSet(
    windowsOptions?.gmsaCredentialSpecName,
    isDNS1123Subdomain,
    path.child('windowsOptions', 'gmsaCredentialSpecName'),
  ),
  ...validateFormatIfSet(
    windowsOptions?.runAsUserName,
    validateWindowsUserName,
    path.child('windowsOptions', 'runAsUserName'),
  ),
]

function validateProfile(
  profile: SecurityContext['seccompProfile'],
  securityModule: 'seccomp' | 'AppArmor',
  path: FieldPath,
): FieldError[] {
  if (profile === undefined) return []
  const { type, localhostProfile: file } = profile
  const profilePath = path.child('localhostProfile')
  const fieldName = securityModule === 'seccomp' ? 'seccompProfile' : 'appArmorProfile'
  const errors = isBlank(type)
    ? [required(path.child('type'), `type is required when ${fieldName} is set`)]
    : validateEnumIfSet(type, PROFILE_TYPES, path.child('type'))
  if (securityModule === 'AppArmor' && errors.length > 0) return errors
  if (type !== 'Localhost')
    return file === undefined
      ? errors
      : [...errors, invalid(profilePath, file, `can only be set when ${securityModule} type is Localhost`)]
  if (file === undefined || (file === '' && securityModule === 'AppArmor'))
    return [required(profilePath, `must be set when ${securityModule} type is Localhost`)]
  if (securityModule === 'seccomp') return validateLocalPath(file, profilePath)
  return file === file.trim() ? [] : [invalid(profilePath, file, 'must not be padded with whitespace')]
}

function validateSysctls({ securityContext, hostNetwork, hostIPC }: PodSpec, path: FieldPath): FieldError[] {
  const names = securityContext?.sysctls?.map(({ name = '' }) => name) ?? []
  const errors = validateEach(names, path, (name, itemPath) => {
    const namePath = itemPath.child('name')
    if (name === '') return [required(namePath)]
    if (name.length > 253 || !SYSCTL_PATTERN.test(name))
      return [invalid(namePath, name, `must have at most 253 characters and match regex ${SYSCTL}`)]
    if (hostNetwork === true && /^net[./]/.test(name))
      return [invalid(namePath, name, "may not be specified when 'hostNetwork' is true")]
    const conflictsWithHostIPC = hostIPC === true && /^(kernel[./](shm|msg|sem)|fs[./]mqueue[./])/.test(name)
    return conflictsWithHostIPC
      ? [invalid(namePath, name, "may not be specified when 'hostIPC' is true")]
      : []
  })
  return [...errors, ...validateNoDuplicates(names, path, 'name')]
}

/** The spec and security context fields that cannot be set for each operating system. */
const UNSUPPORTED_FIELDS_BY_OS: Readonly<Record<string, RegExp>> = {
  linux: /^windowsOptions$/,
  windows:
    /^(host(Users|PID|IPC)|shareProcessNamespace|resources|seLinux.*|.*Profile|fsGroup.*|sysctls|runAs(User|Group)|supplemental.*|capabilities|readOnlyRootFilesystem|privileged|allowPrivilegeEscalation|procMount)$/,
}

function validateOSFields(spec: PodSpec, path: FieldPath): FieldError[] {
  if (spec.os === undefined) return []
  const { name = '' } = spec.os
  const unsupportedFields = getOwn(UNSUPPORTED_FIELDS_BY_OS, name)
  if (name === '') return [required(path.child('os', 'name'))]
  if (unsupportedFields === undefined)
    return [notSupported(path.child('os'), name, Object.keys(UNSUPPORTED_FIELDS_BY_OS))]
  const detail =
    name === 'linux' ? 'windows options cannot be set for a linux pod' : 'cannot be set for a windows pod'
  const forbidUnsupported = (fields: object | undefined, parentPath: FieldPath): FieldError[] =>
    Object.keys(fields ?? {}).flatMap((field) =>
      unsupportedFields.test(field) ? [forbidden(parentPath.child(field), detail)] : [],
    )
  const podAndContainers = [[spec, path] as const, ...listContainersWithPaths(spec, path)]
  return [
    ...forbidUnsupported(spec, path),
    ...podAndContainers.flatMap(([podOrContainer, parentPath]) =>
      forbidUnsupported(podOrContainer.securityContext, parentPath.child('securityContext')),
    ),
  ]
}

function validateWindowsUserName(name: string): readonly string[] {
  if (name === '') return ['runAsUserName cannot be an empty string']
  return /^([^\\]{1,255}\\)?[^"/\\:;|=,+*?<>@[\]]{1,104}$/.test(name)
    ? []
    : ['runAsUserName must be a User, or a Domain and a User with a backslash between them']
}

const APP_ARMOR_ANNOTATION_PREFIX = 'container.apparmor.security.beta.kubernetes.io/'
const SECCOMP_ANNOTATION =
  /^(container\.seccomp\.security\.alpha\.kubernetes\.io\/|seccomp\.security\.alpha\.kubernetes\.io\/pod$)/

export function validateProfileAnnotations(
  annotations: Labels,
  spec: PodSpec,
  path: FieldPath,
): FieldError[] {
  return Object.entries(annotations).flatMap(([key, value]) => {
    const isProfile = /^(runtime\/default$|unconfined$|localhost\/)/.test(value)
    if (SECCOMP_ANNOTATION.test(key))
      return isProfile || value === 'docker/default'
        ? []
        : [invalid(path.child(key), value, 'must be a valid seccomp profile')]
    if (!key.startsWith(APP_ARMOR_ANNOTATION_PREFIX)) return []
    const name = key.slice(APP_ARMOR_ANNOTATION_PREFIX.length)
    const errors = listContainersWithPaths(spec, path).some(([container]) => container.name === name)
      ? []
      : [invalid(path.key(key), name, 'container not found')]
    return isProfile || value === ''
      ? errors
      : [...errors, invalid(path.key(key), value, `invalid AppArmor profile name: "${value}"`)]
  })
}

export function validateProfilesUpdate(
  { metadata: { annotations: newAnnotations } }: Pod,
  { metadata: { annotations: oldAnnotations } }: Pod,
): FieldError[] {
  if (newAnnotations === oldAnnotations) return []
  return Object.keys({ ...newAnnotations, ...oldAnnotations })
    .filter(
      (key) => key.startsWith(APP_ARMOR_ANNOTATION_PREFIX) && newAnnotations?.[key] !== oldAnnotations?.[key],
    )
    .map((key) =>
      forbidden(
        METADATA.child('annotations').key(key),
        `may not ${oldAnnotations?.[key] === undefined ? 'add' : 'remove or update'} AppArmor annotations`,
      ),
    )
}

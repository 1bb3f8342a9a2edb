// The shared parts of volumes and claims: access modes, their columns and their validation. Models the shared parts of
// ValidatePersistentVolumeSpec and ValidatePersistentVolumeClaimSpec.

import { isDNS1123Subdomain } from '../../../api/formats/name-formats.ts'
import { compareQuantities, quantity } from '../../../api/formats/quantity.ts'
import type { FieldError, FieldPath } from '../../../api/schema/field-errors.ts'
import { forbidden, invalid, notSupported, required } from '../../../api/schema/field-errors.ts'

const SHORT_MODES: Readonly<Record<string, string>> = {
  ReadWriteOnce: 'RWO',
  ReadOnlyMany: 'ROX',
  ReadWriteMany: 'RWX',
  ReadWriteOncePod: 'RWOP',
}
const MODES = Object.keys(SHORT_MODES).sort()
const VOLUME_MODES: readonly string[] = ['Block', 'Filesystem']

/** `RWO,ROX` */
export const accessModesText = (modes: readonly string[] = []): string =>
  Object.keys(SHORT_MODES)
    .filter((mode) => modes.includes(mode))
    .map((mode) => SHORT_MODES[mode])
    .join(',')

interface HowUsed {
  readonly accessModes?: readonly string[]
  readonly storageClassName?: string
  readonly volumeMode?: string
}

export function validateUse({ accessModes = [], ...spec }: HowUsed, path: FieldPath): FieldError[] {
  const { storageClassName = '', volumeMode = 'Filesystem' } = spec
  const at = path.child('accessModes')
  const errors = accessModes
    .filter((mode) => !MODES.includes(mode))
    .map((mode) => notSupported(at, mode, MODES))
  if (accessModes.length === 0) errors.push(required(at, 'at least 1 access mode is required'))
  if (accessModes.includes('ReadWriteOncePod') && accessModes.length > 1)
    errors.push(forbidden(at, 'may not use ReadWriteOncePod with other access modes'))
  if (storageClassName !== '')
    for (const message of isDNS1123Subdomain(storageClassName))
      errors.push(invalid(path.child('storageClassName'), storageClassName, message))
  if (!VOLUME_MODES.includes(volumeMode))
    errors.push(notSupported(path.child('volumeMode'), volumeMode, VOLUME_MODES))
  return errors
}

export function validateSize(size: string | undefined, path: FieldPath): FieldError[] {
  if (size === undefined) return [required(path)]
  if (compareQuantities(quantity(size), quantity('0')) > 0) return []
  return [invalid(path, size, 'must be greater than zero')]
}

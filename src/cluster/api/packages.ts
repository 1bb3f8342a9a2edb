// The packages of Kubernetes on a machine, in dpkg's own record. A machine without that file has what it was installed with.
import { RELEASE } from './release.ts'

export const PACKAGES_PATH = '/var/lib/dpkg/status'

export interface Package {
  readonly name: string
  /** `1.35.0-1.1`: the release, and the number of the package. */
  readonly version: string
  /** `apt` leaves it at this version. */
  readonly isHeld: boolean
}

const AT_FIRST: readonly Package[] = ['kubeadm', 'kubectl', 'kubelet'].map((name) => ({
  name,
  version: `${RELEASE.slice(1)}-1.1`,
  isHeld: false,
}))

/** @param text of the record; undefined: there is none */
export function packagesIn(text: string | undefined): readonly Package[] {
  if (text === undefined) return AT_FIRST
  return text.split('\n\n').flatMap((stanza) => {
    const field = (name: string): string | undefined => new RegExp(`^${name}: (.*)$`, 'm').exec(stanza)?.[1]
    const [name, version] = [field('Package'), field('Version')]
    return name === undefined || version === undefined
      ? []
      : [{ name, version, isHeld: field('Status')?.startsWith('hold') === true }]
  })
}

export const packagesText = (packages: readonly Package[]): string =>
  packages
    .map(
      ({ name, version, isHeld }) =>
        `Package: ${name}\nStatus: ${isHeld ? 'hold' : 'install'} ok installed\nArchitecture: amd64\nVersion: ${version}\n`,
    )
    .join('\n')

/** The release of a program on the machine, such as `v1.35.0`. Undefined: it isn't installed. */
export function releaseIn(text: string | undefined, name: string): string | undefined {
  const found = packagesIn(text).find((one) => one.name === name)
  return found === undefined ? undefined : `v${found.version.replace(/-.*/, '')}`
}

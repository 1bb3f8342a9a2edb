// Tells the page the resource names that a client would get from API discovery.

import { EXTRA_KINDS, KINDS } from '../../../cluster/apiserver/kinds/index.ts'

export const mapKindsToResources = (): Readonly<Record<string, string>> =>
  Object.fromEntries([...KINDS.all, ...EXTRA_KINDS].map(({ kind, resource }) => [kind, resource]))

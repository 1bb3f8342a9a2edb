// The fields of an upstream type, without those that `StoredObject` declares.

import type { Immutable } from '../../../api/objects.ts'

export type ContentFields<T> = Immutable<Omit<T, 'apiVersion' | 'kind' | 'metadata'>>

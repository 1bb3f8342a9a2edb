// The `apiregistration.k8s.io` API group, whose APIServices add aggregated APIs to the apiserver.

import type { ObjectMeta, StoredObject } from '../objects.ts'
import { resourceRef } from '../resources.ts'

export interface APIService extends StoredObject<'apiregistration.k8s.io/v1', 'APIService', ObjectMeta> {
  readonly spec: {
    readonly group?: string
    readonly version?: string
    readonly groupPriorityMinimum?: number
    readonly versionPriority?: number
    readonly caBundle?: string
    readonly insecureSkipTLSVerify?: boolean
    readonly service?: { readonly namespace?: string; readonly name?: string; readonly port?: number }
  }
  readonly status?: {
    readonly conditions?: readonly { readonly status: string; readonly reason?: string }[]
  }
}

export const API_SERVICES = resourceRef<APIService>(
  'apiregistration.k8s.io',
  'apiservices',
  'APIService',
  false,
)

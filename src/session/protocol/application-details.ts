// The data of the detail views that draw API objects: Gateway API routes, Helm releases and Pod security.
// A `key` identifies an object as `resource/namespace/name`.

import type { ConditionView } from '../projections/object-fields.ts'

interface NamedObjectView {
  readonly key: string
  readonly name: string
  /** Empty for a cluster-scoped object. */
  readonly namespace: string
}

export interface GatewayObjectView extends NamedObjectView {
  /** The keys of a Gateway's class, or of a route's Gateways. */
  readonly parents: readonly string[]
  /** The main fields, under their names in the manifest. */
  readonly fields: readonly (readonly [name: string, value: string])[]
  /** Empty until a controller has written the status. */
  readonly conditions: readonly ConditionView[]
}

export interface RouteBackendView extends NamedObjectView {
  /** False if a route refers to a Service that doesn't exist. */
  readonly exists: boolean
  readonly podUids: readonly string[]
  readonly readyCount: number
  /** The percentage of requests that each rule of an accepted route sends to this Service. */
  readonly shares: readonly { readonly address: string; readonly percent: number }[]
  /** The requests that the proxy has forwarded during the lesson step, or else in the last 10 to 20 seconds. */
  readonly requestCount: number
}

export interface RoutesDetail {
  readonly view: 'routes'
  readonly classes: readonly GatewayObjectView[]
  readonly gateways: readonly GatewayObjectView[]
  readonly routes: readonly GatewayObjectView[]
  /** The Pod that implements the Gateways. */
  readonly proxyUid: string | null
  /** The address of the first Gateway that has one. */
  readonly address: string | null
  readonly backends: readonly RouteBackendView[]
}

export interface HelmValueView {
  /** Such as `image.tag`. */
  readonly path: string
  readonly value: string
  /** False if the user supplied the value. */
  readonly isDefault: boolean
}

export interface RevisionView {
  /** The Secret that stores the revision. */
  readonly key: string
  readonly number: number
  readonly status: string
  readonly values: readonly HelmValueView[]
}

export interface ReleaseView {
  readonly name: string
  readonly namespace: string
  /** The chart of the newest revision. */
  readonly chart: {
    readonly label: string
    readonly templates: readonly string[]
    readonly values: readonly HelmValueView[]
  }
  /** Oldest first. */
  readonly revisions: readonly RevisionView[]
}

export interface ReleasesDetail {
  readonly view: 'releases'
  /** Oldest first. */
  readonly releases: readonly ReleaseView[]
}

/** The effective settings of a Pod's first container. */
export interface PrivilegesView {
  /** Null if the image determines the user, and Vitrine doesn't know the image. */
  readonly uid: number | null
  readonly runAsNonRoot: boolean
  readonly readOnlyRootFilesystem: boolean
  readonly serviceAccount: string
  readonly hasToken: boolean
}

export interface SecurityDetail {
  readonly view: 'security'
  /** The Deployment that was created last. */
  readonly deployment:
    | (NamedObjectView & {
        readonly desired: number
        readonly ready: number
        /** The Pod Security level that its namespace enforces. */
        readonly level: string
        /** The checks that its Pods fail. Empty unless Pod Security admission is rejecting them. */
        readonly violations: readonly string[]
      })
    | null
  /** By Pod UID. */
  readonly privileges: Readonly<Record<string, PrivilegesView>>
}

export type ApplicationDetail = RoutesDetail | ReleasesDetail | SecurityDetail

// Gateway API types, limited to the fields that the gateway reads.
import type { KubeObject, LabelSelector } from '../objects.ts'
import { resourceRef } from '../resources.ts'

export const GATEWAY_GROUP = 'gateway.networking.k8s.io'
export const GATEWAY_CLASSES = resourceRef<GatewayClass>(
  GATEWAY_GROUP,
  'gatewayclasses',
  'GatewayClass',
  false,
)
export const GATEWAYS = resourceRef<Gateway>(GATEWAY_GROUP, 'gateways', 'Gateway')
export const HTTP_ROUTES = resourceRef<HttpRoute>(GATEWAY_GROUP, 'httproutes', 'HTTPRoute')
export const REFERENCE_GRANTS = resourceRef<ReferenceGrant>(
  GATEWAY_GROUP,
  'referencegrants',
  'ReferenceGrant',
  true,
  'v1beta1',
)

/** A GatewayClass is handled by this controller if its `spec.controllerName` has this value. */
export const CONTROLLER_NAME = 'gateway.nginx.org/nginx-gateway-controller'

export interface Condition {
  readonly type: string
  readonly status: 'True' | 'False'
  readonly reason: string
  readonly message: string
}

export interface GatewayClass extends KubeObject {
  readonly spec: { readonly controllerName: string }
}

export interface ObjectReference {
  readonly group?: string
  readonly kind?: string
  readonly name: string
  readonly namespace?: string
}

export interface Listener {
  readonly name: string
  readonly port: number
  readonly protocol: string
  readonly hostname?: string
  readonly tls?: {
    readonly mode?: string
    readonly certificateRefs?: readonly ObjectReference[]
  }
  readonly allowedRoutes?: {
    readonly kinds?: readonly { readonly kind: string }[]
    readonly namespaces?: {
      readonly from?: 'All' | 'Same' | 'Selector'
      /** Selects namespaces by label when `from` is `Selector`. */
      readonly selector?: LabelSelector
    }
  }
}

export interface Gateway extends KubeObject {
  readonly spec: { readonly gatewayClassName: string; readonly listeners?: readonly Listener[] }
}

/** Allows objects in other namespaces to reference Services or Secrets in the grant's namespace. */
export interface ReferenceGrant extends KubeObject {
  readonly spec: {
    readonly from: readonly { readonly group: string; readonly kind: string; readonly namespace: string }[]
    /** An entry without a name covers all objects of its kind. */
    readonly to: readonly { readonly group: string; readonly kind: string; readonly name?: string }[]
  }
}

export interface ParentRef extends ObjectReference {
  readonly sectionName?: string
  readonly port?: number
}

interface ValueMatch {
  readonly type?: 'Exact' | 'RegularExpression'
  readonly name: string
  readonly value: string
}

export interface HttpRouteMatch {
  readonly path?: { readonly type?: 'Exact' | 'PathPrefix' | 'RegularExpression'; readonly value?: string }
  readonly headers?: readonly ValueMatch[]
  readonly queryParams?: readonly ValueMatch[]
  readonly method?: string
}

interface HttpPathModifier {
  readonly type: 'ReplaceFullPath' | 'ReplacePrefixMatch'
  readonly replaceFullPath?: string
  readonly replacePrefixMatch?: string
}

export interface HttpRouteFilter {
  readonly type: string
  readonly urlRewrite?: { readonly hostname?: string; readonly path?: HttpPathModifier }
  readonly requestRedirect?: {
    readonly scheme?: string
    readonly hostname?: string
    readonly port?: number
    readonly statusCode?: number
    readonly path?: HttpPathModifier
  }
  readonly requestHeaderModifier?: {
    readonly set?: readonly { readonly name: string; readonly value: string }[]
    readonly add?: readonly { readonly name: string; readonly value: string }[]
    readonly remove?: readonly string[]
  }
}

export interface BackendRef extends ObjectReference {
  readonly port?: number
  readonly weight?: number
}

export interface RouteRule {
  readonly matches?: readonly HttpRouteMatch[]
  readonly filters?: readonly HttpRouteFilter[]
  readonly backendRefs?: readonly BackendRef[]
}

export interface HttpRoute extends KubeObject {
  readonly spec: {
    readonly parentRefs?: readonly ParentRef[]
    readonly hostnames?: readonly string[]
    readonly rules?: readonly RouteRule[]
  }
}

/** A routing rule in the configuration of the gateway's server. */
export interface RoutingRule {
  /** The listener's port. */
  readonly port: number
  /** An empty string matches all hosts, and `*.example.com` matches all subdomains. */
  readonly host: string
  readonly match: HttpRouteMatch
  readonly filters: readonly HttpRouteFilter[]
  /** The backends, with the Service's namespace filled in. */
  readonly backends: readonly (BackendRef & { readonly namespace: string })[]
}

/** The configuration of the gateway's server. */
export interface GatewayRules {
  /** The valid listeners, most specific host first. `secret` is the `namespace/name` of an HTTPS certificate. */
  readonly listeners: readonly {
    readonly port: number
    readonly host: string
    readonly secret: string | null
  }[]
  /** The rules in order of precedence. */
  readonly rules: readonly RoutingRule[]
}

/** The file through which the controller passes the rules to the gateway's server. */
export const RULES_FILE = '/etc/nginx/conf.d/routes.json'

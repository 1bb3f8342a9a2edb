// Extracts the path that a `proxy` subresource forwards to its target.

/** Matches by position, because a namespace or an object can also be named `proxy`. */
const PROXY_PREFIX = /^\/*api\/+v1\/+(?:namespaces\/+[^/]+\/+)?[^/]+\/+[^/]+\/+proxy/

export const proxySubpathOf = (path: string): string => path.replace(PROXY_PREFIX, '') || '/'

// Interprets an nginx configuration: finds the listening ports, and routes a request to a fixed response, a
// directory or an upstream server. Rewrites, weights and all but a few request variables are not modeled.
import type { Files } from '../../linux/files/files.ts'
import { joinPath } from '../../linux/files/files.ts'
import { expandGlob } from '../../linux/shell/pathname-expansion.ts'
import { compileRegex, PatternError } from '../../linux/shell/pattern.ts'
import { isLoopback } from '../../linux/sockets/bind-address.ts'

interface Directive {
  readonly name: string
  readonly args: readonly string[]
  /** The directives in this directive's block, if it has one. */
  readonly children: readonly Directive[]
}

export const NGINX_CONFIG_PATH = '/etc/nginx/nginx.conf'
export const NGINX_CONFIG_DIRECTORY = '/etc/nginx'
const DEFAULT_ROOT = '/usr/share/nginx/html'
/** Stops the recursion if files include each other. */
export const MAX_INCLUDE_DEPTH = 5

/** Matches a comment, a double-quoted (group 1) or single-quoted (2) string, a delimiter (3), or a word. */
export const NGINX_TOKEN_PATTERN =
  /#[^\n]*|"((?:\\.|[^"\\])*)"|'((?:\\.|[^'\\])*)'|([{};])|(?:\$\{\w+\}|\\.|[^\s{};"'#])(?:\$\{\w+\}|\\.|[^\s{};])*/g

/** Returns the files that match the pattern of an `include` directive. */
export const resolveIncludes = (pattern: string, files: Files): readonly string[] =>
  expandGlob(pattern, NGINX_CONFIG_DIRECTORY, files).map((path) => joinPath(NGINX_CONFIG_DIRECTORY, path))

function parseConfig(files: Files, path: string, depth = 0): readonly Directive[] {
  const entry = files.find(path)
  if (entry?.kind !== 'file' || depth > MAX_INCLUDE_DEPTH) return []
  const openBlocks: {
    readonly name: string
    readonly args: readonly string[]
    readonly children: Directive[]
  }[] = []
  const topLevel: Directive[] = []
  let tokens: string[] = []
  for (const [token, doubleQuoted, singleQuoted, delimiter] of entry.text.matchAll(NGINX_TOKEN_PATTERN)) {
    const siblings = openBlocks.at(-1)?.children ?? topLevel
    if (token.startsWith('#')) continue
    if (delimiter === undefined) {
      tokens.push(doubleQuoted ?? singleQuoted ?? token)
      continue
    }
    const [name = '', ...args] = tokens
    tokens = []
    if (delimiter === '{') openBlocks.push({ name, args, children: [] })
    else if (delimiter === ';' && name === 'include')
      for (const included of resolveIncludes(args[0] ?? '', files))
        siblings.push(...parseConfig(files, included, depth + 1))
    else if (delimiter === ';' && name !== '') siblings.push({ name, args, children: [] })
    else if (delimiter === '}') {
      const block = openBlocks.pop()
      if (block !== undefined) (openBlocks.at(-1)?.children ?? topLevel).push(block)
    }
  }
  return topLevel
}

const findDirectives = (directives: readonly Directive[], name: string): readonly Directive[] =>
  directives.filter((directive) => directive.name === name)

const listServers = (files: Files): readonly Directive[] =>
  findDirectives(parseConfig(files, NGINX_CONFIG_PATH), 'http').flatMap(({ children }) =>
    findDirectives(children, 'server'),
  )

/** A server without a `listen` directive uses port 80. */
function getListenAddresses({ children }: Directive): readonly string[] {
  const addresses = findDirectives(children, 'listen').map(({ args }) => args[0] ?? '')
  return addresses.length === 0 ? ['80'] : addresses
}

/** Accepts `80`, `0.0.0.0:80`, `[::]:80` and a host without a port. */
const parsePort = (address: string): number => Number(/(?:^|:)(\d+)$/.exec(address)?.[1] ?? 80)

const getListenPorts = (server: Directive): readonly number[] => getListenAddresses(server).map(parsePort)

export const hasEventsBlock = (files: Files): boolean =>
  findDirectives(parseConfig(files, NGINX_CONFIG_PATH), 'events').length > 0

/** Returns all ports, and those among them that are bound only to loopback. */
export function nginxPorts(files: Files): {
  readonly ports: readonly number[]
  readonly loopbackPorts: readonly number[]
} {
  const addresses = listServers(files).flatMap(getListenAddresses)
  const ports = [...new Set(addresses.map(parsePort))]
  const loopbackPorts = ports.filter((port) => {
    const portAddresses = addresses.filter((address) => parsePort(address) === port)
    // An IPv6 socket beside the loopback one doesn't help, because Pods have only IPv4 addresses here.
    return (
      portAddresses.some(isLoopback) &&
      portAddresses.every((address) => isLoopback(address) || address.startsWith('['))
    )
  })
  return { ports, loopbackPorts }
}

/** True if a server has turned TLS on for the port. */
export const hasTls = (files: Files, port: number): boolean =>
  listServers(files).some((server) =>
    findDirectives(server.children, 'listen').some(
      ({ args }, index) =>
        getListenPorts(server)[index] === port &&
        (args.includes('ssl') || findDirectives(server.children, 'ssl')[0]?.args[0] === 'on'),
    ),
  )

/**
 * Returns true if the port's server supports a TLS version in the range, or if `ssl_protocols` is not set.
 */
export function supportsTlsVersion(
  files: Files,
  port: number,
  { from, to }: { readonly from: number; readonly to: number },
): boolean {
  const http = findDirectives(parseConfig(files, NGINX_CONFIG_PATH), 'http').flatMap(
    ({ children }) => children,
  )
  const [server] = listServers(files).filter((candidate) => getListenPorts(candidate).includes(port))
  const [protocols] = [
    ...findDirectives(server?.children ?? [], 'ssl_protocols'),
    ...findDirectives(http, 'ssl_protocols'),
  ]
  if (protocols === undefined) return true
  return protocols.args.some((name) => {
    const version = name === 'TLSv1' ? 1 : Number(name.replace('TLSv', ''))
    return version >= from && version <= to
  })
}

/**
 * `root` serves files from a directory, `text` is a response from a `return` directive, and `proxy` forwards
 * the request.
 */
export type NginxRoute =
  | { readonly kind: 'root'; readonly directory: string; readonly path: string }
  | { readonly kind: 'text'; readonly status: number; readonly text: string }
  | ({ readonly kind: 'proxy' } & ProxiedRequest)

/** A request to forward to an upstream server. */
export interface ProxiedRequest {
  /** The upstream servers as `host:port`, used round-robin. */
  readonly servers: readonly string[]
  /** Includes the query string. */
  readonly path: string
  readonly headers: Readonly<Record<string, string>>
}

interface NginxRequest {
  readonly port: number
  /** The `Host` header. */
  readonly host: string
  /** Excludes the query string. */
  readonly path: string
  /** Includes the question mark. Empty if there is no query. */
  readonly query: string
  /** The hostname of the container that runs nginx. */
  readonly hostname: string
  /** The client's address. */
  readonly client: string
}

export function routeNginxRequest(files: Files, request: NginxRequest): NginxRoute {
  const servers = listServers(files).filter((server) => getListenPorts(server).includes(request.port))
  const host = request.host.replace(/:\d+$/, '')
  const server =
    servers.find(({ children }) =>
      findDirectives(children, 'server_name').some(({ args }) => args.includes(host)),
    ) ?? servers[0]
  const location = matchLocation(server?.children ?? [], request.path)
  const directives = [...(location?.children ?? []), ...(server?.children ?? [])]
  const returnDirective = findDirectives(directives, 'return')[0]
  if (returnDirective !== undefined) {
    const [status = '200', text = ''] = returnDirective.args
    return { kind: 'text', status: Number(status), text: expandVariables(text, request) }
  }
  const [proxyPass] = findDirectives(location?.children ?? [], 'proxy_pass')
  if (proxyPass !== undefined)
    return buildProxyRoute(files, directives, location?.args ?? [], proxyPass.args[0] ?? '', request)
  const alias = findDirectives(location?.children ?? [], 'alias')[0]?.args[0]
  if (alias !== undefined && location !== undefined)
    return { kind: 'root', directory: alias, path: request.path.slice((location.args.at(-1) ?? '').length) }
  return {
    kind: 'root',
    directory: findDirectives(directives, 'root')[0]?.args[0] ?? DEFAULT_ROOT,
    path: request.path,
  }
}

/**
 * Resolves a `proxy_pass` directive. If its URL has a path, that path replaces the matched location prefix.
 */
function buildProxyRoute(
  files: Files,
  directives: readonly Directive[],
  locationArgs: readonly string[],
  rawUrl: string,
  request: NginxRequest,
): NginxRoute {
  const customVariables = new Map(
    findDirectives(directives, 'set').map(({ args: [name = '', value = ''] }) => [name, value]),
  )
  const url = expandVariables(
    rawUrl.replace(/\$\w+/g, (name) => customVariables.get(name) ?? name),
    request,
  )
  const [, scheme = '', name = '', path = ''] = /^(https?):\/\/([^/]+)(.*)$/.exec(url) ?? []
  const http = findDirectives(parseConfig(files, NGINX_CONFIG_PATH), 'http').flatMap(
    ({ children }) => children,
  )
  const upstream = findDirectives(http, 'upstream').find(({ args }) => args[0] === name)
  const servers =
    upstream === undefined
      ? [name]
      : findDirectives(upstream.children, 'server').map(({ args }) => args[0] ?? '')
  const port = scheme === 'https' ? 443 : 80
  const rest = request.path.slice((locationArgs.at(-1) ?? '').length)
  // If the URL contains variables, its path replaces the entire request path.
  const rewrittenPath = rawUrl.includes('$') ? path : path + rest
  const headers = findDirectives(directives, 'proxy_set_header').map(
    ({ args: [header = '', value = ''] }) => [header.toLowerCase(), expandVariables(value, request)] as const,
  )
  return {
    kind: 'proxy',
    servers: servers.map((address) => (/:\d+$/.test(address) ? address : `${address}:${port}`)),
    path: `${path === '' ? request.path : rewrittenPath}${request.query}`,
    headers: { host: name, ...Object.fromEntries(headers) },
  }
}

/**
 * Selects a location by nginx's precedence: an exact match, the longest prefix if it has `^~`, the first
 * matching regex, and finally the longest prefix.
 */
function matchLocation(directives: readonly Directive[], path: string): Directive | undefined {
  const locations = findDirectives(directives, 'location')
  const exact = locations.find(
    ({ args: [modifier, locationPath] }) => modifier === '=' && locationPath === path,
  )
  if (exact !== undefined) return exact
  const [longest] = locations
    .filter(({ args }) => (args.length === 1 || args[0] === '^~') && path.startsWith(args.at(-1) ?? ''))
    .toSorted((a, b) => (b.args.at(-1)?.length ?? 0) - (a.args.at(-1)?.length ?? 0))
  if (longest?.args[0] === '^~') return longest
  return (
    locations.find(({ args: [modifier, pattern = ''] }) => matchesRegexLocation(path, modifier, pattern)) ??
    longest
  )
}

function matchesRegexLocation(path: string, modifier: string | undefined, pattern: string): boolean {
  if (modifier !== '~' && modifier !== '~*') return false
  try {
    return (
      compileRegex(pattern, { dialect: 'perl', extended: true, ignoresCase: modifier === '~*' }).find(
        path,
      ) !== null
    )
  } catch (error) {
    if (error instanceof PatternError) return false
    throw error
  }
}

type VariableContext = Pick<NginxRequest, 'hostname' | 'host' | 'path' | 'query' | 'client'>
const VARIABLES: Readonly<Record<string, (request: VariableContext) => string>> = {
  hostname: ({ hostname }) => hostname,
  host: ({ host }) => host.replace(/:\d+$/, ''),
  http_host: ({ host }) => host,
  request_uri: ({ path, query }) => path + query,
  uri: ({ path }) => path,
  remote_addr: ({ client }) => client,
  proxy_add_x_forwarded_for: ({ client }) => client,
  scheme: () => 'http',
}

const expandVariables = (text: string, request: VariableContext): string =>
  text
    .replaceAll('\\n', '\n')
    .replace(/\$(\w+)\b/g, (match, name: string) =>
      Object.hasOwn(VARIABLES, name) ? (VARIABLES[name]?.(request) ?? '') : match,
    )

// Validates an nginx configuration, with nginx's error messages. Models ngx_conf_parse for braces, semicolons
// and directive names. Most arguments and contexts are not checked, and a name is only checked up to its
// first underscore.

import type { Files } from '../../linux/files/files.ts'
import { joinPath } from '../../linux/files/files.ts'
import { parseImage } from './image-reference.ts'
import {
  hasEventsBlock,
  MAX_INCLUDE_DEPTH,
  NGINX_CONFIG_DIRECTORY,
  NGINX_CONFIG_PATH,
  NGINX_TOKEN_PATTERN,
  parseReturn,
  resolveIncludes,
} from './nginx-configuration.ts'

/** Every directive of nginx's standard modules starts with one of these prefixes. */
const DIRECTIVE_PREFIXES: ReadonlySet<string> = new Set(
  `absolute accept acceptex access add addition aio alias allow ancient api auth autoindex break charset chunked client connection
create daemon dav debug default degradation degrade deny devpoll directio disable early empty env epoll error etag eventport
events expires f4f fastcgi flv geo geoip google grpc gunzip gzip hash health hls http http2 http3 if ignore image imap include
index internal iocp ip js keepalive keyval kqueue large least limit lingering listen load location lock log mail map master match
max memcached merge min mirror modern mp4 mqtt msie multi ntlm open otel output override pass pcre perl pid pop3 port post
postpone preread protocol proxy queue quic random read real recursive referer request reset resolver return rewrite root satisfy
scgi secure send sendfile server session set slice smtp source split ssi ssl starttls state status sticky stream stub sub
subrequest tcp thread timeout timer try tunnel types underscores uninitialized upstream use user userid uwsgi valid variables
worker working xclient xml xslt zone`.split(/\s/),
)

/** These blocks hold data instead of directives. */
const DATA_BLOCKS = ['types', 'map', 'geo', 'split_clients', 'charset_map', 'match']

/**
 * The valid parent blocks of the directives that typically end up misplaced when a file is mounted at the
 * wrong path.
 */
const ALLOWED_CONTEXTS: ReadonlyMap<string, readonly string[]> = new Map<string, readonly string[]>([
  ...['user', 'worker_processes', 'events', 'http'].map((name) => [name, ['main']] as const),
  ['server', ['http', 'stream', 'mail', 'upstream']],
  ['upstream', ['http', 'stream']],
  ['location', ['server', 'location']],
])

const cannotOpen = (path: string): string => `open() "${path}" failed (2: No such file or directory)`

/**
 * True if an included file under `/etc/nginx` does not exist. Wildcards are exempt because they may match
 * nothing. The check is skipped if there is a `templates` directory, because the files generated from it
 * aren't modeled.
 */
const isIncludeMissing = (path: string, files: Files): boolean =>
  path.startsWith(`${NGINX_CONFIG_DIRECTORY}/`) &&
  !/[*?[]/.test(path) &&
  (files.find(path) ?? files.find(`${NGINX_CONFIG_DIRECTORY}/templates`)) === undefined

/** Other vendors build nginx with additional modules, which have their own syntax. */
const STANDARD_NGINX_PATTERN =
  /(?:^|\/)(?:library\/nginx|nginx\/nginx|bitnami\w*\/nginx|nginx-unprivileged)$|^nginx$/

export const isStandardNginx = (image: string): boolean =>
  STANDARD_NGINX_PATTERN.test(parseImage(image).repository)

/** Returns the error that nginx exits with, or null if the configuration is valid. */
export function validateNginxConfig(files: Files): string | null {
  const main = files.find(NGINX_CONFIG_PATH)
  if (main?.kind !== 'file') return `nginx: [emerg] ${cannotOpen(NGINX_CONFIG_PATH)}`
  // Skip validation, because a dynamic module can define its own directives.
  if (/^[ \t]*load_module/m.test(main.text)) return null
  const error =
    validateFile(files, NGINX_CONFIG_PATH, ['main'], 0) ??
    (hasEventsBlock(files) ? null : 'no "events" section in configuration')
  return error === null ? null : `nginx: [emerg] ${error}`
}

function validateFile(
  files: Files,
  path: string,
  outerBlocks: readonly string[],
  depth: number,
): string | null {
  const entry = files.find(path)
  if (entry?.kind !== 'file' || depth > MAX_INCLUDE_DEPTH) return null
  const { text } = entry
  const errorAt = (index: number, message: string): string =>
    `${message} in ${path}:${text.slice(0, index).split('\n').length}`
  /** The names of the open blocks. */
  const openBlocks: string[] = []
  let tokens: string[] = []
  for (const { 0: token, 1: doubleQuoted, 2: singleQuoted, 3: delimiter, index } of text.matchAll(
    NGINX_TOKEN_PATTERN,
  )) {
    if (token.startsWith('#')) continue
    if (delimiter === undefined) {
      tokens.push(doubleQuoted ?? singleQuoted ?? token)
      continue
    }
    const [name, ...args] = tokens
    const [pattern = ''] = args
    const block = openBlocks.at(-1) ?? outerBlocks.at(-1) ?? ''
    const isData = DATA_BLOCKS.includes(block)
    tokens = []
    // A `}` must follow a complete directive and close an open block. A `{` or `;` must follow a directive name.
    const isUnexpected =
      delimiter === '}' ? name !== undefined || openBlocks.length === 0 : name === undefined
    if (isUnexpected) return errorAt(index, `unexpected "${delimiter}"`)
    if (delimiter === '}') openBlocks.pop()
    if (name === undefined) continue
    if (!isData && !DIRECTIVE_PREFIXES.has(name.split('_')[0] ?? ''))
      return errorAt(index, `unknown directive "${name}"`)
    if (!isData && ALLOWED_CONTEXTS.get(name)?.includes(block) === false)
      return errorAt(index, `"${name}" directive is not allowed here`)
    // In a `stream` block, `return` takes any text.
    if (
      name === 'return' &&
      (outerBlocks[1] ?? openBlocks[0]) === 'http' &&
      !isData &&
      parseReturn(args) === null
    )
      return errorAt(index, `invalid return code "${pattern}"`)
    if (name === 'include' && isIncludeMissing(joinPath(NGINX_CONFIG_DIRECTORY, pattern), files))
      return errorAt(index, cannotOpen(joinPath(NGINX_CONFIG_DIRECTORY, pattern)))
    if (delimiter === '{') openBlocks.push(name)
    for (const included of name === 'include' ? resolveIncludes(pattern, files) : []) {
      const error = validateFile(files, included, [...outerBlocks, ...openBlocks], depth + 1)
      if (error !== null) return error
    }
  }
  if (tokens.length === 0 && openBlocks.length === 0) return null
  return errorAt(text.length, `unexpected end of file, expecting ${tokens.length > 0 ? '";" or ' : ''}"}"`)
}

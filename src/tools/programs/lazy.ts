// Declares the lazy modules `tools` and `helm`. Their programs always appear installed.

import type { InstalledFiles, NodeModule } from '../../cluster/node/lazy.ts'
import { lazyPrograms } from '../../linux/shell/lazy-programs.ts'
import type { LongProgram, Program, Programs } from '../../linux/shell/program.ts'
import type { NetworkRequest, NetworkResponse } from '../../linux/sockets/requests.ts'
import type { LazyCode } from '../../simulator/lazy-code.ts'
import { createLazyModuleKey } from '../../simulator/lazy-code.ts'
import type { Task } from '../../simulator/task.ts'
import { getLazyCode } from '../../simulator/task.ts'

const QUICK_TOOL_NAMES = ['jq', 'openssl', 'ssh-keygen', 'yq'] as const
const LONG_TOOL_NAMES = ['docker', 'ifconfig', 'ip', 'kind', 'minikube', 'scp', 'ssh'] as const

export interface Tools {
  /** Programs that run synchronously. */
  readonly quick: Readonly<Record<(typeof QUICK_TOOL_NAMES)[number], Program>>
  /** Programs that run as tasks, and so can wait. */
  readonly long: Readonly<Record<(typeof LONG_TOOL_NAMES)[number], LongProgram>>
  /**
   * Runs a task on a machine that the user has logged in to.
   * @param onConnectionLost builds the result from the exit code if the connection is lost
   */
  runOnMachine<R>(
    machine: string,
    run: (programs: Programs) => Task<R>,
    onConnectionLost: (exitCode: number) => R,
  ): Task<R>
  readonly getInstalledFiles: InstalledFiles
  /**
   * Returns the content at a URL, null if the host is unreachable, or undefined if the page doesn't exist.
   */
  getExamplePage(url: string): string | undefined | null
}

export const LAZY_TOOLS = createLazyModuleKey<Tools>('tools')
export const LAZY_HELM = createLazyModuleKey<LongProgram>('helm')

export const helmStub: LongProgram = function* (run) {
  return yield* (yield* getLazyCode()).get(LAZY_HELM)(run)
}

const { quick, long } = lazyPrograms(LAZY_TOOLS, { quick: QUICK_TOOL_NAMES, long: LONG_TOOL_NAMES })

export const TOOL_STUBS: Programs = { quick, long: { ...long, helm: helmStub } }

/** Matches Kubernetes and GitHub URLs and repository signing keys. Other URLs don't need the lazy module. */
const EXAMPLE_URL_PATTERN =
  /^(?:https?:\/\/)?(?:(?:[^/]+\.)?(?:k8s\.io|kubernetes\.io|github\.com|githubusercontent\.com)\/|[\w.-]+\/\S*(?:\.key|\.asc|\/gpg|\/gpgkey|\/GPG-KEY[\w-]*)$)/

/** Returns the content at a URL, null if the host is unreachable, or undefined if the page doesn't exist. */
export const getWebPage = (code: LazyCode, url: string): string | undefined | null =>
  EXAMPLE_URL_PATTERN.test(url) ? code.get(LAZY_TOOLS).getExamplePage(url) : null

/** Responds to an internet request from `curl` or `wget`. Returns null if the site isn't simulated. */
export function handleWebRequest(
  code: LazyCode,
  { host, path = '/' }: NetworkRequest,
): NetworkResponse | null {
  const page = getWebPage(code, host + path)
  if (page === null) return null
  const [status, body] = page === undefined ? [404, 'Not Found\n'] : [200, page]
  const headers = { 'content-type': 'text/plain' }
  return { kind: 'answered', status, headers, body, address: '15.197.167.90' }
}

/** The part of the lazy module `node` that the tools supply. */
export const getInstalledFiles: NodeModule['getInstalledFiles'] = (code, ...args) =>
  code.get(LAZY_TOOLS).getInstalledFiles(...args)

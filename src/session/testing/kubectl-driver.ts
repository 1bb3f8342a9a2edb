// Drives a two-node cluster with kubectl, and lets the controllers react after each change.

import { Terminal } from '../../tools/terminal/testing/terminal.ts'

const SETTLE_SECONDS = 20

/** Starts a cluster and applies `manifest`. Every write throws if kubectl fails. */
export function startWith(manifest: string) {
  const terminal = new Terminal()
  const run = (line: string, seconds = SETTLE_SECONDS, files: Record<string, string> = {}): string => {
    const { stdout, stderr, exitCode } = terminal.type(`kubectl ${line}`, files)
    if (exitCode !== 0) throw new Error(`kubectl ${line}: ${stderr}`)
    terminal.run(seconds)
    return stdout
  }
  const apply = (text: string, seconds = SETTLE_SECONDS): string =>
    run('apply -f app.yaml', seconds, { 'app.yaml': text })
  /** Returns one field of each object that the query lists. */
  const list = (query: string, path = '.metadata.name'): readonly string[] =>
    run(`get ${query} -o jsonpath='{.items[*]${path}}'`, 0)
      .split(' ')
      .filter((value) => value !== '')
  apply(manifest)
  return { terminal, run, apply, list }
}

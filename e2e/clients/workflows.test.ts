// Runs each script in `workflows/` with an unmodified kubectl. A workflow consists of a title, commands
// (`$`), output patterns (`~`) and delays (`after`). A command without a pattern must succeed. With
// UPDATE_GOLDEN=1, the requests are recorded for `npm test`.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { expect, onTestFinished, test } from 'vitest'
import type { RecordedRequest } from '../../src/entrypoints/server/testing/recording.ts'
import {
  detectOutputFormat,
  formatCommand,
  parseAssignment,
} from '../../src/entrypoints/server/testing/recording.ts'
import {
  startWorkflowWebhooks,
  WORKFLOW_CLUSTER,
  WORKFLOW_IMAGES,
} from '../../src/entrypoints/server/testing/workflow-cluster.ts'
import { startCluster } from '../../src/entrypoints/test-kit/index.ts'
import { readAdminCredentials } from './kubeconfig.ts'
import { run } from './programs.ts'
import { startRecorder } from './recorder.ts'

interface Command {
  readonly after: string
  readonly script: string
  readonly patterns: readonly string[]
}

const COMMAND_PATTERN = /^(?:after (\S+)\n)?\$ (.*(?:\n(?![$~#] |after ).*)*)((?:\n~ .*)*)/gm

const parseCommands = (workflow: string): readonly Command[] =>
  [...workflow.matchAll(COMMAND_PATTERN)].map(([, after = '0', script = '', patterns = '']) => ({
    after,
    script: script.trim(),
    patterns: patterns.split('\n~ ').slice(1),
  }))

const workflows = readdirSync(new URL('./workflows/', import.meta.url)).map((file) => {
  const workflow = readFileSync(new URL(`./workflows/${file}`, import.meta.url), 'utf8')
  return [workflow.slice('# '.length, workflow.indexOf('\n')), file, parseCommands(workflow)] as const
})

/**
 * Formats a command's requests for the recording, with only the output patterns that can be checked without
 * kubectl. Failed requests already include their error messages.
 */
function formatRecording(
  { after, script, patterns }: Command,
  requests: readonly RecordedRequest[],
  code: number,
): string {
  const [line = ''] = script.split('\n')
  const [first, ...others] = requests
  if (first === undefined)
    return after === '0' ? '' : expect.fail(`no request follows the wait before ${line}`)
  const outputPatterns = code === 0 && detectOutputFormat(line) !== undefined ? patterns : []
  return `\n${formatCommand({ line, requests: [{ ...first, after }, ...others], outputPatterns })}`
}

test.each(workflows)('%s', async (title, file, commands) => {
  const cluster = await startCluster({ ...WORKFLOW_CLUSTER, images: WORKFLOW_IMAGES })
  onTestFinished(() => cluster.stop())
  const adminCredentials = readAdminCredentials(cluster)
  const webhooks = await startWorkflowWebhooks(cluster.server, adminCredentials)
  onTestFinished(() => webhooks.close())
  const recorder =
    process.env.UPDATE_GOLDEN === '1' ? await startRecorder(cluster, adminCredentials) : undefined
  onTestFinished(() => recorder?.close())

  const variables: Record<string, string> = { HOOK: webhooks.url, HOOK_CA: webhooks.caBundle }
  const failures: string[] = []
  let recording = `# ${title}\n# \`UPDATE_GOLDEN=1 npm run clients\` has recorded this from e2e/clients/workflows/${file}.\n`
  for (const command of commands) {
    const { after, script, patterns } = command
    if (after !== '0') await cluster.advance(after)
    const [name, line = script] = parseAssignment(script) ?? []
    const { text, code } = await run(cluster, line, '', variables)
    const unmatchedPatterns = patterns.filter((pattern) => !new RegExp(pattern, 'm').test(text))
    if (unmatchedPatterns.length > 0 || (patterns.length === 0 && code !== 0))
      failures.push(
        `$ ${script.split('\n')[0]}\n${text}\nexpected: ${unmatchedPatterns.join('\n') || 'success'}\n`,
      )
    if (name !== undefined) variables[name] = text.trim()
    if (recorder !== undefined) recording += formatRecording(command, recorder.take(), code)
  }
  expect(failures.join('\n')).toBe('')
  if (recorder === undefined) return
  for (const [name, value] of Object.entries(variables)) recording = recording.replaceAll(value, `{${name}}`)
  writeFileSync(new URL(`../../src/entrypoints/server/testing/workflows/${file}`, import.meta.url), recording)
})

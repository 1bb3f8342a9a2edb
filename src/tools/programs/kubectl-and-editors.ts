// Wraps kubectl and the text editors as shell programs, both on the user's computer and on machines reached
// over SSH.

import { machineName, parseMachineName } from '../../cluster/api/machine-names.ts'
import { readClusterProfile } from '../../cluster/api/profile.ts'
import { joinPath } from '../../linux/files/files.ts'
import { readPublishedPage } from '../../linux/files/published-page.ts'
import type { LongProgram } from '../../linux/shell/program.ts'
import { tryOverwriteFile } from '../../linux/shell/program.ts'
import { OpenInput } from '../../linux/shell/streams.ts'
import type { System } from '../../linux/shell/system.ts'
import { step } from '../../linux/shell/system.ts'
import { quoteIfNeeded } from '../../linux/shell/words/quoting.ts'
import type { LazyCode } from '../../simulator/lazy-code.ts'
import type { Task } from '../../simulator/task.ts'
import { getLazyCode } from '../../simulator/task.ts'
import type { LazyFeatures } from '../kubectl/command.ts'
import { isCommand, runKubectl } from '../kubectl/command-line.ts'
import { LAZY_KUBECTL } from '../kubectl/commands/lazy.ts'
import type { CommandFiles } from '../kubectl/manifests/files.ts'
import { editText } from '../shared/effects.ts'
import { redirectOutput } from '../shared/redirect-output.ts'
import { getWebPage } from './lazy.ts'

const MAX_ARGS = 1_000
/** The maximum number of files to pass to kubectl. A command usually needs only a few. */
const MAX_FILES = 200

/**
 * Collects the files that a command may read: first the paths in its arguments, then the working and home
 * directories, because a kustomization can reference other directories. Also resolves the URLs in arguments
 * and kustomizations.
 */
function collectFiles(
  args: readonly string[],
  { files, lazyCode }: System,
  directory: string,
  home: string,
): CommandFiles {
  const directories = new Set<string>()
  const contentByPath = new Map<string, string>()
  const visit = (path: string): void => {
    const entry = files.find(path)
    if (contentByPath.size >= MAX_FILES) return
    if (entry?.kind === 'file') contentByPath.set(path, entry.text)
    if (entry?.kind !== 'directory') return
    directories.add(path)
    for (const child of files.list(path)) visit(joinPath(path, child))
  }
  // Extract paths from flag values too. For a glob, keep only the directory before the first wildcard.
  const referencedPaths = args
    .flatMap((arg) => arg.split(/^-[a-z]|[=,]/))
    .filter((part) => part.includes('/'))
    .map((part) => part.replace(/[^/]*[*?[].*$/, ''))
  for (const path of [...referencedPaths, directory, home]) visit(joinPath(directory, path))
  const urls = args.filter((arg) => /^(?:https?:|github\.com\/)/.test(arg))
  for (const [path, text] of contentByPath)
    if (/\/kustomization(?:\.ya?ml)?$/i.test(path))
      urls.push(...(text.match(/(?:https?:\/\/|\bgithub\.com\/)[^\s'"]+/g) ?? []))
  const pages = urls.map((url) => [url, readPublishedPage(files, url) ?? getWebPage(lazyCode, url)])
  return {
    directory,
    contents: Object.fromEntries(contentByPath),
    directories: [...directories],
    pages: Object.fromEntries(pages),
  }
}

/** Returns the arguments before `--`. The rest are the command to run in a container. */
const getArgsBeforeDash = (args: readonly string[]): readonly string[] =>
  args.includes('--') ? args.slice(0, args.indexOf('--')) : args

/**
 * True if the command reads stdin, as with `-f -` or `exec -i`. Otherwise stdin is left for the shell to
 * consume.
 */
const readsStdin = (args: readonly string[]): boolean =>
  getArgsBeforeDash(args).some((arg) => /^(?:-|.*=-|-[ef]-|--stdin|-[a-z]*i[a-z]*)$/.test(arg))

/**
 * Wraps the parts of kubectl that are loaded on demand. Each part is looked up only when it is called, so
 * that a plain `get` works before they are loaded.
 */
const createLazyFeatures = (code: LazyCode): LazyFeatures => ({
  buildKustomization: (files, directory) => code.get(LAZY_KUBECTL).buildKustomization(files, directory),
  getConfigHandler: (subcommand) => code.get(LAZY_KUBECTL).getConfigHandler(subcommand),
  debug: (invocation) => code.get(LAZY_KUBECTL).debug(invocation),
  describe: (invocation) => code.get(LAZY_KUBECTL).describe(invocation),
  findUpstreamCommand: (path) => code.get(LAZY_KUBECTL).findUpstreamCommand(path),
  logRequests: (invocation, task) => code.get(LAZY_KUBECTL).logRequests(invocation, task),
  formatExamples: (command) => code.get(LAZY_KUBECTL).formatExamples(command),
  formatRuleRows: (rules) => code.get(LAZY_KUBECTL).formatRuleRows(rules),
  describePodTemplate: (workload) => code.get(LAZY_KUBECTL).describePodTemplate(workload),
  compileGoTemplate: (template) => code.get(LAZY_KUBECTL).compileGoTemplate(template),
})

/**
 * Rewrites `kubectl exec etcd-controlplane -- etcdctl …` to `ssh`, and `kubectl cp
 * etcd-controlplane:…` to `scp`. They are equivalent because the etcd container mounts its host's
 * directories. Returns null for other commands.
 */
function rewriteEtcdPodCommand(args: readonly string[]): readonly string[] | null {
  const kubectlArgs = getArgsBeforeDash(args)
  const containerArgs = args.slice(kubectlArgs.length + 1)
  const [, name = ''] = /(?:^|[ /])etcd-([a-z]\w*)/.exec(kubectlArgs.join(' ')) ?? []
  const machine = parseMachineName(name)
  if (machine === null) return null
  const copyPaths = kubectlArgs
    .filter((arg) => arg.includes(':') || /[./]/.test(arg))
    .map((arg) => arg.replace(/^.*etcd-/, ''))
  if (kubectlArgs.includes('cp')) return ['scp', ...copyPaths]
  return kubectlArgs.includes('exec') && containerArgs.some((arg) => /\betcd(?:ctl|utl)\b/.test(arg))
    ? ['ssh', machineName(machine), containerArgs.map(quoteIfNeeded).join(' ')]
    : null
}

/**
 * True if `program` exists in a directory of `searchPath`, the value of `PATH`. Used to find `kubectl-*`
 * plugins.
 */
const isOnPath = (program: string, searchPath = ''): Task<boolean> =>
  step(({ files }) =>
    searchPath.split(':').some((directory) => files.find(`${directory}/${program}`) !== undefined),
  )

export const kubectl: LongProgram = function* (run) {
  const { args, streams, directory, environment } = run
  const machineCommand = rewriteEtcdPodCommand(args)
  if (machineCommand !== null && (yield* readClusterProfile()).etcdPodUsesMachine)
    return yield* run.run(machineCommand)
  const [verb = '', ...rest] = args
  const plugin = `kubectl-${verb.replaceAll('-', '_')}`
  if (/^\w/.test(verb) && !isCommand(verb) && (yield* isOnPath(plugin, environment.get('PATH'))))
    return yield* run.run([plugin, ...rest])
  if (args.length > MAX_ARGS) {
    yield* streams.stderr.write(`a line has at most ${MAX_ARGS} words\n`)
    return 2
  }
  const kubeconfigPaths = (environment.get('KUBECONFIG') ?? '').split(':').filter((path) => path !== '')
  const home = environment.get('HOME') ?? ''
  const defaultKubeconfig = `${home}/.kube/config`
  const configFiles = (kubeconfigPaths.length === 0 ? [defaultKubeconfig] : kubeconfigPaths).map((path) =>
    joinPath(directory, path),
  )
  const files = yield* step((system) => collectFiles(getArgsBeforeDash(args), system, directory, home))
  const { stdin } = streams
  const editorCommand = environment.get('KUBE_EDITOR') || environment.get('EDITOR') || 'vi'
  const stdinText = stdin instanceof OpenInput || !readsStdin(args) ? null : yield* stdin.readAll()
  return yield* redirectOutput(
    streams,
    runKubectl({
      args,
      files,
      lazy: createLazyFeatures(yield* getLazyCode()),
      directory,
      stdin: stdinText,
      configFiles,
      editor: editorCommand,
    }),
  )
}

/** `vi pod.yaml`: opens the file in an editor, and writes it when the user saves it. */
const editor: LongProgram = function* ({ name, args, streams, directory }) {
  const file = args.find((arg) => !/^[-+]/.test(arg))
  if (file === undefined) {
    yield* streams.stderr.write(`${name}: name the file, as in "${name} pod.yaml"\n`)
    return 1
  }
  const path = joinPath(directory, file)
  const entry = yield* step(({ files }) => files.find(path))
  if (entry !== undefined && entry.kind !== 'file') {
    yield* streams.stderr.write(`"${file}" is a directory\n`)
    return 1
  }
  const savedText = yield* editText(name, file, entry?.text ?? '')
  const problem = savedText === null ? '' : yield* tryOverwriteFile(path, savedText)
  if (problem !== '') yield* streams.stderr.write(`"${file}" E212: Can't open file for writing: ${problem}\n`)
  return problem === '' ? 0 : 1
}

export const CLIENT_PROGRAMS: Readonly<Record<string, LongProgram>> = {
  kubectl,
  k: kubectl,
  vi: editor,
  vim: editor,
  nano: editor,
}

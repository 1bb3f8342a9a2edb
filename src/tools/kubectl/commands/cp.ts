// `kubectl cp` copies files between the user's machine and a container. As in kubectl/pkg/cmd/cp, it runs
// `tar` in the container, so the image must include `tar`.
import { PODS } from '../../../cluster/api/resources.ts'
import { api } from '../../../cluster/client/index.ts'
import type { Files } from '../../../linux/files/files.ts'
import { catchFileError, joinPath } from '../../../linux/files/files.ts'
import {
  extractMember,
  finishArchive,
  packEntry,
  readMembers,
} from '../../../linux/shell/programs/tar-format.ts'
import { step } from '../../../linux/shell/system.ts'
import type { Task } from '../../../simulator/task.ts'
import { print, printError } from '../../shared/effects.ts'
import { apiFailure, failure, usageError } from '../../shared/failure.ts'
import { asJsonObject } from '../../shared/fields.ts'
import { flag } from '../../shared/flags.ts'
import type { Connection } from '../../shared/streams.ts'
import { execAndCapture } from '../../shared/streams.ts'
import type { Command, Invocation } from '../command.ts'
import { selectContainers } from '../workloads/target-pods.ts'

interface FileSpec {
  /** Empty for a local path. */
  readonly pod: string
  readonly namespace: string
  readonly path: string
}

/** Parses `namespace/pod:path`, `pod:path` or a local path. */
function parseFileSpec(arg: string, namespace: string): FileSpec {
  const [, explicitNamespace, pod, path] = /^(?:([^/:]+)\/)?([^/:]+):(.*)$/.exec(arg) ?? []
  if (pod === undefined || path === undefined) return { pod: '', namespace, path: arg }
  if (path === '') throw failure('filepath can not be empty')
  return { pod, namespace: explicitNamespace ?? namespace, path }
}

const baseName = (path: string): string => path.replace(/\/+$/, '').split('/').at(-1) ?? ''

function* resolveConnection(
  invocation: Invocation,
  fileSpec: FileSpec,
  printNotice: (text: string) => Task<void>,
): Task<Connection> {
  const result = yield* api.get(PODS, fileSpec.namespace, fileSpec.pod)
  if (!result.ok) throw apiFailure(result.status)
  const pod = asJsonObject(result.object)
  const [container = ''] = yield* selectContainers(
    invocation,
    pod,
    invocation.flags.text('container'),
    printNotice,
  )
  return { pod, container, input: null, terminal: false }
}

/**
 * Archives the source and extracts it with `tar` in the container. If the destination is an existing
 * directory, the copy is created inside it.
 */
function* upload(invocation: Invocation, from: FileSpec, to: FileSpec): Task<void> {
  const path = joinPath(invocation.directory, from.path)
  const connection = yield* resolveConnection(invocation, to, printError)
  const isDirectory = (yield* execAndCapture(connection, ['test', '-d', to.path])).exitCode === 0
  const target = isDirectory ? `${to.path.replace(/\/$/, '')}/${baseName(from.path)}` : to.path
  const archive = yield* step(({ files }) => {
    const entry = files.find(path)
    return entry === undefined ? null : finishArchive(collectTarEntries(files, path, baseName(target)))
  })
  if (archive === null) throw failure(`${from.path} doesn't exist in local filesystem`)
  const directory = target.includes('/') ? target.slice(0, target.lastIndexOf('/')) || '/' : '.'
  const command = ['tar', '-xmf', '-', '-C', directory]
  const { exitCode, stderr } = yield* execAndCapture({ ...connection, input: archive }, command)
  if (exitCode !== 0)
    throw failure(stderr === '' ? `command terminated with exit code ${exitCode}` : stderr.trimEnd())
}

function collectTarEntries(files: Files, path: string, name: string): readonly string[] {
  const entry = files.find(path)
  const tarEntry = entry === undefined ? null : packEntry(name, entry)
  // Like tar, skip an entry whose name is too long for the archive format.
  if (tarEntry === null) return []
  const children = entry?.kind === 'directory' ? files.list(path) : []
  return [
    tarEntry,
    ...children.flatMap((child) => collectTarEntries(files, `${path}/${child}`, `${name}/${child}`)),
  ]
}

function* download(invocation: Invocation, from: FileSpec, to: FileSpec): Task<void> {
  // The real kubectl sends the notices of a download, including tar's, to stdout.
  const connection = yield* resolveConnection(invocation, from, print)
  const { exitCode, stdout, stderr } = yield* execAndCapture(connection, ['tar', 'cf', '-', from.path])
  if (exitCode !== 0) throw failure(stderr.trimEnd().split('\n').at(-1) ?? '')
  yield* print(stderr)
  const root = from.path.replace(/^\/+|\/+$/g, '')
  const target = joinPath(invocation.directory, to.path)
  const fileError = yield* step(({ files }) => {
    // The destination is the path of the copy, not its parent directory.
    return catchFileError(() => {
      for (const member of readMembers(stdout))
        extractMember(files, '/', { ...member, name: target + member.name.slice(root.length) })
    })
  })
  if (fileError !== '') throw failure(`open ${to.path}: ${fileError.toLowerCase()}`)
}

export const cp: Command = {
  name: 'cp',
  summary: 'Copy files and directories to and from containers',
  usage: 'kubectl cp <file-spec-src> <file-spec-dest> [options]',
  flags: [flag('container', 'text', 'c')],
  *run(invocation) {
    const { args, command, namespace } = invocation
    const [source, target] = args
    if (source === undefined || target === undefined || args.length > 2)
      throw usageError(command, 'source and destination are required')
    const [from, to] = [parseFileSpec(source, namespace), parseFileSpec(target, namespace)]
    if (from.pod !== '' && to.pod !== '')
      throw failure('one of src or dest must be a local file specification')
    if (from.pod === '' && to.pod === '')
      throw failure('one of src or dest must be a remote file specification')
    yield* to.pod === '' ? download(invocation, from, to) : upload(invocation, from, to)
  },
}

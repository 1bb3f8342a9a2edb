// `podman build` and `docker build`. Each instruction changes the new image's layer directory or its
// configuration. Build caches and platforms are not modeled. A RUN instruction can't see the base image's
// files and users, so most of its failures are ignored.

import { joinPath, mkdirAll } from '../../../linux/files/files.ts'
import { tryReadFile } from '../../../linux/shell/file-steps.ts'
import type { Run } from '../../../linux/shell/program.ts'
import { runInChroot } from '../../../linux/shell/programs/chroot.ts'
import { TextInput } from '../../../linux/shell/streams.ts'
import { sleep, step } from '../../../linux/shell/system.ts'
import { seconds } from '../../../simulator/micros.ts'
import type { Task } from '../../../simulator/task.ts'
import { completedTask } from '../../../simulator/task.ts'
import { CommandFailure } from '../../shared/failure.ts'
import type { Flags } from '../../shared/flags.ts'
import { flag } from '../../shared/flags.ts'
import type { Instruction } from './dockerfile.ts'
import { expandVariables, parseDockerfile, parseExecForm, parseKeyValuePairs } from './dockerfile.ts'
import { pullImage } from './pull.ts'
import type { ImageConfig, LocalImage } from './store.ts'
import { addImage, EXIT_CANNOT_RUN, findImage, layerPath, newId, normalizeImageName } from './store.ts'

export const BUILD_FLAGS = [
  flag('tag', 'list', 't'),
  flag('file', 'text', 'f'),
  flag('build-arg', 'list'),
  flag('label', 'list'),
  flag('quiet', 'bool', 'q'),
  flag('no-cache', 'bool'),
  flag('pull', 'text', '', 'true'),
  flag('target'),
  flag('platform'),
  flag('format'),
  flag('progress'),
  flag('layers', 'bool'),
  flag('output', 'list', 'o'),
  flag('load', 'bool'),
  flag('push', 'bool'),
  flag('rm', 'bool'),
  flag('network'),
  flag('builder'),
  flag('force-rm', 'bool'),
  flag('squash', 'bool'),
]

const EMPTY_CONFIG: ImageConfig = { Env: [], WorkingDir: '', User: '', Labels: {}, ExposedPorts: [] }

/** A stage of a multi-stage build, from one FROM to the next. */
interface BuildStage {
  readonly name: string
  readonly id: string
  readonly base: string
  readonly sizeBytes: number
  config: ImageConfig
}

interface BuildState {
  readonly run: Run
  /** The absolute path of the build context directory. */
  readonly context: string
  readonly stages: BuildStage[]
  readonly variables: Map<string, string>
}

/** Builds an image, adds it to the local image store under its tags, and returns it. */
export function* buildImage(
  run: Run,
  [contextPath = '.']: readonly string[],
  flags: Flags,
): Task<LocalImage> {
  const context = joinPath(run.directory, contextPath)
  const instructions = parseDockerfile(yield* readDockerfile(run, context, flags.text('file')))
  const buildArgs = flags.list('build-arg').flatMap(parseKeyValuePairs)
  const state: BuildState = { run, context, stages: [], variables: new Map(buildArgs) }
  for (const [index, instruction] of instructions.entries()) {
    if (!flags.bool('quiet'))
      yield* run.streams.stdout.write(
        `STEP ${index + 1}/${instructions.length}: ${instruction.name} ${instruction.text}\n`,
      )
    yield* executeInstruction(state, instruction)
  }
  const targetStage = state.stages.findLast(
    ({ name }) => flags.text('target') === '' || name === flags.text('target'),
  )
  if (targetStage === undefined) throw new CommandFailure('Error: no FROM statement found\n', EXIT_CANNOT_RUN)
  const image: LocalImage = {
    names: flags.list('tag').map(normalizeImageName),
    id: targetStage.id,
    base: targetStage.base,
    sizeBytes: targetStage.sizeBytes,
    // Marks the image as built by the user rather than pulled.
    isOwn: true,
    createdAt: yield* step(({ now }) => now),
    config: {
      ...targetStage.config,
      Labels: {
        ...targetStage.config.Labels,
        ...Object.fromEntries(flags.list('label').flatMap(parseKeyValuePairs)),
      },
    },
    history: instructions.map(({ name, text }) => `${name} ${text}`),
  }
  yield* addImage(image)
  return image
}

function* readDockerfile({ directory }: Run, context: string, fileFlag: string): Task<string> {
  const paths =
    fileFlag === ''
      ? [joinPath(context, 'Containerfile'), joinPath(context, 'Dockerfile')]
      : [joinPath(directory, fileFlag), joinPath(context, fileFlag)]
  for (const path of paths) {
    const file = yield* tryReadFile(path)
    if ('text' in file) return file.text
  }
  const problem =
    fileFlag === ''
      ? `no Containerfile or Dockerfile specified or found in context directory, ${context}: no such file or directory`
      : `the specified Containerfile or Dockerfile does not exist, ${paths[0]}: no such file or directory`
  throw new CommandFailure(`Error: ${problem}\n`, EXIT_CANNOT_RUN)
}

function* executeInstruction(build: BuildState, instruction: Instruction): Task<void> {
  const { variables, stages } = build
  const text = expandVariables(instruction.text, variables)
  if (instruction.name === 'FROM') {
    stages.push(yield* startStage(build, text))
    return
  }
  if (instruction.name === 'ARG') {
    const [name = '', value = ''] = parseKeyValuePairs(text)[0] ?? []
    if (!variables.has(name)) variables.set(name, value)
    return
  }
  const stage = stages.at(-1)
  if (stage === undefined)
    throw new CommandFailure(
      `Error: no build stage in current context: ${instruction.name} before FROM\n`,
      EXIT_CANNOT_RUN,
    )
  const { config } = stage
  switch (instruction.name) {
    case 'RUN':
      return yield* executeRun(build, stage, instruction.text)
    case 'COPY':
    case 'ADD':
      return yield* executeCopy(build, stage, instruction, text)
    case 'WORKDIR': {
      const WorkingDir = joinPath(config.WorkingDir || '/', text)
      yield* step(({ files }) => mkdirAll(files, joinPath('/', `${layerPath(stage.id)}${WorkingDir}`)))
      stage.config = { ...config, WorkingDir }
      return
    }
    case 'ENV':
      for (const [name, value] of parseKeyValuePairs(text)) variables.set(name, value)
      stage.config = {
        ...config,
        Env: [...config.Env, ...parseKeyValuePairs(text).map((pair) => pair.join('='))],
      }
      return
    case 'LABEL':
    case 'MAINTAINER': {
      const pairs = instruction.name === 'LABEL' ? parseKeyValuePairs(text) : [['maintainer', text] as const]
      stage.config = { ...config, Labels: { ...config.Labels, ...Object.fromEntries(pairs) } }
      return
    }
    case 'EXPOSE':
      stage.config = { ...config, ExposedPorts: [...config.ExposedPorts, ...text.split(/\s+/)] }
      return
    case 'USER':
      stage.config = { ...config, User: text }
      return
    case 'CMD':
      stage.config = {
        ...config,
        Cmd: parseExecForm(instruction.text) ?? ['/bin/sh', '-c', instruction.text],
      }
      return
    case 'ENTRYPOINT': {
      // Drop CMD, because the base image's command would become the arguments of a different program.
      const { Cmd: _, ...rest } = config
      stage.config = {
        ...rest,
        Entrypoint: parseExecForm(instruction.text) ?? ['/bin/sh', '-c', instruction.text],
      }
    }
  }
}

/**
 * Handles `FROM image AS name`. The image can be an earlier stage, a local image, or an image that must be
 * pulled.
 */
function* startStage({ stages, run }: BuildState, text: string): Task<BuildStage> {
  const [from = '', , name = ''] = text.split(/\s+/)
  const id = yield* newId()
  const layer = layerPath(id)
  yield* step(({ files }) => mkdirAll(files, layer))
  const earlierStage = stages.find((stage) => stage.name === from)
  let baseImage: BuildStage | LocalImage | undefined = earlierStage
  if (from !== 'scratch') baseImage ??= (yield* findImage(from)) ?? (yield* pullImage(run, from))
  const baseLayer = baseImage === undefined ? undefined : layerPath(baseImage.id)
  if (baseLayer !== undefined && (yield* step(({ files }) => files.isDirectory(baseLayer))))
    yield* run.run(['cp', '-r', `${baseLayer}/.`, layer])
  return {
    name,
    id,
    base: baseImage?.base ?? 'busybox',
    sizeBytes: baseImage?.sizeBytes ?? 1_000_000,
    config: baseImage?.config ?? EMPTY_CONFIG,
  }
}

function* executeRun(build: BuildState, { id, config }: BuildStage, text: string): Task<void> {
  const { run, variables } = build
  const execArgs = parseExecForm(text)
  const command = execArgs ?? ['sh', '-c', `cd '${config.WorkingDir || '/'}'; ${text}`]
  let stderrText = ''
  const stderr = {
    write(chunk: string): Task<void> {
      stderrText += chunk
      return completedTask(undefined)
    },
  }
  const streams = { stdin: new TextInput(''), stdout: run.streams.stdout, stderr }
  const environment = new Map([...run.environment, ...variables])
  const exitCode = yield* runInChroot(layerPath(id), run.programs, run.run(command, { streams, environment }))
  yield* sleep(seconds(1))
  // Most failures are caused by gaps in the simulation, so a nonzero exit code fails the build only if the
  // command contains `exit N` or `false`.
  if (exitCode === 0 || !/\b(?:exit [1-9]|false)\b/.test(text)) return
  yield* run.streams.stderr.write(stderrText)
  throw new CommandFailure(
    `Error: building at STEP "RUN ${text}": while running runtime: exit status ${exitCode}\n`,
    exitCode,
  )
}

function* executeCopy(
  build: BuildState,
  { id, config }: BuildStage,
  instruction: Instruction,
  text: string,
): Task<void> {
  const { run, context, stages } = build
  const paths = parseExecForm(text) ?? text.split(/\s+/)
  const target = paths.at(-1) ?? ''
  const sourceStage = stages.find(
    ({ name }, index) => name === instruction.flags.from || String(index) === instruction.flags.from,
  )
  const root = sourceStage === undefined ? context : layerPath(sourceStage.id)
  const pathInImage = joinPath(config.WorkingDir || '/', target)
  const destination = `${layerPath(id)}${pathInImage === '/' ? '' : pathInImage}`
  for (const source of paths.slice(0, -1)) {
    // URLs and files from external images are not simulated.
    if (/^https?:/.test(source) || (instruction.flags.from !== undefined && sourceStage === undefined))
      continue
    const path = joinPath(root, source.replace(/^\/+/, ''))
    const isDirectory = yield* step(({ files }) => files.isDirectory(path))
    const isPattern = /[*?[]/.test(path)
    const exists = isPattern || (yield* step(({ files }) => files.find(path) !== undefined))
    if (!exists && sourceStage !== undefined) continue
    if (!exists)
      throw new CommandFailure(
        `Error: building at STEP "${instruction.name} ${instruction.text}": checking on sources under "${context}": copier: stat: "/${source}": no such file or directory\n`,
        EXIT_CANNOT_RUN,
      )
    const hasMultipleSources = isPattern || paths.length > 2
    const isTargetDirectory = isDirectory || hasMultipleSources || /(?:\/|^\.)$/.test(target)
    yield* step(({ files }) => mkdirAll(files, isTargetDirectory ? destination : joinPath(destination, '..')))
    yield* run.run(['sh', '-c', `cp -r ${isDirectory ? `${path}/.` : path} ${destination}`])
  }
}

// Reads the manifests specified with `-f` from files, directories and stdin. Models the path handling in
// cli-runtime/pkg/resource/builder.go.

import { parseLabelSelector, selectorMatches } from '../../../cluster/api/selectors/label-selector.ts'
import type { JsonObject } from '../../../simulator/json.ts'
import type { Task } from '../../../simulator/task.ts'
import { YAML_LIMITS } from '../../shared/bounded-yaml.ts'
import { CommandFailure, failure } from '../../shared/failure.ts'
import { getMap, getString } from '../../shared/fields.ts'
import { explainContentError } from '../../shared/stray-text.ts'
import type { Invocation } from '../command.ts'
import { CHANGE_CAUSE } from '../command.ts'
import type { CommandFiles } from './files.ts'
import { expandPathGlob, listDirectoryFiles, readCommandFile } from './files.ts'
import { MAX_OBJECTS, parseManifests } from './manifest.ts'

export interface Manifest {
  /**
   * Where the object came from: a file name, a URL, a kustomization directory or `STDIN`. Empty for an object
   * generated from flags.
   */
  readonly source: string
  readonly object: JsonObject
}

/**
 * Reads the objects specified with `-f` or `-k`. With `-f`, a directory expands to the YAML and JSON files in
 * it. With `--selector`, objects whose labels don't match are left out.
 */
export function readManifests(invocation: Invocation): readonly Manifest[] {
  const text = invocation.flags.text('selector')
  if (text === '') return readAllManifests(invocation)
  const selector = parseLabelSelector(text)
  if ('error' in selector) throw failure(`the provided selector "${text}" is not valid: ${selector.error}`)
  return readAllManifests(invocation).filter(({ object }) => {
    const labels = Object.entries(getMap(object, 'metadata', 'labels')).map(([key, value]) => [
      key,
      getString(value),
    ])
    return selectorMatches(selector.value, Object.fromEntries(labels))
  })
}

function readAllManifests(invocation: Invocation): readonly Manifest[] {
  const { flags } = invocation
  const names = flags.list('filename')
  if (flags.has('kustomize')) {
    if (names.length > 0) throw failure('only one of -f or -k can be specified')
    const directory = flags.text('kustomize')
    return invocation.lazy
      .buildKustomization(invocation.files, directory)
      .map((object) => withChangeCause(invocation)({ source: directory, object }))
  }
  if (names.length === 0) throw failure('must specify one of -f and -k')
  const sources = names.flatMap((name) => resolveFilename(name, invocation))
  const totalLength = sources.reduce((sum, [, text]) => sum + text.length, 0)
  if (sources.length > 1 && totalLength > YAML_LIMITS.characters)
    throw failure(`the files are longer than ${YAML_LIMITS.characters} characters in all`)
  const manifests = sources.flatMap(([source, text]) => parse(source, text)).map(withChangeCause(invocation))
  if (manifests.length > MAX_OBJECTS) throw failure(`the files have more than ${MAX_OBJECTS} objects in all`)
  return manifests
}

const withChangeCause =
  ({ changeCause }: Invocation) =>
  ({ source, object }: Manifest): Manifest => {
    if (changeCause === '') return { source, object }
    const metadata = getMap(object, 'metadata')
    const annotations = { ...getMap(metadata, 'annotations'), [CHANGE_CAUSE]: changeCause }
    return { source, object: { ...object, metadata: { ...metadata, annotations } } }
  }

function resolveFilename(name: string, invocation: Invocation): readonly (readonly [string, string])[] {
  const { files, stdin, flags } = invocation
  if (name === '-') return [['STDIN', stdin ?? '']]
  if (/^https?:/.test(name)) return [[name, readUrl(name, files)]]
  const text = readCommandFile(files, name)
  if (text !== undefined) return [[name, text]]
  const directoryFiles = listDirectoryFiles(files, name, flags.bool('recursive')).filter(([file]) =>
    /\.(ya?ml|json)$/.test(file),
  )
  if (directoryFiles.length > 0) return directoryFiles
  const globMatches = /[*?[]/.test(name) ? expandPathGlob(files, name) : []
  if (globMatches.length > 0) return globMatches.flatMap((path) => resolveFilename(path, invocation))
  const isWorkingDirectory = /^\.\/*$/.test(name)
  throw failure(
    isWorkingDirectory
      ? `error reading [${name}]: recognized file extensions are [.json .yaml .yml]`
      : `the path "${name}" does not exist`,
  )
}

/**
 * Returns the content at a URL, or throws if it is unavailable. The simulation serves only documentation
 * examples and some add-ons.
 */
export function readUrl(url: string, { pages }: CommandFiles): string {
  const body = pages[url]
  if (body === null)
    throw failure(
      `unable to read URL "${url}": the simulated cluster has no internet; copy the manifest into a file here`,
    )
  if (body === undefined)
    throw failure(
      `unable to read URL "${url}", server reported 404 Not Found, status code=404\nThis simulation includes only the most common examples from the documentation.`,
    )
  return body
}

function parse(source: string, text: string): readonly Manifest[] {
  const parsed = parseManifests(text)
  if ('error' in parsed) {
    const { type, message, line } = parsed.error
    // An `object` error means that the document is valid YAML but not a Kubernetes object.
    if (type === 'object')
      throw failure(
        `error validating "${source}": error validating data: ${message}; if you choose to ignore these errors, turn validation off with --validate=false`,
      )
    // go-yaml counts from 0 when it reports a misaligned line, so it names the line before.
    const reportedLine = /^did not find expected (?:key|'-')/.test(message) ? line - 1 : line
    const location = reportedLine <= 0 ? '' : `line ${reportedLine}: `
    throw failure(`error parsing ${source}: error converting YAML to JSON: yaml: ${location}${message}`)
  }
  return parsed.objects.map((object) => ({ source, object }))
}

/** Adds a line to the command's error for each of its files that contains stray text. The real kubectl doesn't. */
export function* withStrayTextHints(invocation: Invocation, task: Task<void>): Task<void> {
  try {
    yield* task
  } catch (error) {
    if (!(error instanceof CommandFailure)) throw error
    const { flags, files, stdin } = invocation
    const hints = flags.list('filename').flatMap((name) => {
      const sources = [
        [name, name === '-' ? (stdin ?? '') : (readCommandFile(files, name) ?? '')] as const,
        ...listDirectoryFiles(files, name, flags.bool('recursive')).filter(([file]) => /\.ya?ml$/.test(file)),
      ]
      return sources.flatMap(([source, text]) => {
        const stray = explainContentError(text, error.stderr)
        return stray === null
          ? []
          : `hint: ${source === '-' ? 'STDIN' : source}, line ${stray.line}: ${stray.reason.en}\n`
      })
    })
    throw new CommandFailure(error.stderr + hints.join(''), error.exitCode)
  }
}

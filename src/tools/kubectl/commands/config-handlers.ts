// Implements the `kubectl config` subcommands, which view and modify kubeconfig files. Models
// kubectl/pkg/cmd/config.

import { encodeBase64 } from '../../../linux/encodings/base64.ts'
import { joinPath } from '../../../linux/files/files.ts'
import { step } from '../../../linux/shell/system.ts'
import type { Json, JsonObject } from '../../../simulator/json.ts'
import { isJsonObject } from '../../../simulator/json.ts'
import type { Task } from '../../../simulator/task.ts'
import { print } from '../../shared/effects.ts'
import { failure, usageError } from '../../shared/failure.ts'
import { getArray, getMap, getString } from '../../shared/fields.ts'
import { alignTabs, TABLE_TABS } from '../../shared/print/tab-writer.ts'
import { toYamlText } from '../../shared/print/yaml-text.ts'
import type { Command, Invocation } from '../command.ts'
import type { Section } from '../kubeconfig.ts'
import {
  currentContext,
  EMPTY_CONFIG,
  ENTRY_FIELDS,
  FILE_FIELDS,
  findEntry,
  loadMergedConfig,
  readConfig,
  withEntry,
  writeConfig,
} from '../kubeconfig.ts'
import { createPrinter } from '../print/format.ts'
import type { PropertyPath } from './config-properties.ts'
import { parsePropertyPath, parsePropertyValue } from './config-properties.ts'

const EMBEDDED_DATA_FIELDS = ['certificate-authority-data', 'client-certificate-data', 'client-key-data']

/** The fields that kubectl writes even if they are empty. */
const ZERO_VALUES = { clusters: { server: '' }, contexts: { cluster: '', user: '' }, users: {} }

/**
 * Updates one kubeconfig file and returns its path. Prefers the first file that contains the entry, then the
 * first that exists, then the last in the list.
 */
function* modifyConfig(
  { configFiles }: Invocation,
  hasEntry: (config: JsonObject) => boolean,
  update: (config: JsonObject) => JsonObject,
): Task<string> {
  let firstExistingPath = ''
  let matchingPath = ''
  for (const path of configFiles) {
    const config = yield* readConfig(path)
    if (config === null) continue
    firstExistingPath ||= path
    if (matchingPath === '' && hasEntry(config)) matchingPath = path
  }
  const path = matchingPath || firstExistingPath || (configFiles.at(-1) ?? '')
  const current = (yield* readConfig(path)) ?? EMPTY_CONFIG
  yield* writeConfig(path, update(current))
  return path
}

/**
 * Sets the fields of a named cluster, context or user, or deletes the entry if `entryFields` is undefined.
 */
const modifyEntry = (
  invocation: Invocation,
  section: Section,
  name: string,
  entryFields: JsonObject | undefined,
) =>
  modifyConfig(
    invocation,
    (config) => findEntry(config, section, name) !== undefined,
    (config) => withEntry(config, section, name, entryFields && { ...ZERO_VALUES[section], ...entryFields }),
  )

function requireSingleArg({ args, command }: Invocation): string {
  const [name, extraArg] = args
  if (name === undefined || extraArg !== undefined)
    throw usageError(command, `Unexpected args: [${args.join(' ')}]`)
  return name
}

function* printCurrentContext({ configFiles }: Invocation) {
  const name = currentContext(yield* loadMergedConfig(configFiles))
  if (name === '') throw failure('current-context is not set')
  yield* print(`${name}\n`)
}

function createListHandler(section: Section) {
  return function* ({ configFiles }: Invocation) {
    const names = getArray(yield* loadMergedConfig(configFiles), section).map(
      (item) => `${getString(item, 'name')}\n`,
    )
    yield* print(`NAME\n${names.join('')}`)
  }
}

function createDeleteHandler(section: Section) {
  return function* (invocation: Invocation) {
    const name = requireSingleArg(invocation)
    const entryField = ENTRY_FIELDS[section]
    const entry = findEntry(yield* loadMergedConfig(invocation.configFiles), section, name)
    if (entry === undefined)
      throw failure(`cannot delete ${entryField} ${name}, not in ${invocation.configFiles.at(0) ?? ''}`)
    const path = yield* modifyEntry(invocation, section, name, undefined)
    yield* print(`deleted ${entryField} ${name} from ${path}\n`)
  }
}

function* getContexts({ args, flags, configFiles }: Invocation) {
  const config = yield* loadMergedConfig(configFiles)
  const unknownName = args.find((name) => findEntry(config, 'contexts', name) === undefined)
  if (unknownName !== undefined) throw failure(`context ${unknownName} not found`)
  const names = getArray(config, 'contexts').map((item) => getString(item, 'name'))
  const selectedNames = args.length === 0 ? names : names.filter((name) => args.includes(name))
  if (flags.text('output') === 'name') return yield* print(selectedNames.map((name) => `${name}\n`).join(''))
  const header = flags.bool('no-headers') ? '' : 'CURRENT\tNAME\tCLUSTER\tAUTHINFO\tNAMESPACE\n'
  const rows = selectedNames.map((name) => {
    const context = findEntry(config, 'contexts', name)
    const [cluster, user, namespace] = ['cluster', 'user', 'namespace'].map((field) =>
      getString(context, field),
    )
    return `${name === currentContext(config) ? '*' : ''}\t${name}\t${cluster}\t${user}\t${namespace}\n`
  })
  yield* print(alignTabs(header + rows.join(''), TABLE_TABS))
}

function* renameContext(invocation: Invocation) {
  const [from = '', to = ''] = invocation.args
  if (invocation.args.length !== 2)
    throw usageError(invocation.command, `Unexpected args: [${invocation.args.join(' ')}]`)
  const config = yield* loadMergedConfig(invocation.configFiles)
  const context = findEntry(config, 'contexts', from)
  if (context === undefined)
    throw failure(`cannot rename the context "${from}", it's not in ${invocation.configFiles.at(0) ?? ''}`)
  if (findEntry(config, 'contexts', to) !== undefined)
    throw failure(`cannot rename the context "${from}", the context "${to}" already exists`)
  yield* modifyEntry(invocation, 'contexts', from, undefined)
  yield* modifyEntry(invocation, 'contexts', to, context)
  if (currentContext(config) === from) yield* setCurrentContext(invocation, to)
  yield* print(`Context "${from}" renamed to "${to}".\n`)
}

const setCurrentContext = (invocation: Invocation, name: string) =>
  modifyConfig(
    invocation,
    (config) => currentContext(config) !== '',
    (config) => ({ ...config, 'current-context': name }),
  )

function* useContext(invocation: Invocation) {
  const name = requireSingleArg(invocation)
  if (findEntry(yield* loadMergedConfig(invocation.configFiles), 'contexts', name) === undefined)
    throw failure(`no context exists with the name: "${name}"`)
  yield* setCurrentContext(invocation, name)
  yield* print(`Switched to context "${name}".\n`)
}

function* setContext(invocation: Invocation) {
  const { args, flags, configFiles } = invocation
  const isCurrent = flags.bool('current')
  if (args.length === 0 && !isCurrent) throw failure('you must specify a non-empty context name or --current')
  if (args.length > 0 && isCurrent) throw failure('you cannot specify both a context name and --current')
  const config = yield* loadMergedConfig(configFiles)
  const name = isCurrent ? currentContext(config) : requireSingleArg(invocation)
  if (name === '') throw failure('no current context is set')
  const existing = findEntry(config, 'contexts', name)
  const specifiedFields = ['cluster', 'user', 'namespace'].filter((field) => flags.has(field))
  const fields = Object.fromEntries(specifiedFields.map((field) => [field, flags.text(field)]))
  yield* modifyEntry(invocation, 'contexts', name, withoutEmpty({ ...existing, ...fields }))
  yield* print(`Context "${name}" ${existing === undefined ? 'created' : 'modified'}.\n`)
}

const withoutEmpty = (entryFields: JsonObject): JsonObject =>
  Object.fromEntries(Object.entries(entryFields).filter(([, value]) => value !== ''))

/**
 * Implements `set-cluster` and `set-credentials`. Certificates are referenced by path unless `--embed-certs`
 * is set.
 */
function createSetHandler(section: 'clusters' | 'users', entryLabel: string) {
  return function* (invocation: Invocation) {
    const { flags, configFiles, directory } = invocation
    const name = requireSingleArg(invocation)
    const existing = findEntry(yield* loadMergedConfig(configFiles), section, name) ?? {}
    const entryFields: Record<string, Json> = { ...existing }
    for (const field of ['server', 'proxy-url', 'tls-server-name', 'token', 'username', 'password'])
      if (flags.has(field)) entryFields[field] = flags.text(field)
    if (flags.bool('insecure-skip-tls-verify')) entryFields['insecure-skip-tls-verify'] = true
    for (const field of FILE_FIELDS) {
      if (!flags.has(field)) continue
      const path = joinPath(directory, flags.text(field))
      delete entryFields[field]
      delete entryFields[`${field}-data`]
      if (flags.bool('embed-certs'))
        entryFields[`${field}-data`] = encodeBase64(yield* readReferencedFile(field, path, flags.text(field)))
      else entryFields[field] = path
    }
    yield* modifyEntry(invocation, section, name, entryFields)
    yield* print(`${entryLabel} "${name}" set.\n`)
  }
}

function* readReferencedFile(field: string, path: string, displayPath: string): Task<string> {
  const entry = yield* step(({ files }) => files.find(path))
  if (entry?.kind === 'file') return entry.text
  throw failure(`could not stat ${field} file ${displayPath}: stat ${displayPath}: no such file or directory`)
}

/** Implements `set` and `unset`. */
function* setProperty(invocation: Invocation) {
  const { args, command } = invocation
  const [property = '', value] = args
  const isSet = command.endsWith(' set')
  if (args.length !== (isSet ? 2 : 1)) throw usageError(command, `Unexpected args: [${args.join(' ')}]`)
  if (value === '') throw failure('you cannot use set to unset a property')
  if (property === 'current-context') yield* setCurrentContext(invocation, value ?? '')
  else yield* modifyProperty(invocation, parsePropertyPath(property), value)
  yield* print(`Property "${property}" ${isSet ? 'set' : 'unset'}.\n`)
}

/** Sets a field. If `value` is undefined, removes a field, an entry or all entries of a section. */
function* modifyProperty(invocation: Invocation, { section, name, field }: PropertyPath, value?: string) {
  const config = yield* loadMergedConfig(invocation.configFiles)
  if (field === '') {
    if (value !== undefined) throw failure(`can't set a map to a value: ${section}`)
    const names = name === '' ? getArray(config, section).map((entry) => getString(entry, 'name')) : [name]
    for (const entryName of names) yield* modifyEntry(invocation, section, entryName, undefined)
    return
  }
  const existing = findEntry(config, section, name)
  if (existing === undefined && value === undefined) throw failure(`current map key \`${name}\` is invalid`)
  const { [field]: _before, ...others } = existing ?? {}
  const isRaw = invocation.flags.bool('set-raw-bytes')
  const change = value === undefined ? {} : { [field]: parsePropertyValue(field, value, isRaw) }
  yield* modifyEntry(invocation, section, name, { ...others, ...change })
}

function* view(invocation: Invocation) {
  const { args, command, flags, configFiles } = invocation
  if (args.length > 0) throw usageError(command, `unexpected arguments: [${args.join(' ')}]`)
  const config = yield* loadMergedConfig(configFiles)
  const selectedConfig = flags.bool('minify') ? minifyConfig(config, flags.text('context')) : config
  const printer = createPrinter(invocation) ?? toYamlText
  if (flags.bool('flatten')) return yield* print(printer(yield* flattenConfig(selectedConfig)))
  yield* print(printer(flags.bool('raw') ? selectedConfig : redactSecrets(selectedConfig)))
}

/** Replaces file references with the embedded content of the files. */
function* flattenConfig(config: JsonObject): Task<JsonObject> {
  const result: Record<string, Json> = { ...config }
  for (const [section, entryField] of [
    ['clusters', 'cluster'],
    ['users', 'user'],
  ] as const) {
    const entries: Json[] = []
    for (const entry of getArray(config, section)) {
      const entryObject = isJsonObject(entry) ? entry : {}
      const content = entryObject[entryField]
      const fields: Record<string, Json | undefined> = { ...(isJsonObject(content) ? content : {}) }
      for (const field of FILE_FIELDS) {
        const path = fields[field]
        if (typeof path !== 'string') continue
        delete fields[field]
        fields[`${field}-data`] = encodeBase64(yield* readReferencedFile(field, path, path))
      }
      entries.push({ ...entryObject, [entryField]: fields } as JsonObject)
    }
    result[section] = entries
  }
  return result
}

/**
 * Keeps only one context, with its cluster and user: the one named by `--context`, or else the current one.
 */
function minifyConfig(config: JsonObject, contextFlag: string): JsonObject {
  const name = contextFlag || currentContext(config)
  const context = findEntry(config, 'contexts', name)
  if (context === undefined) throw failure(`cannot locate context ${name}`)
  const filterByName = (section: Section, entryName: string): readonly Json[] =>
    getArray(config, section).filter((item) => getString(item, 'name') === entryName)
  return {
    ...config,
    clusters: filterByName('clusters', getString(context, 'cluster')),
    contexts: filterByName('contexts', name),
    'current-context': name,
    users: filterByName('users', getString(context, 'user')),
  }
}

function redactSecrets(value: JsonObject): JsonObject {
  const redact = (name: string, member: Json): Json => {
    if (EMBEDDED_DATA_FIELDS.includes(name)) return 'DATA+OMITTED'
    if (name === 'token' || name === 'password') return 'REDACTED'
    if (Array.isArray(member)) return member.map((item) => redact('', item))
    return isJsonObject(member) ? redactSecrets(getMap(member)) : member
  }
  return Object.fromEntries(Object.entries(value).map(([name, member]) => [name, redact(name, member)]))
}

/** Keyed by subcommand name. */
const HANDLERS: Readonly<Record<string, NonNullable<Command['run']>>> = {
  'current-context': printCurrentContext,
  'delete-cluster': createDeleteHandler('clusters'),
  'delete-context': createDeleteHandler('contexts'),
  'delete-user': createDeleteHandler('users'),
  'get-clusters': createListHandler('clusters'),
  'get-contexts': getContexts,
  'get-users': createListHandler('users'),
  'rename-context': renameContext,
  set: setProperty,
  'set-cluster': createSetHandler('clusters', 'Cluster'),
  'set-context': setContext,
  'set-credentials': createSetHandler('users', 'User'),
  unset: setProperty,
  'use-context': useContext,
  view,
}

export function getConfigHandler(subcommand: string): NonNullable<Command['run']> {
  const run = HANDLERS[subcommand]
  if (run === undefined) throw new Error(`no handler for kubectl config ${subcommand}`)
  return run
}

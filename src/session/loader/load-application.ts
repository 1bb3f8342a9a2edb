// Converts the user's files into an application: its objects in dependency order, the machines to run them
// on, the assumptions that the loader made, and the errors that it found. Loading is deterministic and needs
// neither a browser nor a cluster.

import { bytesToText, textToBytes } from '../../linux/encodings/byte-text.ts'
import { compareBytewise } from '../../linux/files/files.ts'
import { newChartBudget } from '../../tools/helm/chart/chart.ts'
import { MAX_OBJECTS } from '../../tools/kubectl/manifests/manifest.ts'
import { CommandError } from '../input/command-error.ts'
import type {
  ApplicationMachines,
  Assumption,
  MachineOverrides,
  ManifestError,
} from '../protocol/application-report.ts'
import { MAX_APPLICATION_FILES, MAX_APPLICATION_MIB } from '../protocol/application-report.ts'
import type { FolderFiles } from '../protocol/calls.ts'
import { SECRET_PLACEHOLDER } from '../secrets/placeholders.ts'
import { Redactor } from '../secrets/redactor.ts'
import { isToolingPath } from '../shared/folder-files.ts'
import type { FileContents } from './charts.ts'
import { ChartLimits, findCharts, loadChartObjects } from './charts.ts'
import type { Devices } from './devices.ts'
import { allocateDevices } from './devices.ts'
import { parseObjects } from './documents.ts'
import { hookRunsOn, isHook } from './hooks.ts'
import { collectKnownKinds, getApplyRank, isCustomResource } from './known-kinds.ts'
import { buildKustomizations, listGeneratorInputs } from './kustomizations.ts'
import type { LoadedObject } from './loaded-object.ts'
import { isWorkload, kindOf, subjectOf } from './loaded-object.ts'
import { chooseMachines } from './machines.ts'
import { assignNamespaces } from './namespaces.ts'
import { removeUnsatisfiableConstraints } from './node-constraints.ts'
import type { Decision } from './notes.ts'
import { LoaderNotes } from './notes.ts'
import { buildPodGroups } from './pod-groups.ts'
import { createMissingObjects } from './references.ts'
import { redactNextReleaseSecrets, redactSecrets } from './secrets.ts'
import { selectObjects, withoutDuplicates } from './selection.ts'
import { APPLICATION_TOO_LARGE, tooManyObjects, tooManyPods } from './texts.ts'
import { unpackArchive } from './unpacked-archive.ts'

/**
 * The application before machines are chosen. Secret values are redacted from the objects, but remain in the
 * source documents of their origins.
 */
export interface ParsedApplication {
  readonly objects: readonly LoadedObject[]
  /** The hooks that `helm upgrade` runs. Hooks that also run on install appear in `objects` as well. */
  readonly upgradeHooks: readonly LoadedObject[]
  /**
   * The loader's individual assumptions and modifications. `assumptions` groups them by kind for the report.
   */
  readonly decisions: readonly Decision[]
  readonly assumptions: readonly Assumption[]
  readonly mistakes: readonly ManifestError[]
}

export interface Application extends ParsedApplication {
  readonly machines: ApplicationMachines
  readonly devices: Devices
}

interface ReadOptions {
  /**
   * The namespace for objects that don't specify one. Defaults to the namespace inferred from the files, or
   * else `default`.
   */
  readonly namespace?: string
  /** Whether to render charts as `helm upgrade` would. */
  readonly isUpgrade?: boolean
  /** Called with the fraction of the files read so far, from 0 to 1. */
  readonly onProgress?: (fraction: number) => void
}

function decodeFiles(files: FolderFiles): FileContents {
  const entries = Object.entries(files).filter(([path]) => !isToolingPath(path))
  const length = entries.reduce((total, [, content]) => total + content.length, 0)
  if (entries.length > MAX_APPLICATION_FILES || length > MAX_APPLICATION_MIB * 1024 * 1024)
    throw new CommandError('TooLarge', APPLICATION_TOO_LARGE)
  return new Map(
    entries
      .sort(([a], [b]) => compareBytewise(a, b))
      .map(([path, content]) => [path, typeof content === 'string' ? content : bytesToText(content)]),
  )
}

/**
 * A single file is treated as a manifest regardless of its name. Otherwise a JSON file must mention
 * `apiVersion`, because many tools keep their configuration in JSON, sometimes with comments.
 */
const isManifest = (path: string, content: string, isOnlyFile: boolean): boolean =>
  isOnlyFile || /\.ya?ml$/i.test(path) || (/\.json$/i.test(path) && content.includes('"apiVersion"'))

function collectObjects(
  texts: FileContents,
  { namespace = 'default', isUpgrade = false, onProgress }: ReadOptions,
  notes: LoaderNotes,
): readonly LoadedObject[] {
  const charts = findCharts(texts)
  const nonChartFiles = new Map(
    [...texts].filter(([path]) => !charts.some((chart) => path.startsWith(chart))),
  )
  const { objects: kustomizedObjects, ownsFile } = buildKustomizations(nonChartFiles, notes)
  const manifests = [...nonChartFiles].filter(
    ([path, content]) => !ownsFile(path) && isManifest(path, content, texts.size === 1),
  )
  const limits = new ChartLimits()
  const sourceCount = charts.length + manifests.length
  const chartObjects = charts.flatMap((chart, index) => {
    onProgress?.(index / sourceCount)
    return loadChartObjects(chart, texts, { namespace, isUpgrade }, limits, notes)
  })
  const manifestObjects = manifests.flatMap(([path, content], index) => {
    onProgress?.((charts.length + index) / sourceCount)
    return parseObjects(path, content, notes)
  })
  return [...kustomizedObjects, ...chartObjects, ...manifestObjects]
}

/** Loads the objects and selects those to apply. The returned objects still contain Secret values. */
function loadAndSelectObjects(files: FolderFiles, options: ReadOptions) {
  const notes = new LoaderNotes()
  const objects = collectObjects(decodeFiles(files), options, notes)
  if (objects.length > MAX_OBJECTS) throw new CommandError('TooLarge', tooManyObjects(MAX_OBJECTS))
  const kinds = collectKnownKinds(objects.map(({ object }) => object))
  return { notes, kinds, namespace: options.namespace, selected: selectObjects(objects, kinds, notes) }
}

/** The capacity of 100 nodes, which is the largest cluster that the loader chooses. */
const MAX_PODS = 11_000

function checkPodCount(objects: readonly LoadedObject[]): void {
  const groups = buildPodGroups(objects.map(({ object }) => object))
  if (groups.reduce((sum, { count }) => sum + count, 0) <= MAX_PODS) return
  const largest = groups.reduce((a, b) => (b.count > a.count ? b : a))
  throw new CommandError('TooLarge', tooManyPods(MAX_PODS, subjectOf(largest.object)))
}

function assembleApplication(
  { notes, kinds, namespace }: ReturnType<typeof loadAndSelectObjects>,
  redactedObjects: readonly LoadedObject[],
): ParsedApplication {
  const userObjects = withoutDuplicates(assignNamespaces(redactedObjects, kinds, namespace, notes), notes)
  checkPodCount(userObjects)
  const sortedObjects = [...createMissingObjects(userObjects, notes), ...userObjects].sort(
    (a, b) => getApplyRank(a.object) - getApplyRank(b.object),
  )
  const objects = sortedObjects.filter(({ object }) => !isHook(object) || hookRunsOn(object, 'install'))
  const upgradeHooks = sortedObjects.filter(({ object }) => hookRunsOn(object, 'upgrade'))
  for (const { object } of objects) {
    if (isCustomResource(object)) notes.addAssumption('no-operator', kindOf(object))
    if (isWorkload(object)) notes.addAssumption('stand-ins')
  }
  const { decisions, assumptions, errors } = notes
  return { objects, upgradeHooks, decisions, assumptions, mistakes: errors }
}

/**
 * Parses the user's files. Throws `CommandError` if they are too large, and reports all other errors in the
 * result.
 */
export function readApplication(files: FolderFiles, options: ReadOptions = {}): ParsedApplication {
  const selection = loadAndSelectObjects(files, options)
  return assembleApplication(selection, redactSecrets(selection.selected, selection.notes))
}

/**
 * Replaces the Secret values, passwords and their copies in source files, also inside a chart's archive, and keeps
 * their layout and comments. An archive that can't be searched completely is replaced as a whole.
 */
export function redactFiles(files: FolderFiles): FolderFiles {
  const notes = new LoaderNotes()
  const contents = decodeFiles(files)
  const objects = collectObjects(contents, {}, notes).map(({ object }) => object)
  const budget = newChartBudget()
  const archives = new Map(
    [...contents].flatMap(([path, content]) =>
      path.endsWith('.tgz') ? [[path, unpackArchive(content, budget)]] : [],
    ),
  )
  const texts = [
    ...Object.values(files).filter((content) => typeof content === 'string'),
    ...[...archives.values()].flatMap((archive) => archive?.texts ?? []),
  ]
  const generated = listGeneratorInputs(
    new Map(
      Object.entries(files).flatMap(([path, content]) =>
        typeof content === 'string' ? [[path, content]] : [],
      ),
    ),
  )
  const redactor = new Redactor({
    texts,
    files: Object.entries(files),
    objects: [...notes.originalSecrets, ...generated.secrets, ...objects],
  })
  const redact = (path: string, content: FolderFiles[string]): FolderFiles[string] => {
    const archive = archives.get(path)
    if (archive === null || content === SECRET_PLACEHOLDER) return SECRET_PLACEHOLDER
    if (archive !== undefined) return textToBytes(archive.rewrite((text) => redactor.redactFile(text)))
    const redacted = typeof content === 'string' ? redactor.redactFile(content) : content
    return redacted === content &&
      generated.paths.includes(path) &&
      !String(content).includes(SECRET_PLACEHOLDER)
      ? SECRET_PLACEHOLDER
      : redacted
  }
  return Object.fromEntries(Object.entries(files).map(([path, content]) => [path, redact(path, content)]))
}

/**
 * Reads two releases that run in the same session, redacting the Secret values of both from each. `isUpgrade`
 * applies only to `next`.
 */
export function readReleases(running: FolderFiles, next: FolderFiles, options: ReadOptions) {
  const before = loadAndSelectObjects(running, { ...options, isUpgrade: false })
  const after = loadAndSelectObjects(next, options)
  return {
    running: assembleApplication(before, redactSecrets(before.selected, before.notes, after.selected)),
    next: assembleApplication(after, redactNextReleaseSecrets(after.selected, after.notes, before.selected)),
  }
}

/**
 * Chooses the machine settings that `machineOverrides` doesn't specify, and adapts the objects to those
 * machines.
 */
export function fitApplication(
  application: ParsedApplication,
  machineOverrides: MachineOverrides = {},
): Application {
  const notes = new LoaderNotes(application)
  const rawObjects = application.objects.map(({ object }) => object)
  const machines = chooseMachines(rawObjects, machineOverrides, notes)
  const objects = removeUnsatisfiableConstraints(application.objects, machines, notes)
  const upgradeHooks = removeUnsatisfiableConstraints(application.upgradeHooks, machines, notes)
  const devices = allocateDevices(rawObjects, machines.nodes, notes)
  const { decisions, assumptions, errors } = notes
  return { objects, upgradeHooks, machines, devices, decisions, assumptions, mistakes: errors }
}

// Writes the manifest changes that a report suggests into the user's files, for the "Keep the fix" button.
// The changes for one workload (their `subject`) are applied atomically, because a new PodDisruptionBudget
// without an accompanying second replica could block every drain.

import { applyStrategicMergePatch } from '../../../../cluster/api/patches/strategic-merge-patch.ts'
import { bytesToText, textToBytes } from '../../../../linux/encodings/byte-text.ts'
import { folderOf } from '../../../../session/loader/charts.ts'
import { splitDocuments } from '../../../../session/loader/documents.ts'
import { readApplication } from '../../../../session/loader/load-application.ts'
import type { LoadedObject, SourceDocument } from '../../../../session/loader/loaded-object.ts'
import { keyOf, kindOf, withValue } from '../../../../session/loader/loaded-object.ts'
import type { FolderFiles } from '../../../../session/protocol/calls.ts'
import { SECRET_PLACEHOLDER } from '../../../../session/secrets/placeholders.ts'
import type { Json, JsonObject } from '../../../../simulator/json.ts'
import { deepEqual, getOwn, hasOwn } from '../../../../simulator/json.ts'
import { getArray, getMap, nameOf, namespaceOf } from '../../../../tools/shared/fields.ts'
import type { EditedFiles } from '../../shared/jobs.ts'
import type { Change } from '../../shared/report.ts'
import {
  detectLineEnding,
  isJsonText,
  parseSingleDocument,
  spliceYaml,
  stringifyMatchingStyle,
} from './splice-yaml.ts'

const withNamespace = (object: JsonObject, namespace: string | null): JsonObject =>
  withValue(object, ['metadata', 'namespace'], namespace ?? undefined)

function applyPatch(object: JsonObject, patch: JsonObject): JsonObject | undefined {
  const result = applyStrategicMergePatch(kindOf(object), object, withNamespace(patch, null))
  return 'value' in result ? getMap(result.value) : undefined
}

/** One document of a file, with the edits so far. */
interface DocumentDraft {
  readonly firstLine: number
  text: string
  /** The text of the new documents to insert after this one. */
  appendedDocuments: string
}

class FileEditor {
  private readonly originalFiles: FolderFiles
  private readonly drafts = new Map<string, readonly DocumentDraft[]>()
  private readonly newFiles = new Map<string, string>()

  constructor(files: FolderFiles) {
    this.originalFiles = files
  }

  get files(): FolderFiles {
    const changedFiles = [...this.drafts].flatMap(([path, drafts]) => {
      const originalText = this.readText(path)
      const byteOrderMark = originalText.startsWith('\ufeff') ? '\ufeff' : ''
      const text =
        byteOrderMark + drafts.map((draft) => renderDraft(draft, detectLineEnding(originalText))).join('')
      return text === originalText
        ? []
        : [[path, typeof this.originalFiles[path] === 'string' ? text : textToBytes(text)]]
    })
    return { ...this.originalFiles, ...Object.fromEntries([...changedFiles, ...this.newFiles]) }
  }

  /**
   * Writes one change, or returns false if that is not possible. The file and document locate the object to
   * patch or, for a new object, its workload.
   */
  write({ object, isNew }: Change, file: string, { firstLine, path }: SourceDocument): boolean {
    const draft = this.getOrCreateDrafts(file).find((candidate) => candidate.firstLine === firstLine)
    const before = parseSingleDocument(draft?.text ?? '')
    if (draft === undefined || before === undefined) return false
    const sourceObject = getMap(before, ...path)
    const splice = (targetPath: SourceDocument['path'], value: Json): boolean => {
      const text = spliceYaml(draft.text, before, withValue(getMap(before), targetPath, value))
      if (text !== null) draft.text = text
      return text !== null
    }
    if (!isNew) {
      const after = applyPatch(sourceObject, object)
      return after !== undefined && splice(path, after)
    }
    const newObject = withNamespace(object, namespaceOf(sourceObject))
    const isListItem = path.length > 0
    if (!isJsonText(draft.text))
      draft.appendedDocuments += `---\n${stringifyMatchingStyle(draft.text, newObject)}`
    else if (isListItem) return splice(['items'], [...getArray(before, 'items'), newObject])
    else {
      // A JSON file holds a single document, so the new object needs a separate file.
      const name = `${folderOf(file)}${nameOf(newObject)}-${kindOf(newObject).toLowerCase()}.json`
      if (hasOwn(this.originalFiles, name) || this.newFiles.has(name)) return false
      this.newFiles.set(name, `${JSON.stringify(newObject, null, 2)}\n`)
    }
    return true
  }

  private readText(path: string): string {
    const content = getOwn(this.originalFiles, path) ?? ''
    return typeof content === 'string' ? content : bytesToText(content)
  }

  private getOrCreateDrafts(path: string): readonly DocumentDraft[] {
    const drafts =
      this.drafts.get(path) ??
      splitDocuments(this.readText(path)).map(({ firstLine, text }) => ({
        firstLine,
        text,
        appendedDocuments: '',
      }))
    this.drafts.set(path, drafts)
    return drafts
  }
}

function renderDraft({ text, appendedDocuments }: DocumentDraft, lineEnd: string): string {
  if (appendedDocuments === '') return text
  return text + (text.endsWith('\n') ? '' : lineEnd) + appendedDocuments.replaceAll('\n', lineEnd)
}

/**
 * Returns true if the object is defined in a file and no kustomization changes anything but its namespace.
 */
function matchesSource({ object, origin: { document, renderer }, isPlaceholder }: LoadedObject): boolean {
  if (document === null || isPlaceholder) return false
  if (renderer === undefined) return true
  const sourceObject = getMap(parseSingleDocument(document.text), ...document.path)
  return deepEqual(withNamespace(sourceObject, null), withNamespace(object, null))
}

const indexByKey = (objects: readonly LoadedObject[]): Map<string, JsonObject | undefined> =>
  new Map(objects.map(({ object }) => [keyOf(object), object]))

/** Tries to apply all changes. The edited files are only usable if no change failed. */
function tryApplyChanges(files: FolderFiles, loaded: readonly LoadedObject[], changes: readonly Change[]) {
  const editor = new FileEditor(files)
  const expected = indexByKey(loaded)
  const failedChanges = changes.filter((change) => {
    const key = keyOf(change.object)
    const existing = expected.get(key)
    const target = loaded.find(({ object }) =>
      change.isNew
        ? `${kindOf(object)}/${namespaceOf(object)}/${nameOf(object)}` === change.subject
        : keyOf(object) === key,
    )
    if (!target?.origin.document || !matchesSource(target)) return true
    // Changes are derived from cluster objects, in which Secret values are redacted. The placeholder must not
    // be written to a file.
    if (JSON.stringify(change.object).includes(SECRET_PLACEHOLDER)) return true
    const isNameTaken = change.isNew && existing !== undefined
    if (isNameTaken) return true
    expected.set(key, existing === undefined ? change.object : applyPatch(existing, change.object))
    return !editor.write(change, target.origin.file, target.origin.document)
  })
  const { files: edited } = editor
  if (failedChanges.length > 0 || changes.length === 0) return { edited, failed: failedChanges }
  // Reload the files to verify the result, because a kustomization may override an edit or omit a new file.
  const reloadedObjects = indexByKey(readApplication(edited).objects)
  const matchesExpected = (key: string): boolean => deepEqual(reloadedObjects.get(key), expected.get(key))
  return { edited, failed: changes.filter(({ object }) => !matchesExpected(keyOf(object))) }
}

/**
 * Applies the changes to the files, skipping all changes of a workload if one of them cannot be written.
 * @throws `CommandError` if the files are too large.
 */
export function editFiles(files: FolderFiles, changes: readonly Change[]): EditedFiles {
  const { objects } = readApplication(files)
  for (let remainingChanges = changes; ; ) {
    const { edited, failed } = tryApplyChanges(files, objects, remainingChanges)
    if (failed.length === 0)
      return {
        files: edited,
        editedPaths: Object.keys(edited).filter((path) => edited[path] !== files[path]),
        unappliedChanges: changes.filter((change) => !remainingChanges.includes(change)),
      }
    remainingChanges = remainingChanges.filter(
      ({ subject }) => !failed.some((change) => change.subject === subject),
    )
  }
}

// Exercises among the page's own files, at an address below the page.

import type { FolderFiles } from '../../../../../session/protocol/calls.ts'
import { readPageFile } from '../../../../../ui/store/page-files.ts'
import type { ExerciseFolder } from './folder.ts'

/** The list of a folder's files, which `npm start -- --exercises` makes. */
const LIST = 'files.json'

/** Requests at the same time. */
const AT_ONCE = 12

async function load(path: string): Promise<Uint8Array | null> {
  const file = await readPageFile(path)
  return file === null ? null : new Uint8Array(await file.arrayBuffer())
}

/** Files that are missing are left out. */
async function loadAll(address: string, paths: readonly string[]): Promise<FolderFiles> {
  const files: Record<string, Uint8Array> = {}
  const waiting = [...paths]
  const work = async (): Promise<void> => {
    for (let path = waiting.pop(); path !== undefined; path = waiting.pop()) {
      const bytes = await load(`${address}/${path}`)
      if (bytes !== null) files[path] = bytes
    }
  }
  await Promise.all(Array.from({ length: AT_ONCE }, work))
  return files
}

/** Null: the server has no list of files there. */
export async function servedFolder(address: string): Promise<ExerciseFolder | null> {
  const list = await load(`${address}/${LIST}`)
  if (list === null) return null
  const paths = JSON.parse(new TextDecoder().decode(list)) as readonly string[]
  return { paths, read: (wanted) => loadAll(address, wanted) }
}

const INDEX = 'index.json'
const CHINESE = 'zh-CN'
const PICTURE = /!\[[^\]]*\]\(\s*([^)\s]+)/g

/** Loads an exercise from a server without a file list: only the files that the exercise names. Null: there is no such exercise. */
export async function servedExercise(address: string): Promise<FolderFiles | null> {
  const index = await load(`${address}/${INDEX}`)
  if (index === null) return null
  const text = new TextDecoder().decode(index)
  const files = await loadAll(address, namedIn(text))
  const pictures = Object.entries(files).flatMap(([path, bytes]) =>
    path.endsWith('.md') ? picturesIn(path, bytes) : [],
  )
  return { [INDEX]: index, ...files, ...(await loadAll(address, pictures)) }
}

/** The paths in the fields of `index.json` that name a file. The reader of the exercise reports its faults. */
function namedIn(index: string): readonly string[] {
  const named = new Set<string>()
  const isBilingual = index.includes(`"title.${CHINESE}"`)
  const note = (field: string, value: unknown): unknown => {
    if (typeof value !== 'string' || value.includes('*')) return value
    if (field === 'file') named.add(`assets/${value}`)
    if (!FIELDS.has(field)) return value
    named.add(value)
    if (field === 'text' && isBilingual) named.add(value.replace(/(\.\w+)$/, `.${CHINESE}$1`))
    if (field === 'verify' && isBilingual) named.add(value.replace(/\.\w+$/, `.${CHINESE}.json`))
    return value
  }
  try {
    JSON.parse(index, note)
  } catch {
    return []
  }
  return [...named]
}

const FIELDS = new Set(['text', 'background', 'foreground', 'courseData', 'code', 'verify'])

function picturesIn(path: string, bytes: string | Uint8Array): readonly string[] {
  const text = typeof bytes === 'string' ? bytes : new TextDecoder().decode(bytes)
  const here = new URL(path, 'http://folder/')
  return [...text.matchAll(PICTURE)].flatMap(([, written = '']) =>
    /^\w+:/.test(written) ? [] : [decodeURIComponent(new URL(written, here).pathname.slice(1))],
  )
}

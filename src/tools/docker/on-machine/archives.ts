// The `save` and `load` commands of `podman` and `docker`, which store an image in a Docker or OCI archive.
// The archive has the same entries as a real one, and reports the size that real layers would give it.

import { joinPath, mkdirAll, parentOf } from '../../../linux/files/files.ts'
import { tryReadFile } from '../../../linux/shell/file-steps.ts'
import type { Run } from '../../../linux/shell/program.ts'
import { step } from '../../../linux/shell/system.ts'
import { parseJson } from '../../../simulator/json.ts'
import type { Task } from '../../../simulator/task.ts'
import { CommandFailure } from '../../shared/failure.ts'
import type { Flags } from '../../shared/flags.ts'
import { flag } from '../../shared/flags.ts'
import type { LocalImage } from './store.ts'
import { addImage, EXIT_CANNOT_RUN, findImage, layerPath, parseLocalImage } from './store.ts'

export const SAVE_FLAGS = [
  flag('output', 'text', 'o'),
  flag('format'),
  flag('quiet', 'bool', 'q'),
  flag('multi-image-archive', 'bool', 'm'),
  flag('compress', 'bool'),
]
export const LOAD_FLAGS = [flag('input', 'text', 'i'), flag('quiet', 'bool', 'q')]

const STAGING_DIR = '/var/tmp/image-archive'
const toJsonLine = (value: unknown): string => `${JSON.stringify(value)}\n`

/**
 * Returns the archive's files other than the layer, keyed by path. The manifest or index references the
 * config file.
 */
function buildMetadataFiles(
  image: LocalImage,
  imageRef: string,
  format: string,
): Readonly<Record<string, string>> {
  const { id, sizeBytes } = image
  const config = toJsonLine(image)
  if (!format.startsWith('oci'))
    return {
      'manifest.json': toJsonLine([
        { Config: `${id}.json`, RepoTags: [imageRef], Layers: [`${id}/layer.tar`] },
      ]),
      repositories: toJsonLine({ [imageRef.replace(/:[^:/]*$/, '')]: { latest: id } }),
      [`${id}.json`]: config,
    }
  const blob = `blobs/sha256/${id}`
  const manifest = {
    mediaType: 'application/vnd.oci.image.manifest.v1+json',
    digest: `sha256:${id}`,
    size: sizeBytes,
    annotations: { 'org.opencontainers.image.ref.name': imageRef },
  }
  return {
    'oci-layout': toJsonLine({ imageLayoutVersion: '1.0.0' }),
    'index.json': toJsonLine({ schemaVersion: 2, manifests: [manifest] }),
    [blob]: config,
  }
}

export function* saveImage(run: Run, [imageRef = '']: readonly string[], flags: Flags): Task<void> {
  const image = yield* findImage(imageRef)
  if (image === undefined) throw new CommandFailure(`Error: ${imageRef}: image not known\n`, EXIT_CANNOT_RUN)
  const format = flags.text('format')
  const isOci = format.startsWith('oci')
  const metadataFiles = buildMetadataFiles(image, imageRef, format)
  yield* run.run(['rm', '-rf', STAGING_DIR])
  yield* step(({ files }) => {
    for (const [name, text] of Object.entries(metadataFiles)) {
      mkdirAll(files, parentOf(`${STAGING_DIR}/${name}`))
      files.write(`${STAGING_DIR}/${name}`, text)
    }
    const layerDir = `${STAGING_DIR}/${image.id}`
    if (!isOci) mkdirAll(files, layerDir)
  })
  const layerEntry = isOci ? `blobs/sha256/${image.id}.layer` : `${image.id}/layer.tar`
  const layerTar = `${STAGING_DIR}/${layerEntry}`
  const hasLayer = yield* step(({ files }) => files.isDirectory(layerPath(image.id)))
  if (hasLayer) yield* run.run(['tar', '-cf', layerTar, '-C', layerPath(image.id), '.'])
  const topLevelNames = [...new Set(Object.keys(metadataFiles).map((name) => name.split('/')[0] ?? ''))]
  const archiveEntries = isOci ? topLevelNames : [...topLevelNames, image.id]
  const output = flags.text('output')
  if (output === '') {
    yield* run.run(['tar', '-cf', '-', '-C', STAGING_DIR, ...archiveEntries])
    return
  }
  const path = joinPath(run.directory, output)
  const exitCode = yield* run.run(['tar', '-cf', path, '-C', STAGING_DIR, ...archiveEntries])
  if (exitCode !== 0) throw new CommandFailure('', exitCode)
  yield* step(({ files }) => {
    const entry = files.find(path)
    if (entry?.kind === 'file')
      files.replace(path, { ...entry, bytes: Math.max(entry.text.length, image.sizeBytes) })
  })
}

/** Loads an image from an archive. Returns the image's first name, or its ID if it has none. */
export function* loadImage(run: Run, flags: Flags): Task<string> {
  const input = flags.text('input')
  const archive =
    input === ''
      ? { text: yield* run.streams.stdin.readAll() }
      : yield* tryReadFile(joinPath(run.directory, input))
  if ('error' in archive)
    throw new CommandFailure(`Error: open ${input}: no such file or directory\n`, EXIT_CANNOT_RUN)
  yield* run.run(['rm', '-rf', STAGING_DIR])
  yield* step(({ files }) => {
    mkdirAll(files, STAGING_DIR)
    files.write(`${STAGING_DIR}.tar`, archive.text)
  })
  const exitCode = yield* run.run(['tar', '-xf', `${STAGING_DIR}.tar`, '-C', STAGING_DIR])
  const image = exitCode === 0 ? yield* readExtractedImage() : null
  if (image === null)
    throw new CommandFailure(
      `Error: payload does not match any of the supported image formats\n`,
      EXIT_CANNOT_RUN,
    )
  const layerTars = [`${STAGING_DIR}/${image.id}/layer.tar`, `${STAGING_DIR}/blobs/sha256/${image.id}.layer`]
  const target = layerPath(image.id)
  yield* step(({ files }) => mkdirAll(files, target))
  for (const layerTar of layerTars)
    if (yield* step(({ files }) => files.find(layerTar) !== undefined))
      yield* run.run(['tar', '-xf', layerTar, '-C', target])
  yield* addImage(image)
  return image.names[0] ?? image.id
}

function* readExtractedImage(): Task<LocalImage | null> {
  const index = yield* tryReadFile(`${STAGING_DIR}/index.json`)
  const manifest = yield* tryReadFile(`${STAGING_DIR}/manifest.json`)
  // An OCI archive names its config file in `index.json`, and a Docker archive in `manifest.json`.
  const metadataFile = 'text' in index ? index : manifest
  const text = 'text' in metadataFile ? metadataFile.text : ''
  const [, id = ''] = /"(?:digest":"sha256:|Config":")([\da-f]{64})/.exec(text) ?? []
  const config = yield* tryReadFile(`${STAGING_DIR}/${'text' in index ? `blobs/sha256/${id}` : `${id}.json`}`)
  const image = parseLocalImage('text' in config ? parseJson(config.text) : undefined)
  return id !== '' && image.id === id ? image : null
}

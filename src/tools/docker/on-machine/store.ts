// Stores the images and containers of `podman` and `docker` on a machine. In the simulation both programs
// share one store, which is kept in files because podman has no daemon. Each image has a directory with the
// files that its build added to the base image.

import { mkdirAll } from '../../../linux/files/files.ts'
import type { System } from '../../../linux/shell/system.ts'
import { step } from '../../../linux/shell/system.ts'
import type { Json } from '../../../simulator/json.ts'
import { parseJson } from '../../../simulator/json.ts'
import type { Task } from '../../../simulator/task.ts'
import { CommandFailure } from '../../shared/failure.ts'
import { getArray, getField, getMap, getNumber, getString } from '../../shared/fields.ts'

const STORAGE_DIR = '/var/lib/containers/storage'
const ID_LENGTH = 64
export const SHORT_ID_LENGTH = 12
/** The exit code for an error of `podman` or `docker` itself, as opposed to one of the container. */
export const EXIT_CANNOT_RUN = 125

/** An image's runtime configuration. The field names come from the OCI image spec. */
export interface ImageConfig {
  readonly Entrypoint?: readonly string[]
  readonly Cmd?: readonly string[]
  readonly Env: readonly string[]
  readonly WorkingDir: string
  readonly User: string
  readonly Labels: Readonly<Record<string, string>>
  readonly ExposedPorts: readonly string[]
}

export interface LocalImage {
  /** Normalized names, which include a tag and omit `localhost/` and `docker.io/`. */
  readonly names: readonly string[]
  readonly id: string
  /** The published image that this image is based on. */
  readonly base: string
  readonly createdAt: number
  readonly sizeBytes: number
  readonly config: ImageConfig
  /** True if the user built the image, and false if it was pulled. `save` and `load` preserve the value. */
  readonly isOwn: boolean
  /** The Dockerfile instructions that built the image. */
  readonly history: readonly string[]
}

export interface LocalContainer {
  readonly id: string
  readonly sandboxId: string
  readonly name: string
  readonly image: string
  readonly command: readonly string[]
  readonly createdAt: number
  readonly address: string
  readonly ports: readonly { readonly host: number; readonly container: number }[]
}

interface ContainerStore {
  readonly images: readonly LocalImage[]
  readonly containers: readonly LocalContainer[]
}

export const STORE_PATH = `${STORAGE_DIR}/records.json`

const readStrings = (value: Json | undefined, ...path: readonly (string | number)[]): readonly string[] =>
  getArray(value, ...path).filter((item) => typeof item === 'string')

function parseImageConfig(value: Json | undefined): ImageConfig {
  const optionalField = (name: 'Entrypoint' | 'Cmd'): object =>
    getField(value, name) === undefined ? {} : { [name]: readStrings(value, name) }
  return {
    ...optionalField('Entrypoint'),
    ...optionalField('Cmd'),
    Env: readStrings(value, 'Env'),
    WorkingDir: getString(value, 'WorkingDir'),
    User: getString(value, 'User'),
    Labels: Object.fromEntries(
      Object.keys(getMap(value, 'Labels')).map((name) => [name, getString(value, 'Labels', name)]),
    ),
    ExposedPorts: readStrings(value, 'ExposedPorts'),
  }
}

/** The user can edit the store or craft an archive, so each field is validated separately. */
export const parseLocalImage = (value: Json | undefined): LocalImage => ({
  names: readStrings(value, 'names'),
  id: getString(value, 'id'),
  base: getString(value, 'base') || 'busybox',
  createdAt: getNumber(value, 'createdAt'),
  sizeBytes: getNumber(value, 'sizeBytes'),
  config: parseImageConfig(getField(value, 'config')),
  isOwn: getField(value, 'isOwn') === true,
  history: readStrings(value, 'history'),
})

const parseLocalContainer = (value: Json): LocalContainer => ({
  id: getString(value, 'id'),
  sandboxId: getString(value, 'sandboxId'),
  name: getString(value, 'name'),
  image: getString(value, 'image'),
  command: readStrings(value, 'command'),
  address: getString(value, 'address'),
  createdAt: getNumber(value, 'createdAt'),
  ports: getArray(value, 'ports').map((port) => ({
    host: getNumber(port, 'host'),
    container: getNumber(port, 'container'),
  })),
})

export function parseStore(json: string): ContainerStore {
  const value = parseJson(json)
  return {
    images: getArray(value, 'images').map(parseLocalImage),
    containers: getArray(value, 'containers').map(parseLocalContainer),
  }
}

function readStore({ files }: System): ContainerStore {
  const entry = files.find(STORE_PATH)
  return parseStore(entry?.kind === 'file' ? entry.text : '')
}

export const loadStore = (): Task<ContainerStore> => step(readStore)

const updateStore = (update: (current: ContainerStore) => Partial<ContainerStore>): Task<void> =>
  step((system) => {
    const current = readStore(system)
    mkdirAll(system.files, STORAGE_DIR)
    system.files.write(STORE_PATH, JSON.stringify({ ...current, ...update(current) }))
  })

/** `localhost/web`, `docker.io/library/web` and `web:latest` name the same image. */
export function normalizeImageName(imageRef: string): string {
  const name = imageRef.replace(/^(?:localhost\/(?!.*:\d+\/)|(?:docker\.io\/)(?:library\/)?)/, '')
  return /:[^/]+$/.test(name) || name.includes('@') ? name : `${name}:latest`
}

export function* findImage(imageRef: string): Task<LocalImage | undefined> {
  const { images } = yield* loadStore()
  const name = normalizeImageName(imageRef)
  const idPrefix = imageRef.replace('sha256:', '')
  return (
    images.find(({ names }) => names.includes(name)) ??
    (/^[\da-f]{3,64}$/.test(idPrefix) ? images.find(({ id }) => id.startsWith(idPrefix)) : undefined)
  )
}

/**
 * Adds an image and removes its names from all other images. An image with no remaining names is kept as a
 * dangling image.
 */
export const addImage = (image: LocalImage): Task<void> =>
  updateStore(({ images }) => ({
    images: [
      image,
      ...images
        .filter(({ id }) => id !== image.id)
        .map((storedImage) => ({
          ...storedImage,
          names: storedImage.names.filter((name) => !image.names.includes(name)),
        })),
    ],
  }))

export const removeImage = (id: string): Task<void> =>
  updateStore(({ images }) => ({ images: images.filter((storedImage) => storedImage.id !== id) }))

export const addContainer = (container: LocalContainer): Task<void> =>
  updateStore(({ containers }) => ({
    containers: [container, ...containers.filter(({ id }) => id !== container.id)],
  }))

export const removeContainer = (id: string): Task<void> =>
  updateStore(({ containers }) => ({ containers: containers.filter((container) => container.id !== id) }))

/** Finds a container by name or ID prefix. Throws `CommandFailure` if there is none. */
export function* findContainer(nameOrId: string): Task<LocalContainer> {
  const { containers } = yield* loadStore()
  const container =
    containers.find(({ name }) => name === nameOrId) ?? containers.find(({ id }) => id.startsWith(nameOrId))
  if (container === undefined || nameOrId === '')
    throw new CommandFailure(
      `Error: no container with name or ID "${nameOrId}" found: no such container\n`,
      EXIT_CANNOT_RUN,
    )
  return container
}

export const newId = (): Task<string> =>
  step((system) =>
    Array.from({ length: ID_LENGTH }, () => Math.floor(system.random() * 16).toString(16)).join(''),
  )

/** Returns the directory with the files that the image adds to its base. */
export const layerPath = (id: string): string => `${STORAGE_DIR}/overlay/${id.slice(0, SHORT_ID_LENGTH)}`

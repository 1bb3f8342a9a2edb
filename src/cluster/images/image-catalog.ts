// The catalog of known images, with their layers, ports and resource usage. An unlisted image gets a size
// derived from its name, accepts connections on any port by default, and runs forever.

import { memoize } from '../../simulator/collections/memoize.ts'
import { deepFreeze } from '../../simulator/plain-data.ts'
import { hashString } from '../../simulator/random.ts'
import { GATEWAY_CONTROLLER_IMAGE, SHOP_OPERATOR_IMAGE } from '../api/pod-processes.ts'
import { DISTRIBUTIONS } from './distributions.ts'
import { fullImageName, parseImage } from './image-reference.ts'

export interface ImageLayer {
  readonly digest: string
  readonly bytes: number
}

/**
 * A `server` runs forever, a `shell` runs the given command or exits if there is none, and a `job` runs to
 * completion.
 */
export type ImageRole = 'server' | 'shell' | 'job'

export interface ImageProfile {
  readonly role: ImageRole
  /** The ports that the image listens on. Undefined means all ports. */
  readonly ports: readonly number[] | undefined
  /** The time from process start until it serves requests. */
  readonly startSeconds: number
  /** The run time of a `job`. */
  readonly runSeconds: number
  readonly cpuMilli: number
  readonly memoryBytes: number
  /** The CPU time per request, or 0 if it is negligible. */
  readonly requestMicros: number
}

const MB = 1_000_000
const MiB = 1024 * 1024

interface CatalogEntry {
  readonly role?: ImageRole
  readonly base: keyof typeof BASES
  /** The size in megabytes, excluding the base layer. */
  readonly size: number
  readonly ports?: readonly number[]
  readonly startSeconds?: number
  readonly runSeconds?: number
  readonly cpuMilli?: number
  readonly memoryMiB?: number
  /** The CPU time per request, in milliseconds. */
  readonly requestMillis?: number
}

/** The CPU time to serve a static page. */
const DEFAULT_REQUEST_MILLIS = 0.2

/** The download sizes of the base layers, in megabytes. A node pulls a shared base layer only once. */
const BASES = { none: 0, alpine: 3.6, debian: 28.2, ubuntu: 29.7, jammy: 30.4 } as const

const CATALOG: Readonly<Record<string, CatalogEntry>> = {
  pause: { base: 'none', size: 0.7, cpuMilli: 0, memoryMiB: 1 },
  nginx: { base: 'debian', size: 43.8, ports: [80], memoryMiB: 8 },
  httpd: { base: 'debian', size: 30.2, ports: [80], memoryMiB: 12 },
  redis: { base: 'debian', size: 22.4, ports: [6379], startSeconds: 0.3, cpuMilli: 3, memoryMiB: 12 },
  memcached: { base: 'debian', size: 5.1, ports: [11211], memoryMiB: 6 },
  postgres: { base: 'debian', size: 121.6, ports: [5432], startSeconds: 4, cpuMilli: 5, memoryMiB: 48 },
  mysql: { base: 'none', size: 172.4, ports: [3306], startSeconds: 8, cpuMilli: 8, memoryMiB: 380 },
  mariadb: { base: 'ubuntu', size: 92.1, ports: [3306], startSeconds: 5, cpuMilli: 6, memoryMiB: 120 },
  mongo: { base: 'jammy', size: 244.8, ports: [27017], startSeconds: 3, cpuMilli: 10, memoryMiB: 160 },
  rabbitmq: { base: 'ubuntu', size: 68.3, ports: [5672], startSeconds: 9, cpuMilli: 12, memoryMiB: 130 },
  tomcat: { base: 'ubuntu', size: 176.5, ports: [8080], startSeconds: 3, cpuMilli: 4, memoryMiB: 150 },
  traefik: { base: 'alpine', size: 42.7, ports: [80, 8080], memoryMiB: 30 },
  haproxy: { base: 'debian', size: 14.6, ports: [80], memoryMiB: 12 },
  registry: { base: 'alpine', size: 6.9, ports: [5000], memoryMiB: 14 },
  whoami: { base: 'none', size: 2.9, ports: [80], memoryMiB: 4 },
  echoserver: { base: 'none', size: 46.1, ports: [8080], memoryMiB: 10 },
  'hello-app': { base: 'alpine', size: 3.5, ports: [8080], memoryMiB: 4 },
  'gb-frontend': { base: 'debian', size: 140.2, ports: [80], memoryMiB: 20 },
  'http-echo': { base: 'none', size: 3.1, ports: [5678], memoryMiB: 4 },
  podinfo: { base: 'alpine', size: 14.8, ports: [9898], memoryMiB: 16 },
  coredns: { base: 'none', size: 20.9, ports: [53, 8080, 8181, 9153], memoryMiB: 16 },
  'metrics-server': { base: 'none', size: 19.6, ports: [4443, 10250], startSeconds: 2, memoryMiB: 24 },
  'hpa-example': { base: 'debian', size: 152.3, ports: [80], cpuMilli: 1, memoryMiB: 10, requestMillis: 100 },
  [GATEWAY_CONTROLLER_IMAGE]: { base: 'none', size: 25, ports: [8081, 9113], cpuMilli: 2, memoryMiB: 20 },
  [SHOP_OPERATOR_IMAGE]: { base: 'none', size: 24.6, ports: [8081], cpuMilli: 2, memoryMiB: 20 },
  busybox: { role: 'shell', base: 'none', size: 4.2, memoryMiB: 1 },
  busyboxplus: { role: 'shell', base: 'none', size: 4.6, memoryMiB: 1 },
  alpine: { role: 'shell', base: 'alpine', size: 0, memoryMiB: 1 },
  debian: { role: 'shell', base: 'debian', size: 0, memoryMiB: 2 },
  ubuntu: { role: 'shell', base: 'ubuntu', size: 0, memoryMiB: 2 },
  ...Object.fromEntries(
    Object.entries(DISTRIBUTIONS).map(([name, { size }]) => [
      name,
      { role: 'shell', base: 'none', size, memoryMiB: 2 } satisfies CatalogEntry,
    ]),
  ),
  bash: { role: 'shell', base: 'alpine', size: 3.2, memoryMiB: 1 },
  curl: { role: 'shell', base: 'alpine', size: 5.4, memoryMiB: 3 },
  netshoot: { role: 'shell', base: 'alpine', size: 198.4, memoryMiB: 4 },
  python: { role: 'shell', base: 'debian', size: 342.9, memoryMiB: 12 },
  node: { role: 'shell', base: 'debian', size: 361.2, memoryMiB: 30 },
  golang: { role: 'shell', base: 'debian', size: 269.7, memoryMiB: 20 },
  'hello-world': { role: 'job', base: 'none', size: 0.01, runSeconds: 0.05, memoryMiB: 1 },
  perl: { role: 'job', base: 'debian', size: 330.1, runSeconds: 6, cpuMilli: 980, memoryMiB: 14 },
}

const PROFILES: Readonly<Record<string, ImageProfile>> = Object.fromEntries(
  Object.entries(CATALOG).map(([name, entry]) => [name, buildProfile(entry)]),
)

function buildProfile({
  role,
  ports,
  startSeconds,
  runSeconds,
  cpuMilli,
  memoryMiB,
  requestMillis,
}: CatalogEntry): ImageProfile {
  return Object.freeze({
    role: role ?? 'server',
    ports: ports ?? [],
    startSeconds: startSeconds ?? 0.1,
    runSeconds: runSeconds ?? 0,
    cpuMilli: cpuMilli ?? 1,
    memoryBytes: (memoryMiB ?? 8) * MiB,
    requestMicros: (requestMillis ?? DEFAULT_REQUEST_MILLIS) * 1000,
  })
}

/**
 * Looks up a profile by the last path component of the image name. Always returns the same object for a name.
 */
export const findCatalogProfile = (name: string): ImageProfile | undefined =>
  Object.hasOwn(PROFILES, name) ? PROFILES[name] : undefined

/** Returns the profile of an image, or an estimate if it is not in the catalog. */
export function imageProfile(image: string): ImageProfile {
  const { name } = parseImage(image)
  const profile = findCatalogProfile(name)
  if (profile !== undefined) return profile
  const fullName = fullImageName(image)
  const ports = UNLISTED_PORTS.find(([pattern]) => pattern.test(fullName))?.[1]
  return { ...estimateProfile(hashString(fullName), COMPONENT_CPU[name]), ports }
}

/**
 * Images used in tutorials that are not in the catalog, but whose ports are known. The first match applies.
 */
const UNLISTED_PORTS: readonly (readonly [fullName: RegExp, ports: readonly number[]])[] = [
  [/\/(?:kubernetes-bootcamp|google-samples\/node-hello|kicbase\/echo-server|luksa\/kubia)[:@]/, [8080]],
  [/\/library\/wordpress:.*fpm/, [9000]],
  [/\/library\/wordpress[:@]/, [80]],
]

/** The CPU usage of the control plane components in an idle cluster, in millicores. */
const COMPONENT_CPU: Readonly<Record<string, number>> = {
  'kube-apiserver': 42,
  etcd: 21,
  'kube-controller-manager': 16,
  'kube-scheduler': 6,
}

const findCatalogEntry = (name: string): CatalogEntry | undefined =>
  Object.hasOwn(CATALOG, name) ? CATALOG[name] : undefined

function estimateProfile(hash: number, cpuMilli = 1 + (hash % 5)): ImageProfile {
  return {
    role: 'server',
    ports: undefined,
    startSeconds: 0.2,
    runSeconds: 0,
    cpuMilli,
    memoryBytes: (8 + (hash % 56)) * MiB,
    requestMicros: DEFAULT_REQUEST_MILLIS * 1000,
  }
}

// cache: image layers, at most 256 images, because every node looks them up.
/** The layers of an image, the base first. */
export const imageLayers = memoize(256, (image: string): readonly ImageLayer[] => {
  const reference = parseImage(image)
  const entry = findCatalogEntry(reference.name)
  const name = fullImageName(image)
  // An unlisted image gets an arbitrary but stable size between 12 and 151 MB.
  if (entry === undefined) return deepFreeze(buildLayer(name, (12 + (hashString(name) % 140)) * MB))
  const isAlpineVariant = reference.tag.includes('alpine') && entry.base !== 'alpine'
  const base = isAlpineVariant ? 'alpine' : entry.base
  // As a rough estimate, an Alpine variant's top layer is 30% of the usual size.
  const topLayerSize = isAlpineVariant ? entry.size * 0.3 : entry.size
  return deepFreeze([...buildLayer(`base/${base}`, BASES[base] * MB), ...buildLayer(name, topLayerSize * MB)])
})

const buildLayer = (name: string, bytes: number): ImageLayer[] =>
  bytes === 0 ? [] : [{ digest: fakeDigest(`layer/${name}`), bytes: Math.round(bytes) }]

/** The size of an image as the runtime and the Node's status report it. */
export function imageBytes(image: string): number {
  return imageLayers(image).reduce((sum, { bytes }) => sum + bytes, 0)
}

/** Returns a deterministic string in the format of a SHA-256 digest. */
export function fakeDigest(text: string): string {
  let digits = ''
  let hash = hashString(text)
  for (let i = 0; i < 8; i++) {
    hash = hashString(`${i}/${text}`, hash)
    digits += hash.toString(16).padStart(8, '0')
  }
  return `sha256:${digits}`
}

/** Low estimates of the memory that large servers need to start with their default settings. The first match applies. */
const STARTUP_MEMORY: readonly (readonly [fullName: RegExp, bytes: number])[] = [
  [/\/library\/mysql:5/, 150 * MiB],
  [/\/library\/mysql[:@]/, 300 * MiB],
  [/\/library\/(?:mariadb|mongo|rabbitmq|tomcat)[:@]/, 40 * MiB],
  [/\/(?:library\/(?:postgres|wordpress)|kubernetes-bootcamp)[:@]/, 8 * MiB],
]

/** True if the image's server is OOM-killed during its start. */
export const exceedsLimitAtStart = (image: string, limitBytes: number): boolean =>
  limitBytes < (STARTUP_MEMORY.find(([pattern]) => pattern.test(fullImageName(image)))?.[1] ?? 0)

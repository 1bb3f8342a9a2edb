// Decides whether an image can be pulled. The versions of Docker Hub's official images are listed, so that a
// mistyped name or tag fails realistically. Other images are generally assumed to exist, except that
// Kubernetes and tutorial images are also checked.

import { editDistance } from '../api/edit-distance.ts'
import { DEFAULT_PROFILE } from '../api/profile.ts'
import { RELEASE } from '../api/release.ts'
import { parseImage } from './image-reference.ts'

/** `denied` means that the repository is missing or private. Registries do not distinguish the two. */
export type RegistryResult = 'found' | 'no-tag' | 'denied'

interface OfficialImage {
  /**
   * Space-separated ranges. `1.7-29` means 1.7 to 1.29, and `10-18` means major versions 10 to 18 with any
   * minor version.
   */
  readonly versions: string
  /** Tags without a number, besides `latest`. */
  readonly namedTags?: string
  /** True if all major versions still receive minor releases, not only the newest. */
  readonly maintainsOlderMajors?: true
  /** True if tags also exist with a `v` prefix, such as `v1.2`. */
  readonly hasVPrefix?: true
}

const DEBIAN_NAMES = 'sid trixie bookworm bullseye buster stretch'
const UBUNTU_NAMES = 'noble jammy focal bionic xenial trusty'

/** The components of official tag suffixes, without their version numbers. */
const VARIANTS: ReadonlySet<string> = new Set(
  `alpine base devel slim perl otel bookworm bullseye buster stretch jessie wheezy trixie sid debian ubuntu ${UBUNTU_NAMES} apache fpm cli php zts
  jdk jre openjdk temurin corretto semeru ubi ol oracle oraclelinux oracular centos rhel uclibc glibc musl rc beta alpha b m p r
  management unprivileged dind git rootless minimal light onbuild standalone full core community enterprise developer lts edge ltsc
  windowsservercore nanoserver fips stable amd64 arm64v8 browsers node server client data builder dev debug headless java jetty`.split(
    /\s+/,
  ),
)

/** Official images whose versions are not listed. Any numeric tag or variant name is accepted. */
const UNVERSIONED_OFFICIAL_IMAGES: readonly string[] =
  `adminer almalinux amazoncorretto amazonlinux archlinux buildpack-deps cassandra chronograf cirros clickhouse composer consul couchbase
  couchdb dart docker eclipse-mosquitto eclipse-temurin elixir emqx erlang flink fluentd gcc gradle groovy haskell ibmjava influxdb jetty
  julia kapacitor kibana kong liquibase logstash matomo maven mediawiki mongo-express nats nats-streaming neo4j nextcloud odoo
  oraclelinux percona photon phpmyadmin pypy r-base redmine rethinkdb rocket.chat rockylinux rust solr spark storm swift telegraf tomee unit
  varnish vault yourls`.split(/\s+/)

/** As of December 2025. */
const OFFICIAL_IMAGES: Readonly<Record<string, OfficialImage>> = {
  alpine: { versions: '2.6-7 3.1-23', namedTags: 'edge' },
  bash: { versions: '3.0-2 4.0-4 5.0-3' },
  busybox: { versions: '1.21-37', namedTags: 'stable unstable musl glibc uclibc' },
  caddy: { versions: '2.0-10', namedTags: 'alpine builder' },
  centos: { versions: '5-8', namedTags: 'centos7 centos8' },
  debian: { versions: '7-13', namedTags: `stable testing unstable ${DEBIAN_NAMES}` },
  drupal: { versions: '7-11', namedTags: 'apache fpm' },
  elasticsearch: { versions: '1-2 5-9' },
  fedora: { versions: '20-43', namedTags: 'rawhide' },
  ghost: { versions: '0-6', namedTags: 'alpine' },
  golang: { versions: '1.2-25', namedTags: `alpine ${DEBIAN_NAMES}` },
  haproxy: { versions: '1.4-9 2.0-9 3.0-3', namedTags: 'alpine lts' },
  'hello-world': { versions: '', namedTags: 'linux nanoserver' },
  httpd: { versions: '2.2 2.4', namedTags: 'alpine bookworm trixie' },
  jenkins: { versions: '1-2', namedTags: 'alpine' },
  joomla: { versions: '3-6' },
  mariadb: { versions: '5.5 10.0-11 11.0-8 12.0-1', namedTags: 'lts noble' },
  memcached: { versions: '1.4-6', namedTags: 'alpine bookworm trixie' },
  mongo: { versions: '2.2-6 3.0-7 4.0-4 5.0-3 6.0-3 7.0-3 8.0-2', namedTags: 'jammy noble' },
  mysql: { versions: '5.5-7 8.0-4 9.0-5', namedTags: 'lts innovation oracle' },
  nginx: { versions: '1.7-29', namedTags: 'stable mainline alpine perl bookworm trixie' },
  node: { versions: '0.10-12 4-25', namedTags: `lts current alpine slim ${DEBIAN_NAMES}` },
  openjdk: { versions: '6-26', namedTags: 'slim' },
  perl: { versions: '5.14-42', namedTags: `stable slim ${DEBIAN_NAMES}` },
  php: { versions: '5.2-6 7.0-4 8.0-5', namedTags: 'apache fpm cli alpine zts' },
  postgres: {
    versions: '9.0-6 10.0-23 11.0-22 12.0-22 13.0-23 14.0-20 15.0-15 16.0-11 17.0-7 18.0-1',
    maintainsOlderMajors: true,
    namedTags: 'alpine bookworm trixie',
  },
  python: { versions: '2.7 3.2-14', namedTags: `alpine slim ${DEBIAN_NAMES}` },
  rabbitmq: { versions: '3.0-13 4.0-2', namedTags: 'management alpine' },
  redis: {
    versions: '2.6 2.8 3.0 3.2 4.0 5.0 6.0 6.2 7.0 7.2 7.4 8.0-4',
    namedTags: 'alpine bookworm trixie',
  },
  registry: { versions: '2.0-8 3.0' },
  ruby: { versions: '1.9 2.0-7 3.0-4', namedTags: `alpine slim ${DEBIAN_NAMES}` },
  sonarqube: { versions: '5-10', namedTags: 'community lts' },
  tomcat: { versions: '6.0 7.0 8.0 8.5 9.0 10.0-1 11.0', namedTags: 'jdk8 jdk11 jdk17 jdk21' },
  traefik: { versions: '1.0-7 2.0-11 3.0-6', hasVPrefix: true },
  ubuntu: {
    versions: '12.04 14.04 16.04 18.04 20.04 22.04 24.04 25.04 25.10 26.04 26.10',
    namedTags: `rolling ${UBUNTU_NAMES}`,
  },
  wordpress: { versions: '4-6', namedTags: 'apache fpm cli php8.1 php8.2 php8.3' },
  zookeeper: { versions: '3.3-9' },
  ...Object.fromEntries(
    UNVERSIONED_OFFICIAL_IMAGES.map((name) => [
      name,
      { versions: '0-9999', namedTags: [...VARIANTS].join(' ') } satisfies OfficialImage,
    ]),
  ),
}

export const isOfficialName = (name: string): boolean => Object.hasOwn(OFFICIAL_IMAGES, name)

interface VersionRange {
  readonly major: number
  readonly lastMajor: number
  readonly minor: number
  readonly lastMinor: number
}

const ANY_MINOR = Number.POSITIVE_INFINITY

const parseVersionRanges = (versions: string): readonly VersionRange[] =>
  versions.split(' ').flatMap((text) => {
    const [, major, minor, last] = /^(\d+)(?:\.(\d+))?(?:-(\d+))?$/.exec(text) ?? []
    if (major === undefined) return []
    const first = Number(major)
    if (minor === undefined)
      return [{ major: first, lastMajor: Number(last ?? major), minor: 0, lastMinor: ANY_MINOR }]
    return [{ major: first, lastMajor: first, minor: Number(minor), lastMinor: Number(last ?? minor) }]
  })

/** A version may have a suffix for its variant and its base image, such as `-alpine3.21` or `-slim-bookworm`. */
const VERSION_TAG_PATTERN = /^(\d+)(?:\.(\d+))?((?:\.\d+)*)(?:-([\w.-]+))?$/
const isVariant = (suffix: string, namedTags: string): boolean =>
  suffix
    .split('-')
    .map((part) => part.replace(/[\d.]+\w?$/, ''))
    .every((part) => part === '' || VARIANTS.has(part) || namedTags.split(' ').includes(part))
/**
 * Because the list becomes outdated, versions this far beyond it are also accepted. A full `x.y.z` version
 * gets a wider margin, because it is more likely to come from a chart than from a typo.
 */
const FUTURE_VERSION_MARGIN = { minors: 5, minorsIfFull: 10, majors: 2 }
/**
 * Future major versions are accepted only if the newest and oldest listed major versions differ by at least
 * this much. A project such as nginx is unlikely to release a new major version soon.
 */
const MIN_MAJOR_SPAN = 4

function hasTag(
  { versions, namedTags = '', hasVPrefix, maintainsOlderMajors }: OfficialImage,
  tag: string,
): boolean {
  const [, major, minor, patch, suffix = ''] =
    VERSION_TAG_PATTERN.exec(hasVPrefix === true ? tag.replace(/^v/, '') : tag) ?? []
  if (major === undefined) {
    // Named tags, such as `stable-alpine` or `alpine3.21`.
    const [prefix = ''] = tag.split('-')
    const validNames = ['latest', ...namedTags.split(' ')]
    return validNames.includes(prefix) || validNames.includes(prefix.replace(/[\d.]+$/, ''))
  }
  if (!isVariant(suffix, namedTags)) return false
  const ranges = parseVersionRanges(versions)
  const [oldest, newest] = [ranges[0], ranges.at(-1)]
  if (oldest === undefined || newest === undefined) return false
  const minorMargin = patch === '' ? FUTURE_VERSION_MARGIN.minors : FUTURE_VERSION_MARGIN.minorsIfFull
  const futureMajors: VersionRange = {
    major: newest.lastMajor + 1,
    lastMajor: newest.lastMajor + FUTURE_VERSION_MARGIN.majors,
    minor: 0,
    lastMinor: minorMargin,
  }
  const extendedRanges = ranges.map((range) =>
    range === newest || maintainsOlderMajors === true
      ? { ...range, lastMinor: range.lastMinor + minorMargin }
      : range,
  )
  const acceptsFutureMajors = newest.lastMajor - oldest.major >= MIN_MAJOR_SPAN
  if (acceptsFutureMajors) extendedRanges.push(futureMajors)
  return extendedRanges.some(
    (range) =>
      Number(major) >= range.major &&
      Number(major) <= range.lastMajor &&
      (minor === undefined || (Number(minor) >= range.minor && Number(minor) <= range.lastMinor)),
  )
}

const COMPONENTS = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'kube-proxy']

/**
 * Accepts Kubernetes releases up to one minor version after the cluster's, so that the cluster can be
 * upgraded.
 */
function lookUpComponentImage(name: string, tag: string): RegistryResult {
  const minorOf = (release: string): number => Number(/^v1\.(\d+)\.\d+$/.exec(release)?.[1])
  return COMPONENTS.includes(name) && minorOf(tag) <= minorOf(RELEASE) + 1 ? 'found' : 'no-tag'
}

/** The published tags of the images that tutorials use, by repository. */
const TUTORIAL_TAGS: ReadonlyMap<string, RegExp> = new Map([
  ['gcr.io/google-samples/kubernetes-bootcamp', /^v1$/],
  ['docker.io/jocatalin/kubernetes-bootcamp', /^v[12]$/],
  ['gcr.io/google-samples/hello-app', /^[12]\.0$/],
  ['us-docker.pkg.dev/google-samples/containers/gke/hello-app', /^[12]\.0$/],
  ['gcr.io/google-samples/node-hello', /^1\.0$/],
  ['docker.io/kicbase/echo-server', /^(?:1\.0|latest)$/],
  ['registry.k8s.io/echoserver', /^1\.(?:\d|10)$/],
  ['k8s.gcr.io/echoserver', /^1\.(?:\d|10)$/],
  // Up to 2.43, these are the tags promoted in kubernetes/k8s.io. Later ones are assumed to exist.
  [
    'registry.k8s.io/e2e-test-images/agnhost',
    /^2\.(?:9|1[0239]|2[01689]|3[0-35689]|4[013]|(?:4[4-9]|[5-9]\d)(?:\.\d)?)$/,
  ],
])

/**
 * Looks up an image that tutorials use. Returns undefined unless the repository is in `TUTORIAL_TAGS` or
 * differs from an entry by one character.
 */
function findTutorialImage(image: string): RegistryResult | undefined {
  const { registry, repository, tag, digest } = parseImage(image)
  // gcr.io accepts an underscore for the hyphen in a project's name.
  const path = `${registry}/${repository.replace('google_', 'google-')}`
  const tags = TUTORIAL_TAGS.get(path)
  if (tags !== undefined) return digest !== '' || tags.test(tag) ? 'found' : 'no-tag'
  const isTypo = (name: string): boolean =>
    Math.abs(name.length - path.length) <= 1 && editDistance(name, path) <= 1
  if (![...TUTORIAL_TAGS.keys()].some(isTypo)) return undefined
  return registry === 'docker.io' ? 'denied' : 'no-tag'
}

export const isPublicRegistry = (registry: string): boolean =>
  /^(?:docker\.io|quay\.io|ghcr\.io|(?:[\w-]+\.)?gcr\.io|registry\.k8s\.io|mcr\.microsoft\.com)$/.test(
    registry,
  )

/**
 * Returns the result of pulling an image. Every pull succeeds if the cluster profile replaces containers with
 * stubs. For unlisted images on public registries, the profile's `missingTagPattern` decides which tags do
 * not exist.
 */
export function lookUpImage(image: string, { missingTagPattern, stubs } = DEFAULT_PROFILE): RegistryResult {
  if (stubs !== undefined) return 'found'
  const { registry, repository, name, tag, digest } = parseImage(image)
  if (registry === 'registry.k8s.io' && /^kube-[\w-]+$/.test(repository))
    return lookUpComponentImage(name, tag)
  if (registry === 'registry.k8s.io' && repository === 'etcd')
    return /^3\.[0-6]\.\d+-\d+$/.test(tag) ? 'found' : 'no-tag'
  if (registry !== 'docker.io' || repository !== `library/${name}`)
    return (
      findTutorialImage(image) ??
      (isPublicRegistry(registry) && new RegExp(missingTagPattern).test(tag) ? 'no-tag' : 'found')
    )
  const official = Object.hasOwn(OFFICIAL_IMAGES, name) ? OFFICIAL_IMAGES[name] : undefined
  if (official === undefined) return 'denied'
  return digest !== '' || hasTag(official, tag) ? 'found' : 'no-tag'
}

/**
 * Returns true if the simulation has no data for the image's repository and only assumes that it exists.
 * Always false for `registry.k8s.io`.
 */
export function isAssumedToExist(image: string): boolean {
  const { registry, repository, name } = parseImage(image)
  if (findTutorialImage(image) !== undefined) return false
  return registry !== 'registry.k8s.io' && (registry !== 'docker.io' || repository !== `library/${name}`)
}

/**
 * Suggests an existing official image and tag for a mistyped one, or returns null if no official image has a
 * similar name.
 */
export function findNearestImage(image: string): string | null {
  const { name, tag } = parseImage(image)
  const maxDistance = name.length < 5 ? 1 : 2
  const similarName = Object.keys(OFFICIAL_IMAGES).find(
    (official) => editDistance(official, name) <= maxDistance,
  )
  if (similarName === undefined) return null
  if (tag !== 'latest' && lookUpImage(`${similarName}:${tag}`) === 'found') return `${similarName}:${tag}`
  const last = parseVersionRanges(OFFICIAL_IMAGES[similarName]?.versions ?? '').at(-1)
  if (last === undefined) return similarName
  // Suggest a major version such as `postgres:18`, but add the minor version where a tag like `nginx:1` would
  // be too vague.
  return `${similarName}:${last.minor === 0 ? last.lastMajor : `${last.lastMajor}.${last.lastMinor}`}`
}

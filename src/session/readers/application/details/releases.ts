// Describes the Helm releases from the Secrets in which Helm stores their revisions.

import type { KubeObject } from '../../../../cluster/api/objects.ts'
import { objectKey } from '../../../../cluster/api/objects.ts'
import { parseTime } from '../../../../linux/encodings/time.ts'
import type { Json } from '../../../../simulator/json.ts'
import { asJson, isJsonObject } from '../../../../simulator/json.ts'
import { decodeReleaseSecret } from '../../../../tools/helm/releases/release-secret.ts'
import { getArray, getMap, getNumber, getString } from '../../../../tools/shared/fields.ts'
import type { HelmValueView, ReleasesDetail, ReleaseView } from '../../../protocol/application-details.ts'
import type { ClusterIndex } from '../../diagnosis/cluster.ts'

/** Deeper values are left out, because a card has no room for their paths. */
const MAX_DEPTH = 3

function flattenValues(
  value: Json | undefined,
  isDefault: boolean,
  path: readonly string[] = [],
): readonly HelmValueView[] {
  if (path.length > MAX_DEPTH) return []
  if (isJsonObject(value))
    return Object.entries(value).flatMap(([key, child]) => flattenValues(child, isDefault, [...path, key]))
  return [{ path: path.join('.'), value: Array.isArray(value) ? '[…]' : String(value), isDefault }]
}

// cache: the decoded content of each Secret, because decompressing it for every frame is slow.
const decodedReleases = new WeakMap<KubeObject, ReleaseView | null>()

/** Returns a release with the one revision that the Secret stores, or null if the Secret is invalid. */
function describeSecret(secret: KubeObject): ReleaseView | null {
  const release = decodeReleaseSecret(asJson(secret))
  if (release === undefined) return null
  const chart = getMap(release, 'chart')
  const defaults = flattenValues(getMap(chart, 'values'), true)
  const overrides = flattenValues(getMap(release, 'config'), false)
  const valuesByPath = new Map([...defaults, ...overrides].map((value) => [value.path, value]))
  return {
    name: getString(release, 'name'),
    namespace: getString(release, 'namespace'),
    chart: {
      label: `${getString(chart, 'metadata', 'name')}-${getString(chart, 'metadata', 'version')}`,
      templates: getArray(chart, 'templates').map((file) =>
        getString(file, 'name').replace('templates/', ''),
      ),
      values: defaults,
    },
    revisions: [
      {
        key: `secrets/${objectKey(secret)}`,
        number: getNumber(release, 'version'),
        status: getString(release, 'info', 'status'),
        values: [...valuesByPath.values()],
      },
    ],
  }
}

const revisionOf = ({ metadata }: KubeObject): number => Number(metadata.labels?.version)
const createdAt = ({ metadata }: KubeObject): number => parseTime(metadata.creationTimestamp ?? '') ?? 0

export function describeReleases(cluster: ClusterIndex): ReleasesDetail {
  const secrets = cluster
    .all('Secret')
    .filter(({ metadata }) => metadata.labels?.owner === 'helm')
    .toSorted((a, b) => createdAt(a) - createdAt(b) || revisionOf(a) - revisionOf(b))
  const releases = new Map<string, ReleaseView>()
  for (const secret of secrets) {
    if (!decodedReleases.has(secret)) decodedReleases.set(secret, describeSecret(secret))
    const release = decodedReleases.get(secret)
    if (release == null) continue
    const id = `${release.namespace}/${release.name}`
    releases.set(id, {
      ...release,
      revisions: [...(releases.get(id)?.revisions ?? []), ...release.revisions],
    })
  }
  return { view: 'releases', releases: [...releases.values()] }
}

// The charts that can be installed here. Each is a folder in `charts/` with the names, images, kinds and usual values of the real
// chart. `repositories.yaml` gives their addresses and older releases. Every chart also gets the files of `shared/` that it lacks.
import { items, text } from '../../shared/fields.ts'
import type { ChartFile } from '../chart/chart.ts'
import { fitsVersion } from '../chart/dependencies.ts'
import { yamlIn } from '../functions/encodings.ts'
import repositories from './repositories.yaml?raw'

const FILES = import.meta.glob<string>(['./charts/**/*', './shared/**/*'], {
  query: '?raw',
  import: 'default',
  eager: true,
})

export interface PublishedChart {
  readonly name: string
  readonly description: string
  /** The newest comes first. */
  readonly versions: readonly (readonly [version: string, appVersion: string])[]
}

const filesIn = (folder: string): readonly ChartFile[] =>
  Object.entries(FILES)
    .filter(([path]) => path.startsWith(folder))
    .map(([path, content]) => ({ name: path.slice(folder.length), text: content }))

/** The charts of a repository. Undefined: the address can't be reached. */
export function chartsAt(url: string): readonly PublishedChart[] | undefined {
  const index = yamlIn(repositories)
  const names = items(index, 'repositories', url.replace(/^https?:\/\//, '').replace(/\/+$/, '')).map(String)
  if (names.length === 0) return undefined
  return names.map((name) => {
    const metadata = yamlIn(FILES[`./charts/${name}/Chart.yaml`] ?? '')
    const newest = [text(metadata, 'version'), text(metadata, 'appVersion')] as const
    const older = items(index, 'olderReleases', name).map((one) => [text(one, 0), text(one, 1)] as const)
    return { name, description: text(metadata, 'description'), versions: [newest, ...older] }
  })
}

/** The files of a release. Releases of one chart differ only in the two versions in `Chart.yaml`. */
export function filesOf(chart: PublishedChart, version: string): readonly ChartFile[] {
  // A release between those that are listed has the program of the next older one.
  const [, appVersion = ''] =
    chart.versions.find(([one]) => one === version || fitsVersion(`<${version}`, one)) ??
    chart.versions.at(-1) ??
    []
  const withVersions = (metadata: string): string =>
    metadata
      .replace(/^version: .*/m, `version: ${version}`)
      .replace(/^appVersion: .*/m, `appVersion: "${appVersion}"`)
  const own = filesIn(`./charts/${chart.name}/`).map((file) =>
    file.name === 'Chart.yaml' ? { ...file, text: withVersions(file.text) } : file,
  )
  return [...own, ...filesIn('./shared/').filter(({ name }) => !own.some((file) => file.name === name))]
}

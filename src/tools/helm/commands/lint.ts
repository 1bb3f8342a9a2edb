// `helm lint`, which checks a chart for errors without installing it. Models pkg/lint.

import { isDNS1123Subdomain } from '../../../cluster/api/formats/name-formats.ts'
import { joinPath } from '../../../linux/files/files.ts'
import { step } from '../../../linux/shell/system.ts'
import type { Json } from '../../../simulator/json.ts'
import { isJsonObject } from '../../../simulator/json.ts'
import { micros } from '../../../simulator/micros.ts'
import type { GoMap } from '../../go-template/value.ts'
import { YamlReadError } from '../../shared/bounded-yaml.ts'
import { print } from '../../shared/effects.ts'
import { getArray, getMap, getString } from '../../shared/fields.ts'
import { flag } from '../../shared/flags.ts'
import { DEFAULT_CAPABILITIES } from '../capabilities.ts'
import type { Chart, ChartFile } from '../chart/chart.ts'
import { loadChart } from '../chart/chart.ts'
import { readChartDirectory } from '../chart/directory.ts'
import { splitDocuments } from '../chart/manifests.ts'
import { renderChart } from '../chart/render.ts'
import { validateAgainstSchema } from '../chart/schema.ts'
import { coalesceValues } from '../chart/values.ts'
import { findMissingDependencies } from '../chart-lookup.ts'
import type { Command } from '../command.ts'
import { MAX_ARGS } from '../command.ts'
import { HelmError } from '../errors.ts'
import { formatYamlError, unmarshalYaml } from '../functions/encodings.ts'
import { parseVersion } from '../functions/semver.ts'
import { mergeValueOptions, VALUE_FLAGS } from '../value-options.ts'

type Severity = 'INFO' | 'WARNING' | 'ERROR'
type Finding = readonly [level: Severity, message: string]

export const lint: Command = {
  name: 'lint',
  summary: 'check a chart for errors',
  usage: 'PATH',
  argCountRange: [0, MAX_ARGS],
  flags: [
    ...VALUE_FLAGS,
    ...['strict', 'quiet', 'with-subcharts', 'skip-schema-validation'].map((name) => flag(name, 'bool')),
    flag('kube-version'),
  ],
  *run(invocation) {
    const { args, flags, directory } = invocation
    const values = yield* mergeValueOptions(invocation)
    const paths = args.length === 0 ? ['.'] : args
    let failedCount = 0
    let isSilent = flags.bool('quiet')
    for (const path of paths) {
      const chartDir = joinPath(directory, path)
      const files = yield* step((system) =>
        system.files.isDirectory(chartDir) ? readChartDirectory(system.files, chartDir) : [],
      )
      const isChart = files.some(({ name }) => name === 'Chart.yaml')
      const findings = isChart ? lintChart(files, values, chartDir) : []
      const isFailure = ([level]: Finding): boolean =>
        level === 'ERROR' || (flags.bool('strict') && level === 'WARNING')
      if (!isChart || findings.some(isFailure)) failedCount++
      const visibleFindings = flags.bool('quiet') ? findings.filter(([level]) => level !== 'INFO') : findings
      const lines = isChart
        ? visibleFindings.map(([level, message]) => `[${level}] ${message}\n`).join('')
        : `Error unable to check Chart.yaml file in chart: stat ${path}/Chart.yaml: no such file or directory\n`
      isSilent &&= lines === ''
      if (!isSilent) yield* print(`==> Linting ${path}\n${lines}\n`)
    }
    const summary = `${paths.length} chart(s) linted, ${failedCount} chart(s) failed`
    if (failedCount > 0) throw new HelmError(summary)
    if (!isSilent) yield* print(`${summary}\n`)
  },
}

function lintChart(files: readonly ChartFile[], userValues: GoMap, chartDir: string): readonly Finding[] {
  const findings = [...lintChartfile(files), ...lintValues(files, userValues)]
  let chart: Chart
  try {
    chart = loadChart(files)
  } catch (error) {
    if (!(error instanceof HelmError)) throw error
    return [
      ...findings,
      ['ERROR', `templates/: ${error.message}`],
      ['ERROR', `: unable to load chart\n\t${error.message}`],
    ]
  }
  return [...findings, ...lintTemplates(chart, userValues), ...lintDependencies(chart, chartDir)]
}

function lintDependencies(chart: Chart, chartDir: string): readonly Finding[] {
  const declaredNames = getArray(chart.metadata, 'dependencies').map((entry) => getString(entry, 'name'))
  const undeclaredNames = chart.dependencies
    .map(({ name }) => name)
    .filter((name) => !declaredNames.includes(name))
  const report = (level: Severity, part: string, names: readonly string[]): readonly Finding[] =>
    names.length === 0
      ? []
      : [[level, `${chartDir}: chart ${part} is missing these dependencies: ${names.join(',')}`]]
  return [
    ...report('ERROR', 'metadata', undeclaredNames),
    ...report('WARNING', 'directory', findMissingDependencies(chart)),
  ]
}

const isUrl = (text: string): boolean => /^[a-z]+:\/\//.test(text)

/** Returns the name of the Go type that a YAML scalar decodes to. */
const goTypeOf = (value: Json): string =>
  typeof value === 'number' ? 'float64' : (typeof value).replace('boolean', 'bool')

function findMaintainerError(maintainer: Json): string | undefined {
  const [name, email = '', url = ''] = ['name', 'email', 'url'].map((field) => getString(maintainer, field))
  if (name === '') return 'each maintainer requires a name'
  if (email !== '' && !email.includes('@')) return `invalid email '${email}' for maintainer '${name}'`
  return url === '' || url.includes('.') ? undefined : `invalid url '${url}' for maintainer '${name}'`
}

function lintChartfile(files: readonly ChartFile[]): readonly Finding[] {
  const source = files.find(({ name }) => name === 'Chart.yaml')?.text ?? ''
  const problem = findYamlError(source)
  if (problem !== undefined) return [['ERROR', `Chart.yaml: unable to parse YAML\n\t${problem}`]]
  const metadata = unmarshalYaml(source) ?? {}
  const [name, version, apiVersion, icon] = ['name', 'version', 'apiVersion', 'icon'].map((field) =>
    getString(metadata, field),
  )
  const findings: Finding[] = []
  const addError = (message: string): number => findings.push(['ERROR', `Chart.yaml: ${message}`])
  if (name === '') addError('name is required')
  if (apiVersion === '') addError('apiVersion is required. The value must be either "v1" or "v2"')
  else if (apiVersion !== 'v1' && apiVersion !== 'v2')
    addError(`apiVersion '${apiVersion}' is not valid. The value must be either "v1" or "v2"`)
  if (version === '') addError('version is required')
  else if (parseVersion(version ?? '') === undefined) addError(`version '${version}' is not a valid SemVer`)
  for (const field of ['version', 'appVersion']) {
    const value = getMap(metadata)[field] ?? ''
    if (typeof value !== 'string')
      addError(`${field} should be of type string but it's of type ${goTypeOf(value)}`)
  }
  const [maintainerError] = getArray(metadata, 'maintainers').flatMap(
    (entry) => findMaintainerError(entry) ?? [],
  )
  if (maintainerError !== undefined) addError(maintainerError)
  const invalidSource = getArray(metadata, 'sources').find((url) => typeof url === 'string' && !isUrl(url))
  if (invalidSource !== undefined) addError(`invalid source URL '${invalidSource}'`)
  if (icon === '') findings.push(['INFO', 'Chart.yaml: icon is recommended'])
  else if (!isUrl(icon ?? '')) addError(`invalid icon URL '${icon}'`)
  if (apiVersion === 'v2') return findings
  if (getString(metadata, 'type') !== '')
    addError(`chart type is not valid in apiVersion '${apiVersion}'. It is valid in apiVersion 'v2'`)
  if (getArray(metadata, 'dependencies').length > 0)
    addError(
      `dependencies are not valid in the Chart file with apiVersion '${apiVersion}'. They are valid in apiVersion 'v2'`,
    )
  return findings
}

function lintValues(files: readonly ChartFile[], userValues: GoMap): readonly Finding[] {
  const source = files.find(({ name }) => name === 'values.yaml')?.text
  if (source === undefined) return [['INFO', 'values.yaml: file does not exist']]
  const problem = findYamlError(source)
  if (problem !== undefined) return [['ERROR', `values.yaml: unable to parse YAML: ${problem}`]]
  try {
    const rootChart = loadChart(files.filter(({ name }) => !name.startsWith('charts/')))
    validateAgainstSchema(rootChart, coalesceValues(rootChart, userValues))
  } catch (error) {
    if (!(error instanceof HelmError)) throw error
    // Keep only schema errors, without their heading and chart name. `lintChart` reports load errors.
    const [, reason] = /^values don't[^\n]*\n[^\n]*\n(.*)$/s.exec(error.message) ?? []
    return reason === undefined ? [] : [['ERROR', `values.yaml: ${reason}`]]
  }
  return []
}

function findYamlError(source: string): string | undefined {
  try {
    unmarshalYaml(source)
    return undefined
  } catch (error) {
    if (!(error instanceof YamlReadError)) throw error
    return formatYamlError(error)
  }
}

const KINDS_WITH_SELECTOR = /^(?:DaemonSet|Deployment|ReplicaSet|StatefulSet)$/
const DEPRECATED_API_VERSIONS =
  /^(?:extensions|apps|policy|batch|networking\.k8s\.io|autoscaling)\/v\d(?:beta\d)$/

function lintTemplates(chart: Chart, userValues: GoMap): readonly Finding[] {
  const release = { name: 'test-release', namespace: 'default', revision: 1, isUpgrade: false }
  const environment = { now: micros(0), random: () => 0.5, isLint: true, lookup: () => ({}) }
  let files: ReadonlyMap<string, string>
  try {
    files = renderChart(chart, userValues, release, DEFAULT_CAPABILITIES, environment).files
  } catch (error) {
    if (!(error instanceof HelmError)) throw error
    return [['ERROR', `templates/: ${error.message}`]]
  }
  return chart.templates.flatMap(({ name }): readonly Finding[] => {
    const extension = /\.[^./]*$/.exec(name)?.[0] ?? ''
    if (!['.yaml', '.yml', '.tpl', '.txt'].includes(extension))
      return [
        [
          'ERROR',
          `${name}: file extension '${extension}' not valid. Valid extensions are .yaml, .yml, .tpl, or .txt`,
        ],
      ]
    const content = files.get(`${chart.name}/${name}`) ?? ''
    if (!/\.ya?ml$/.test(name) || content.trim() === '') return []
    const problem = splitDocuments(content)
      .map(findYamlError)
      .find((message) => message !== undefined)
    if (problem !== undefined) return [['ERROR', `${name}: unable to parse YAML: ${problem}`]]
    return splitDocuments(content).flatMap((document) => lintObject(name, document))
  })
}

function lintObject(file: string, document: string): readonly Finding[] {
  const object = unmarshalYaml(document)
  if (object === null) return []
  if (!isJsonObject(object)) {
    const reason = `json: cannot unmarshal ${Array.isArray(object) ? 'array' : typeof object} into Go value of type rules.K8sYamlStruct`
    return [
      ['ERROR', `${file}: unable to parse YAML: error unmarshaling JSON: while decoding JSON: ${reason}`],
    ]
  }
  const [version, kind, name] = [
    getString(object, 'apiVersion'),
    getString(object, 'kind'),
    getString(object, 'metadata', 'name'),
  ]
  const isDeprecated = DEPRECATED_API_VERSIONS.test(version)
  const problems = isDNS1123Subdomain(name)
  const lacksSelector = KINDS_WITH_SELECTOR.test(kind) && !/matchLabels|matchExpressions/.test(document)
  const quotedName = JSON.stringify(name)
  const findings = problems.map(
    (reason): Finding => [
      'WARNING',
      `${file}: object name does not conform to Kubernetes naming requirements: ${quotedName}: metadata.name: Invalid value: ${quotedName}: ${reason}`,
    ],
  )
  if (lacksSelector)
    findings.push([
      'ERROR',
      `${file}: a ${kind} must contain matchLabels or matchExpressions, and ${quotedName} does not`,
    ])
  if (isDeprecated) findings.push(['WARNING', `${file}: ${version} ${kind} is deprecated`])
  return findings
}

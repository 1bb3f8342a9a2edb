// Selects the subcharts to render by their conditions and tags, and imports values from them. Models chartutil/dependencies.go.

import type { Json } from '../../../simulator/json.ts'
import { getOwn, setOwnProperty } from '../../../simulator/json.ts'
import type { GoMap } from '../../go-template/value.ts'
import { isGoMap } from '../../go-template/value.ts'
import { getArray, getString } from '../../shared/fields.ts'
import { parseConstraints, parseVersion } from '../functions/semver.ts'
import type { Chart } from './chart.ts'
import { chartVersion } from './chart.ts'
import { cloneValues, coalesceTables, coalesceValues, valueAt } from './values.ts'

/** Removes disabled subcharts and applies `import-values`. */
export const processDependencies = (chart: Chart, userValues: GoMap): Chart =>
  processImportValues(processDependencyEnabled(chart, userValues, ''))

/** @param range a version constraint. An empty string matches every version. */
export function satisfiesConstraint(range: string, version: string): boolean {
  const parsedVersion = parseVersion(version)
  return range === '' || (parsedVersion !== undefined && parseConstraints(range)?.(parsedVersion) === true)
}

const matchesDependency = (dependency: Json, chart: Chart): boolean =>
  getString(dependency, 'name') === chart.name &&
  satisfiesConstraint(getString(dependency, 'version'), chartVersion(chart))

function processDependencyEnabled(chart: Chart, userValues: GoMap, path: string): Chart {
  const declaredDependencies = getArray(chart.metadata, 'dependencies')
  if (declaredDependencies.length === 0)
    return {
      ...chart,
      dependencies: chart.dependencies.map((subchart) =>
        processDependencyEnabled(subchart, userValues, `${path}${subchart.name}.`),
      ),
    }
  const undeclaredSubcharts = chart.dependencies.filter(
    (subchart) => !declaredDependencies.some((dependency) => matchesDependency(dependency, subchart)),
  )
  const declaredSubcharts = declaredDependencies.flatMap((dependency) => {
    const match = chart.dependencies.find((subchart) => matchesDependency(dependency, subchart))
    if (match === undefined) return []
    const name = getString(dependency, 'alias') || match.name
    return [{ dependency, chart: { ...match, name, metadata: { ...match.metadata, name } } }]
  })
  const resolvedChart = {
    ...chart,
    dependencies: [...undeclaredSubcharts, ...declaredSubcharts.map((entry) => entry.chart)],
  }
  const values = coalesceValues(resolvedChart, userValues)
  const isEnabled = (dependency: Json): boolean => {
    const paths = getString(dependency, 'condition')
      .split(',')
      .map((conditionPath) => conditionPath.trim())
      .filter((conditionPath) => conditionPath !== '')
    const conditionValue = paths
      .map((conditionPath) => valueAt(values, path + conditionPath))
      .find((value) => typeof value === 'boolean')
    return typeof conditionValue === 'boolean' ? conditionValue : isEnabledByTags(dependency, values)
  }
  const enabledSubcharts = declaredSubcharts
    .filter(({ dependency }) => isEnabled(dependency))
    .map((entry) => entry.chart)
  return {
    ...chart,
    metadata: { ...chart.metadata, dependencies: declaredDependencies.filter(isEnabled) },
    dependencies: [...undeclaredSubcharts, ...enabledSubcharts].map((subchart) =>
      processDependencyEnabled(subchart, values, `${path}${subchart.name}.`),
    ),
  }
}

function isEnabledByTags(dependency: Json, values: GoMap): boolean {
  const { tags } = values
  const tagValues = getArray(dependency, 'tags').map((tag) =>
    isGoMap(tags) ? getOwn(tags, String(tag)) : undefined,
  )
  return tagValues.includes(true) || !tagValues.includes(false)
}

/** Copies the subchart values listed in `import-values` into the parent's values. */
function processImportValues(chart: Chart): Chart {
  const resolvedChart = { ...chart, dependencies: chart.dependencies.map(processImportValues) }
  const imported: GoMap = {}
  const values = coalesceValues(resolvedChart, {})
  for (const dependency of getArray(chart.metadata, 'dependencies'))
    for (const importSpec of getArray(dependency, 'import-values')) {
      const name = getString(dependency, 'alias') || getString(dependency, 'name')
      const [child, parent] =
        typeof importSpec === 'string'
          ? [`exports.${importSpec}`, '.']
          : [getString(importSpec, 'child'), getString(importSpec, 'parent')]
      const childValues = valueAt(values, `${name}.${child}`)
      // This adds to `imported`, where earlier imports take precedence.
      if (isGoMap(childValues)) coalesceTables(imported, pathToMap(parent, cloneValues(childValues)), false)
    }
  if (Object.keys(imported).length === 0) return resolvedChart
  // The parent's values take precedence over imported ones.
  coalesceTables(values, imported, false)
  return { ...resolvedChart, values }
}

/** Nests a map under a path, so `a.b` produces `{a: {b: …}}`. */
function pathToMap(path: string, map: GoMap): GoMap {
  if (path === '.') return map
  return path.split('.').reduceRight<GoMap>((inner, name) => {
    const outer: GoMap = {}
    setOwnProperty(outer, name, inner)
    return outer
  }, map)
}

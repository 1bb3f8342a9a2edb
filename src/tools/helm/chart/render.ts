// Renders the templates of a chart and of its subcharts. Models pkg/engine/engine.go.

import { TemplateError } from '../../../cluster/api/json-path/template-error.ts'
import { baseName, compareBytewise } from '../../../linux/files/files.ts'
import { getOwn, setOwnProperty } from '../../../simulator/json.ts'
import { TemplateSet } from '../../go-template/execution.ts'
import type { GoMap } from '../../go-template/value.ts'
import { GoInt, isGoMap } from '../../go-template/value.ts'
import { CommandFailure } from '../../shared/failure.ts'
import type { OutputBudget } from '../../shared/print/output-budget.ts'
import { consumeBudget, createOutputBudget } from '../../shared/print/output-budget.ts'
import { RenderError } from '../errors.ts'
import type { RenderEnvironment } from '../functions/index.ts'
import { extractCustomMessage, helmFunctions } from '../functions/index.ts'
import type { Chart } from './chart.ts'
import { processDependencies } from './dependencies.ts'
import type { Capabilities } from './objects.ts'
import { capabilitiesObject, chartObject, filesObject } from './objects.ts'
import { validateAgainstSchema } from './schema.ts'
import { coalesceValues } from './values.ts'

export interface ReleaseOptions {
  readonly name: string
  readonly namespace: string
  readonly revision: number
  readonly isUpgrade: boolean
}

export interface RenderResult {
  /** The rendered output, keyed by template path, such as `web/templates/service.yaml`. */
  readonly files: ReadonlyMap<string, string>
  /** The chart without its disabled subcharts. */
  readonly chart: Chart
}

/** A partial, such as `_helpers.tpl`, only defines templates and produces no manifest. */
const isPartial = (path: string): boolean => baseName(path).startsWith('_')

interface Renderable {
  readonly text: string
  readonly dot: GoMap
  readonly basePath: string
}

/** @throws {HelmError} if the values are invalid, or if a template fails to parse or execute */
export function renderChart(
  fullChart: Chart,
  userValues: GoMap,
  release: ReleaseOptions,
  capabilities: Capabilities,
  environment: RenderEnvironment,
  budget = createOutputBudget(),
): RenderResult {
  const chart = wrapRenderErrors(formatValuesError, () => processDependencies(fullChart, userValues))
  const values = wrapRenderErrors(formatValuesError, () => coalesceValues(chart, userValues))
  validateAgainstSchema(chart, values, budget)
  const sharedObjects: GoMap = {
    Release: {
      Name: release.name,
      Namespace: release.namespace,
      Revision: new GoInt(release.revision),
      IsUpgrade: release.isUpgrade,
      IsInstall: !release.isUpgrade,
      Service: 'Helm',
    },
    Capabilities: capabilitiesObject(capabilities),
  }
  const renderables = new Map<string, Renderable>()
  collectTemplates(chart, values, sharedObjects, chart.name, renderables)
  return { files: renderTemplates(renderables, environment, budget), chart }
}

/**
 * Adds the templates of a chart and its subcharts to `renderables`. Returns the chart's root context (`.`).
 */
function collectTemplates(
  chart: Chart,
  values: GoMap,
  sharedObjects: GoMap,
  path: string,
  renderables: Map<string, Renderable>,
): GoMap {
  const isRootChart = !path.includes('/')
  const subcharts: GoMap = {}
  const dot: GoMap = {
    ...sharedObjects,
    Chart: chartObject(chart, isRootChart),
    Files: filesObject(chart.files),
    Values: values,
    Subcharts: subcharts,
  }
  for (const subchart of chart.dependencies) {
    const subchartValues = getOwn(values, subchart.name)
    const subchartContext = collectTemplates(
      subchart,
      isGoMap(subchartValues) ? subchartValues : {},
      sharedObjects,
      `${path}/charts/${subchart.name}`,
      renderables,
    )
    setOwnProperty(subcharts, subchart.name, subchartContext)
  }
  const isLibrary = chart.metadata.type === 'library'
  for (const { name, text } of chart.templates)
    if (!isLibrary || isPartial(name))
      renderables.set(`${path}/${name}`, { text, dot, basePath: `${path}/templates` })
  return dot
}

/**
 * Sorts a parent chart's templates after those of its subcharts, so that the parent's definitions take
 * precedence.
 */
function compareParseOrder(a: string, b: string): number {
  return b.split('/').length - a.split('/').length || compareBytewise(b, a)
}

function renderTemplates(
  renderables: ReadonlyMap<string, Renderable>,
  environment: RenderEnvironment,
  budget: OutputBudget,
): ReadonlyMap<string, string> {
  const templates = new TemplateSet({ functions: helmFunctions(environment), missingIsNil: true })
  const names = [...renderables.keys()].sort(compareParseOrder)
  // A subchart's templates are parsed once per alias.
  for (const { text } of renderables.values())
    wrapRenderErrors(formatParseError, () => consumeBudget(budget, text.length))
  for (const name of names)
    wrapRenderErrors(formatParseError, () => templates.add(name, renderables.get(name)?.text ?? ''))
  const files = new Map<string, string>()
  for (const name of names) {
    const renderable = renderables.get(name)
    if (renderable === undefined || isPartial(name)) continue
    renderable.dot.Template = { Name: name, BasePath: renderable.basePath }
    const text = wrapRenderErrors(formatExecError, () => templates.run(name, renderable.dot, budget))
    files.set(name, text.replaceAll('<no value>', ''))
  }
  return files
}

function wrapRenderErrors<T>(formatMessage: (message: string) => string, action: () => T): T {
  try {
    return action()
  } catch (error) {
    if (error instanceof CommandFailure) throw new RenderError(error.aggregateMessage.trim())
    if (!(error instanceof TemplateError)) throw error
    throw new RenderError(formatMessage(error.message))
  }
}

const formatValuesError = (message: string): string => `cannot merge the values: ${message}`

/** Rewrites an error of the form `template: FILE:LINE: MESSAGE` as Helm reports it. */
function formatParseError(message: string): string {
  const parts = message.split(': ')
  return `parse error at (${parts[1]}): ${parts.at(-1)}`
}

function formatExecError(message: string): string {
  const customMessage = extractCustomMessage(message)
  return customMessage === undefined
    ? message
    : `execution error at (${message.split(': ')[1]}): ${customMessage}`
}

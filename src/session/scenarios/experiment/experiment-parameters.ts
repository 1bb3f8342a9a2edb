// Looks up experiment parameters by name, and converts between named values and settings (one value index per
// parameter).

import type { ParameterSetting } from '../../protocol/experiment-view.ts'
import { ScenarioError } from '../scenario-error.ts'
import type { ExperimentParameter, ParameterValue } from './experiment-schema.ts'

type ParameterValues = Readonly<Record<string, ParameterValue>>

export const getParameterFields = ({ field = [] }: ExperimentParameter): readonly string[] => [field].flat()

export const getParameterName = (parameter: ExperimentParameter): string =>
  parameter.name ?? getParameterFields(parameter)[0]?.split('.').at(-1) ?? ''

export const isSwitch = ({ values }: ExperimentParameter): boolean => values.join() === 'off,on'

export const experimentError = (path: string, en: string, chinese: string): ScenarioError =>
  new ScenarioError({ en: `experiment.${path}: ${en}`, 'zh-CN': `experiment.${path}：${chinese}` })

/**
 * Returns true if `name` is the parameter's name or a suffix of one of its field paths, such as `limits.cpu`.
 */
const matchesName = (parameter: ExperimentParameter, name: string): boolean =>
  getParameterName(parameter) === name ||
  getParameterFields(parameter).some((field) => `.${field}`.endsWith(`.${name}`))

/** Throws `ScenarioError` if there is no such parameter. */
export function findParameter(parameters: readonly ExperimentParameter[], name: string): ExperimentParameter {
  const parameter =
    parameters.find((candidate) => getParameterName(candidate) === name) ??
    parameters.find((candidate) => matchesName(candidate, name))
  const available = parameters.map(getParameterName).join(', ')
  if (parameter !== undefined) return parameter
  throw experimentError(
    'parameters',
    `there is no parameter "${name}"; there are ${available}`,
    `没有名为 ${name} 的参数；可用的有 ${available}`,
  )
}

/**
 * Parameters missing from `values` get their initial value. Throws `ScenarioError` for an unknown parameter
 * or value.
 */
export function valuesToSetting(
  parameters: readonly ExperimentParameter[],
  values: ParameterValues = {},
): ParameterSetting {
  const overrides = new Map(
    Object.entries(values).map(([name, value]) => [findParameter(parameters, name), value]),
  )
  return parameters.map((parameter) => {
    const selectedValue = String(overrides.get(parameter) ?? parameter.start ?? parameter.values[0])
    const index = parameter.values.map(String).indexOf(selectedValue)
    if (index >= 0) return index
    const [name, available] = [getParameterName(parameter), parameter.values.join(', ')]
    throw experimentError(
      'parameters',
      `${name} has no value "${selectedValue}"; it has ${available}`,
      `${name} 没有 ${selectedValue} 这个值；可用的有 ${available}`,
    )
  })
}

/**
 * Returns the values keyed by parameter name. Throws `ScenarioError` if an index is missing or out of range.
 */
export const settingToValues = (
  parameters: readonly ExperimentParameter[],
  setting: ParameterSetting,
): ParameterValues =>
  Object.fromEntries(
    parameters.map((parameter, index) => {
      const value = parameter.values[setting[index] ?? -1]
      if (value !== undefined) return [getParameterName(parameter), value]
      throw experimentError(
        'parameters',
        `there is no setting ${setting.join()}`,
        `没有 ${setting.join()} 这组设置`,
      )
    }),
  )

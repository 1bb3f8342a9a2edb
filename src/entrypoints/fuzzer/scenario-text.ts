// Serializes a failing test case as a scenario file for `vitrine run` and the web app.
import { stringify } from 'yaml'
import type { Violation } from '../../checks/check.ts'
import type { TestCase } from './test-case.ts'
import { testCaseToScenario } from './test-case.ts'

export function formatScenarioYaml(testCase: TestCase, { check, at, message }: Violation): string {
  const time = `${(at / 1e6).toFixed(6)} s`
  return stringify(
    testCaseToScenario(testCase, {
      en: `At ${time} the check ${check} fails: ${message}`,
      'zh-CN': `在 ${time}，检查 ${check} 不成立：${message}`,
    }),
    { aliasDuplicateObjects: false },
  )
}

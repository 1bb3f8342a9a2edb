// A Vite plugin. `import scenario from './x.yaml'` returns the parsed scenario. If the file doesn't fit the schema, the build
// fails with the schema's error. So the page needs neither a YAML parser nor the schema for its own scenarios.

import { basename } from 'node:path'
import type { Plugin } from 'vite'
import { scenarioReader } from './page-sources.ts'

/** The value as text for `JSON.parse`, which is faster than an object literal. */
export const moduleOf = (value: unknown): string =>
  `export default JSON.parse(${JSON.stringify(JSON.stringify(value))})\n`

export const scenarioModules = (): Plugin => ({
  name: 'vitrine:scenario-modules',
  transform: {
    filter: { id: /\/src\/features\/lessons\/scenarios\/[^/]+\.yaml$/ },
    async handler(source, id) {
      const { parseScenario } = await scenarioReader()
      try {
        return { code: moduleOf(parseScenario(source)), map: null, moduleType: 'js' }
      } catch (error) {
        return this.error(`${basename(id)}: ${error instanceof Error ? error.message : String(error)}`)
      }
    },
  },
})

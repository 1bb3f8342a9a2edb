// The build reads scenarios and computes their first frames with the page's own modules. This file loads these modules only when
// they are needed. With plain imports, each start of Vite and Vitest would bundle them with the configuration.
import { fileURLToPath } from 'node:url'
import { tsImport } from 'tsx/esm/api'
import { runnerImport } from 'vite'
import type * as steps from '../../src/features/lessons/model/lesson-steps.ts'
import type { readingMillis } from '../../src/features/lessons/ui/lesson/reading-time.ts'
import type { firstFrame } from '../../src/hosts/session-host/first-frame.ts'
import type * as scenarioFile from '../../src/session/scenarios/scenario-file.ts'
import type * as commands from '../../src/tools/kubectl/commands/index.ts'

// cache: each import would run the modules again.
const loaded = new Map<string, Promise<unknown>>()

function load<Module>(path: string): Promise<Module> {
  const known = loaded.get(path) ?? tsImport(path, import.meta.url)
  loaded.set(path, known)
  return known as Promise<Module>
}

export const scenarioReader = (): Promise<typeof scenarioFile> =>
  load('../../src/session/scenarios/scenario-file.ts')

/** Vite loads this module, because the user's programs import files as text (`?raw`), which Node.js can't do. */
export const camera = async (): Promise<{ readonly firstFrame: typeof firstFrame }> => {
  const path = fileURLToPath(new URL('../../src/hosts/session-host/first-frame.ts', import.meta.url))
  const known = loaded.get(path) ?? runnerImport(path, { configFile: false, logLevel: 'error' })
  loaded.set(path, known)
  const { module } = (await known) as { readonly module: { readonly firstFrame: typeof firstFrame } }
  return module
}

export const lessonSteps = (): Promise<typeof steps> =>
  load('../../src/features/lessons/model/lesson-steps.ts')
export const readingTime = (): Promise<{ readonly readingMillis: typeof readingMillis }> =>
  load('../../src/features/lessons/ui/lesson/reading-time.ts')
export const kubectlCommands = (): Promise<typeof commands> =>
  load('../../src/tools/kubectl/commands/index.ts')

// Compiles a script that runs apart from the page's bundle, such as the service worker.

import { fileURLToPath } from 'node:url'
import { build } from 'vite'

/**
 * @param path below the project's folder
 * @returns the code as a classic script, with all that it imports
 */
export async function classicScript(path: string): Promise<string> {
  const entry = fileURLToPath(new URL(`../../${path}`, import.meta.url))
  const built = await build({
    configFile: false,
    logLevel: 'error',
    publicDir: false,
    build: { write: false, target: 'es2023', lib: { entry, name: 'unused', formats: ['iife'] } },
  })
  const [first] = [built].flat()
  if (first === undefined || !('output' in first)) throw new Error(`${path} gave no script.`)
  return first.output[0].code
}

// Lists the lazy modules of the simulation. The backend owns the registry of loaded code and passes it to each
// world that it builds.

import { LAZY_APISERVER, LAZY_VALIDATION } from '../../cluster/apiserver/lazy.ts'
import { LAZY_CONTROLLERS } from '../../cluster/controllers/shared/lazy.ts'
import { LAZY_NODE } from '../../cluster/node/lazy.ts'
import { LAZY_PROGRAMS } from '../../linux/shell/programs/lazy.ts'
import type { LazyModuleKey } from '../../simulator/lazy-code.ts'
import { LazyCode } from '../../simulator/lazy-code.ts'
import { LAZY_JQ } from '../../tools/jq/lazy.ts'
import { LAZY_KUBECTL } from '../../tools/kubectl/commands/lazy.ts'
import { getInstalledFiles, LAZY_HELM, LAZY_TOOLS } from '../../tools/programs/lazy.ts'

/** The code that this thread has loaded. All sessions of the thread share it, as they share its modules. */
export const lazyCode = new LazyCode()

const createLoader = <T>(key: LazyModuleKey<T>, load: () => Promise<NoInfer<T>>) =>
  [key.name, async () => lazyCode.set(key, await load())] as const

/** Maps the name of each module to a function that imports and registers it, and can be called again. */
export const SIMULATION_MODULES: Readonly<Record<string, () => Promise<unknown>>> = Object.fromEntries([
  createLoader(LAZY_KUBECTL, async () => (await import('../../tools/lazy-modules/kubectl.ts')).KUBECTL),
  createLoader(
    LAZY_VALIDATION,
    async () => (await import('../../cluster/lazy-modules/validation.ts')).VALIDATION_BY_KIND,
  ),
  createLoader(
    LAZY_APISERVER,
    async () => (await import('../../cluster/lazy-modules/apiserver.ts')).APISERVER,
  ),
  createLoader(
    LAZY_CONTROLLERS,
    async () => (await import('../../cluster/lazy-modules/controllers.ts')).CONTROLLERS,
  ),
  createLoader(LAZY_PROGRAMS, async () => (await import('../../tools/lazy-modules/programs.ts')).PROGRAMS),
  createLoader(LAZY_NODE, async () => ({
    ...(await import('../../cluster/lazy-modules/node.ts')).NODE,
    getInstalledFiles,
  })),
  createLoader(LAZY_TOOLS, async () => (await import('../../tools/programs/tools.ts')).TOOLS),
  createLoader(LAZY_HELM, async () => (await import('../../tools/helm/index.ts')).helm),
  createLoader(LAZY_JQ, async () => (await import('../../tools/jq/compile.ts')).compileJq()),
])

export async function loadAllCode(): Promise<void> {
  await Promise.all(Object.values(SIMULATION_MODULES).map((load) => load()))
}

// Declares the lazy module `jq`, the compiled WebAssembly binary that jq and yq run.

import { createLazyModuleKey } from '../../simulator/lazy-code.ts'

export const LAZY_JQ = createLazyModuleKey<WebAssembly.Module>('jq')

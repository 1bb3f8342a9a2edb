// The lazy modules of a cluster without command-line tools, for the tests of its components.

import { LAZY_PROGRAMS } from '../../linux/shell/programs/lazy.ts'
import { RARE_PROGRAMS } from '../../linux/shell/programs/rare.ts'
import { LazyCode } from '../../simulator/lazy-code.ts'
import { LAZY_APISERVER, LAZY_VALIDATION } from '../apiserver/lazy.ts'
import { LAZY_CONTROLLERS } from '../controllers/shared/lazy.ts'
import { APISERVER } from '../lazy-modules/apiserver.ts'
import { CONTROLLERS } from '../lazy-modules/controllers.ts'
import { NODE } from '../lazy-modules/node.ts'
import { VALIDATION_BY_KIND } from '../lazy-modules/validation.ts'
import { LAZY_NODE } from '../node/lazy.ts'

export const createClusterCode = (): LazyCode =>
  new LazyCode()
    .set(LAZY_VALIDATION, VALIDATION_BY_KIND)
    .set(LAZY_APISERVER, APISERVER)
    .set(LAZY_CONTROLLERS, CONTROLLERS)
    .set(LAZY_PROGRAMS, RARE_PROGRAMS)
    .set(LAZY_NODE, { ...NODE, getInstalledFiles: () => new Map() })

export const lazyCode = createClusterCode()

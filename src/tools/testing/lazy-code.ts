// The lazy modules of a cluster and its command-line tools, for the tests of the tools.

import { NODE } from '../../cluster/lazy-modules/node.ts'
import { LAZY_NODE } from '../../cluster/node/lazy.ts'
import { createClusterCode } from '../../cluster/testing/lazy-code.ts'
import { LAZY_PROGRAMS } from '../../linux/shell/programs/lazy.ts'
import { helm } from '../helm/index.ts'
import { compileJq } from '../jq/compile.ts'
import { LAZY_JQ } from '../jq/lazy.ts'
import { LAZY_KUBECTL } from '../kubectl/commands/lazy.ts'
import { KUBECTL } from '../lazy-modules/kubectl.ts'
import { PROGRAMS } from '../lazy-modules/programs.ts'
import { getInstalledFiles, LAZY_HELM, LAZY_TOOLS } from '../programs/lazy.ts'
import { TOOLS } from '../programs/tools.ts'

export const lazyCode = createClusterCode()
  .set(LAZY_NODE, { ...NODE, getInstalledFiles })
  .set(LAZY_PROGRAMS, PROGRAMS)
  .set(LAZY_KUBECTL, KUBECTL)
  .set(LAZY_TOOLS, TOOLS)
  .set(LAZY_HELM, helm)
  .set(LAZY_JQ, await compileJq())

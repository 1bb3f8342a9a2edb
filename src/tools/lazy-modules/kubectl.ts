// The lazy module `kubectl`.

import { compileGoTemplate } from '../go-template/json-template.ts'
import { getConfigHandler } from '../kubectl/commands/config-handlers.ts'
import { runDebug } from '../kubectl/commands/debug-handler.ts'
import { COMMANDS } from '../kubectl/commands/index.ts'
import type { KubectlModule } from '../kubectl/commands/lazy.ts'
import { formatRuleRows } from '../kubectl/describe/access.ts'
import { describe } from '../kubectl/describe/index.ts'
import { describePodTemplate } from '../kubectl/describe/workloads.ts'
import { formatExamples } from '../kubectl/help-examples.ts'
import { buildKustomization } from '../kubectl/kustomize/index.ts'
import { logRequests } from '../kubectl/request-log.ts'
import { findUpstreamCommand } from '../kubectl/upstream/index.ts'

export const KUBECTL: KubectlModule = {
  commands: COMMANDS,
  buildKustomization,
  getConfigHandler,
  debug: runDebug,
  describe,
  findUpstreamCommand,
  logRequests,
  formatExamples,
  compileGoTemplate,
  formatRuleRows,
  describePodTemplate,
}

// The lazy module `kubectl`.

import { compileGoTemplate } from '../../../tools/go-template/json-template.ts'
import { getConfigHandler } from '../../../tools/kubectl/commands/config-handlers.ts'
import { runDebug } from '../../../tools/kubectl/commands/debug-handler.ts'
import { COMMANDS } from '../../../tools/kubectl/commands/index.ts'
import type { KubectlModule } from '../../../tools/kubectl/commands/lazy.ts'
import { formatRuleRows } from '../../../tools/kubectl/describe/access.ts'
import { describe } from '../../../tools/kubectl/describe/index.ts'
import { describePodTemplate } from '../../../tools/kubectl/describe/workloads.ts'
import { formatExamples } from '../../../tools/kubectl/help-examples.ts'
import { buildKustomization } from '../../../tools/kubectl/kustomize/index.ts'
import { logRequests } from '../../../tools/kubectl/request-log.ts'
import { findUpstreamCommand } from '../../../tools/kubectl/upstream/index.ts'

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

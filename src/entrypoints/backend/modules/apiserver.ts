// The lazy module `apiserver`.

import {
  convertEvents,
  serveInRequestedVersion,
} from '../../../cluster/apiserver/custom-objects/stored-versions.ts'
import { listUnavailableApis } from '../../../cluster/apiserver/extra-handlers/api-services.ts'
import { serveMetrics } from '../../../cluster/apiserver/extra-handlers/metrics.ts'
import { buildOpenapiDocument } from '../../../cluster/apiserver/extra-handlers/openapi.ts'
import { withNewResources } from '../../../cluster/apiserver/extra-handlers/pod-resize.ts'
import { serveProxy } from '../../../cluster/apiserver/extra-handlers/proxy.ts'
import { syncSystemObjects } from '../../../cluster/apiserver/extra-handlers/system-objects.ts'
import { VALIDATION_BY_KIND } from '../../../cluster/apiserver/kind-validation/index.ts'
import type { ApiserverModule } from '../../../cluster/apiserver/lazy.ts'
import { RULE_ENGINE } from '../../../cluster/apiserver/rules/index.ts'
import { apply } from '../../../cluster/apiserver/verbs/apply.ts'

export const APISERVER: ApiserverModule = {
  rules: RULE_ENGINE,
  validation: VALIDATION_BY_KIND,
  metrics: serveMetrics,
  openapiDocument: buildOpenapiDocument,
  serverSideApply: apply,
  serveProxy,
  withNewResources,
  syncSystemObjects,
  unavailableApis: listUnavailableApis,
  serveInRequestedVersion,
  convertEvents,
}

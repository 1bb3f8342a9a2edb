// An APIService registers the server for an API group version. Models kube-aggregator/pkg/registry/apiservice
// and its printer. Requests aren't proxied to that server, but `maintenance/api-services.ts` computes its
// availability.
import { isValidPathSegment } from '../../../api/formats/name-formats.ts'
import { API_SERVICES } from '../../../api/groups/apiregistration.ts'
import { fillDefaults, withField } from '../../strategy/defaulting.ts'
import { defineKind } from '../../strategy/kind-definition.ts'
import { AGE_COLUMN, ageOf, NAME_COLUMN, textColumn } from '../shared/columns.ts'

export interface GroupVersion {
  readonly group: string
  readonly version: string
}

const NO_AGGREGATION_WARNING = 'this APIService serves nothing: API aggregation is not simulated'
/**
 * The apiserver serves this group itself, but the group is available only while the APIService's backing Pods
 * are ready.
 */
const METRICS_GROUP = 'metrics.k8s.io'

export const apiServiceKind = defineKind(API_SERVICES, {
  columns: [NAME_COLUMN, textColumn('Service'), textColumn('Available'), AGE_COLUMN],
  nameRule: isValidPathSegment,
  applyDefaults: (apiService) => {
    const { spec = {} } = apiService
    return withField(
      apiService,
      'spec',
      withField(spec, 'service', spec.service && fillDefaults(spec.service, { port: 443 })),
    )
  },
  hasLazyValidation: true,
  warnings: ({ spec }) => (spec.group === METRICS_GROUP ? [] : [NO_AGGREGATION_WARNING]),
  row: (apiService, now) => {
    const { service } = apiService.spec
    const serviceName = service === undefined ? 'Local' : `${service.namespace}/${service.name}`
    const { status, reason } = apiService.status?.conditions?.[0] ?? { status: 'Unknown', reason: '' }
    const availability = status === 'True' || status === 'Unknown' ? status : `${status} (${reason})`
    return [apiService.metadata.name, serviceName, availability, ageOf(apiService, now)]
  },
})

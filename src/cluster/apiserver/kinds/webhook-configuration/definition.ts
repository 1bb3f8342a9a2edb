// Webhook configurations list the admission webhooks that the apiserver calls before it stores an object.
// Models kubernetes/pkg/registry/admissionregistration, its defaults and its printers. The calls are
// implemented in `dynamic-admission/`.
import type * as admissionV1 from 'kubernetes-types/admissionregistration/v1'
import { semanticEqual } from '../../../../simulator/json.ts'
import type { Immutable, ObjectMeta, StoredObject } from '../../../api/objects.ts'
import { resourceRef } from '../../../api/resources.ts'
import { fillDefaults, mapCopyOnWrite, withField } from '../../strategy/defaulting.ts'
import { bumpGeneration, defineKind, withMeta } from '../../strategy/kind-definition.ts'
import { AGE_COLUMN, ageOf, integerColumn, NAME_COLUMN } from '../shared/columns.ts'
import { withDefaultScope } from '../shared/rule-scope.ts'

/** Only mutating webhooks have a `reinvocationPolicy`. */
export type Webhook = Immutable<
  admissionV1.ValidatingWebhook & Pick<admissionV1.MutatingWebhook, 'reinvocationPolicy'>
>

export interface WebhookConfiguration<Kind extends string = string>
  extends StoredObject<'admissionregistration.k8s.io/v1', Kind, ObjectMeta> {
  readonly webhooks?: readonly Webhook[]
}

function defaultWebhook(webhook: Webhook, isMutating: boolean): Webhook {
  const rules = webhook.rules && withDefaultScope(webhook.rules)
  const { clientConfig = {} } = webhook
  const service = clientConfig.service && fillDefaults(clientConfig.service, { port: 443 })
  return fillDefaults(
    withField(
      withField(webhook, 'rules', rules),
      'clientConfig',
      withField(clientConfig, 'service', service),
    ),
    {
      failurePolicy: 'Fail',
      matchPolicy: 'Equivalent',
      timeoutSeconds: 10,
      namespaceSelector: {},
      objectSelector: {},
      ...(isMutating ? { reinvocationPolicy: 'Never' } : {}),
    },
  )
}

const defineWebhookConfigurationKind = <Kind extends string>(resource: string, kind: Kind) =>
  defineKind(resourceRef<WebhookConfiguration<Kind>>('admissionregistration.k8s.io', resource, kind, false), {
    columns: [NAME_COLUMN, integerColumn('Webhooks'), AGE_COLUMN],
    applyDefaults: (configuration) =>
      withField(
        configuration,
        'webhooks',
        configuration.webhooks &&
          mapCopyOnWrite(configuration.webhooks, (webhook) =>
            defaultWebhook(webhook, kind.startsWith('Mutating')),
          ),
      ),
    prepareForCreate: (configuration) => withMeta(configuration, { generation: 1 }),
    prepareForUpdate: (configuration, old) =>
      bumpGeneration(configuration, old, !semanticEqual(configuration.webhooks, old.webhooks)),
    validateByRules: (rules, configuration) => rules.validateWebhookConfiguration(configuration),
    row: (configuration, now) => [
      configuration.metadata.name,
      configuration.webhooks?.length ?? 0,
      ageOf(configuration, now),
    ],
  })

export const mutatingWebhooksKind = defineWebhookConfigurationKind(
  'mutatingwebhookconfigurations',
  'MutatingWebhookConfiguration',
)
export const validatingWebhooksKind = defineWebhookConfigurationKind(
  'validatingwebhookconfigurations',
  'ValidatingWebhookConfiguration',
)

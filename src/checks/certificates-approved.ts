// Checks that certificates are issued only for approved requests, and that every approved request gets a
// certificate or a `Failed` condition.
import type { KubeObject } from '../cluster/api/objects.ts'
import type { Check, ViolationMessages } from './check.ts'
import { NO_VIOLATIONS } from './check.ts'
import { hasCondition } from './conditions.ts'

type SigningRequest = KubeObject & { readonly status?: { readonly certificate?: string } }

const CSR_RESOURCE = 'certificatesigningrequests'

const isIssued = ({ status }: SigningRequest): boolean => (status?.certificate ?? '') !== ''

export const certificatesApproved: Check = {
  name: 'certificates-approved',
  title: { en: 'Certificates are approved first', 'zh-CN': '证书必须先批准后签发' },
  description: {
    en: 'A certificate proves an identity, so it’s issued only after its request is approved. An approved request is either signed or marked as failed.',
    'zh-CN': '证书证明持有者的身份。只有请求被批准之后才会签发；已批准的请求要么签发，要么标记为失败。',
  },
  start: (recorded) => ({
    onChange: ({ key, resource, object }): ViolationMessages =>
      resource === CSR_RESOURCE && object !== null && isIssued(object) && !hasCondition(object, 'Approved')
        ? [`${key} has a certificate that was never approved`]
        : NO_VIOLATIONS,
    onSettled: () =>
      [...recorded.getByResource(CSR_RESOURCE).values()].flatMap(({ key, object }) =>
        hasCondition(object, 'Approved') && !isIssued(object) && !hasCondition(object, 'Failed')
          ? [`${key} is approved and has no certificate`]
          : [],
      ),
  }),
}

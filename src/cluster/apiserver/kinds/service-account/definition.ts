// ServiceAccount. Models kubernetes/pkg/registry/core/serviceaccount.
import { SERVICE_ACCOUNTS } from '../../../api/resources.ts'
import { defineKind } from '../../strategy/kind-definition.ts'
import { AGE_COLUMN, ageOf, NAME_COLUMN, textColumn } from '../shared/columns.ts'

export const serviceAccountKind = defineKind(SERVICE_ACCOUNTS, {
  shortNames: ['sa'],
  columns: [NAME_COLUMN, textColumn('Secrets'), AGE_COLUMN],
  row: (account, now) => [account.metadata.name, account.secrets?.length ?? 0, ageOf(account, now)],
})

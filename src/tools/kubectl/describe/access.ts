// Describers for roles, bindings and CertificateSigningRequests, and the rule table for `auth can-i --list`.
// Models the upstream describers, and the rule breakdown and compaction in
// component-helpers/auth/rbac/validation.

import { formatAge } from '../../../cluster/api/formats/duration.ts'
import { formatCsrCondition } from '../../../cluster/api/groups/certificates.ts'
import { decodeBase64 } from '../../../linux/encodings/base64.ts'
import { getAttributeValues, parseCertificateRequest } from '../../../linux/encodings/x509.ts'
import type { Json, JsonObject } from '../../../simulator/json.ts'
import { compareStrings, getArray, getMap, getNumber, getString, nameOf } from '../../shared/fields.ts'
import type { Describer } from './describer.ts'
import { formatMetadataLines, formatPairs, formatRfc1123Time, line } from './formatting.ts'

interface Row {
  readonly resource: string
  readonly url: string
  readonly name: string
  readonly verbs: readonly string[]
  readonly group: string
}

const stringsOf = (rule: Json, field: string): readonly string[] => getArray(rule, field).map(String)

/**
 * Returns one row per combination of resource and resource name, and one row per verb of each non-resource
 * URL.
 */
export function formatRuleRows(rules: readonly Json[]): readonly string[] {
  const rows = new Map<string, Row>()
  const add = (row: Row): void => {
    // Verbs are merged per resource, but not per URL.
    const key = [row.group, row.resource, row.url, row.name, row.url === '' ? '' : row.verbs].join('|')
    const existingVerbs = rows.get(key)?.verbs ?? []
    rows.set(key, { ...row, verbs: [...new Set([...existingVerbs, ...row.verbs])] })
  }
  for (const rule of rules) {
    const verbs = stringsOf(rule, 'verbs')
    const names = stringsOf(rule, 'resourceNames')
    for (const group of stringsOf(rule, 'apiGroups'))
      for (const resource of stringsOf(rule, 'resources'))
        for (const name of names.length === 0 ? [''] : names) add({ group, resource, url: '', name, verbs })
    for (const url of stringsOf(rule, 'nonResourceURLs'))
      for (const verb of verbs) add({ group: '', resource: '', url, name: '', verbs: [verb] })
  }
  // Upstream sorts rules by their Go string representation.
  const sortKeyOf = ({ verbs, group, resource, name, url }: Row): string =>
    [verbs.join(' '), group, resource, name, url].map((part) => `[${part}]`).join('')
  return [...rows.values()]
    .sort((a, b) => compareStrings(sortKeyOf(a), sortKeyOf(b)))
    .map(({ resource, group, url, name, verbs }) => {
      const [baseResource = '', subresource] = resource.split('/')
      const qualifiedResource = [baseResource, ...(group === '' ? [] : [group])].join('.')
      return [
        subresource === undefined ? qualifiedResource : `${qualifiedResource}/${subresource}`,
        `[${url}]`,
        `[${name}]`,
        `[${verbs.join(' ')}]`,
      ].join('\t')
    })
}

export const describeRole: Describer = (role) =>
  [
    formatMetadataLines({ ...role, metadata: metadataWithoutNamespace(role) }),
    line(0, 'PolicyRule:'),
    line(1, 'Resources\tNon-Resource URLs\tResource Names\tVerbs'),
    line(1, '---------\t-----------------\t--------------\t-----'),
    ...formatRuleRows(getArray(role, 'rules')).map((row) => line(1, row)),
  ].join('')

/** Upstream does not print the namespace of roles and bindings. */
function metadataWithoutNamespace(object: JsonObject): JsonObject {
  const { namespace: _namespace, ...metadata } = getMap(object, 'metadata')
  return metadata
}

export const describeBinding: Describer = (binding) =>
  [
    formatMetadataLines({ ...binding, metadata: metadataWithoutNamespace(binding) }),
    line(0, 'Role:'),
    line(1, `Kind:\t${getString(binding, 'roleRef', 'kind')}`),
    line(1, `Name:\t${getString(binding, 'roleRef', 'name')}`),
    line(0, 'Subjects:'),
    line(1, 'Kind\tName\tNamespace'),
    line(1, '----\t----\t---------'),
    ...getArray(binding, 'subjects').map((subject) =>
      line(1, ['kind', 'name', 'namespace'].map((field) => getString(subject, field)).join('\t')),
    ),
  ].join('')

const X509_SUBJECT_ATTRIBUTES = [
  ['Common Name', 'CN'],
  ['Serial Number', ''],
  ['Organization', 'O'],
  ['Organizational Unit', 'OU'],
  ['Country', 'C'],
  ['Locality', 'L'],
  ['Province', 'ST'],
] as const
/** The first two `X509_SUBJECT_ATTRIBUTES` are printed even if they are empty. */
const ALWAYS_PRINTED_COUNT = 2

export const describeSigningRequest: Describer = (request) => {
  const x509Subject =
    parseCertificateRequest(decodeBase64(getString(request, 'spec', 'request')) ?? '')?.subject ?? []
  const seconds = getNumber(request, 'spec', 'expirationSeconds')
  return [
    line(0, `Name:\t${nameOf(request)}`),
    line(0, `Labels:\t${formatPairs(getMap(request, 'metadata', 'labels'))}`),
    line(0, `Annotations:\t${formatPairs(getMap(request, 'metadata', 'annotations'))}`),
    line(0, `CreationTimestamp:\t${formatRfc1123Time(getString(request, 'metadata', 'creationTimestamp'))}`),
    line(0, `Requesting User:\t${getString(request, 'spec', 'username')}`),
    line(0, `Signer:\t${getString(request, 'spec', 'signerName')}`),
    seconds === 0 ? '' : line(0, `Requested Duration:\t${formatAge(seconds * 1_000_000)}`),
    line(0, `Status:\t${formatCsrCondition(getMap(request, 'status'))}`),
    line(0, 'Subject:'),
    ...X509_SUBJECT_ATTRIBUTES.map(([title, attribute], index) => {
      const values = getAttributeValues(x509Subject, attribute)
      if (values.length === 0 && index >= ALWAYS_PRINTED_COUNT) return ''
      return line(0, `\t${title}:\t${values.join('\n\t\t')}`)
    }),
  ].join('')
}

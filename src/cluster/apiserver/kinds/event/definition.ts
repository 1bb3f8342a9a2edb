// Event of the core group. Models kubernetes/pkg/registry/core/event and its printer.

import { semanticEqual } from '../../../../simulator/json.ts'
import { isDNS1123Subdomain, isValidPathSegment } from '../../../api/formats/name-formats.ts'
import type { Event } from '../../../api/objects.ts'
import { EVENTS } from '../../../api/resources.ts'
import type { FieldError } from '../../../api/schema/field-errors.ts'
import { FieldPath, invalid } from '../../../api/schema/field-errors.ts'
import type { AlternateKind } from '../../strategy/alternate-kind.ts'
import { fillDefaults } from '../../strategy/defaulting.ts'
import { validateFormatOrBlank, validateRequiredFields } from '../../strategy/field-validators.ts'
import { defineKind, METADATA } from '../../strategy/kind-definition.ts'
import { isBlank, validateImmutableFields } from '../../strategy/object-meta.ts'
import { formatTimeSince, NAME_COLUMN, textColumn, wideColumn } from '../shared/columns.ts'
import { EVENTS_GROUP, EVENTS_V1_CONVERSION } from '../shared/events-group.ts'
import { eventValidation, validateEvent } from './validation.ts'

type SelectableField = readonly [string, (event: Event) => string]

const OBJECT_FIELDS = [
  'kind',
  'namespace',
  'name',
  'uid',
  'apiVersion',
  'resourceVersion',
  'fieldPath',
] as const

const objectFields = OBJECT_FIELDS.map(
  (name): SelectableField => [`involvedObject.${name}`, (event) => event.involvedObject[name] ?? ''],
)

export const eventKind = defineKind(EVENTS, {
  shortNames: ['ev'],
  allowCreateOnUpdate: true,
  nameRule: isValidPathSegment,
  selectableFields: {
    ...Object.fromEntries(objectFields),
    reason: (event) => event.reason ?? '',
    reportingComponent: (event) => event.reportingComponent ?? '',
    source: (event) => orElse(event.source?.component, event.reportingComponent),
    type: (event) => event.type ?? '',
  },
  columns: [
    textColumn('Last Seen'),
    textColumn('Type'),
    textColumn('Reason'),
    textColumn('Object'),
    wideColumn('Subobject'),
    wideColumn('Source'),
    textColumn('Message'),
    wideColumn('First Seen'),
    wideColumn('Count'),
    { ...NAME_COLUMN, priority: 1 },
  ],
  applyDefaults: (event) => fillDefaults(event, { involvedObject: {} }),
  ...eventValidation,
  row: (event, now) => {
    const firstSeen = event.firstTimestamp ?? event.eventTime
    const lastSeen = event.series?.lastObservedTime ?? event.lastTimestamp ?? firstSeen
    const { kind = '', name = '', fieldPath = '' } = event.involvedObject
    const component = orElse(event.source?.component, event.reportingComponent)
    const host = orElse(event.source?.host, event.reportingInstance)
    return [
      formatTimeSince(lastSeen, now),
      event.type ?? '',
      event.reason ?? '',
      name === '' ? kind.toLowerCase() : `${kind.toLowerCase()}/${name}`,
      fieldPath,
      host === '' ? component : `${component}, ${host}`,
      (event.message ?? '').trim(),
      formatTimeSince(firstSeen, now),
      event.series?.count ?? (event.count || 1),
      event.metadata.name,
    ]
  },
})

/**
 * The same Events, served as `events.k8s.io/v1`. Writes through that API are validated with
 * `strictDefinition`.
 */
export const eventV1: AlternateKind = {
  definition: { ...eventKind, group: EVENTS_GROUP },
  strictDefinition: {
    ...eventKind,
    validate: (event: Event) => [...validateEvent(event), ...validateEventsV1Create(event)],
    validateUpdate: validateEventsV1Update,
  },
  ...EVENTS_V1_CONVERSION,
}

const orElse = (text: string | undefined, fallback = ''): string => (isBlank(text) ? fallback : text)

/** The stricter validation of events.k8s.io, which rejects Events in the legacy format. */
function validateEventsV1Create(event: Event): FieldError[] {
  const { metadata, type = '', source = {} } = event
  const errors = [
    ...validateFormatOrBlank(metadata.name, isDNS1123Subdomain, METADATA.child('name')),
    ...validateSeries(event),
    ...validateRequiredFields(event, ['eventTime'], FieldPath.EMPTY),
  ]
  if (type !== 'Normal' && type !== 'Warning')
    errors.push(invalid(FieldPath.root('type'), '', `has invalid value: ${type}`))
  for (const field of ['firstTimestamp', 'lastTimestamp', 'count', 'source'] as const) {
    const isSet = field === 'source' ? Object.keys(source).length > 0 : event[field] !== undefined
    if (isSet) errors.push(invalid(FieldPath.root(field), '', 'needs to be unset'))
  }
  return errors
}

function validateSeries({ series }: Event): FieldError[] {
  if (series === undefined) return []
  const path = FieldPath.root('series')
  const errors = validateRequiredFields(series, ['lastObservedTime'], path)
  return (series.count ?? 0) < 2
    ? [invalid(path.child('count'), '', 'should be at least 2'), ...errors]
    : errors
}

const IMMUTABLE_FIELDS = [
  'involvedObject',
  'reason',
  'message',
  'source',
  'firstTimestamp',
  'lastTimestamp',
  'count',
  'type',
  'eventTime',
  'action',
  'related',
  'reportingComponent',
  'reportingInstance',
] as const

function validateEventsV1Update(event: Event, old: Event): FieldError[] {
  const errors = validateImmutableFields(event, old, IMMUTABLE_FIELDS, FieldPath.EMPTY)
  return semanticEqual(event.series, old.series) ? errors : [...errors, ...validateSeries(event)]
}

// PodTemplate. Models kubernetes/pkg/registry/core/podtemplate and its printer.

import { resourceRef } from '../../../api/resources.ts'
import { FieldPath } from '../../../api/schema/field-errors.ts'
import { equalAs } from '../../../api/schema/typed-equality.ts'
import { defaultPodTemplate } from '../../pod-spec/index.ts'
import { templateWarnings } from '../../pod-spec/warnings.ts'
import { withField } from '../../strategy/defaulting.ts'
import { bumpGeneration, defineKind, withMeta } from '../../strategy/kind-definition.ts'
import {
  containerImages,
  containerNames,
  formatLabelsCell,
  NAME_COLUMN,
  textColumn,
} from '../shared/columns.ts'
import type { PodTemplate } from './types.ts'
import { podTemplateValidation } from './validation.ts'

const POD_TEMPLATES = resourceRef<PodTemplate>('', 'podtemplates', 'PodTemplate')

export const podTemplateKind = defineKind(POD_TEMPLATES, {
  columns: [NAME_COLUMN, textColumn('Containers'), textColumn('Images'), textColumn('Pod Labels')],
  applyDefaults: (object) => withField(object, 'template', defaultPodTemplate(object.template)),
  prepareForCreate: (object) => withMeta(object, { generation: 1 }),
  prepareForUpdate: (object, old) =>
    bumpGeneration(object, old, !equalAs('PodTemplateSpec', object.template, old.template)),
  ...podTemplateValidation,
  warnings: (object, old) => templateWarnings(object, old, object.template, FieldPath.root('template')),
  row: ({ metadata, template }) => [
    metadata.name,
    containerNames(template),
    containerImages(template),
    formatLabelsCell(template.metadata?.labels),
  ],
})

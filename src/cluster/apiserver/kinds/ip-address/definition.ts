// IPAddress. Models kubernetes/pkg/registry/networking/ipaddress and its printer.

import { isIPv4, isIPv6 } from '../../../api/formats/ip-formats.ts'
import type { ObjectMeta, StoredObject } from '../../../api/objects.ts'
import { resourceRef } from '../../../api/resources.ts'
import { defineKind } from '../../strategy/kind-definition.ts'
import { AGE_COLUMN, ageOf, NAME_COLUMN, textColumn } from '../shared/columns.ts'

export interface IPAddress extends StoredObject<'networking.k8s.io/v1', 'IPAddress', ObjectMeta> {
  readonly spec: {
    readonly parentRef?: {
      readonly group?: string
      readonly resource?: string
      readonly namespace?: string
      readonly name?: string
    }
  }
}

const IP_ADDRESSES = resourceRef<IPAddress>('networking.k8s.io', 'ipaddresses', 'IPAddress', false)

export const ipAddressKind = defineKind(IP_ADDRESSES, {
  shortNames: ['ip'],
  hasLazyValidation: true,
  nameRule: (name) =>
    isIPv4(name) || isIPv6(name) ? [] : [`ParseAddr(${JSON.stringify(name)}): unable to parse IP`],
  columns: [NAME_COLUMN, textColumn('ParentRef'), AGE_COLUMN],
  row: (object, now) => {
    const { group = '', resource = '', namespace = '', name = '' } = object.spec.parentRef ?? {}
    const parts = [resource + (group === '' ? '' : `.${group}`), namespace, name]
    return [object.metadata.name, parts.filter((part) => part !== '').join('/'), ageOf(object, now)]
  },
})

// Reads the fields of an API object by the dotted paths that scenario files use.

const isRecord = (value: unknown): value is { readonly [name: string]: unknown } =>
  typeof value === 'object' && value !== null

function findItem(items: unknown, subscript: string): unknown {
  if (!Array.isArray(items)) return undefined
  if (/^\d+$/.test(subscript)) return items[Number(subscript)]
  return items.find((item) => isRecord(item) && (item.type === subscript || item.name === subscript))
}

/** A subscript, as in `status.conditions[Ready].status`, selects a list item by `type`, `name` or index. */
export function getValueAtPath(object: unknown, path: string): unknown {
  let current = object
  for (const segment of path.split('.')) {
    const [, name = segment, subscript] = /^([^[]+)\[(.+)\]$/.exec(segment) ?? []
    current = isRecord(current) && Object.hasOwn(current, name) ? current[name] : undefined
    if (subscript !== undefined) current = findItem(current, subscript)
  }
  return current
}

/** Returns a string unchanged, and any other value as JSON. */
export const formatFieldValue = (value: unknown): string =>
  typeof value === 'string' ? value : JSON.stringify(value)

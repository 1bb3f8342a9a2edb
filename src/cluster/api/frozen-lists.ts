// Searches in lists of API objects. Those are frozen, and on frozen lists V8's iterators and methods such as `find` take
// several times as long as a loop that counts.

export function holds<T>(list: readonly T[], is: (item: T) => boolean): boolean {
  for (let place = 0; place < list.length; place++) {
    const item = list[place]
    if (item !== undefined && is(item)) return true
  }
  return false
}

/** The first one of this name: a container, a status. */
export function named<T extends { readonly name: string }>(list: readonly T[], name: string): T | undefined {
  for (let place = 0; place < list.length; place++) {
    const item = list[place]
    if (item?.name === name) return item
  }
  return undefined
}

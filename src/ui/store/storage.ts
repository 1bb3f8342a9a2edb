// Wraps localStorage. If the browser refuses it or has no space, the values are lost when the page closes.

export function readKept(key: string): string | null {
  try {
    return globalThis.localStorage?.getItem(key) ?? null
  } catch {
    return null
  }
}

export function keep(key: string, value: unknown): void {
  try {
    globalThis.localStorage?.setItem(key, JSON.stringify(value))
  } catch {
    // Storage is full or refused.
  }
}

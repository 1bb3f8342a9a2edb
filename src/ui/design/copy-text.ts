// Copies a text to the clipboard.

/** False if the browser refuses it. A page that isn't secure has no clipboard. */
export async function copyText(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text)
    return true
  } catch {
    return false
  }
}

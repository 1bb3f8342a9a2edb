// Copies text to the clipboard.

/**
 * Resolves to false if the browser denies access, which the caller should report to the user. Call it within the
 * click, with a promise if the text isn't ready, because Safari refuses a later copy. It rejects if that promise does.
 */
export async function copyText(text: string | Promise<string>): Promise<boolean> {
  if (typeof text !== 'string') return (await copyPromised(text)) || copyText(await text)
  try {
    await navigator.clipboard.writeText(text)
    return true
  } catch {
    return copyFromHiddenField(text)
  }
}

async function copyPromised(text: Promise<string>): Promise<boolean> {
  const blob = text.then((content) => new Blob([content], { type: 'text/plain' }))
  // A browser that refuses at once never looks at the promise.
  blob.catch(() => {})
  try {
    await Promise.all([navigator.clipboard.write([new ClipboardItem({ 'text/plain': blob })]), blob])
    return true
  } catch {
    return false
  }
}

let reservation: ((text: string) => Promise<boolean>) | null = null

/** Call this within a click that opens a dialog, which then copies its text with `copyReserved`. */
export function reserveCopy(): void {
  let supply: (text: string) => void = () => {}
  const result = copyText(new Promise<string>((resolve) => (supply = resolve)))
  reservation = (text) => {
    supply(text)
    return result
  }
}

/** Like `copyText`, but uses up the latest reservation. */
export function copyReserved(text: string): Promise<boolean> {
  const copy = reservation ?? copyText
  reservation = null
  return copy(text)
}

/** `execCommand` is deprecated, but unlike the Clipboard API, it is available over plain HTTP. */
function copyFromHiddenField(text: string): boolean {
  const { activeElement } = document
  const field = document.createElement('textarea')
  field.value = text
  // Phones don't open their keyboard for a read-only field.
  field.readOnly = true
  Object.assign(field.style, { position: 'fixed', top: '0', left: '0', opacity: '0' })
  // A dialog or menu may close if the focus leaves it.
  const container = activeElement?.closest('[role="dialog"], [role="menu"]') ?? document.body
  container.append(field)
  field.focus({ preventScroll: true })
  field.setSelectionRange(0, text.length)
  const isCopied = document.execCommand('copy')
  if (activeElement instanceof HTMLElement) activeElement.focus({ preventScroll: true })
  field.remove()
  return isCopied
}

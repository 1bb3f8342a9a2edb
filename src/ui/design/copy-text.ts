// Copies text to the clipboard.

/** Resolves to false if the browser denies access, which the caller should report to the user. */
export async function copyText(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text)
    return true
  } catch {
    return copyFromHiddenField(text)
  }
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

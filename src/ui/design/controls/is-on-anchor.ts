// A popup that isn't drawn with its button would close when that button is pressed, and the press would open it again.

/** True if the popup is asked to close because of a press on its button. That button then closes it. */
export function isOnAnchor({ event }: { readonly event: Event }, anchor: Element): boolean {
  const target = event instanceof FocusEvent ? event.relatedTarget : event.target
  return !(event instanceof KeyboardEvent) && target instanceof Node && anchor.contains(target)
}

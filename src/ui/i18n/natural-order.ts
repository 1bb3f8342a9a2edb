// Sorts names that contain numbers. The locale is fixed, so that switching the language doesn't reorder a diagram.

/** Sorts `node-2` before `node-10`. */
export const compareNatural = new Intl.Collator('en', { numeric: true }).compare

// Warnings for a share link or a student's result whose replay may not match the original run.

export const replay = {
  different: 'This replay differs from the original run, probably because Vitrine has changed since then.',
  unknown:
    'This link is from an older version of Vitrine, so some details may differ from what its author saw.',
  skipped: (count: number, first: readonly string[]) =>
    `Skipped because ${count === 1 ? 'it no longer works' : 'they no longer work'}: ${first.join(' · ')}${count > first.length ? ` and ${count - first.length} more` : ''}.`,
}

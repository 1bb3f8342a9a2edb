// The package named `vitrine` on npm is someone else's. A command that fetches it would run a stranger's code, in CI with a
// chart's Secrets. This finds such commands. Flags such as `--no-install` don't excuse one: npx still asks the registry, and
// runs a copy from its cache.

import type { SourceFile } from './source-tree.ts'
import { lineAt } from './source-tree.ts'

/** The package's name, perhaps with a version. A path or a file, such as `./vitrine-1.0.0.tgz`, is something else. */
const NAME = String.raw`(?:npm:)?vitrine(?![\w/-]|\.\w)`
const RUNNER = String.raw`\b(?:npx|pnpx|bunx)`
const INSTALLER = String.raw`\b(?:npm|pnpm|yarn|bun|deno)(?: +(?:-\S+|global))* +(?:i|install|add|exec|x|dlx|update)`
/** What stands between two words, in a command line or in an array of arguments. */
const GAP = String.raw`(?:[ \t'",[=]|\\\n)+`
const WORD = String.raw`[\w@./^~:*-]+`

const FETCHES = new RegExp(
  [
    `(?:${RUNNER}|${INSTALLER})(?:${GAP}${WORD})*?${GAP}${NAME}`,
    // A dependency in a package.json, unless it is a file.
    String.raw`ependencies": *\{[^}]*"vitrine": *"(?!file:)`,
    String.raw`\b(?:unpkg\.com|esm\.sh|jsdelivr\.net/npm)/vitrine\b`,
  ].join('|'),
  'g',
)

/** @returns one line for each place that would fetch the name from a registry */
export const findFetchesOfName = (files: readonly SourceFile[]): readonly string[] =>
  files.flatMap(({ path, text }) =>
    [...text.matchAll(FETCHES)].map(
      ({ 0: command, index }) =>
        `${path}:${lineAt(text, index)}: ${command}: install the tarball, and run vitrine or node_modules/.bin/vitrine.`,
    ),
  )

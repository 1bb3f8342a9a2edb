// `npm run generate -- NAME` updates one kind of generated file. CONTRIBUTING.md says when to run each.

import { runSubcommand } from './tools.mjs'

await runSubcommand(
  'generate',
  {
    guides: () => [['tsx', 'scripts/generate/guide-tables.ts']],
    schema: () => [
      ['tsx', 'scripts/generate/scenario-schema.ts'],
      ['biome', 'format', '--write', 'public/scenario.schema.json'],
    ],
    modules: (scenarios) => [['tsx', 'scripts/generate/preloaded-modules.ts', ...scenarios]],
    pictures: (lessons) => [['tsx', 'scripts/generate/lesson-pictures.ts', ...lessons]],
    'test-times': () => [['tsx', 'scripts/generate/test-times.ts']],
    screenshots: () => [['tsx', 'scripts/generate/screenshot.ts']],
  },
  process.argv.slice(2),
)

// The sentence about a second `rollout undo`. Users expect it to go one version further back.

import { deepEqual } from '../../../sim/api/json.ts'
import type { Deployment } from '../../../sim/api/objects.ts'
import { wishFor } from '../credit.ts'
import { scopeOf } from '../scene.ts'
import type { Act, Scene, Telling } from '../story.ts'
import { text } from '../texts.ts'
import type { Change } from './change.ts'

const UNDO = /\brollout undo\b/

const lineOf = (act: Act | undefined): string => (act?.what.kind === 'command' ? act.what.line : '')

export function tellSecondUndo(
  { object, previous, key }: Change<Deployment>,
  { story }: Scene,
): readonly Telling[] {
  if (object === null || previous === null || deepEqual(object.spec.template, previous.spec.template))
    return []
  const wish = { workload: `deployments/${key}`, field: 'template' } as const
  const own = wishFor(story, wish)
  if (own === undefined || !UNDO.test(lineOf(own)) || lineOf(own).includes('--to-revision')) return []
  const earlier = wishFor({ ...story, acts: story.acts.filter(({ seq }) => seq < own.seq) }, wish)
  if (!UNDO.test(lineOf(earlier))) return []
  const { name, namespace } = object.metadata
  return [
    {
      key: `second-undo/${key}`,
      about: [key],
      card: own.seq,
      say: () =>
        text(
          'A second `undo` undoes the first one: it returns to the version that you have just left. To go further back, name a revision with `--to-revision`.',
          '第二次 `undo` 撤销的是第一次回滚，又回到了刚才离开的版本。要退到更早的版本，用 `--to-revision` 指定。',
        ),
      remedy: {
        line: `kubectl rollout history deployment/${name}${scopeOf(namespace)}`,
        text: text('List the revisions', '列出各个版本'),
      },
    },
  ]
}

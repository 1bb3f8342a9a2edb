// Chooses an impatient user's next actions from what the page offers.

import { advanceStream, streamValue } from '../../src/simulator/random.ts'
import type { Action, Control } from './actions.ts'
import type { Place } from './places.ts'
import { classify, PLACES } from './places.ts'
import type { Visit } from './visit.ts'

const KEYS = [
  'Space',
  'PageDown',
  'PageDown',
  'PageUp',
  'ArrowRight',
  'ArrowLeft',
  'End',
  'Escape',
  'Control+Enter',
]

/** None of them spoils a task. */
const WRONG_ANSWERS = [
  'kubectl scale deployment shop --replicas=5',
  'kubectl scale deployment shop --replicas=five',
  'kubectl get pdos',
  'kubectl run wrong --image=ngnix',
  'docker ps',
  '5',
  'kubectl get pods',
]

/** Matches a control in an ARIA snapshot, and the address of a link. */
const CONTROL =
  /- '?(button|link|switch|tab|menuitem|menuitemradio|option) ("(?:[^"\\]|\\.)*")(.*)(?:\s+- \/url: (.*))?/g

/** Leaves out the links to other sites, to static pages and to files. */
const listControls = (snapshot: string): Control[] =>
  [...snapshot.matchAll(CONTROL)]
    .filter(
      ([, , , flags, url]) =>
        !flags!.includes('[disabled]') && !/^"?https?:|\.(html|txt|json)/.test(url ?? ''),
    )
    .map(([, role, name]) => ({
      role: role as Control['role'],
      name: JSON.parse(name!.replaceAll("''", "'")),
    }))

export function createChooser(seed: number): (visit: Visit) => Promise<readonly Action[]> {
  let stream = seed
  let noteCount = 0
  const random = (): number => {
    stream = advanceStream(stream)
    return streamValue(stream)
  }
  const pick = <Item>(items: readonly Item[]): Item => items[Math.floor(random() * items.length)]!
  const click = (controls: readonly Control[]): Action[] => [{ do: 'click', ...pick(controls) }]
  const note = (isLarge: boolean): Action => ({ do: 'note', number: ++noteCount, isLarge })

  return async (visit) => {
    const { page, isOffline, storage } = visit
    const kind = classify(page.url())
    const { app, exam } = await visit.readTexts()
    const snapshot = await page
      .locator('body')
      .ariaSnapshot()
      .catch(() => '')
    // A dialog or a menu comes last in the document, and covers the rest.
    const controls = listControls(snapshot.slice(Math.max(0, snapshot.search(/^ *- '?(dialog|menu)\b/m))))
    const named = (isWanted: (name: string) => boolean) => controls.filter(({ name }) => isWanted(name))
    const dismissals = named((name) => name === app.dismiss)
    const retries = named((name) => name === app.retry)
    const examStarts = named((name) => name.startsWith(exam.start(5)))
    const examTasks = named((name) => name === exam.task(1) || name === exam.task(2) || name === exam.task(3))
    const hasTask = kind === 'exercise' || kind === 'challenge' || snapshot.includes('- timer')
    const savesWork = !isOffline && (kind === 'lab' || (hasTask && kind !== 'challenge'))
    const hasLine = hasTask || /- textbox "[^"]*(command|命令)/i.test(snapshot)
    const dismiss: Action = { do: 'click', role: 'button', name: app.dismiss }
    const habits: readonly (readonly [weight: number | false, choose: () => readonly Action[]])[] = [
      [controls.length > 0 && (kind === 'exam' ? 4 : 14), () => click(controls)],
      [dismissals.length > 0 && 2, () => [dismiss]],
      [retries.length > 0 && !isOffline && 40, () => click(retries)],
      [examStarts.length > 0 && 40, () => click(examStarts)],
      [examTasks.length > 0 && 8, () => [...click(examTasks), ...click(examTasks)]],
      // Look at two tasks, then return to the first and solve it.
      [
        examTasks.length > 0 && hasTask && !isOffline && 8,
        () => {
          const first = pick([1, 2, 3])
          const glance = (task: number): Action => ({ do: 'glance', name: exam.task(task) })
          return [glance(first), glance(first + 1), glance(first), { do: 'solve' }]
        },
      ],
      [5, () => [{ do: 'press', key: pick(KEYS) }]],
      [hasLine && 4, () => [{ do: 'type', line: pick(WRONG_ANSWERS) }]],
      [hasTask && !isOffline && retries.length === 0 && 3, () => [{ do: 'solve' }]],
      [savesWork && 3, () => [note(false), ...(random() < 0.5 ? [] : [{ do: 'reload' } as const])]],
      // Work, start afresh, and fill the storage. The first notice then offers the earlier session.
      [
        savesWork && kind === 'lab' && storage === 'working' && 2,
        () => [
          note(false),
          { do: 'open', place: 'lab' },
          note(false),
          { do: 'storage', state: 'full' },
          note(true),
          dismiss,
          { do: 'reload' },
        ],
      ],
      [savesWork && storage !== 'working' && 4, () => [note(true), { do: 'reload' }]],
      [1, () => [{ do: 'open', place: pick(Object.keys(PLACES) as Place[]) }]],
      [1, () => [{ do: 'back' }]],
      [1, () => [{ do: 'reload' }]],
      [0.5, () => [{ do: 'second-tab' }]],
      [visit.otherTab !== undefined && 2, () => [{ do: 'other-tab' }]],
      [isOffline ? 12 : 0.7, () => [{ do: 'network', isOffline: !isOffline }]],
      [
        storage === 'working' ? 0.7 : 2,
        () => [
          { do: 'storage', state: storage === 'working' ? pick(['full', 'blocked'] as const) : 'working' },
        ],
      ],
    ]
    let remaining = random() * habits.reduce((sum, [weight]) => sum + Number(weight), 0)
    for (const [weight, choose] of habits) {
      remaining -= Number(weight)
      if (remaining < 0) return choose()
    }
    return []
  }
}

// Progress from earlier versions must keep loading. Each fixture was produced by the code of the commit in
// its name, so don't regenerate it.
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { findStop, STOPS } from '../learning-path/path.ts'
import { loadPathIndex } from '../learning-path/path-index.ts'
import type { Progress, StopState } from '../learning-path/progress.ts'
import { getStopState } from '../learning-path/progress.ts'
import { syncProgress } from '../learning-path/progress-store.ts'
import { readProgressTokens } from '../learning-path/progress-version-0.ts'
import { loadPathQuestions } from '../learning-path/questions.ts'
import savedAt9b461a413 from './progress-9b461a413.json' with { type: 'json' }
import savedAt731f46c5 from './progress-731f46c5.json' with { type: 'json' }
import { countByPart, parseProgressReports } from './progress-report.ts'

const catalog = {
  practice: (await loadPathIndex('en')).morePractice.map(({ id }) => id),
  questions: (await loadPathQuestions('en')).map(({ id }) => id),
}

function summarize(progress: Progress) {
  const listStops = (state: StopState) =>
    STOPS.filter((stop) => getStopState(progress, stop) === state)
      .map(({ id }) => id)
      .toSorted()
  return {
    solved: listStops('solved'),
    watched: listStops('watched'),
    practice: catalog.practice.filter((id) => progress.exercises.includes(`practice/${id}`)).toSorted(),
    helped: progress.helped.toSorted(),
    missed: progress.missed,
    last: progress.last,
  }
}

const fixtures = [...savedAt731f46c5, ...savedAt9b461a413]

describe.each(fixtures)('$name', ({ storage, copied: reportsByLanguage, parts, expected: saved }) => {
  // A solved exercise that has joined the path since then counts as a solved stop.
  const practice: readonly string[] = saved.practice
  const expected = {
    ...saved,
    solved: [...saved.solved, ...practice.filter((id) => findStop(id) !== undefined)].toSorted(),
    practice: practice.filter((id) => findStop(id) === undefined),
  }

  test('loads from localStorage', () => {
    const entries = new Map(Object.entries(storage))
    vi.stubGlobal('localStorage', { getItem: (key: string) => entries.get(key) ?? null })
    onTestFinished(() => {
      vi.unstubAllGlobals()
    })
    expect(summarize(syncProgress())).toEqual(expected)
  })

  test.each(Object.entries(reportsByLanguage))('loads from text copied in %s', (_language, text) => {
    const reports = parseProgressReports(text)
    const progress = readProgressTokens(reports[0]!.code!, catalog)!
    expect(summarize(progress)).toEqual(expected)
    expect(reports).toMatchObject([{ parts: countByPart(progress), problem: null }])
  })

  test.each(Object.entries(reportsByLanguage))(
    'keeps only the totals of a text in %s without its link',
    (_language, text) => {
      const sum = (count: 'solved' | 'watched') => parts.reduce((total, part) => total + part[count], 0)
      expect(parseProgressReports(text.replace(/https:.*/, ''))).toMatchObject([
        { total: { solved: sum('solved'), watched: sum('watched') }, parts: [] },
      ])
    },
  )

  test('flags a text that claims more than its link', () => {
    const text = reportsByLanguage.en.replace(/^\d+ of/m, '999 of')
    expect(parseProgressReports(text)).toMatchObject([{ problem: 'differs' }])
  })
})

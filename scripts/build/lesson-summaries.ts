// A Vite plugin. `import lessons from '…/scenarios/index.ts?summaries'` returns the ordered summaries for
// lesson lists, so that they load a few kilobytes instead of all scenarios. `?experiment-questions` returns
// each experiment's question by lesson name. It is a separate module because the first view doesn't need it.

import type { Plugin } from 'vite'
import type { LessonSummary } from '../../src/features/lessons/ui/course/lesson-summary.ts'
import type { Scenario } from '../../src/session/scenarios/scenario.ts'
import type { Language } from '../../src/simulator/localized-text.ts'
import { mapLanguages } from '../../src/simulator/localized-text.ts'
import { loadLessonSteps, loadReadingTime } from './page-sources.ts'
import { listScenarioFiles, readScenarios } from './read-scenarios.ts'

/** The average duration of a step's animation, before its text appears. */
const ANIMATION_MILLIS = 5_000

async function summarizeLesson(scenario: Scenario): Promise<LessonSummary> {
  const { buildLessonSteps, buildLessonStepText } = await loadLessonSteps()
  const { estimateReadingMillis } = await loadReadingTime()
  const steps = buildLessonSteps(scenario)
  const questions = scenario.chapters.flatMap((chapter) => chapter.questions)
  const estimateMinutes = (language: Language): number => {
    const stepMillis = steps.map((step) => {
      const hasProof = step.milestones.at(-1)?.proof?.kind !== 'none'
      return (
        ANIMATION_MILLIS +
        estimateReadingMillis(buildLessonStepText(scenario, step).body[language], language, hasProof)
      )
    })
    const questionMillis = questions.map(({ premise, ask, options }) => {
      const explanation = options.find(({ right }) => right)?.because[language] ?? ''
      const fullText = [
        premise?.[language] ?? '',
        ask[language],
        ...options.map(({ text }) => text[language]),
        explanation,
      ].join(' ')
      return estimateReadingMillis(fullText, language, false)
    })
    const totalMillis = [...stepMillis, ...questionMillis].reduce((sum, millis) => sum + millis, 0)
    return Math.max(1, Math.round(totalMillis / 60_000))
  }
  return {
    name: scenario.name,
    steps: steps.map((step) => buildLessonStepText(scenario, step).id),
    lastMilestones: steps.map((step) => step.milestones.at(-1)?.id ?? buildLessonStepText(scenario, step).id),
    firstView: steps[0] === undefined ? 'application' : buildLessonStepText(scenario, steps[0]).view,
    firstDetailView: steps[0] === undefined ? null : buildLessonStepText(scenario, steps[0]).detailView,
    minutes: mapLanguages(estimateMinutes),
  }
}

export const lessonSummaries = (): Plugin => ({
  name: 'vitrine:lesson-summaries',
  load: {
    filter: { id: /\/src\/features\/lessons\/scenarios\/index\.ts\?(summaries|experiment-questions)$/ },
    async handler(id) {
      for (const file of listScenarioFiles()) this.addWatchFile(file)
      const scenarios = await readScenarios()
      const value = id.endsWith('?summaries')
        ? await Promise.all(scenarios.filter(({ chapters }) => chapters.length > 0).map(summarizeLesson))
        : Object.fromEntries(scenarios.map(({ name, experiment }) => [name, experiment?.question]))
      return { code: `export default ${JSON.stringify(value)}\n`, map: null, moduleType: 'js' }
    },
  },
})

/** `import entries from '…/path.ts?scenario-titles'` returns each scenario's name and title, in course order. */
export const scenarioTitles = (): Plugin => ({
  name: 'vitrine:scenario-titles',
  load: {
    filter: { id: /\/src\/ui\/course\/learning-path\/path\.ts\?scenario-titles$/ },
    async handler() {
      for (const file of listScenarioFiles()) this.addWatchFile(file)
      const entries = (await readScenarios()).map(({ name, title }) => [name, title])
      return { code: `export default ${JSON.stringify(entries)}\n`, map: null, moduleType: 'js' }
    },
  },
})

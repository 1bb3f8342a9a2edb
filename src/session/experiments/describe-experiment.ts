// What the page needs of an experiment before any try has been played.

import type { ExperimentView } from '../protocol/experiment-view.ts'
import { allSettings } from '../protocol/settings.ts'
import type { Experiment } from '../scenarios/experiment/experiment-schema.ts'
import { nameOf, settingOf } from '../scenarios/experiment/knobs.ts'
import { entriesOf, operationsOf } from '../scenarios/experiment/try-file.ts'
import { yamlLinesOf } from '../scenarios/experiment/yaml-lines.ts'
import { waitedIn } from '../scenarios/scenario.ts'

/** The length of the longest story. */
export function secondsOf({ knobs, do: story }: Experiment): number {
  const lengths = allSettings(knobs).map((setting) =>
    waitedIn(operationsOf(entriesOf(story, knobs, setting))),
  )
  return Math.ceil(Math.max(...lengths) / 1_000_000)
}

export function describeExperiment(experiment: Experiment): ExperimentView {
  const { question, story, lesson, knobs, measures, rows, tour } = experiment
  return {
    question,
    story,
    lesson,
    knobs: knobs.map((knob) => ({ name: nameOf(knob), values: knob.values.map(String) })),
    yaml: yamlLinesOf(experiment),
    measures: Object.entries(measures).flatMap(([name, { unit, atMost, atLeast }]) =>
      unit === undefined
        ? []
        : [
            {
              name,
              unit,
              ...(atMost === undefined ? {} : { atMost }),
              ...(atLeast === undefined ? {} : { atLeast }),
            },
          ],
    ),
    seconds: secondsOf(experiment),
    lanes: rows,
    start: settingOf(knobs),
    tour: tour.map(({ set, say = null }) => ({ setting: settingOf(knobs, set), say })),
  }
}

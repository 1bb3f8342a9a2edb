// Stores the observations from two real runs of each story (a scripted test case), with one recording per
// story file. `npm test` compares against these recordings, so it doesn't need root.
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { StoryLibrary } from '../stories/story.ts'
import { STORIES_FOLDER } from '../stories/story.ts'
import type { Aspect, Observation } from './observation.ts'
import { ASPECTS } from './observation.ts'

export interface RecordedLines {
  /**
   * The lines that appear in both runs, in the order of the first run. Each maps to its value in each run, if
   * it has one.
   */
  readonly stable: Readonly<Record<string, readonly number[]>>
  /** The lines that appear in only one run. */
  readonly flaky: readonly string[]
}

export interface RecordedStory extends Readonly<Record<Aspect, RecordedLines>> {
  /** Each named measurement, with its values from both runs. */
  readonly measures: Observation['measures']
}

/** Keyed by story name. */
export type Recording = Readonly<Record<string, RecordedStory>>

export function mergeRuns(runs: readonly Observation[]): RecordedStory {
  function mergeLines(aspect: Aspect): RecordedLines {
    const linesPerRun = runs.map(({ lines }) => lines[aspect])
    const allLines = [...new Set(linesPerRun.flatMap((lines) => [...lines.keys()]))]
    const stable = allLines.filter((line) => linesPerRun.every((lines) => lines.has(line)))
    return {
      stable: Object.fromEntries(
        stable.map((line) => [line, linesPerRun.flatMap((lines) => lines.get(line) ?? [])]),
      ),
      flaky: allLines.filter((line) => !stable.includes(line)),
    }
  }
  const measures = Object.keys(runs[0]?.measures ?? {}).map((name) => [
    name,
    runs.flatMap((run) => run.measures[name] ?? []).map(Math.round),
  ])
  return {
    rows: mergeLines('rows'),
    status: mergeLines('status'),
    events: mergeLines('events'),
    answers: mergeLines('answers'),
    measures: Object.fromEntries(measures),
  }
}

const getRecordingPath = (name: string): string => join(STORIES_FOLDER, 'nodes', 'recorded', `${name}.txt`)

const STABLE_MARKER = '='
const FLAKY_MARKER = '?'

/** Writes tab-separated rows with these columns: story, aspect, stable or flaky marker, values and text. */
export function writeRecording(name: string, { stories }: StoryLibrary, recording: Recording): void {
  const orderedEntries = stories.flatMap((story) =>
    Object.entries(recording).filter(([storyName]) => storyName === story.name),
  )
  const rows = orderedEntries.flatMap(([story, recorded]) => [
    ...ASPECTS.flatMap((aspect) => [
      ...Object.entries(recorded[aspect].stable).map(([line, values]) => [
        story,
        aspect,
        STABLE_MARKER,
        values,
        line,
      ]),
      ...recorded[aspect].flaky.map((line) => [story, aspect, FLAKY_MARKER, '', line]),
    ]),
    ...Object.entries(recorded.measures).map(([line, values]) => [
      story,
      'measures',
      STABLE_MARKER,
      values,
      line,
    ]),
  ])
  writeFileSync(getRecordingPath(name), rows.map((cells) => `${cells.join('\t')}\n`).join(''))
}

function parseRow(row: string) {
  const [story = '', aspect = '', marker = '', values = '', line = ''] = row.split('\t')
  return { story, aspect, marker, values, line }
}

export function readRecording(name: string): Recording {
  const text = existsSync(getRecordingPath(name)) ? readFileSync(getRecordingPath(name), 'utf8') : ''
  const rows = text
    .split('\n')
    .filter((row) => row !== '')
    .map(parseRow)
  function parseStory(story: string): RecordedStory {
    const findRows = (aspect: string, marker: string) =>
      rows.filter((row) => row.story === story && row.aspect === aspect && row.marker === marker)
    const parseStableLines = (aspect: string) =>
      Object.fromEntries(
        findRows(aspect, STABLE_MARKER).map(({ line, values }) => [line, JSON.parse(`[${values}]`)]),
      )
    const parseLines = (aspect: Aspect): RecordedLines => ({
      stable: parseStableLines(aspect),
      flaky: findRows(aspect, FLAKY_MARKER).map(({ line }) => line),
    })
    return {
      rows: parseLines('rows'),
      status: parseLines('status'),
      events: parseLines('events'),
      answers: parseLines('answers'),
      measures: parseStableLines('measures'),
    }
  }
  const storyNames = [...new Set(rows.map(({ story }) => story))]
  return Object.fromEntries(storyNames.map((story) => [story, parseStory(story)]))
}

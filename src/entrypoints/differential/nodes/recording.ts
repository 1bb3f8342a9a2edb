// Stores the observations from two real runs of each workflow (a scripted test case), with one recording per
// workflow file. `npm test` compares against these recordings, so it doesn't need root.
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { WorkflowLibrary } from '../workflows/workflow.ts'
import { WORKFLOWS_FOLDER } from '../workflows/workflow.ts'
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

export interface RecordedWorkflow extends Readonly<Record<Aspect, RecordedLines>> {
  /** Each named measurement, with its values from both runs. */
  readonly measures: Observation['measures']
}

/** Keyed by workflow name. */
export type Recording = Readonly<Record<string, RecordedWorkflow>>

export function mergeRuns(runs: readonly Observation[]): RecordedWorkflow {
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

const getRecordingPath = (name: string): string => join(WORKFLOWS_FOLDER, 'nodes', 'recorded', `${name}.txt`)

const STABLE_MARKER = '='
const FLAKY_MARKER = '?'

/** Writes tab-separated rows with the columns workflow, aspect, stable or flaky marker, values and text. */
export function writeRecording(name: string, { workflows }: WorkflowLibrary, recording: Recording): void {
  const orderedEntries = workflows.flatMap((workflow) =>
    Object.entries(recording).filter(([workflowName]) => workflowName === workflow.name),
  )
  const rows = orderedEntries.flatMap(([workflow, recorded]) => [
    ...ASPECTS.flatMap((aspect) => [
      ...Object.entries(recorded[aspect].stable).map(([line, values]) => [
        workflow,
        aspect,
        STABLE_MARKER,
        values,
        line,
      ]),
      ...recorded[aspect].flaky.map((line) => [workflow, aspect, FLAKY_MARKER, '', line]),
    ]),
    ...Object.entries(recorded.measures).map(([line, values]) => [
      workflow,
      'measures',
      STABLE_MARKER,
      values,
      line,
    ]),
  ])
  writeFileSync(getRecordingPath(name), rows.map((cells) => `${cells.join('\t')}\n`).join(''))
}

function parseRow(row: string) {
  const [workflow = '', aspect = '', marker = '', values = '', line = ''] = row.split('\t')
  return { workflow, aspect, marker, values, line }
}

export function readRecording(name: string): Recording {
  const text = existsSync(getRecordingPath(name)) ? readFileSync(getRecordingPath(name), 'utf8') : ''
  const rows = text
    .split('\n')
    .filter((row) => row !== '')
    .map(parseRow)
  function parseWorkflow(workflow: string): RecordedWorkflow {
    const findRows = (aspect: string, marker: string) =>
      rows.filter((row) => row.workflow === workflow && row.aspect === aspect && row.marker === marker)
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
  const workflowNames = [...new Set(rows.map(({ workflow }) => workflow))]
  return Object.fromEntries(workflowNames.map((workflow) => [workflow, parseWorkflow(workflow)]))
}

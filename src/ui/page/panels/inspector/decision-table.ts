// A scheduling decision as a table, with a row for each plugin and a column for each node.

import type { DecisionView, NodeDecisionView } from '../../../../session/protocol/views.ts'
import { compareNatural } from '../../../i18n/natural-order.ts'

export interface FilterCell {
  readonly state: 'passed' | 'refused' | 'not-run'
  readonly reason: string
}

export interface ScoreCell {
  readonly raw: number
  readonly normalized: number
  readonly weighted: number
}

export interface DecisionTable {
  readonly filters: readonly { readonly plugin: string; readonly cells: readonly FilterCell[] }[]
  readonly scores: readonly {
    readonly plugin: string
    readonly weight: number
    /** Null for a node that was not scored. */
    readonly cells: readonly (ScoreCell | null)[]
  }[]
  readonly reasons: readonly { readonly node: string; readonly plugin: string; readonly reason: string }[]
}

const notRun: FilterCell = { state: 'not-run', reason: '' }

/**
 * The scheduler evaluates nodes starting where its previous cycle stopped, so sort them to make them easier
 * to find.
 */
export const sortNodesByName = (decision: DecisionView): DecisionView => ({
  ...decision,
  nodes: decision.nodes.toSorted((a, b) => compareNatural(a.node, b.node)),
})

export function buildDecisionTable({ nodes }: DecisionView): DecisionTable {
  return {
    filters: mergePluginOrder(nodes.map(({ filters }) => filters.map(({ plugin }) => plugin))).map(
      (plugin) => ({
        plugin,
        cells: nodes.map((node) => buildFilterCell(node, plugin)),
      }),
    ),
    scores: mergePluginOrder(nodes.map(({ scores }) => scores.map(({ plugin }) => plugin))).map((plugin) => ({
      plugin,
      weight: nodes.flatMap(({ scores }) => scores).find((score) => score.plugin === plugin)?.weight ?? 1,
      cells: nodes.map((node) => buildScoreCell(node, plugin)),
    })),
    reasons: nodes.flatMap(({ node, filters }) =>
      filters.filter(({ ok }) => !ok).map(({ plugin, reason }) => ({ node, plugin, reason })),
    ),
  }
}

/**
 * Returns all plugin names in execution order. Filtering stops at the first plugin that rejects a node, so
 * each shorter list is a prefix of the longest one.
 */
function mergePluginOrder(lists: readonly (readonly string[])[]): readonly string[] {
  const longestFirst = lists.toSorted((a, b) => b.length - a.length)
  return [...new Set(longestFirst.flat())]
}

function buildFilterCell({ filters }: NodeDecisionView, plugin: string): FilterCell {
  const result = filters.find((filter) => filter.plugin === plugin)
  if (result === undefined) return notRun
  return { state: result.ok ? 'passed' : 'refused', reason: result.reason }
}

function buildScoreCell({ scores }: NodeDecisionView, plugin: string): ScoreCell | null {
  const score = scores.find((entry) => entry.plugin === plugin)
  if (score === undefined) return null
  const { raw, normalized, weight } = score
  return { raw, normalized, weighted: normalized * weight }
}

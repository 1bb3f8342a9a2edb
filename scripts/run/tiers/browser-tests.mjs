// The browser tests of the quick tier: those with a tag for a part of the project's main job, and the files that have changed.

import { specsOf } from '../failed-tests.mjs'

const QUICK_TAGS = ['@quick-13-steps', '@quick-dead-node', '@quick-lost-quorum', '@quick-test-kit']

/**
 * Playwright matches the pattern against a test's file, title and tags.
 * @param {readonly string[]} changedSpecs
 */
export const quickPattern = (changedSpecs) =>
  [...QUICK_TAGS, ...changedSpecs.map((path) => ` ${path.replace('e2e/', '')} `)].join('|')

/**
 * A tag that is lost in an edit must not shrink the tier silently.
 * @param {string | undefined} json of Playwright's JSON reporter, which writes tags without their `@`
 */
export function findMissingTags(json) {
  const found = specsOf(json).flatMap(({ tags }) => tags)
  return QUICK_TAGS.filter((tag) => !found.includes(tag.slice(1)))
}

// Reads the topics from their YAML files, one for each field of knowledge.

import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { parse } from 'yaml'
import * as z from 'zod'

const inBothLanguages = <Value extends z.ZodType>(value: Value) =>
  z.strictObject({ en: value, 'zh-CN': value })

const text = z.string().trim().min(1)

const topicSchema = z.strictObject({
  id: z.string().regex(/^[a-z0-9]+(?:-[a-z0-9]+)*$/),
  name: inBothLanguages(text),
  also: inBothLanguages(z.array(text).default([])).prefault({}),
  text: inBothLanguages(text),
  lesson: text,
  step: z.coerce.string(),
  /** A path below `https://kubernetes.io/docs/`. */
  docs: z.string().regex(/^[a-z][\w/.-]*(?:#[\w-]+)?$/),
})

export type TopicSource = z.infer<typeof topicSchema>

const FIELDS = ['basics', 'applications', 'networking', 'inside', 'failures']

export const topicFiles = FIELDS.map((field) =>
  fileURLToPath(new URL(`../../../src/ui/topics/texts/${field}.yaml`, import.meta.url)),
)

/** @throws with the file and the field, if a topic doesn't fit the schema */
export function parseTopics(source: string, file: string): readonly TopicSource[] {
  const { data, error } = z.array(topicSchema).safeParse(parse(source))
  if (error !== undefined) throw new Error(`${file}:\n${z.prettifyError(error)}`)
  return data
}

export const readTopics = (): readonly TopicSource[] =>
  topicFiles.flatMap((file) => parseTopics(readFileSync(file, 'utf8'), file))

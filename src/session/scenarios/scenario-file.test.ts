// Tests that a user-supplied scenario file can be written in a single language.
import { expect, test } from 'vitest'
import { SessionBackend } from '../../entrypoints/backend/session-backend.ts'
import { listPictureMarks } from './picture-marks.ts'
import { parseScenario } from './scenario-file.ts'

const CHINESE_ONLY = `
name: first-steps
title: 第一步
about: { zh-CN: 一个 Pod }
topology: { etcd: 1, nodes: 1 }
chapters:
  - id: create
    title: 一个 Pod
    intro: 创建一个。
    do: [{ kubectl: run web --image=nginx:1.29 }]
    milestones:
      - id: stored
        short: 存储
        title: Pod 已存储
        text: { zh-CN: 它现在在 etcd 里。 }
        on: { type: storage, op: put, resource: pods }
challenges:
  - id: delete
    title: 删掉它
    hint: 用 kubectl delete。
    from: stored
    compare: 课程里创建了它。
    goal: [{ says: 没有 Pod 了, when: [{ pods: { count: 0 } }] }]
`

const withTitle = (title: string): string => CHINESE_ONLY.replace('title: 第一步', `title: ${title}`)

test('a step’s text is shown without its picture marks, and code keeps its brackets', () => {
  const marked = '[[**etcd**]] 存着 [[`web`]]，不运行 `[[ -f a ]]`。'
  const { chapters } = parseScenario(
    `formatVersion: 1${CHINESE_ONLY}`.replace('{ zh-CN: 它现在在 etcd 里。 }', `'${marked}'`),
  )
  expect(chapters[0]?.milestones[0]?.text['zh-CN']).toBe('**etcd** 存着 `web`，不运行 `[[ -f a ]]`。')
  expect(listPictureMarks(marked)).toEqual(['etcd', 'web'])
})

test('a file of version 0 has no picture marks, so its double brackets stay', () => {
  const source = 'Use [[x]], \\[[y]] or `[[ -f a ]]`.'
  const { about, chapters } = parseScenario(
    CHINESE_ONLY.replace('{ zh-CN: 一个 Pod }', `{ zh-CN: '${source}' }`)
      .replace('{ zh-CN: 它现在在 etcd 里。 }', `'${source}'`)
      .replace('intro: 创建一个。', `intro: '${source}'`),
  )
  const texts = [about, chapters[0]?.intro, chapters[0]?.milestones[0]?.text]
  expect(texts.map((text) => text?.en)).toEqual([source, source, source])
})

test.each([
  ['一步', { en: '一步', 'zh-CN': '一步' }],
  ['{ zh-CN: 一步 }', { en: '一步', 'zh-CN': '一步' }],
  ['{ en: Step }', { en: 'Step', 'zh-CN': 'Step' }],
  ['{ en: Step, zh-CN: 一步 }', { en: 'Step', 'zh-CN': '一步' }],
])('fills in missing languages for the text %s', (title, expected) => {
  expect(parseScenario(withTitle(title)).title).toEqual(expected)
})

test.each([
  ['title', withTitle('{}')],
  ['title', withTitle('')],
  ['title', withTitle('{ fr: Pas }')],
  ['chapters.0.milestones.0.short', CHINESE_ONLY.replace('short: 存储', 'short: {}')],
  ['challenges.0.goal.0.says', CHINESE_ONLY.replace('says: 没有 Pod 了', 'says: {}')],
])('rejects a text with no supported language and reports its path: %s', (path, file) => {
  expect(() => parseScenario(file)).toThrow(`${path}: has to be text: one string, or`)
})

test('runs a Chinese-only file, both directly and from a shared link', async () => {
  const open = async (options: { readonly file: string } | { readonly shared: string }) => {
    const backend = new SessionBackend()
    await backend.prepare('open', [{ scenario: 'file', ...options }])
    await backend.prepare('share', [])
    backend.call('open', [{ scenario: 'file', ...options }])
    return backend
  }
  const backend = await open({ file: CHINESE_ONLY })
  backend.call('goToStep', [2])
  for (const currentBackend of [backend, await open({ shared: backend.call('share', []) })]) {
    const { lesson, scenario } = currentBackend.frame() ?? {}
    // In the `'words'` phase, the step's animation has ended and its text is shown.
    expect(lesson).toMatchObject({ step: 2, steps: 2, phase: 'words' })
    expect(scenario?.title).toEqual({ en: '第一步', 'zh-CN': '第一步' })
  }
})

test('regular expressions in never count toward the limit', () => {
  const expectations = Array.from({ length: 30 }, () => ({ never: { object: new Array(17).fill('/a/') } }))
  const file = CHINESE_ONLY.replace('    milestones:', `    expect: ${JSON.stringify(expectations)}\n$&`)
  expect(() => parseScenario(file)).toThrow('510 regular expressions')
})

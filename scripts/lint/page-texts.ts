// Collects the user-facing strings in the source code, by language. A string with Chinese characters counts
// as Chinese. Its English version is the preceding argument of the same call, the `en` field of the same
// object, or an entry in the English catalog.

import type { ESTree } from 'vite'
import { Visitor } from 'vite'
import type { SourceFile } from './source-tree.ts'
import { isCode, isTest, lineAt, parse } from './source-tree.ts'

export interface PageText {
  readonly language: 'en' | 'zh-CN'
  readonly text: string
  /** The file and line, such as `src/ui/i18n/en/app.ts:12`. */
  readonly location: string
}

const ENGLISH_CATALOG = 'src/ui/i18n/en/'

/** A placeholder for a name or number that is inserted later. */
const PLACEHOLDER = '‹›'

/** Returns the text of a string or template literal, or undefined for other nodes. */
function getStringValue(node: ESTree.Node | null | undefined): string | undefined {
  if (node?.type === 'Literal') return typeof node.value === 'string' ? node.value : undefined
  if (node?.type !== 'TemplateLiteral') return undefined
  return node.quasis.map(({ value }) => value.cooked ?? value.raw).join(PLACEHOLDER)
}

const isChinese = (text: string | undefined): boolean => text !== undefined && /\p{Script=Han}/u.test(text)

function getKeyName({ key }: ESTree.ObjectProperty): string {
  if (key.type === 'Identifier') return key.name
  return key.type === 'Literal' ? String(key.value) : ''
}

export const readPageTexts = (files: readonly SourceFile[]): readonly PageText[] =>
  files.filter(({ path }) => isCode(path) && !isTest(path)).flatMap(extractTexts)

function extractTexts(file: SourceFile): readonly PageText[] {
  const texts: PageText[] = []
  const add = (language: PageText['language'], node: ESTree.Node): void => {
    const text = getStringValue(node)
    if (text !== undefined)
      texts.push({ language, text, location: `${file.path}:${lineAt(file.text, node.start)}` })
  }
  const isEnglish = file.path.startsWith(ENGLISH_CATALOG)
  const addLiteral = (node: ESTree.Node): void => {
    if (isChinese(getStringValue(node))) add('zh-CN', node)
    else if (isEnglish) add('en', node)
  }
  new Visitor({
    Literal: addLiteral,
    TemplateLiteral: addLiteral,
    CallExpression: ({ arguments: args }) => {
      for (const [index, argument] of args.entries()) {
        const previousArg = args[index - 1]
        if (previousArg !== undefined && isChinese(getStringValue(argument))) add('en', previousArg)
      }
    },
    ObjectExpression: ({ properties }) => {
      const fields = properties.filter((property) => property.type === 'Property')
      const english = fields.find((field) => getKeyName(field) === 'en')
      if (english !== undefined && fields.some((field) => getKeyName(field) === 'zh-CN'))
        add('en', english.value)
    },
  }).visit(parse(file).program)
  return texts
}

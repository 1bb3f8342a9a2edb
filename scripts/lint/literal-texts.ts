// Finds hard-coded UI text in components: text between tags, and literal labels, titles and placeholders. All
// text must come from the catalogs in src/ui/i18n, in both languages, or from a scenario.

import type { ESTree } from 'vite'
import { Visitor } from 'vite'
import type { SourceFile } from './source-tree.ts'
import { isTest, lineAt, parse } from './source-tree.ts'

const userFacingAttributes = [
  'aria-label',
  'aria-description',
  'aria-roledescription',
  'aria-valuetext',
  'title',
  'placeholder',
  'alt',
]

/** Terms of Kubernetes and etcd that are the same in every language. `ceil` is from the autoscaler's formula. */
const untranslatedTerms =
  /\b(ClusterIP|HorizontalPodAutoscaler|Namespace|PV|PVC|ceil|etcd|hostPath|ipc|net|rv|selector|uts)\b/g

/**
 * True if the text contains a word of any language, other than `untranslatedTerms`. Single characters such as
 * `$` or `→` don't count.
 */
const needsTranslation = (text: string): boolean => /\p{L}{2,}/u.test(text.replaceAll(untranslatedTerms, ''))

/** Returns the translatable literals that an expression can evaluate to. */
function findTextLiterals(node: ESTree.Node): readonly ESTree.Node[] {
  switch (node.type) {
    case 'Literal':
      return typeof node.value === 'string' && needsTranslation(node.value) ? [node] : []
    case 'TemplateLiteral':
      return node.quasis.some(({ value }) => needsTranslation(value.cooked ?? value.raw)) ? [node] : []
    case 'ConditionalExpression':
      return [...findTextLiterals(node.consequent), ...findTextLiterals(node.alternate)]
    case 'LogicalExpression':
      return [...findTextLiterals(node.left), ...findTextLiterals(node.right)]
    case 'JSXExpressionContainer':
      return findTextLiterals(node.expression)
    default:
      return []
  }
}

/** @returns one message per hard-coded text in the component files */
export function findLiteralTexts(files: readonly SourceFile[]): readonly string[] {
  return files
    .filter(({ path }) => path.endsWith('.tsx') && !isTest(path))
    .flatMap((file) => {
      const violations: string[] = []
      const report = ({ start, end }: ESTree.Node): void => {
        const text = file.text.slice(start, end).trim()
        violations.push(
          `${file.path}:${lineAt(file.text, start)}: ${text} belongs in the message catalogs, in both languages.`,
        )
      }
      const checkChildren = (children: readonly ESTree.Node[]): void => {
        for (const child of children) {
          if (child.type === 'JSXText' && needsTranslation(child.value)) report(child)
          if (child.type === 'JSXExpressionContainer')
            for (const literal of findTextLiterals(child)) report(literal)
        }
      }
      new Visitor({
        JSXElement: ({ children }) => checkChildren(children),
        JSXFragment: ({ children }) => checkChildren(children),
        JSXAttribute: ({ name, value }) => {
          if (name.type !== 'JSXIdentifier' || !userFacingAttributes.includes(name.name) || value === null)
            return
          for (const literal of findTextLiterals(value)) report(literal)
        },
      }).visit(parse(file).program)
      return violations
    })
}

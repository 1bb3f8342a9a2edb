// Renders the untrusted text of an exercise. Each block kind maps to a component, and text is never
// interpreted as HTML.

import type { ReactNode } from 'react'
import { useState } from 'react'
import type { Block, Code, Inline, PortLink } from '../../../../session/protocol/views.ts'
import { Button } from '../../../../ui/design/controls/button.tsx'
import { copyText } from '../../../../ui/design/copy-text.ts'
import { CodeLines, Code as CodeSpan } from '../../../../ui/design/prose.tsx'
import { ScrollBox } from '../../../../ui/design/scroll-box.tsx'
import { renderStaticChildren } from '../../../../ui/design/static-children.ts'
import { WholeWords } from '../../../../ui/design/whole-words.tsx'
import { practiceTexts } from '../../../../ui/i18n/practice-texts.ts'
import { useTexts } from '../../../../ui/i18n/use-texts.ts'
import { useExerciseText } from '../../../../ui/store/exercise.ts'
import { notify } from '../../../../ui/store/notices.ts'
import { insertIntoTerminal, runInTerminal } from '../../../../ui/store/run-in-terminal.ts'
import { isExamMode } from './exam-mode.ts'
import { recordHintViewed } from './help-usage.ts'

export const Blocks = ({ blocks }: { readonly blocks: readonly Block[] }): ReactNode =>
  renderStaticChildren(blocks.map(renderBlock))

export const Inlines = ({ content }: { readonly content: readonly Inline[] }): ReactNode =>
  renderStaticChildren(content.map(renderInline))

const renderBlock = (block: Block): ReactNode => <BlockNode block={block} />
const renderInline = (inline: Inline): ReactNode => <InlineNode inline={inline} />

const renderListItem = (blocks: readonly Block[]): ReactNode => (
  <li>
    <Blocks blocks={blocks} />
  </li>
)

function BlockNode({ block }: { readonly block: Block }) {
  switch (block.kind) {
    case 'heading':
      // Start at h3, because the column already has an h2.
      return block.level < 3 ? (
        <h3>
          <Inlines content={block.content} />
        </h3>
      ) : (
        <h4>
          <Inlines content={block.content} />
        </h4>
      )
    case 'paragraph':
      return (
        <p>
          <Inlines content={block.content} />
        </p>
      )
    case 'list': {
      const items = renderStaticChildren(block.items.map(renderListItem))
      return block.start === null ? <ul>{items}</ul> : <ol start={block.start}>{items}</ol>
    }
    case 'quote':
      return (
        <blockquote>
          <Blocks blocks={block.blocks} />
        </blockquote>
      )
    case 'listing':
      return <Listing code={block.code} />
    case 'table':
      return <TableBlock head={block.head} rows={block.rows} />
    case 'details':
      return <Details summary={block.summary} blocks={block.blocks} />
    case 'rule':
      return <hr />
  }
}

/** Details blocks contain hints and solutions, so an exam shows none. */
function Details({ summary, blocks }: Pick<Extract<Block, { kind: 'details' }>, 'summary' | 'blocks'>) {
  if (isExamMode) return null
  return (
    <details onToggle={() => recordHintViewed(JSON.stringify(blocks))}>
      <summary>
        <Inlines content={summary} />
      </summary>
      <Blocks blocks={blocks} />
    </details>
  )
}

type Cell = readonly Inline[]

const renderHeadCell = (cell: Cell): ReactNode => (
  <th>
    <Inlines content={cell} />
  </th>
)
const renderBodyCell = (cell: Cell): ReactNode => (
  <td>
    <Inlines content={cell} />
  </td>
)
const renderRow = (cells: readonly Cell[]): ReactNode => (
  <tr>{renderStaticChildren(cells.map(renderBodyCell))}</tr>
)

/** A table that is wider than the column scrolls horizontally. */
function TableBlock({ head, rows }: Pick<Extract<Block, { kind: 'table' }>, 'head' | 'rows'>) {
  return (
    <ScrollBox as="section" className="exercise-table">
      <table>
        <thead>
          <tr>{renderStaticChildren(head.map(renderHeadCell))}</tr>
        </thead>
        <tbody>{renderStaticChildren(rows.map(renderRow))}</tbody>
      </table>
    </ScrollBox>
  )
}

function Listing({ code }: { readonly code: Code }) {
  const texts = useTexts(practiceTexts).exercise
  const { app } = useTexts()
  const [isCopied, setCopied] = useState(false)
  // In an exam, a clickable command would reveal that it is needed.
  if (code.action === null || isExamMode) return <pre>{code.text}</pre>
  const isRunnable = code.action !== 'copy'
  const isFile = !isRunnable && FILE_CONTENT_PATTERN.test(code.text)
  const copy = async (): Promise<void> => {
    if (await copyText(code.text)) setCopied(true)
    else notify(app.copyFailed)
  }
  const copyTitle = isFile ? texts.copy : texts.copyToTerminal
  const copyIcon = isCopied ? '✓' : '↳'
  return (
    <>
      <Button
        shape="lines"
        className="exercise-listing"
        data-action={isRunnable || undefined}
        title={isRunnable ? texts.run : copyTitle}
        onClick={() => (isFile ? void copy() : sendToTerminal(code))}
      >
        <CodeLines text={code.text.trimEnd()} />
        <span aria-hidden="true">{isRunnable ? '⏎' : copyIcon}</span>
      </Button>
      {isCopied ? (
        <small className="exercise-copied" role="status">
          {texts.copied}
        </small>
      ) : null}
    </>
  )
}

/** Matches YAML or JSON, which goes to the clipboard because a shell would reject it. */
const FILE_CONTENT_PATTERN = /^(?:---|\s*["\w./-]+:(?:\s|$)|\s*[{[]\s*["\n])/

function sendToTerminal({ action, text }: Code): void {
  if (action === 'copy') insertIntoTerminal(text)
  else runInTerminal(text, action === 'interrupt')
}

/** Matches a program name followed by an argument. Authors also format names, labels and states as code. */
const COMMAND_PATTERN = /^(?:sudo +)?[a-z./][\w./-]* +\S/

function isClickable({ action, text }: Code): boolean {
  if (isExamMode || action === null) return false
  return action !== 'copy' || COMMAND_PATTERN.test(text)
}

function InlineNode({ inline }: { readonly inline: Inline }) {
  const texts = useTexts(practiceTexts).exercise
  switch (inline.kind) {
    case 'text':
      return <WholeWords>{inline.text}</WholeWords>
    case 'break':
      return <br />
    case 'strong':
      return (
        <strong>
          <Inlines content={inline.content} />
        </strong>
      )
    case 'emphasis':
      return (
        <em>
          <Inlines content={inline.content} />
        </em>
      )
    case 'deleted':
      return (
        <del>
          <Inlines content={inline.content} />
        </del>
      )
    case 'code':
      if (!isClickable(inline)) return <CodeSpan text={inline.text} />
      return (
        <Button
          variant="plain"
          className="exercise-code"
          data-action={inline.action === 'copy' ? undefined : true}
          title={inline.action === 'copy' ? texts.copyToTerminal : texts.run}
          onClick={() => sendToTerminal(inline)}
        >
          <CodeSpan text={inline.text} />
        </Button>
      )
    case 'link':
      return (
        <a href={inline.url} target="_blank" rel="noreferrer noopener">
          <Inlines content={inline.content} />
        </a>
      )
    case 'port':
      return <PortButton link={inline} />
    case 'picture':
      return <ExerciseImage path={inline.path} description={inline.description} />
  }
}

/** Practice platforms open the port in a new tab. Vitrine runs `curl` in the terminal instead. */
function PortButton({ link: { machine, port, path, content } }: { readonly link: PortLink }) {
  const texts = useTexts(practiceTexts).exercise
  const host = machine === 1 ? 'localhost' : `node0${machine - 1}`
  const address = `${host}:${port ?? 80}`
  const line = `curl http://${address}${path}`
  if (isExamMode) return content.length === 0 ? <code>{address}</code> : <Inlines content={content} />
  return (
    <Button
      variant="plain"
      className="exercise-code"
      title={texts.run}
      onClick={() => runInTerminal(line, false)}
    >
      {content.length === 0 ? <code>{line}</code> : <Inlines content={content} />}
    </Button>
  )
}

/** The image types that browsers draw without running any code in them. */
const MIME_TYPES: Readonly<Record<string, string>> = {
  png: 'image/png',
  jpg: 'image/jpeg',
  jpeg: 'image/jpeg',
  gif: 'image/gif',
  webp: 'image/webp',
  svg: 'image/svg+xml',
}

const objectUrls = new WeakMap<Uint8Array, string>()

function ExerciseImage({ path, description }: { readonly path: string; readonly description: string }) {
  const bytes = useExerciseText(({ text }) => text?.images[path])
  const type = MIME_TYPES[path.slice(path.lastIndexOf('.') + 1).toLowerCase()]
  if (bytes === undefined || type === undefined) return <em>{description}</em>
  const url = objectUrls.get(bytes) ?? URL.createObjectURL(new Blob([bytes.slice()], { type }))
  objectUrls.set(bytes, url)
  return <img src={url} alt={description} />
}

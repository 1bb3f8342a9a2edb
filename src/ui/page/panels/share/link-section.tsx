// A link with its Copy button, its option to open as a presentation, and its embed code.

import { useEffect, useEffectEvent, useRef, useState } from 'react'
import { Button } from '../../../design/controls/button.tsx'
import { Checkbox, Field, Input } from '../../../design/controls/field.tsx'
import { copyReserved, copyText } from '../../../design/copy-text.ts'
import { EmbedSnippet } from '../../../design/embed-snippet.tsx'
import type { Size } from '../../../design/use-size.ts'
import { useTexts } from '../../../i18n/use-texts.ts'
import { LocalLinkNote } from '../../exports/single-file.tsx'
import { SectionError } from './section-error.tsx'
import './share.css'

export type LinkBuilder = (mode: 'present' | 'embed' | null) => string

interface Props {
  readonly name: string
  readonly hint: string
  /** Null until the link has been created. */
  readonly buildLink: LinkBuilder | null
  readonly error: string | null
  readonly embedSize?: Size | undefined
  /** True to copy the link as soon as it exists. */
  readonly copiesAtOnce?: boolean
}

export function LinkSection({ name, hint, buildLink, error, embedSize, copiesAtOnce = false }: Props) {
  const texts = useTexts().share
  const [isPresentationLink, setPresentationLink] = useState(false)
  const [copyState, setCopyState] = useState<'idle' | 'copied' | 'refused'>('idle')
  const field = useRef<HTMLInputElement>(null)
  const link = buildLink?.(isPresentationLink ? 'present' : null) ?? null
  const copy = (write: (text: string) => Promise<boolean>): void => {
    field.current?.select()
    if (link !== null) void write(link).then((isCopied) => setCopyState(isCopied ? 'copied' : 'refused'))
  }
  const copyFirstLink = useEffectEvent(copy)
  const isDue = copiesAtOnce && link !== null
  useEffect(() => {
    if (isDue) copyFirstLink(copyReserved)
  }, [isDue])
  return (
    <section aria-labelledby="share-link">
      <h3 id="share-link">{name}</h3>
      <p className="share-hint">{hint}</p>
      <div className="share-line">
        <Input
          ref={field}
          readOnly
          className="mono"
          aria-label={name}
          value={link ?? (error === null ? texts.creatingLink : '')}
          onFocus={({ target }) => target.select()}
        />
        <Button variant="primary" disabled={link === null} onClick={() => copy(copyText)}>
          {copyState === 'copied' ? texts.copied : texts.copy}
        </Button>
      </div>
      <LocalLinkNote link={window.location.href} />
      <Field className="share-hint">
        <Checkbox
          checked={isPresentationLink}
          onChange={({ target }) => {
            setPresentationLink(target.checked)
            setCopyState('idle')
          }}
        />{' '}
        {texts.openAsPresentation}
      </Field>
      {buildLink === null ? null : <EmbedSnippet url={buildLink('embed')} size={embedSize} />}
      <p role="status" className="share-hint">
        {copyState === 'refused' && texts.copyFailed}
        {copyState === 'copied' && <span className="visually-hidden">{texts.copied}</span>}
      </p>
      <SectionError error={error} />
    </section>
  )
}

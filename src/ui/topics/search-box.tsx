// The search of the start page and the help: a combobox, and below it the results or the chosen topic. The search library and
// the texts to search are loaded when the field is first used.

import './topics.css'
import { Autocomplete } from '@base-ui/react/autocomplete'
import { Suspense, useEffect, useMemo, useRef, useState } from 'react'
import type { Language } from '../../kernel/localized-text.ts'
import { Card } from '../design/controls/card.tsx'
import { Input } from '../design/controls/field.tsx'
import { Sentence } from '../design/sentence.tsx'
import { loadOnce } from '../i18n/load-texts.ts'
import { useLanguage, useLateTexts } from '../i18n/use-texts.ts'
import { addressOfLink, openLink } from '../page-frame/pasted-link.ts'
import { addressWith } from '../store/address-with.ts'
import { exerciseParameters, experimentParameters, stepParameters } from './course-index.ts'
import type { Search, SearchDocument } from './search.ts'
import { TopicCard } from './topic-card.tsx'

async function searchIn(
  documents: Promise<{ readonly default: readonly SearchDocument[] }>,
): Promise<Search> {
  const [{ createSearch }, loaded] = await Promise.all([import('./search.ts'), documents])
  return createSearch(loaded.default)
}

const sources: Readonly<Record<Language, () => Promise<Search>>> = {
  en: () => searchIn(import('./course-index.ts?language=en&documents')),
  'zh-CN': () => searchIn(import('./course-index.ts?language=zh-CN&documents')),
}

const loadSearch = loadOnce(sources)

function useSearch(isWanted: boolean): Search | 'loading' | 'failed' {
  const language = useLanguage()
  const [search, setSearch] = useState<Search | 'loading' | 'failed'>('loading')
  useEffect(() => {
    if (!isWanted) return
    let isCurrent = true
    loadSearch(language).then(
      (loaded) => isCurrent && setSearch(() => loaded),
      () => isCurrent && setSearch('failed'),
    )
    return () => {
      isCurrent = false
    }
  }, [isWanted, language])
  return search
}

/** A pasted link is the only result. Its key is its address for this page. */
type Result = SearchDocument | (Pick<SearchDocument, 'key' | 'title' | 'note'> & { readonly kind: 'link' })

function addressOf({ kind, key }: SearchDocument): string {
  if (kind === 'exercise' || kind === 'incident') return addressWith(exerciseParameters(key))
  if (kind === 'experiment') return addressWith(experimentParameters(key))
  const [scenario = '', step] = key.split('/')
  return addressWith(step === undefined ? { scenario } : stepParameters(scenario, step))
}

export function SearchBox() {
  const { topics: texts, singleFile } = useLateTexts()
  const box = useRef<HTMLElement>(null)
  const [query, setQuery] = useState('')
  const [topic, setTopic] = useState<string | null>(null)
  const [isOpen, setOpen] = useState(false)
  const search = useSearch(isOpen)
  const results = useMemo((): readonly Result[] => {
    const key = addressOfLink(query)
    if (key !== null) return [{ kind: 'link', key, title: singleFile.openLink, note: singleFile.linkNote }]
    return typeof search === 'string' ? [] : search(query)
  }, [search, query, singleFile])
  const isListed = isOpen && topic === null && query.trim() !== ''
  useEffect(() => {
    const closeOutside = ({ target }: Event): void => {
      if (target instanceof Node && box.current?.contains(target) === false) setOpen(false)
    }
    const closeByKey = (event: KeyboardEvent): void => {
      if (event.key !== 'Escape' || event.isComposing) return
      if (box.current?.contains(document.activeElement)) box.current.querySelector('input')?.focus()
      setOpen(false)
    }
    // On `click`, the list has already gone with the option that was pressed.
    document.addEventListener('pointerup', closeOutside)
    document.addEventListener('keydown', closeByKey, true)
    return () => {
      document.removeEventListener('pointerup', closeOutside)
      document.removeEventListener('keydown', closeByKey, true)
    }
  }, [])
  const choose = (result: Result): void => {
    if (result.kind === 'link') openLink(result.key)
    else if (result.kind === 'topic') setTopic(result.key)
    else window.location.assign(addressOf(result))
  }
  return (
    <search ref={box} className="search">
      <Autocomplete.Root
        inline
        open
        mode="none"
        autoHighlight="always"
        items={isListed ? results : []}
        value={query}
        itemToStringValue={({ title }: Result) => title}
        onValueChange={(value, { reason }) => {
          // A chosen result doesn't replace the reader's question.
          if (reason === 'item-press' || reason === 'escape-key') return
          setQuery(value)
          setTopic(null)
          setOpen(true)
        }}
      >
        <svg viewBox="0 0 20 20" aria-hidden="true">
          <path d="M13 13l4.5 4.5M14.5 8.5a6 6 0 1 1-12 0 6 6 0 0 1 12 0Z" />
        </svg>
        <Autocomplete.Input
          render={<Input />}
          aria-label={texts.search}
          aria-expanded={isListed && results.length > 0}
          placeholder={texts.searchFor}
          onFocus={() => setOpen(true)}
          onClick={() => {
            setOpen(true)
            setTopic(null)
          }}
        />
        <Card floats className="search-panel" hidden={!isListed && (!isOpen || topic === null)}>
          <Autocomplete.List aria-label={texts.results} hidden={!isListed || results.length === 0}>
            {(result: Result) => (
              <Autocomplete.Item
                key={`${result.kind} ${result.key}`}
                className="search-result"
                value={result}
                onClick={() => choose(result)}
              >
                <strong>
                  <Sentence text={result.title} />
                </strong>
                <small>{result.kind === 'link' ? singleFile.linkKind : texts.kinds[result.kind]}</small>
                <span>
                  <Sentence text={result.note} />
                </span>
              </Autocomplete.Item>
            )}
          </Autocomplete.List>
          <div role="status">
            {isListed && results.length === 0 ? (
              <p className="search-note">
                {typeof search === 'string' ? texts[search] : texts.nothing(query)}
              </p>
            ) : null}
            <Suspense fallback={<p className="search-note">{texts.loading}</p>}>
              {topic === null ? null : <TopicCard id={topic} />}
            </Suspense>
          </div>
        </Card>
      </Autocomplete.Root>
    </search>
  )
}

// The events panel: filters above, the table below, and a message if the list is empty.

import { useEffect, useState } from 'react'
import type { Level } from '../../../../session/protocol/views.ts'
import { Button } from '../../../design/controls/button.tsx'
import { Checkbox, Field, Input, Select } from '../../../design/controls/field.tsx'
import { useLazyTexts } from '../../../i18n/use-texts.ts'
import { useSelection } from '../../../store/selection.ts'
import { useView } from '../../../store/view.ts'
import { EventTable } from './event-table.tsx'
import { defaultFilters, isFiltered, useFilters } from './filters.ts'
import type { RowsSnapshot } from './row-source.ts'
import './events.css'
import { useSyncExternalStore } from 'react'
import { LoadingBoundary } from '../../../design/loading-boundary.tsx'
import { call } from '../../../store/backend.ts'
import { getHistoryKey } from '../../../store/view.ts'
import { toRowFilter } from './filters.ts'
import type { RowSource } from './row-source.ts'
import { createRowSource } from './row-source.ts'

export function EventsPanel() {
  const { source, snapshot } = useRows()
  return (
    <div className="events">
      <Toolbar snapshot={snapshot} />
      {snapshot.error === null ? (
        <div className="events-body">
          <EventTable source={source} snapshot={snapshot} />
          {snapshot.total === 0 && <EmptyState isLoaded={snapshot.isLoaded} />}
        </div>
      ) : (
        <ErrorState error={snapshot.error} onRetry={source.refresh} />
      )}
    </div>
  )
}

/** The verbosity levels: key events only (`story`), with details, and everything (`noise`). */
const levels: readonly Level[] = ['story', 'detail', 'noise']

function Toolbar({ snapshot }: { readonly snapshot: RowsSnapshot }) {
  const texts = useLazyTexts().events
  const filters = useFilters()
  return (
    <div className="events-toolbar">
      <Field>
        {texts.level}
        <Select
          size="small"
          value={filters.level}
          onChange={({ target }) => {
            const level = levels.find((option) => option === target.value)
            if (level !== undefined) useFilters.setState({ level })
          }}
        >
          {levels.map((level) => (
            <option key={level} value={level}>
              {texts.levels[level]}
            </option>
          ))}
        </Select>
      </Field>
      <ProcessFilter />
      <SearchField />
      <ChainFilter />
      <span className="events-count" role="status">
        {snapshot.isLoaded ? texts.count(snapshot.total) : texts.loading}
        <DroppedEvents count={snapshot.dropped} />
      </span>
    </div>
  )
}

/** The number of older events that are no longer recorded. */
const DroppedEvents = ({ count }: { readonly count: number }) =>
  count === 0 ? null : (
    <LoadingBoundary>
      <DroppedEventsLabel count={count} />
    </LoadingBoundary>
  )

function DroppedEventsLabel({ count }: { readonly count: number }) {
  const texts = useLazyTexts().scale
  const recording = useView((view) => view.recording)
  const droppedByType = Object.entries(recording?.dropped ?? {}).sort(([, a], [, b]) => b - a)
  return (
    <span title={droppedByType.map(([type, eventCount]) => `${type} ${eventCount}`).join('\n')}>
      {texts.dropped(count)}
    </span>
  )
}

function ProcessFilter() {
  const texts = useLazyTexts().events
  const process = useFilters((filters) => filters.process)
  const processes = useView(({ diagram }) => diagram.processes)
  return (
    <Field>
      {texts.process}
      <Select
        size="small"
        value={process}
        onChange={({ target }) => useFilters.setState({ process: target.value })}
      >
        <option value="">{texts.allProcesses}</option>
        {Object.keys(processes).map((id) => (
          <option key={id}>{id}</option>
        ))}
      </Select>
    </Field>
  )
}

const SEARCH_DEBOUNCE_MILLIS = 200
/** The longest text that the backend's `events` call accepts. */
const MAX_SEARCH_LENGTH = 256

function SearchField() {
  const texts = useLazyTexts().events
  const text = useFilters((filters) => filters.text)
  const [input, setInput] = useState(text)
  useEffect(() => setInput(text), [text])
  const isTooLong = input.length > MAX_SEARCH_LENGTH
  useEffect(() => {
    if (isTooLong) return
    const timer = window.setTimeout(() => useFilters.setState({ text: input }), SEARCH_DEBOUNCE_MILLIS)
    return () => window.clearTimeout(timer)
  }, [input, isTooLong])
  return (
    <>
      <Field>
        <span className="visually-hidden">{texts.search}</span>
        <Input
          size="small"
          type="search"
          className="events-search"
          aria-invalid={isTooLong}
          placeholder={`${texts.search}: ${texts.searchHint}`}
          value={input}
          onChange={({ target }) => setInput(target.value)}
        />
      </Field>
      {isTooLong ? (
        <span role="alert" className="events-search-error">
          {texts.searchTooLong(input.length, MAX_SEARCH_LENGTH)}
        </span>
      ) : null}
    </>
  )
}

/**
 * Restricts the list to the causal chain of the event that was selected when the filter was enabled.
 * Selecting another event doesn't change the chain.
 */
function ChainFilter() {
  const texts = useLazyTexts().events
  const chain = useFilters((filters) => filters.chain)
  const selected = useSelection((selection) => selection.selected)
  const seq = selected?.kind === 'event' ? selected.seq : null
  return (
    <Field title={texts.chainHint}>
      <Checkbox
        checked={chain !== null}
        disabled={chain === null && seq === null}
        onChange={({ target }) => useFilters.setState({ chain: target.checked ? seq : null })}
      />{' '}
      {texts.chain}
    </Field>
  )
}

function EmptyState({ isLoaded }: { readonly isLoaded: boolean }) {
  const texts = useLazyTexts().events
  const filters = useFilters()
  if (!isLoaded) return null
  return (
    <div className="events-empty">
      <p>{isFiltered(filters) ? texts.emptyFiltered : texts.empty}</p>
      {isFiltered(filters) && (
        <Button size="small" onClick={() => useFilters.setState(defaultFilters)}>
          {texts.reset}
        </Button>
      )}
    </div>
  )
}

function ErrorState({ error, onRetry }: { readonly error: string; readonly onRetry: () => void }) {
  const texts = useLazyTexts().events
  return (
    <div className="events-empty" role="alert">
      <p>
        {texts.error} {error}
      </p>
      <Button size="small" onClick={onRetry}>
        {texts.retry}
      </Button>
    </div>
  )
}

const REFRESH_MILLIS = 200

/** Loads the rows that match the current filters, and refreshes them as the clock moves. */
function useRows(): { readonly source: RowSource; readonly snapshot: RowsSnapshot } {
  const [source] = useState(() => createRowSource((query) => call('events', query)))
  const filters = useFilters()
  const scope = useView(getHistoryKey)
  const isOpened = useView(({ opened }) => opened)
  // Future rows would reveal the answer to an open question.
  const isQuestionOpen = useView(({ lesson }) => lesson?.phase === 'question')
  useEffect(() => {
    if (isOpened)
      source.setFilter(
        isQuestionOpen ? { ...toRowFilter(filters), future: false } : toRowFilter(filters),
        scope,
      )
  }, [source, filters, scope, isOpened, isQuestionOpen])
  useEffect(() => {
    let timer: number | undefined
    const unsubscribe = useView.subscribe((view, before) => {
      if (view.frameCount === before.frameCount || timer !== undefined) return
      timer = window.setTimeout(() => {
        timer = undefined
        source.refresh()
      }, REFRESH_MILLIS)
    })
    return () => {
      window.clearTimeout(timer)
      unsubscribe()
    }
  }, [source])
  return { source, snapshot: useSyncExternalStore(source.subscribe, source.getSnapshot) }
}

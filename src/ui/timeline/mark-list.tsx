// Several marks of almost the same moment: one button, which opens the list of them.

import './mark-list.css'
import { Popover } from '@base-ui/react/popover'
import { useClock } from '../design/moment.ts'
import { useTexts } from '../i18n/use-texts.ts'
import type { NamedMark } from './mark.ts'
import { goToMark, keyOf } from './mark.ts'
import type { Crowd } from './mark-places.ts'

export function MarkList({ crowd: { marks, lead, isNamed } }: { readonly crowd: Crowd<NamedMark> }) {
  const texts = useTexts().timeline
  const clock = useClock()
  const name = texts.crowd(marks.length)
  return (
    <Popover.Root>
      <Popover.Trigger
        className={`mark mark-crowd${marks.some(({ mark }) => mark.kind === 'fault') ? ' has-fault' : ''}`}
        tabIndex={isNamed ? 0 : -1}
        aria-label={name}
        title={[name, ...marks.map(({ long }) => long)].join('\n')}
      >
        <i>×{marks.length}</i>
        {isNamed ? lead.short : null}
      </Popover.Trigger>
      <Popover.Portal>
        <Popover.Positioner className="mark-place" side="top" sideOffset={6} collisionPadding={8}>
          <Popover.Popup className="mark-list" aria-label={name}>
            <ol>
              {marks.map((one) => (
                <li key={keyOf(one)}>
                  <Popover.Close onClick={() => goToMark(one.mark)}>
                    <time>{clock(one.mark.at)}</time> {one.long}
                  </Popover.Close>
                </li>
              ))}
            </ol>
          </Popover.Popup>
        </Popover.Positioner>
      </Popover.Portal>
    </Popover.Root>
  )
}

// The context menu of an item on the stage. Its entries inspect, use, heal or break the item.

import './menu.css'
import { Menu } from '@base-ui/react/menu'
import type { FocusEvent, ReactNode } from 'react'
import { useMemo, useRef } from 'react'
import type { StageView } from '../../../session/protocol/views.ts'
import { useLateTexts, useTexts, useTranslated } from '../../i18n/use-texts.ts'
import { draftFault } from '../../store/fault-draft.ts'
import { request } from '../../store/host.ts'
import { injectFault, restore } from '../../store/inject-fault.ts'
import { askWhy, select, subjectKey } from '../../store/selection.ts'
import { useView } from '../../store/view.ts'
import { ActionWords } from './action-words.tsx'
import { firstSentence, groupFaults } from './fault-groups.ts'
import { activeFaults } from './fault-targets.ts'
import { HealWords } from './heal-words.tsx'
import type { StageMenu as OpenMenu, PossibleFault } from './menu-state.ts'
import { faultsFor, linksAt, openMenu, useCatalogue } from './menu-state.ts'
import { perform } from './perform.ts'
import { suggestedActions } from './suggested-actions.ts'

const NEAR = { side: 'bottom', align: 'start', collisionPadding: 8, positionMethod: 'fixed' } as const

export function StageMenu({ menu }: { readonly menu: OpenMenu }) {
  const { x, y, name } = menu
  const texts = useTexts().stage
  const pointer = useMemo(() => ({ getBoundingClientRect: () => new DOMRect(x, y, 0, 0) }), [x, y])
  // When the menu closes, the focus returns to its earlier place.
  const before = useMemo(() => ({ current: document.activeElement as HTMLElement | null }), [])
  const isNew = useRef(true)
  const beginAtFirst = ({ currentTarget }: FocusEvent<HTMLDivElement>): void => {
    if (isNew.current) currentTarget.querySelector<HTMLElement>('[role="menuitem"]')?.focus()
    isNew.current = false
  }
  return (
    <Menu.Root open modal={false} onOpenChange={(isOpen) => (isOpen ? undefined : openMenu(null))}>
      <Menu.Portal>
        <Menu.Positioner className="menu-place" anchor={pointer} {...NEAR}>
          <Menu.Popup
            className="menu"
            data-steady
            aria-label={texts.menuFor(name)}
            finalFocus={before}
            onFocus={beginAtFirst}
          >
            <Entries menu={menu} />
          </Menu.Popup>
        </Menu.Positioner>
      </Menu.Portal>
    </Menu.Root>
  )
}

function Entries({ menu: { subject, x, y } }: { readonly menu: OpenMenu }) {
  const texts = useLateTexts().menu
  const stage = useView((view) => view.stage)
  const catalogue = useCatalogue((state) => state.faults)
  const possible = faultsFor(subject, stage, catalogue)
  const serviceRequests = useView(({ views }) => views.serviceRequests)
  const actions = suggestedActions(subject, stage, possible, serviceRequests)
  const isNamed = ({ entry: { name } }: PossibleFault): boolean =>
    actions.some(({ does }) => 'fault' in does && does.fault.fault === name && name !== 'process-down')
  const others = possible.filter((fault) => !isNamed(fault))
  const links = linksAt(subject, stage)
  return (
    <>
      <p className="menu-name" aria-hidden="true">
        {shortName(subject, stage)}
      </p>
      <Menu.Item onClick={() => select(subject)}>{texts.lookInside}</Menu.Item>
      {subject.kind === 'event' ? (
        <>
          <Menu.Item
            onClick={() => {
              select(subject)
              askWhy()
            }}
          >
            {texts.why}
          </Menu.Item>
          <Menu.Item onClick={() => request('seek', { seq: subject.seq })}>{texts.goToMoment}</Menu.Item>
        </>
      ) : null}
      {activeFaults(subject, stage).map(({ id, fault, target }) => (
        <Menu.Item key={id} className="menu-heal" onClick={() => void restore(id)}>
          <HealWords fault={fault} target={target} />
        </Menu.Item>
      ))}
      {actions.map((action) => (
        <Menu.Item key={JSON.stringify(action.does)} onClick={() => perform(action)}>
          <ActionWords action={action} />
        </Menu.Item>
      ))}
      {others.length === 0 && links.length === 0 ? null : <Menu.Separator className="menu-line" />}
      {others.length === 0 ? null : (
        <More label={texts.breakOtherwise}>
          <OtherFaults faults={others} />
        </More>
      )}
      {links.length === 0 ? null : (
        <More label={texts.connections}>
          {links.map((link) => {
            const name = texts.linkName(link.from, link.to)
            return (
              <Menu.Item
                key={subjectKey(link)}
                closeOnClick={false}
                onClick={() => {
                  select(link)
                  openMenu({ subject: link, name, x, y })
                }}
              >
                {name}
              </Menu.Item>
            )
          })}
        </More>
      )}
    </>
  )
}

/** The menu's title: the name of the thing. Null: the menu belongs to a message. */
function shortName(subject: OpenMenu['subject'], { pods }: StageView): string | null {
  if (subject.kind === 'pod') return pods[subject.uid]?.name ?? null
  if (subject.kind === 'host') return subject.name
  if (subject.kind === 'process' || subject.kind === 'member') return subject.id
  return subject.kind === 'link' ? `${subject.from} – ${subject.to}` : null
}

function More({ label, children }: { readonly label: string; readonly children: ReactNode }) {
  return (
    <Menu.SubmenuRoot>
      <Menu.SubmenuTrigger className="menu-more">
        {label}
        <span aria-hidden="true">›</span>
      </Menu.SubmenuTrigger>
      <Menu.Portal>
        <Menu.Positioner className="menu-place" collisionPadding={8} positionMethod="fixed" alignOffset={-6}>
          <Menu.Popup className="menu menu-wide" data-steady>
            {children}
          </Menu.Popup>
        </Menu.Positioner>
      </Menu.Portal>
    </Menu.SubmenuRoot>
  )
}

function OtherFaults({ faults }: { readonly faults: readonly PossibleFault[] }) {
  const texts = useLateTexts().menu
  const translated = useTranslated()
  // The first one that has something to choose besides its duration.
  const draft = faults.find(({ entry }) => Object.keys(entry.parameters).length > 0) ?? faults[0]
  return (
    <>
      {groupFaults(faults).map(([group, own]) => (
        <Menu.Group key={group}>
          <Menu.GroupLabel className="menu-group">{texts.groups[group]}</Menu.GroupLabel>
          {own.map(({ entry, target }) => (
            <Menu.Item
              key={entry.name}
              onClick={() => void injectFault({ fault: entry.name, target: target })}
            >
              {translated(entry.title)}
              <small>{firstSentence(translated(entry.explains))}</small>
            </Menu.Item>
          ))}
        </Menu.Group>
      ))}
      {draft === undefined ? null : (
        <>
          <Menu.Separator className="menu-line" />
          <Menu.Item onClick={() => draftFault(draft.entry.name, draft.target)}>
            {texts.chooseFault}
          </Menu.Item>
        </>
      )}
    </>
  )
}

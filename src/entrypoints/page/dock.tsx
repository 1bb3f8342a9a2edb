// The dock below the timeline, with the terminal and an optional tool beside it. It shares the page's height
// with the diagram.

import { reserveCopy } from '../../ui/design/copy-text.ts'
import './dock.css'
import type { KeyboardEvent } from 'react'
import { useState } from 'react'
import { Button } from '../../ui/design/controls/button.tsx'
import { useTexts } from '../../ui/i18n/use-texts.ts'
import { panels } from '../../ui/page/panels/index.ts'
import type { Panel } from '../../ui/page/panels/shared/panel.ts'
import { PanelBody } from '../../ui/page/panels/shared/panel-body.tsx'
import { openDialog, openDrawerTab, useMode } from '../../ui/store/mode.ts'
import { usePane } from '../../ui/store/pane.ts'
import { useIsPage } from '../../ui/store/route.ts'
import { showTools, useSettings } from '../../ui/store/settings.ts'
import { useView } from '../../ui/store/view.ts'
import { Resizer } from './resizer.tsx'

const TOOLS = panels.filter(({ placement }) => placement === 'drawer')

/**
 * With more workloads than this, the dock stays collapsed to give the diagram space until the user interacts
 * with it.
 */
const COLLAPSE_WORKLOAD_THRESHOLD = 8

/** @param hasTools false to show only the terminal, as in a lesson */
export function Dock({ hasTools }: { readonly hasTools: boolean }) {
  const { app, kubectl } = useTexts()
  const selectedTabId = useMode((mode) => mode.drawerTab)
  // Copying as a test is only offered in the Lab, because the test kit replays the user's actions on the
  // Lab's cluster.
  const runsLabCluster = useView(({ scenario }) => scenario?.name === 'lab') && hasTools
  const isRemoteCluster = useIsPage('attached')
  const areToolsOpen = useSettings(({ tools }) => tools)
  const isToolsPane = usePane(({ pane }) => pane === 'tools')
  const isReplaying = useView(({ clock }) => clock.isReplay)
  const showsTool = hasTools && !isReplaying && (areToolsOpen || isToolsPane)
  const activeTool = showsTool ? (TOOLS.find(({ id }) => id === selectedTabId) ?? TOOLS[0]) : undefined
  const [hasInteracted, setHasInteracted] = useState(false)
  const hasManyWorkloads = useView(
    ({ application }) => (application?.workloads.length ?? 0) > COLLAPSE_WORKLOAD_THRESHOLD,
  )
  const isCollapsed = hasManyWorkloads && !hasInteracted && activeTool === undefined
  const noteInteraction = (): void => setHasInteracted(true)
  return (
    <div
      className="dock"
      data-theme="dark"
      data-docked
      data-replay={isReplaying}
      data-tool={activeTool !== undefined}
      data-low={isCollapsed}
      onInput={noteInteraction}
      onPointerUp={noteInteraction}
    >
      <Resizer panelName={activeTool === undefined ? 'dock' : 'dockWithTool'} />
      <div className="dock-bar">
        <b aria-hidden="true">
          <svg viewBox="0 0 16 16" width="14" height="14" aria-hidden="true">
            <path d="M2 3.5 6.5 8 2 12.500M8.500 13H14" />
          </svg>
          {kubectl.title}
        </b>
        {runsLabCluster ? (
          <Button variant="quiet" size="small" className="dock-test" onClick={copyTest}>
            {app.copyTest}
          </Button>
        ) : null}
        {runsLabCluster && !isRemoteCluster ? (
          <Button
            size="small"
            className="dock-user-files"
            onClick={() => useMode.setState({ dropScreen: true })}
          >
            {app.userFiles}
          </Button>
        ) : null}
      </div>
      <TerminalStrip />
      {hasTools ? <ToolTabs activeTool={activeTool} /> : null}
      {activeTool === undefined ? null : (
        <section className="drawer" aria-label={app.drawer}>
          <Resizer panelName="tool" />
          <div
            role="tabpanel"
            id="drawer-panel"
            aria-labelledby={`tab-${activeTool.id}`}
            className="drawer-content"
          >
            <PanelBody key={activeTool.id} panel={activeTool} />
          </div>
        </section>
      )}
    </div>
  )
}

/** @param activeTool undefined if no tool is open */
function ToolTabs({ activeTool }: { readonly activeTool: Panel | undefined }) {
  const texts = useTexts()
  const onKeyDown = (event: KeyboardEvent<HTMLDivElement>): void => {
    const offset = { ArrowRight: 1, ArrowLeft: -1 }[event.key]
    if (offset === undefined) return
    event.preventDefault()
    event.stopPropagation()
    const currentIndex = activeTool === undefined ? 0 : TOOLS.indexOf(activeTool)
    const next = TOOLS[(currentIndex + offset + TOOLS.length) % TOOLS.length]
    if (next === undefined) return
    openDrawerTab(next.id, { focus: false })
    event.currentTarget.querySelector<HTMLElement>(`[data-tab="${next.id}"]`)?.focus()
  }
  return (
    <div className="dock-tabs">
      <div role="tablist" aria-label={texts.app.drawer} onKeyDown={onKeyDown}>
        {TOOLS.map((tab) => (
          <Button
            variant="plain"
            key={tab.id}
            role="tab"
            id={`tab-${tab.id}`}
            data-tab={tab.id}
            aria-selected={tab === activeTool}
            aria-controls={tab === activeTool ? 'drawer-panel' : undefined}
            tabIndex={tab === (activeTool ?? TOOLS[0]) ? 0 : -1}
            onClick={() => openDrawerTab(tab.id, { focus: tab.focusesOnOpen === true })}
          >
            {tab.title(texts)}
          </Button>
        ))}
      </div>
      {activeTool === undefined ? null : (
        <Button
          variant="quiet"
          shape="square"
          className="dock-close"
          aria-label={texts.app.closeTool}
          title={texts.app.closeTool}
          onClick={() => showTools(false)}
        >
          <svg viewBox="0 0 16 16" width="12" height="12" aria-hidden="true">
            <path d="M3 3 13 13M13 3 3 13" />
          </svg>
        </Button>
      )}
    </div>
  )
}

function TerminalStrip() {
  const texts = useTexts()
  const terminal = panels.find(({ placement }) => placement === 'terminal')
  return terminal === undefined ? null : (
    <section className="terminal-strip" aria-label={terminal.title(texts)}>
      <PanelBody panel={terminal} />
    </section>
  )
}

function copyTest(): void {
  reserveCopy()
  openDialog('test')
}

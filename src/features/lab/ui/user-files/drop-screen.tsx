// The screen on which users drop their files. It previews the cluster that the files will run on and offers
// two examples.

import './drop-screen.css'
import type { ChangeEvent } from 'react'
import { useEffect, useRef } from 'react'
import type {
  ApplicationMachines,
  MachineOverrides,
} from '../../../../session/protocol/application-report.ts'
import { DEFAULT_MACHINES } from '../../../../session/protocol/application-report.ts'
import type { FolderFiles } from '../../../../session/protocol/calls.ts'
import { Button } from '../../../../ui/design/controls/button.tsx'
import { useLazyTexts } from '../../../../ui/i18n/use-texts.ts'
import type { InputFile } from '../../../../ui/page/frame/input-files.ts'
import { listPickedFiles } from '../../../../ui/page/frame/input-files.ts'
import { getErrorMessage } from '../../../../ui/store/error-message.ts'
import { useMode } from '../../../../ui/store/mode.ts'
import { notify } from '../../../../ui/store/notices.ts'
import { useUserFiles } from '../../../../ui/store/user-files.ts'
import { EXAMPLES } from './examples.ts'
import { MachineChoice } from './machine-choice.tsx'

interface DropScreenProps {
  readonly onFilesSelected: (selectedFiles: readonly InputFile[]) => Promise<void>
  /** @param name The example's name, if the files are an example. */
  readonly onOpen: (files: FolderFiles, machines?: MachineOverrides, name?: string) => Promise<void>
}

const PASTED_FILE_NAME = 'pasted.yaml'
const [, TICKETS_EXAMPLE] = EXAMPLES

/** If `text` is omitted, the editor keeps the previously pasted text. */
const openPasteEditor = (text?: string): void =>
  useUserFiles.setState(({ pendingFiles }) => ({
    showsPendingFiles: true,
    pendingFiles: {
      files: { [PASTED_FILE_NAME]: text ?? pendingFiles?.files[PASTED_FILE_NAME] ?? '' },
      report: null,
    },
  }))

function usePaste(): void {
  useEffect(() => {
    const onPaste = (event: ClipboardEvent): void => {
      if (useUserFiles.getState().showsPendingFiles) return
      event.preventDefault()
      openPasteEditor(event.clipboardData?.getData('text/plain'))
    }
    document.addEventListener('paste', onPaste)
    return () => document.removeEventListener('paste', onPaste)
  }, [])
}

export function DropScreen({ onFilesSelected, onOpen }: DropScreenProps) {
  const texts = useLazyTexts().userFiles
  const desiredMachines = useUserFiles((state) => state.desiredMachines)
  const machines = {
    nodes: desiredMachines.nodes ?? Math.max(DEFAULT_MACHINES.nodes, desiredMachines.zones ?? 0),
    zones: desiredMachines.zones ?? DEFAULT_MACHINES.zones,
    nodeCpu: desiredMachines.nodeCpu ?? DEFAULT_MACHINES.nodeCpu,
    nodeMemory: desiredMachines.nodeMemory ?? DEFAULT_MACHINES.nodeMemory,
  }
  const openExample = (example: (typeof EXAMPLES)[number]): void =>
    void example.load().then(
      (files) => onOpen(files, example.machines, example.name),
      (error: unknown) => notify(getErrorMessage(error)),
    )
  usePaste()
  return (
    <main className="drop-screen">
      <div className="drop-main" id="stage">
        <DropZone onFilesSelected={onFilesSelected} />
        <div className="drop-machines">
          <MachineChoice
            machines={machines}
            onChange={(change) =>
              useUserFiles.setState({ desiredMachines: { ...desiredMachines, ...change } })
            }
          />
          <p>{texts.nodeSettingsHint}</p>
        </div>
        <ClusterSketch machines={machines} />
      </div>
      <div className="drop-sidebar">
        <section>
          <h2>{texts.sideTitle}</h2>
          <p>{texts.sideText}</p>
          <p>{texts.privacyNote}</p>
        </section>
        <section>
          <h3>{texts.examples}</h3>
          {EXAMPLES.map((example) => (
            <Button
              variant="plain"
              className="drop-example"
              key={example.name}
              onClick={() => openExample(example)}
            >
              <b>{texts.exampleNames[example.name]}</b>
              <span>
                {texts.exampleSize(example.workloads, example.machines.nodes, example.machines.zones)}
              </span>
            </Button>
          ))}
        </section>
        <footer>
          <Button variant="primary" size="large" onClick={() => openExample(TICKETS_EXAMPLE)}>
            {texts.openTickets}
          </Button>
          <Button variant="quiet" onClick={() => useMode.setState({ dropScreen: false })}>
            {texts.back}
          </Button>
        </footer>
      </div>
    </main>
  )
}

function DropZone({ onFilesSelected }: Pick<DropScreenProps, 'onFilesSelected'>) {
  const texts = useLazyTexts().userFiles
  const fileInput = useRef<HTMLInputElement>(null)
  const folderInput = useRef<HTMLInputElement>(null)
  const onPicked = ({ target }: ChangeEvent<HTMLInputElement>): void => {
    if (target.files !== null && target.files.length > 0) void onFilesSelected(listPickedFiles(target.files))
    // Reset the input so that the user can select the same file again after editing it.
    target.value = ''
  }
  return (
    <section className="drop-zone">
      <h1>{texts.dropHere}</h1>
      <p>{texts.dropHint}</p>
      <div>
        <Button onClick={() => fileInput.current?.click()}>{texts.chooseFiles}</Button>
        <Button onClick={() => folderInput.current?.click()}>{texts.chooseFolder}</Button>
        <Button onClick={() => openPasteEditor()}>{texts.paste}</Button>
      </div>
      <p>{texts.tools}</p>
      <input ref={fileInput} type="file" hidden multiple onChange={onPicked} />
      <input ref={folderInput} type="file" hidden webkitdirectory="" onChange={onPicked} />
    </section>
  )
}

/** For each row of the sketch, the indexes of the nodes that have a Pod. */
const SKETCH_ROWS = [
  { name: 'frontend', pods: [0, 1, 2] },
  { name: 'search', pods: [3, 5] },
  { name: 'api', pods: [0, 4] },
  { name: 'database', pods: [2] },
] as const

const MAX_UNCROWDED_NODES = 6
const NODE_PREFIX = 'node-'
const zoneName = (index: number): string => `zone-${String.fromCharCode('a'.charCodeAt(0) + index)}`

/** Assigns nodes to zones round-robin, as the simulated cluster does. */
function ClusterSketch({ machines: { nodes, zones } }: { readonly machines: ApplicationMachines }) {
  const texts = useLazyTexts().userFiles
  const nodeIndexes = Array.from({ length: nodes }, (_, index) => index)
  return (
    <div className="drop-sketch" aria-hidden="true" data-crowded={nodes > MAX_UNCROWDED_NODES}>
      <div className="sketch-rows">
        {SKETCH_ROWS.map(({ name }) => (
          <div key={name}>
            <span>{texts.rows[name]}</span>
          </div>
        ))}
      </div>
      <div className="sketch-zones">
        {nodeIndexes.slice(0, zones).map((zone) => {
          const zoneNodes = nodeIndexes.filter((node) => node % zones === zone)
          return (
            <div key={zone} className="sketch-zone" style={{ flexGrow: zoneNodes.length }}>
              <small>{zoneName(zone)}</small>
              {zoneNodes.map((node) => (
                <div key={node} className="sketch-node">
                  <b>
                    <span>{NODE_PREFIX}</span>
                    {node + 1}
                  </b>
                  {SKETCH_ROWS.map(({ name, pods }) => (
                    <div key={name}>
                      {pods.some((pod) => pod % nodes === node) ? <i>{texts.pod}</i> : null}
                    </div>
                  ))}
                </div>
              ))}
            </div>
          )
        })}
      </div>
    </div>
  )
}

// The files, processes and clock visible to programs in a login shell. They are based on a snapshot of the
// machine, with the programs' writes layered on top.

import type { FileChanges, MachineSnapshot } from '../../cluster/node/machine/machine-calls.ts'
import { lookUpIdentity } from '../../linux/files/accounts.ts'
import type { FileEntry } from '../../linux/files/files.ts'
import { Files } from '../../linux/files/files.ts'
import type { Identity } from '../../linux/files/identity.ts'
import { ROOT } from '../../linux/files/identity.ts'
import type { Installation, ProcessView, Signal, System } from '../../linux/shell/system.ts'
import type { Json } from '../../simulator/json.ts'
import { isJsonObject } from '../../simulator/json.ts'
import type { Micros } from '../../simulator/micros.ts'
import { readYaml, YamlReadError } from '../shared/bounded-yaml.ts'
import { toYamlText } from '../shared/print/yaml-text.ts'

/** A file map that records every write and deletion. */
class ChangeTrackingFileMap extends Map<string, FileEntry> {
  readonly changes = new Map<string, FileEntry | null>()

  /** Starts with the machine's files and no recorded changes. */
  constructor(entries: MachineSnapshot['files']) {
    super()
    for (const [path, entry] of entries) super.set(path, withText(entry))
  }

  override set(path: string, entry: FileEntry): this {
    this.changes.set(path, entry)
    return super.set(path, entry)
  }

  override delete(path: string): boolean {
    this.changes.set(path, null)
    return super.delete(path)
  }
}

// cache: the YAML text of each frozen manifest.
const manifestTexts = new WeakMap<object, string>()

/** kubeadm's manifests are stored as parsed objects, so their YAML text is rendered here for the user. */
function withText(entry: FileEntry): FileEntry {
  if (entry.kind !== 'file' || entry.document === undefined || entry.text !== '') return entry
  const text = manifestTexts.get(entry.document) ?? toYamlText(entry.document)
  manifestTexts.set(entry.document, text)
  return { ...entry, text }
}

type Layer = ReadonlyMap<string, FileEntry>

// cache: the latest lower layer for each set of preinstalled files, with the generated files that it includes.
const lowerLayers = new WeakMap<Layer, { readonly generatedFiles: unknown; readonly layer: Layer }>()

/** Returns the preinstalled files and those that the machine generates, such as logs. */
function getLowerLayer(installedFiles: Layer, { given: generatedFiles }: MachineSnapshot): Layer {
  const cached = lowerLayers.get(installedFiles)
  if (cached?.generatedFiles === generatedFiles) return cached.layer
  const layer = new Map([...installedFiles, ...generatedFiles])
  lowerLayers.set(installedFiles, { generatedFiles, layer })
  return layer
}

const POD_KIND_PATTERN = /\bkind["']?\s*:\s*["']?Pod\b/

/**
 * Attaches the parsed object to any file that contains a Pod manifest, regardless of its name, because the
 * simulated kubelet doesn't parse YAML.
 */
function withDocument(entry: FileEntry | null): FileEntry | null {
  if (entry?.kind !== 'file' || !POD_KIND_PATTERN.test(entry.text)) return entry
  try {
    const [first] = readYaml(entry.text)
    const value = first?.value as Json | undefined
    return isJsonObject(value) && value.kind === 'Pod' ? { ...entry, document: value } : entry
  } catch (error) {
    if (error instanceof YamlReadError) return entry
    throw error
  }
}

const DEBIAN: Installation = Object.freeze({ flavor: 'gnu', sh: 'dash' })

export class MachineSystem implements System {
  readonly now: Micros
  readonly hostname: string
  readonly address: string
  readonly installed = DEBIAN
  readonly lazyCode: System['lazyCode']
  readonly files: Files
  readonly user: Identity
  readonly pid: number
  readonly processes: readonly ProcessView[]
  /** The programs' output is shown to the user. */
  readonly purpose = 'show'
  readonly memory: number
  readonly disk: System['disk']
  /** Signals to send to the machine's processes after the program's current synchronous step. */
  readonly signals: { readonly pid: number; readonly signal: Signal }[] = []
  private readonly upperLayer: ChangeTrackingFileMap
  private readonly terminal: System
  private readonly installedFiles: ReadonlyMap<string, FileEntry>

  /**
   * @param terminal the system on the client side of the SSH session, which receives the output and runs the
   * jobs
   * @param user the name of the user who runs the programs
   */
  constructor(
    snapshot: MachineSnapshot,
    installedFiles: ReadonlyMap<string, FileEntry>,
    terminal: System,
    user = 'root',
  ) {
    this.now = terminal.now
    this.lazyCode = terminal.lazyCode
    this.hostname = snapshot.hostname
    this.address = snapshot.address
    this.memory = snapshot.memory
    this.disk = { ...snapshot.disk, source: '/dev/sda1' }
    this.pid = terminal.pid
    const shell = { pid: terminal.pid, command: ['-bash'], startedAt: terminal.now }
    const jobs = terminal.processes.filter(({ job }) => job !== undefined)
    this.processes = [...snapshot.processes, shell, ...jobs]
    this.upperLayer = new ChangeTrackingFileMap(snapshot.files)
    const lowerLayer = getLowerLayer(installedFiles, snapshot)
    const rootFiles = new Files(lowerLayer, this.upperLayer, [], terminal.now)
    this.user = user === 'root' ? ROOT : (lookUpIdentity(rootFiles, user) ?? ROOT)
    this.files =
      user === 'root' ? rootFiles : new Files(lowerLayer, this.upperLayer, [], terminal.now, false, this.user)
    // In a nested session, the machine in between runs none of the jobs, and its PIDs mean nothing here.
    this.terminal = terminal instanceof MachineSystem ? terminal.terminal : terminal
    this.installedFiles = installedFiles
  }

  get changes(): FileChanges {
    return [...this.upperLayer.changes].map(([path, entry]) => {
      // A `gone` entry is a whiteout for a deleted file. Deleting a preinstalled file is permanent, whereas
      // logs and other generated files reappear.
      const isRegenerated = entry?.kind === 'gone' && !this.installedFiles.has(path)
      return [path, isRegenerated ? null : withDocument(entry)] as const
    })
  }

  random(): number {
    return this.terminal.random()
  }

  write(descriptor: 1 | 2, text: string): void {
    this.terminal.write(descriptor, text)
  }

  signal(pid: number, signal: Signal): boolean {
    if (this.terminal.processes.some((process) => process.pid === pid))
      return this.terminal.signal(pid, signal)
    const exists = this.processes.some((process) => process.pid === pid)
    if (exists) this.signals.push({ pid, signal })
    return exists
  }

  setDispositions(): void {
    // A login shell receives no signals.
  }

  takeSignals(): readonly Signal[] {
    return []
  }
}

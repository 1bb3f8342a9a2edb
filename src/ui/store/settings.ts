// The user's settings, persisted in localStorage. Storage may be unavailable or contain invalid data, so each
// value is validated and falls back to its default.

import { create } from 'zustand'
import type { StepSize } from '../../session/protocol/page-api.ts'
import type { Language } from '../../simulator/localized-text.ts'
import { DEFAULT_LANGUAGE, LANGUAGES } from '../../simulator/localized-text.ts'
import { readStored, writeStored } from './storage.ts'

export type Theme = 'auto' | 'light' | 'dark'
/**
 * `column` is the side column, and `dock` is the area that holds the terminal. `dockWithTool` is the dock
 * while a tool panel (`tool`) is open beside the terminal. `exerciseColumn` is the side column of an
 * exercise, which is wider because it shows the whole task at once.
 */
export type ResizableArea = 'column' | 'exerciseColumn' | 'dock' | 'dockWithTool' | 'tool'

export interface Settings {
  readonly language: Language
  readonly theme: Theme
  readonly stepSize: StepSize
  /** True to show background messages, such as heartbeats. */
  readonly showNoise: boolean
  /** The widths of the columns and `tool`, and the heights of `dock` and `dockWithTool`, in CSS pixels. */
  readonly sizes: Readonly<Record<ResizableArea, number>>
  /** True if a tool is open beside the terminal. */
  readonly tools: boolean
  /** True if exercises show the cluster diagram above the terminal. */
  readonly map: boolean
}

export const sizeLimits: Readonly<Record<ResizableArea, readonly [min: number, max: number]>> = {
  column: [320, 720],
  exerciseColumn: [320, 720],
  dock: [96, 900],
  dockWithTool: [96, 900],
  tool: [280, 1200],
}

const storageKey = 'vitrine.settings'

const defaults: Settings = {
  language: DEFAULT_LANGUAGE,
  theme: 'auto',
  stepSize: 'message',
  showNoise: false,
  sizes: { column: 412, exerciseColumn: 500, dock: 198, dockWithTool: 312, tool: 440 },
  tools: false,
  map: true,
}

const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null

const oneOf = <T extends string>(values: readonly T[], value: unknown): T | undefined =>
  values.find((candidate) => candidate === value)

/** Parses the stored text. Invalid values get their default. */
export function parseSettings(text: string | null, preferredLanguages: readonly string[]): Settings {
  const stored = parseJson(text)
  const sizes = isRecord(stored.sizes) ? stored.sizes : {}
  const parseSize = (area: ResizableArea): number => {
    const value = sizes[area]
    const [min, max] = sizeLimits[area]
    return typeof value === 'number' && value >= min && value <= max ? value : defaults.sizes[area]
  }
  return {
    language: oneOf(LANGUAGES, stored.language) ?? detectLanguage(preferredLanguages),
    theme: oneOf(['auto', 'light', 'dark'], stored.theme) ?? defaults.theme,
    stepSize: oneOf(['message', 'write', 'chapter', 'until-quiet'], stored.stepSize) ?? defaults.stepSize,
    showNoise: stored.showNoise === true,
    sizes: {
      column: parseSize('column'),
      exerciseColumn: parseSize('exerciseColumn'),
      dock: parseSize('dock'),
      dockWithTool: parseSize('dockWithTool'),
      tool: parseSize('tool'),
    },
    tools: stored.tools === true,
    map: stored.map !== false,
  }
}

function parseJson(text: string | null): Readonly<Record<string, unknown>> {
  if (text === null) return {}
  try {
    const value: unknown = JSON.parse(text)
    return isRecord(value) ? value : {}
  } catch {
    return {}
  }
}

const getPrimarySubtag = (tag: string): string => tag.toLowerCase().replace(/-.*/, '')

/** Matches the first preferred language regardless of its region or script, so `zh-TW` selects `zh-CN`. */
export const detectLanguage = ([preferred = '']: readonly string[]): Language =>
  LANGUAGES.find((language) => getPrimarySubtag(language) === getPrimarySubtag(preferred)) ?? DEFAULT_LANGUAGE

const loadSettings = (): Settings =>
  parseSettings(readStored(storageKey), globalThis.navigator?.languages ?? [])

export const useSettings = create<Settings>(loadSettings)

/** Changes settings and saves them to storage. */
export function changeSettings(change: Partial<Settings>): void {
  useSettings.setState(change)
  // Start from the stored settings, because the current ones may include temporary overrides.
  writeStored(storageKey, { ...loadSettings(), ...change })
}

/** Changes settings without writing to storage, for example for `?lang=`. */
export const overrideSettings = (change: Partial<Settings>): void => useSettings.setState(change)

export function resize(area: ResizableArea, size: number): void {
  const [min, max] = sizeLimits[area]
  const { sizes } = useSettings.getState()
  changeSettings({ sizes: { ...sizes, [area]: Math.round(Math.min(max, Math.max(min, size))) } })
}

export const showTools = (tools: boolean): void => changeSettings({ tools })

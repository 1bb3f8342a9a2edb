// Sets the language, the theme and the sizes of the panels as attributes and properties of the document.

import { useEffect, useLayoutEffect, useState } from 'react'
import { useTexts } from '../../i18n/use-texts.ts'
import { useIsIncident } from '../../store/exercise.ts'
import { useMode } from '../../store/mode.ts'
import { useSettings } from '../../store/settings.ts'

export function useDocumentAttributes(): void {
  const { app } = useTexts()
  const { language, theme, sizes } = useSettings()
  const { present, embed } = useMode()
  const autoTheme = useAutoTheme()
  useLayoutEffect(() => {
    const root = document.documentElement
    root.lang = language
    root.dataset.theme = theme === 'auto' ? autoTheme : theme
    root.dataset.present = String(present)
    root.dataset.embed = String(embed)
    root.style.setProperty('--column-width', `${sizes.column}px`)
    root.style.setProperty('--exercise-column-width', `${sizes.exerciseColumn}px`)
    root.style.setProperty('--dock-height', `${sizes.dock}px`)
    root.style.setProperty('--dock-with-tool-height', `${sizes.dockWithTool}px`)
    root.style.setProperty('--tool-width', `${sizes.tool}px`)
    document.title = `${app.name} · ${app.tagline}`
  }, [language, theme, autoTheme, present, embed, sizes, app])
}

/** Returns the theme for the `auto` setting: dark during an incident, and otherwise the system's theme. */
export function useAutoTheme(): 'light' | 'dark' {
  const isIncident = useIsIncident()
  const [prefersDark, setPrefersDark] = useState(
    () => window.matchMedia('(prefers-color-scheme: dark)').matches,
  )
  useEffect(() => {
    const query = window.matchMedia('(prefers-color-scheme: dark)')
    const handleChange = (): void => setPrefersDark(query.matches)
    query.addEventListener('change', handleChange)
    return () => query.removeEventListener('change', handleChange)
  }, [])
  return prefersDark || isIncident ? 'dark' : 'light'
}

// The buttons for the language and the theme. Every page has them in its header.

import './switches.css'
import { Button } from '../design/controls/button.tsx'
import { languages } from '../i18n/load-texts.ts'
import { switchLanguage } from '../i18n/switch-language.ts'
import { useLanguage, useTexts } from '../i18n/use-texts.ts'
import type { Theme } from '../store/settings.ts'
import { changeSettings, useSettings } from '../store/settings.ts'

/** Shows the name of the other language, in that language. */
export function LanguageSwitch() {
  const texts = useTexts().app
  const current = useLanguage()
  const other = languages.find((language) => language !== current) ?? current
  return (
    <Button variant="quiet" lang={other} onClick={() => switchLanguage(other)}>
      {other === 'en' ? texts.english : texts.chinese}
    </Button>
  )
}

const nextTheme: Readonly<Record<Theme, Theme>> = { auto: 'light', light: 'dark', dark: 'auto' }

export function ThemeSwitch() {
  const texts = useTexts().app
  const theme = useSettings((settings) => settings.theme)
  const name = { auto: texts.themeAuto, light: texts.themeLight, dark: texts.themeDark }[theme]
  return (
    <Button
      variant="quiet"
      shape="square"
      className="theme"
      aria-label={name}
      title={name}
      onClick={() => changeSettings({ theme: nextTheme[theme] })}
    >
      <svg viewBox="0 0 16 16" width="16" height="16" aria-hidden="true">
        <circle cx="8" cy="8" r="6" />
        {theme === 'auto' ? <path d="M8 2a6 6 0 0 1 0 12Z" /> : null}
        {theme === 'dark' ? <circle cx="8" cy="8" r="6" className="full" /> : null}
      </svg>
    </Button>
  )
}

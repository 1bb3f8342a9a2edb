import { expect, test, vi } from 'vitest'
import { useSettings } from '../store/settings.ts'
import { getLoadedTexts, loadTexts } from './load-texts.ts'
import { switchLanguage } from './switch-language.ts'
import { getCurrentTexts } from './use-texts.ts'

/** On a busy machine, compiling a catalog takes longer than the default timeout of one second. */
const WAIT_OPTIONS = { timeout: 60_000 }

// A single test, because a loaded language stays loaded.
test('switches the language after its messages load, and the last choice wins', async () => {
  const replaceState = vi.fn()
  const location = new URL('http://localhost/?run=kubectl+get+pod/web&lang=en#part')
  vi.stubGlobal('window', { location, history: { state: 'kept', replaceState } })
  useSettings.setState({ language: 'en' })
  expect(() => getLoadedTexts('zh-CN')).toThrow('The texts in zh-CN are not loaded.')
  await loadTexts('en')

  switchLanguage('zh-CN')
  expect(useSettings.getState().language).toBe('en')
  expect(getCurrentTexts().app.help).toBe('Help and shortcuts')
  await vi.waitFor(() => expect(useSettings.getState().language).toBe('zh-CN'), WAIT_OPTIONS)
  expect(getCurrentTexts().app.help).toBe('帮助与快捷键')
  expect(replaceState.mock.calls).toEqual([['kept', '', '?run=kubectl+get+pod/web&lang=zh-CN#part']])

  switchLanguage('en')
  switchLanguage('zh-CN')
  switchLanguage('en')
  await vi.waitFor(() => expect(useSettings.getState().language).toBe('en'), WAIT_OPTIONS)
  await new Promise((resolve) => setTimeout(resolve, 20))
  expect(useSettings.getState().language).toBe('en')
})

// The store's own messages. They aren't in the main catalog, which may be the download that has failed.

import type { LocalizedText } from '../../simulator/localized-text.ts'

export const NOT_DOWNLOADED: LocalizedText = {
  en: 'Part of Vitrine couldn’t be downloaded. Check your connection, then try again. If that doesn’t help, reload the page.',
  'zh-CN': '部分组件下载失败。请检查网络后重试；如果仍然失败，请刷新页面。',
}

export const UNREADABLE: LocalizedText = {
  en: 'The browser’s storage can’t be read at the moment. Try again, or restart the browser.',
  'zh-CN': '暂时无法读取浏览器存储。请重试，或重启浏览器。',
}

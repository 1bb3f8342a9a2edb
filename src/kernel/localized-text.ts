// A text in each language of the page. Faults, checks, projections and views all use it, so it lies below them.

export type Language = 'zh-CN' | 'en'
export type LocalizedText = Readonly<Record<Language, string>>

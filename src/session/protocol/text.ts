// A text in each language of the page.

export type Language = 'zh-CN' | 'en'
export type Text = Readonly<Record<Language, string>>

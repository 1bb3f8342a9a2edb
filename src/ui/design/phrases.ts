// Finds good line breaks in Chinese text, which browsers would otherwise break between any two characters.
// `Intl.Segmenter` finds the words, and short words are then attached to a neighbor: a number to its unit, 把
// to the next word, and 的 to the previous word.

/**
 * Matches text that must not wrap: a flag with a short value, a hyphenated name with trailing Chinese
 * punctuation, or a number with its unit.
 */
export const NO_WRAP_PATTERN =
  /((?<!\S)--?[A-Za-z][\w-]*(?:=[\w.:]{0,12}(?![\w.:/]))?|[A-Za-z][A-Za-z0-9]*(?:-[A-Za-z0-9]+)+[：，。；、）”]*|\d+ (?:s|ms|min)\b)/

/** With `word-break: keep-all`, WebKit doesn't break after these marks unless a `<wbr>` follows. */
export const ENDS_WITH_PUNCTUATION = /[，。；：、]$/

/**
 * Words that must not start a line. Other single-character words (numbers, prepositions, adverbs and verbs)
 * must not end one.
 */
const NO_BREAK_BEFORE =
  /^(?:[的了着过吗呢吧们地得里上下中时后前内外间者器数库店员队点处起来去掉完到成进出开住好慢走错个台份条次家层]|[起出下回进过]来|[之以][前后]|[上里]面|不[了到去开])$/
/** Words of several characters that must not end a line, such as measure words. */
const NO_BREAK_AFTER =
  /^(?:.{0,2}[个台份条次块家层位种步天些]|没有|.[不没]|可以|已经|正在|还[是有]|只[有能]|不[会能再]|多少|多久|什么|不用|一直|重新|马上|仍然|继续|任何|所有|其中|[\d.]+)$/
/** Compound terms that the segmenter's dictionary would split. */
const TERMS =
  /(控制器管理器|节点控制器|负载均衡器|控制平面|命名空间|端点列表|调谐|过半数|出事|一会儿|怎么样|运行时|不可达|未就绪|滚动更新|期望状态|工作负载|环境变量|资源清单|资源配额|网络策略|就绪探针|存活探针|启动探针|自动扩缩|持久卷|调度器|控制器|选择器|声明式|数据包)/

/** Matches a command-line flag, which must not be separated from its leading hyphens. */
const FLAG = /^--?[A-Za-z]/

/**
 * The width, in Chinese characters, beyond which a phrase is extended only by words that must not start a
 * line.
 */
const MAX_PHRASE_WIDTH = 7

const segmenter = 'Segmenter' in Intl ? new Intl.Segmenter('zh', { granularity: 'word' }) : null

const isChinese = (text: string): boolean => /^\p{Script=Han}/u.test(text)

/** Estimates the width of a text in em. A Chinese character counts as 1, and an ASCII character as 0.55. */
export const estimateEmWidth = (text: string): number =>
  text.length - 0.45 * (text.match(/[ -~]/g)?.length ?? 0)

/** Matches a flag, a Latin word or number, or a run of Chinese characters, whitespace or other symbols. */
const TOKEN_PATTERN =
  /(?<!\S)--?[A-Za-z][\w.:/%=-]*|[A-Za-z\d][\w.:/%-]*|\p{Script=Han}+|\s+|[^\sA-Za-z\d\p{Script=Han}]+/gu

function splitWords(text: string, wordSegmenter: Intl.Segmenter): readonly string[] {
  const segmentUnlessTerm = (piece: string): readonly string[] =>
    TERMS.test(piece) ? [piece] : Array.from(wordSegmenter.segment(piece), ({ segment }) => segment)
  const parts = text.match(TOKEN_PATTERN) ?? []
  return parts.flatMap((part) => (isChinese(part) ? part.split(TERMS).flatMap(segmentUnlessTerm) : [part]))
}

/**
 * Returns true if `word` must stay on the same line as `phrase`.
 * @param phrase the text since the last possible line break
 * @param previousWord the last word of `phrase`
 */
function shouldJoin(phrase: string, previousWord: string, word: string): boolean {
  if (FLAG.test(word)) return false
  // An opening bracket or quote stays with the next word, and other punctuation with the previous one.
  if (/^[^\p{L}\p{N}（“《]/u.test(word) || /[（“《]$/.test(phrase)) return true
  if (/[^\p{L}\p{N}]$/u.test(phrase)) return false
  const isSingleCharacter = isChinese(previousWord) && previousWord.length === 1
  if (NO_BREAK_BEFORE.test(word) || (word === '不' && isSingleCharacter)) return true
  const bindsToNext =
    NO_BREAK_AFTER.test(previousWord) ||
    (isSingleCharacter && (!NO_BREAK_BEFORE.test(previousWord) || phrase.length === 1))
  return bindsToNext && estimateEmWidth(phrase + word) <= MAX_PHRASE_WIDTH
}

/**
 * Splits text into phrases, between which a line may break. Whitespace between phrases is returned as a
 * separate item. Returns null if the text contains no Chinese or the browser lacks `Intl.Segmenter`.
 */
export function splitPhrases(text: string): readonly string[] | null {
  if (segmenter === null || !/\p{Script=Han}/u.test(text)) return null
  const pieces: string[] = []
  let previousWord = ''
  let space = ''
  for (const word of splitWords(text, segmenter)) {
    if (/^\s/.test(word)) {
      space = word
      continue
    }
    const phrase = pieces.at(-1)
    if (phrase !== undefined && shouldJoin(phrase, previousWord, word))
      pieces[pieces.length - 1] = phrase + space + word
    else pieces.push(...(space === '' ? [] : [space]), word)
    previousWord = word
    space = ''
  }
  if (space !== '') pieces.push(space)
  return pieces
}

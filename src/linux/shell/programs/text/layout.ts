// Programs that change the layout of text, such as `nl`, `fold`, `fmt`, `tac` and `rev`.
import { parseOptions } from '../../options.ts'
import type { Program } from '../../program.ts'
import { joinLines, transformLines } from './lines.ts'

const nl: Program = (call) => {
  const options = parseOptions(call.args, 'b:w:s:n:v:i:h:f:d:l:p', {
    'body-numbering': 'b',
    'number-width': 'w',
    'number-separator': 's',
    'number-format': 'n',
  })
  const style = options.get('b') ?? 't'
  const width = Number(options.get('w') ?? 6)
  const separator = options.get('s') ?? '\t'
  const format = options.get('n') ?? 'rn'
  const step = Number(options.get('i') ?? 1)
  let number = Number(options.get('v') ?? 1) - step
  return transformLines(call, options.operands, (lines) =>
    lines.map((line) => {
      if (style === 'n' || (style === 't' && line === '')) return ' '.repeat(width + separator.length) + line
      number += step
      const text = String(number)
      const label = format === 'ln' ? text.padEnd(width) : text.padStart(width, format === 'rz' ? '0' : ' ')
      return label + separator + line
    }),
  )
}

/** Wraps lines at a fixed width. With `-s`, it breaks after a space. */
const fold: Program = (call) => {
  const options = parseOptions(
    call.args.map((arg) => arg.replace(/^-(\d+)$/, '-w$1')),
    'w:sbc',
    { width: 'w', spaces: 's' },
  )
  const width = Number(options.get('w') ?? 80)
  if (!Number.isInteger(width) || width < 1)
    return call.fail(`invalid number of columns: ${call.quote(options.get('w') ?? '')}`)
  const wrapLine = (line: string): readonly string[] => {
    const parts: string[] = []
    let rest = line
    while (rest.length > width) {
      const blank = options.has('s') ? rest.slice(0, width).lastIndexOf(' ') : -1
      const end = blank < 0 ? width : blank + 1
      parts.push(rest.slice(0, end))
      rest = rest.slice(end)
    }
    return [...parts, rest]
  }
  return transformLines(call, options.operands, (lines) => lines.flatMap(wrapLine))
}

/** Reflows each paragraph to the given width. */
const fmt: Program = (call) => {
  const options = parseOptions(
    call.args.map((arg) => arg.replace(/^-(\d+)$/, '-w$1')),
    'w:su',
    { width: 'w' },
  )
  const width = Number(options.get('w') ?? 75)
  return transformLines(call, options.operands, (lines) => {
    const result: string[] = []
    let current = ''
    for (const line of [...lines, '']) {
      for (const word of line.split(/\s+/).filter((part) => part !== '')) {
        if (current !== '' && current.length + 1 + word.length > width) {
          result.push(current)
          current = ''
        }
        current += (current === '' ? '' : ' ') + word
      }
      if (line !== '') continue
      if (current !== '') result.push(current)
      if (result.length > 0) result.push('')
      current = ''
    }
    return result.slice(0, -1)
  })
}

const expand: Program = (call) => {
  const options = parseOptions(call.args, 't:i', { tabs: 't' })
  const width = Number(options.get('t') ?? 8)
  return transformLines(call, options.operands, (lines) =>
    lines.map((line) => {
      let text = ''
      for (const character of line)
        text += character === '\t' ? ' '.repeat(width - (text.length % width)) : character
      return text
    }),
  )
}

const unexpand: Program = (call) => {
  const options = parseOptions(call.args, 't:a', { tabs: 't' })
  const width = Number(options.get('t') ?? 8)
  return transformLines(call, options.operands, (lines) =>
    lines.map((line) =>
      line.replace(
        /^ +/,
        (blanks) => '\t'.repeat(Math.floor(blanks.length / width)) + ' '.repeat(blanks.length % width),
      ),
    ),
  )
}

const tac: Program = (call) => {
  const texts = call.readInputs(parseOptions(call.args, 'bs:r').operands)
  call.out = texts
    .map((text) => (text === null ? '' : (text.match(/[^\n]*\n|[^\n]+$/g) ?? []).reverse().join('')))
    .join('')
  return texts.includes(null) ? 1 : 0
}

const rev: Program = (call) => {
  const texts = call.readInputs(parseOptions(call.args, '').operands)
  call.out = texts
    .map((text) =>
      (text ?? '')
        .split('\n')
        .map((line) => [...line].reverse().join(''))
        .join('\n'),
    )
    .join('')
  return texts.includes(null) ? 1 : 0
}

const strings: Program = (call) => {
  const options = parseOptions(
    call.args.map((arg) => arg.replace(/^-(\d+)$/, '-n$1')),
    'n:a',
    { bytes: 'n' },
  )
  const minLength = Number(options.get('n') ?? 4)
  const texts = call.readInputs(options.operands)
  for (const text of texts)
    call.out += joinLines((text ?? '').split(/[^\t -~]+/).filter((part) => part.length >= minLength))
  return texts.includes(null) ? 1 : 0
}

export const LAYOUT_PROGRAMS: Readonly<Record<string, Program>> = {
  nl,
  fold,
  fmt,
  expand,
  unexpand,
  tac,
  rev,
  strings,
}

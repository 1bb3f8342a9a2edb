// Programs that split or combine columns: `cut`, `paste`, `comm`, `join` and `column`.
import { compareBytewise } from '../../../files/files.ts'
import { parseOptions } from '../../options.ts'
import type { Program } from '../../program.ts'
import { interpretEscapes } from '../escapes.ts'
import { joinLines, linesOf, parseRangeList, transformLines } from './lines.ts'

const TAB_WIDTH = 8
const TERMINAL_WIDTH = 80

const cut: Program = (call) => {
  const options = parseOptions(
    call.args,
    'd:f:c:b:snz',
    {
      delimiter: 'd',
      fields: 'f',
      characters: 'c',
      bytes: 'b',
      'only-delimited': 's',
      complement: '!',
      'output-delimiter': 'o',
    },
    'o:!',
  )
  if (options.error !== '') return call.usageError(options.error)
  const delimiter = options.get('d') ?? '\t'
  const characters = options.get('c') ?? options.get('b')
  const list = characters ?? options.get('f')
  if (list === undefined) return call.usageError('you must specify a list of bytes, characters, or fields')
  if ([...delimiter].length !== 1) return call.usageError('the delimiter must be a single character')
  const isListed = parseRangeList(list)
  if (isListed === null)
    return call.usageError(
      `invalid ${characters === undefined ? 'field' : 'byte/character position'} value ${call.quote(list)}`,
    )
  const isSelected = (position: number): boolean => isListed(position) !== options.has('!')
  const outputDelimiter = options.get('o') ?? (characters === undefined ? delimiter : '')
  const cutLine = (line: string): string => {
    const parts = characters === undefined ? line.split(delimiter) : [...line]
    return parts.filter((_part, i) => isSelected(i + 1)).join(outputDelimiter)
  }
  return transformLines(call, options.operands, (lines) =>
    lines
      .filter((line) => !options.has('s') || line.includes(delimiter))
      .map((line) => (characters === undefined && !line.includes(delimiter) ? line : cutLine(line))),
  )
}

const paste: Program = (call) => {
  const options = parseOptions(call.args, 'd:sz', { delimiters: 'd', serial: 's' })
  const delimiters = [...interpretEscapes(options.get('d') ?? '\t')]
  const delimiterAt = (index: number): string => delimiters[index % Math.max(1, delimiters.length)] ?? ''
  const names = options.operands.length === 0 ? ['-'] : options.operands
  const texts = names.map((name) => (name === '-' ? '' : call.readFile(name)))
  if (texts.includes(null)) return 1
  // Multiple `-` operands take lines from standard input in round-robin order.
  const input = names.includes('-') ? linesOf(call.stdin) : []
  const stdinCount = names.filter((name) => name === '-').length
  let nextStdinSlot = 0
  const columns = names.map((name, i) => {
    if (name !== '-') return linesOf(texts[i] ?? '')
    const slot = nextStdinSlot++
    if (options.has('s')) return slot === 0 ? input : []
    return input.filter((_line, index) => index % stdinCount === slot)
  })
  const joinRow = (parts: readonly string[]): string =>
    parts.reduce((text, part, i) => text + (i === 0 ? '' : delimiterAt(i - 1)) + part, '')
  const length = Math.max(...columns.map((column) => column.length))
  call.out = joinLines(
    options.has('s')
      ? columns.map(joinRow)
      : Array.from({ length }, (_none, index) => joinRow(columns.map((column) => column[index] ?? ''))),
  )
  return 0
}

const comm: Program = (call) => {
  const options = parseOptions(call.args, '123z')
  const [first, second] = options.operands.map((name) => call.readFile(name))
  if (options.operands.length < 2)
    return call.usageError(
      options.operands.length === 0
        ? 'missing operand'
        : `missing operand after ${call.quote(options.operands[0] ?? '')}`,
    )
  if (first === null || second === null || first === undefined || second === undefined) return 1
  const [a, b] = [linesOf(first), linesOf(second)]
  const add = (column: '1' | '2' | '3', line: string): void => {
    if (options.has(column)) return
    const indent = ['1', '2'].filter(
      (otherColumn) => otherColumn < column && !options.has(otherColumn),
    ).length
    call.out += `${'\t'.repeat(indent)}${line}\n`
  }
  for (let i = 0, j = 0; i < a.length || j < b.length; ) {
    const [left, right] = [a[i], b[j]]
    const order = left === undefined ? 1 : right === undefined ? -1 : compareBytewise(left, right)
    if (order <= 0) i++
    if (order >= 0) j++
    if (order < 0) add('1', left ?? '')
    else if (order > 0) add('2', right ?? '')
    else add('3', left ?? '')
  }
  return 0
}

const join: Program = (call) => {
  const options = parseOptions(call.args, '1:2:j:t:a:v:o:e:i')
  const [first, second] = options.operands.map((name) => call.readFile(name))
  if (first === null || second === null) return 1
  if (first === undefined || second === undefined) return call.usageError('missing operand')
  const separator = options.get('t')
  const splitFields = (line: string): readonly string[] =>
    separator === undefined ? line.trim().split(/[ \t]+/) : line.split(separator)
  const [leftKeyIndex, rightKeyIndex] = [options.get('1'), options.get('2')].map(
    (fieldOption) => Number(fieldOption ?? options.get('j') ?? 1) - 1,
  )
  const [a, b] = [linesOf(first).map(splitFields), linesOf(second).map(splitFields)]
  const omitField = (fields: readonly string[], index = 0): readonly string[] =>
    fields.filter((_field, i) => i !== index)
  const printRow = (
    key: string,
    leftFields: readonly string[] | null,
    rightFields: readonly string[] | null,
  ): void => {
    const format = options.get('o')
    const fields =
      format === undefined
        ? [
            key,
            ...(leftFields === null ? [] : omitField(leftFields, leftKeyIndex)),
            ...(rightFields === null ? [] : omitField(rightFields, rightKeyIndex)),
          ]
        : format.split(/[ ,]/).map((spec) => {
            if (spec === '0') return key
            const [file, field] = spec.split('.')
            return (file === '1' ? leftFields : rightFields)?.[Number(field) - 1] ?? options.get('e') ?? ''
          })
    call.out += `${fields.join(separator ?? ' ')}\n`
  }
  const printsUnpaired = (file: string): boolean =>
    options.all('a').includes(file) || options.all('v').includes(file)
  const pairedRows = new Set<readonly string[]>()
  for (const leftFields of a) {
    const key = leftFields[leftKeyIndex ?? 0] ?? ''
    const matches = b.filter((rightFields) => rightFields[rightKeyIndex ?? 0] === key)
    for (const rightFields of matches) {
      pairedRows.add(rightFields)
      if (!options.has('v')) printRow(key, leftFields, rightFields)
    }
    if (matches.length === 0 && printsUnpaired('1')) printRow(key, leftFields, null)
  }
  if (printsUnpaired('2'))
    for (const rightFields of b)
      if (!pairedRows.has(rightFields)) printRow(rightFields[rightKeyIndex ?? 0] ?? '', null, rightFields)
  return 0
}

/** With `-t`, aligns the input as a table. Otherwise, arranges the lines in columns. */
const column: Program = (call) => {
  const options = parseOptions(call.args, 'ts:o:N:R:nc:x', {
    table: 't',
    separator: 's',
    'output-separator': 'o',
    'table-columns': 'N',
  })
  const separator = options.get('s')
  const texts = call.readInputs(options.operands)
  const lines = texts.flatMap((text) => linesOf(text ?? '')).filter((line) => line.trim() !== '')
  if (!options.has('t')) {
    const maxLength = Math.max(0, ...lines.map((line) => line.length))
    const width = Math.ceil((maxLength + 1) / TAB_WIDTH) * TAB_WIDTH
    const count = Math.max(1, Math.floor(TERMINAL_WIDTH / Math.max(1, width)))
    const height = Math.ceil(lines.length / count)
    const padCell = (text: string): string => text + '\t'.repeat(Math.ceil((width - text.length) / TAB_WIDTH))
    for (let i = 0; i < height; i++) {
      const row = lines.filter((_line, index) => index % height === i)
      const cells = row.map((text, index) => (index < row.length - 1 ? padCell(text) : text))
      call.out += `${cells.join('')}\n`
    }
    return 0
  }
  const rows = lines.map((line) =>
    separator === undefined
      ? line.trim().split(/[ \t]+/)
      : line.split(new RegExp(`[${separator.replace(/[\\\]^-]/g, '\\$&')}]`)),
  )
  const names = options.get('N')?.split(',')
  if (names !== undefined) rows.unshift(names)
  const widths = rows.reduce<number[]>((maxWidths, row) => {
    for (const [i, text] of row.entries()) maxWidths[i] = Math.max(maxWidths[i] ?? 0, [...text].length)
    return maxWidths
  }, [])
  const rightAligned = new Set((options.get('R') ?? '').split(',').map(Number))
  const outputDelimiter = options.get('o') ?? '  '
  call.out = joinLines(
    rows.map((row) =>
      row
        .map((text, i) => {
          const padding = ' '.repeat(Math.max(0, (widths[i] ?? 0) - [...text].length))
          if (rightAligned.has(i + 1)) return padding + text
          return i === widths.length - 1 || (i === row.length - 1 && outputDelimiter === '  ')
            ? text
            : text + padding
        })
        .join(outputDelimiter),
    ),
  )
  return texts.includes(null) ? 1 : 0
}

export const COLUMN_PROGRAMS: Readonly<Record<string, Program>> = { cut, paste, comm, join, column }

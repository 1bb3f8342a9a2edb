// Executes simple SQL statements: CREATE, SHOW, USE, INSERT, DROP, and SELECT or DELETE with at most one
// condition. Performs no I/O.

import type { SqlResult, Table } from '../../../linux/shell/programs/databases/protocol.ts'
import { isTable } from '../../../linux/shell/programs/databases/protocol.ts'
import { getOwn, isJsonObject } from '../../../simulator/json.ts'

/** Keyed by database and table. */
export type Databases = Record<string, Record<string, Table>>

export const isDatabases = (value: unknown): value is Databases =>
  isJsonObject(value) &&
  Object.values(value).every((tables) => isJsonObject(tables) && Object.values(tables).every(isTable))

/** Creates a record without a prototype, because a user may name a table `constructor`. */
export const createRecord = <T>(members: Readonly<Record<string, T>> = {}): Record<string, T> =>
  Object.assign(Object.create(null), members)

export interface SqlSession {
  readonly databases: Databases
  readonly database: string
  /** The values of `@@hostname`, `version()` and the like. */
  readonly builtins: Readonly<Record<string, string>>
}

/**
 * Executes one kind of statement, given the capture groups of its pattern. In the result, `done` is the
 * completion message for the client.
 */
type Statement = (session: SqlSession, ...parts: readonly string[]) => SqlResult

const unquote = (value: string): string => value.trim().replace(/^(['"`])([\s\S]*)\1$/, '$2')

/** Splits at commas that are outside quotes and parentheses. */
function splitList(text: string): readonly string[] {
  const parts: string[] = ['']
  let quote = ''
  let depth = 0
  for (const char of text) {
    if (quote !== '') quote = char === quote ? '' : quote
    else if (char === "'" || char === '"') quote = char
    else if (char === '(') depth++
    else if (char === ')') depth--
    if (char === ',' && quote === '' && depth === 0) parts.push('')
    else parts.push(`${parts.pop() ?? ''}${char}`)
  }
  return parts.map((part) => part.trim())
}

/** Resolves a qualified name such as `shop.items`, or a plain name in the session's current database. */
const resolveTableName = (
  rawName: string,
  { database }: SqlSession,
): readonly [databaseName: string, table: string] => {
  const [firstPart = '', secondPart] = rawName.split('.')
  return secondPart === undefined ? [database, firstPart] : [firstPart, secondPart]
}

const listResult = (title: string, names: readonly string[]): SqlResult => ({
  table: { columns: [title], rows: names.toSorted().map((name) => [name]) },
})
const missingTableError = (table: string): SqlResult => ({ error: `Table '${table}' doesn't exist` })

const createDatabase: Statement = ({ databases }, name = '') => {
  databases[name] ??= createRecord()
  return { done: 'CREATE DATABASE', affected: 1 }
}

const use: Statement = ({ databases }, name = '') =>
  Object.hasOwn(databases, name)
    ? { done: 'Database changed', affected: 0, database: name }
    : { error: `Unknown database '${name}'` }

const createTable: Statement = (session, rawName = '', definition = '') => {
  const [databaseName, table] = resolveTableName(rawName, session)
  const tables = session.databases[databaseName]
  if (tables === undefined)
    return { error: databaseName === '' ? 'No database selected' : `Unknown database '${databaseName}'` }
  const columns = splitList(definition)
    .filter(
      (columnDefinition) => !/^(?:primary|foreign|unique|key|index|constraint)\b/i.test(columnDefinition),
    )
    .map((columnDefinition) => unquote(columnDefinition.split(/\s/)[0] ?? ''))
  tables[table] ??= { columns, rows: [] }
  return { done: 'CREATE TABLE', affected: 0 }
}

const insert: Statement = (session, rawName = '', columns = '', values = '') => {
  const [databaseName, name] = resolveTableName(rawName, session)
  const tables = session.databases[databaseName]
  const table = tables?.[name]
  if (tables === undefined || table === undefined) return missingTableError(`${databaseName}.${name}`)
  const insertColumns = columns === '' ? table.columns : splitList(columns).map(unquote)
  const rows = splitList(values).map((row, i) => {
    const cells = splitList(row.slice(1, -1)).map(unquote)
    const autoId = String(table.rows.length + i + 1)
    return table.columns.map(
      (column) => cells[insertColumns.indexOf(column)] ?? (column === 'id' ? autoId : 'NULL'),
    )
  })
  tables[name] = { ...table, rows: [...table.rows, ...rows] }
  return { done: `INSERT 0 ${rows.length}`, affected: rows.length }
}

/** `select … from` and `delete from`, with one condition at most. */
const selectOrDelete: Statement = (
  session,
  verb = '',
  selectList = '',
  rawName = '',
  column = '',
  value = '',
  limit = '',
) => {
  const [databaseName, name] = resolveTableName(rawName, session)
  const tables = session.databases[databaseName]
  const table = tables?.[name]
  if (tables === undefined || table === undefined) return missingTableError(`${databaseName}.${name}`)
  const columnIndex = table.columns.indexOf(column)
  if (column !== '' && columnIndex < 0) return { error: `Unknown column '${column}' in 'where clause'` }
  const matchesWhere = (row: readonly string[]): boolean =>
    column === '' || row[columnIndex] === unquote(value)
  const rows = table.rows.filter(matchesWhere)
  if (verb.toLowerCase() === 'delete') {
    tables[name] = { ...table, rows: table.rows.filter((row) => !matchesWhere(row)) }
    return { done: `DELETE ${rows.length}`, affected: rows.length }
  }
  if (/^count\(.*\)$/i.test(selectList.trim()))
    return { table: { columns: [selectList.trim()], rows: [[String(rows.length)]] } }
  const columns = selectList.trim() === '*' ? table.columns : splitList(selectList).map(unquote)
  const unknownColumn = columns.find((columnName) => !table.columns.includes(columnName))
  if (unknownColumn !== undefined) return { error: `Unknown column '${unknownColumn}' in 'field list'` }
  const limitedRows = limit === '' ? rows : rows.slice(0, Number(limit))
  return {
    table: {
      columns,
      rows: limitedRows.map((row) =>
        columns.map((columnName) => row[table.columns.indexOf(columnName)] ?? ''),
      ),
    },
  }
}

const select: Statement = ({ builtins }, list = '') => {
  const columns = splitList(list)
  const values = columns.map(
    (expression) =>
      getOwn(builtins, expression.toLowerCase()) ??
      (/^(?:[\d.]+|'.*'|".*")$/.test(expression) ? unquote(expression) : null),
  )
  return values.includes(null)
    ? UNSUPPORTED_STATEMENT
    : { table: { columns, rows: [values.map((value) => value ?? '')] } }
}

const drop: Statement = (session, kind = '', rawName = '') => {
  const dropsTable = kind.toLowerCase() === 'table'
  const [databaseName, name] = dropsTable ? resolveTableName(rawName, session) : ['', rawName]
  const parent: Record<string, unknown> = dropsTable
    ? (session.databases[databaseName] ?? {})
    : session.databases
  if (!Object.hasOwn(parent, name)) return { error: `Unknown ${kind.toLowerCase()} '${rawName}'` }
  delete parent[name]
  return { done: `DROP ${kind.toUpperCase()}`, affected: 0 }
}

const UNSUPPORTED_STATEMENT: SqlResult = { error: 'this simulated server supports only simple statements' }

/** Limits the input length, because the patterns below take quadratic time. */
const MAX_STATEMENT_LENGTH = 10_000

const NAME = '[`"]?([\\w.]+)[`"]?'
const STATEMENTS: readonly (readonly [pattern: string, statement: Statement])[] = [
  [`create (?:database|schema) (?:if not exists )?${NAME}.*`, createDatabase],
  ['show databases', ({ databases }) => listResult('Database', Object.keys(databases))],
  [`use ${NAME}`, use],
  [
    'show tables',
    ({ databases, database }) => listResult(`Tables_in_${database}`, Object.keys(databases[database] ?? {})),
  ],
  [`create table (?:if not exists )?${NAME} ?\\((.*)\\)[^)]*`, createTable],
  [`insert into ${NAME} ?(?:\\(([^)]*)\\))? ?values ?(\\(.*\\))`, insert],
  [`(select|delete)(.*?)from ${NAME}(?: where ${NAME} ?= ?(.+?))?(?: limit (\\d+))?`, selectOrDelete],
  ['select (.+)', select],
  [`drop (table|database) (?:if exists )?${NAME}`, drop],
]

/** Executes one statement. Write statements modify the session's databases in place. */
export function executeSql(session: SqlSession, sql: string): SqlResult {
  if (sql.length > MAX_STATEMENT_LENGTH)
    return { error: 'the statement is too long for this simulated server' }
  // Collapse whitespace outside string literals, because the patterns expect single spaces.
  const text = sql
    .trim()
    .replace(/;$/, '')
    .replace(/'[^']*'|\s+/g, (part) => (part.startsWith("'") ? part : ' '))
    .trim()
  for (const [pattern, statement] of STATEMENTS) {
    const match = new RegExp(`^${pattern}$`, 'is').exec(text)
    if (match !== null) return statement(session, ...match.slice(1).map((part) => part ?? ''))
  }
  return UNSUPPORTED_STATEMENT
}

// The modules about texts: `base64`, `hashlib`, `shlex`, `string`, `textwrap`, `urllib.parse`.
import { decodeBytes, encodeBytes } from '../../../linux/encodings/base64.ts'
import { sumOf } from '../../../linux/shell/programs/text/checksums.ts'
import { fromBytes, toBytes } from '../methods.ts'
import { str } from '../text.ts'
import type { Native, Value } from '../values.ts'
import {
  Bytes,
  Class,
  Dict,
  Instance,
  List,
  Module,
  method,
  native,
  raised,
  Tuple,
  toIndex,
  toText,
  typeNamed,
} from '../values.ts'

const bytesFrom = (value: Value | undefined): Bytes => {
  if (value instanceof Bytes) return value
  if (typeof value === 'string') return toBytes(value)
  throw raised('TypeError', 'a bytes-like object is required')
}

const encode = (isSafe: boolean): Native =>
  native('b64encode', ([value]) => {
    if (!(value instanceof Bytes)) throw raised('TypeError', "a bytes-like object is required, not 'str'")
    const text = encodeBytes(Array.from(value.text, (sign) => sign.charCodeAt(0)))
    return new Bytes(isSafe ? text.replaceAll('+', '-').replaceAll('/', '_') : text)
  })

const decode = native('b64decode', ([value]) => {
  const text = bytesFrom(value)
    .text.replaceAll('-', '+')
    .replaceAll('_', '/')
    .replace(/[^\w+/=]/g, '')
  const bytes = decodeBytes(text)
  if (bytes === undefined) throw raised('ValueError', 'Incorrect padding')
  return new Bytes(bytes.map((byte) => String.fromCharCode(byte)).join(''))
})

export const base64 = (): Module =>
  new Module('base64', {
    ...{ b64encode: encode(false), standard_b64encode: encode(false), urlsafe_b64encode: encode(true) },
    ...{ b64decode: decode, standard_b64decode: decode, urlsafe_b64decode: decode },
  })

const HASH = new Class('HASH', [typeNamed('object')])

const hash = (name: string): Native =>
  native(name, ([start = new Bytes('')]) => {
    let all = bytesFrom(start).text
    const sum = (): string => sumOf(name, fromBytes(new Bytes(all))) ?? ''
    return new Instance(HASH, [
      ['name', name],
      method('update', ([more]) => {
        all += bytesFrom(more).text
        return null
      }),
      method('hexdigest', sum),
      method(
        'digest',
        () => new Bytes(sum().replace(/../g, (pair) => String.fromCharCode(Number.parseInt(pair, 16)))),
      ),
    ])
  })

export const hashlib = (): Module =>
  new Module(
    'hashlib',
    Object.fromEntries(
      ['md5', 'sha1', 'sha224', 'sha256', 'sha384', 'sha512'].map((name) => [name, hash(name)]),
    ),
  )

const quote = (text: string): string =>
  /^[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", `'"'"'`)}'`

export const shlex = (): Module =>
  new Module('shlex', {
    quote: native('quote', ([text]) => quote(toText(text))),
    join: native('join', ([words]) =>
      (words instanceof List ? words.items : []).map((word) => quote(str(word))).join(' '),
    ),
    split: native('split', ([text]) => {
      const words = toText(text).match(/(?:[^\s"'\\]|\\.|"(?:[^"\\]|\\.)*"|'[^']*')+/g) ?? []
      return new List(words.map((word) => word.replace(/\\(.)|"((?:[^"\\]|\\.)*)"|'([^']*)'/g, '$1$2$3')))
    }),
  })

const LOWER = 'abcdefghijklmnopqrstuvwxyz'

export const string = (): Module =>
  new Module('string', {
    ...{
      ascii_lowercase: LOWER,
      ascii_uppercase: LOWER.toUpperCase(),
      ascii_letters: LOWER + LOWER.toUpperCase(),
    },
    ...{ digits: '0123456789', hexdigits: '0123456789abcdefABCDEF', whitespace: ' \t\n\r\v\f' },
    punctuation: '!"#$%&\'()*+,-./:;<=>?@[\\]^_`{|}~',
  })

function lines(text: string, width: number): readonly string[] {
  const all: string[] = []
  for (const word of text.split(/\s+/).filter((one) => one !== '')) {
    const last = all.at(-1)
    if (last !== undefined && last.length + 1 + word.length <= width) all[all.length - 1] = `${last} ${word}`
    else all.push(word)
  }
  return all
}

export const textwrap = (): Module =>
  new Module('textwrap', {
    dedent: native('dedent', ([given]) => {
      const text = toText(given).replace(/^[ \t]+$/gm, '')
      const margins = (text.match(/^[ \t]*(?=\S)/gm) ?? []).toSorted((a, b) => a.length - b.length)
      return text.replace(new RegExp(`^[ \\t]{${margins[0]?.length ?? 0}}`, 'gm'), '')
    }),
    indent: native('indent', ([text, margin]) => toText(text).replace(/^(?=.*\S)/gm, toText(margin))),
    wrap: native('wrap', ([text, width = 70n]) => new List(lines(toText(text), toIndex(width)))),
    fill: native('fill', ([text, width = 70n]) => lines(toText(text), toIndex(width)).join('\n')),
  })

const PARTS = ['scheme', 'netloc', 'path', 'params', 'query', 'fragment']
const PARSED = new Class('ParseResult', [typeNamed('object')])

const escaped = (text: string, safe: string): string =>
  encodeURIComponent(text)
    .replace(/[!'()*]/g, (sign) => `%${sign.charCodeAt(0).toString(16).toUpperCase()}`)
    .replace(/%[\dA-F]{2}/g, (code) => {
      const sign = String.fromCharCode(Number.parseInt(code.slice(1), 16))
      return safe.includes(sign) ? sign : code
    })

const unescaped = (text: string): string => {
  try {
    return decodeURIComponent(text)
  } catch {
    return text
  }
}

const pairsIn = (query: string): readonly (readonly [string, string])[] =>
  query
    .split('&')
    .filter((pair) => pair.includes('='))
    .map((pair) => {
      const [key = '', ...value] = pair.replaceAll('+', ' ').split('=')
      return [unescaped(key), unescaped(value.join('='))] as const
    })

export const urlParse = (): Module =>
  new Module('urllib.parse', {
    quote: native('quote', ([text, safe = '/'], named) =>
      escaped(str(text ?? ''), toText(named.get('safe') ?? safe)),
    ),
    quote_plus: native('quote_plus', ([text]) => escaped(str(text ?? ''), ' ').replaceAll(' ', '+')),
    unquote: native('unquote', ([text]) => unescaped(toText(text))),
    urlencode: native('urlencode', ([given]) =>
      (given instanceof Dict ? given.entries() : [])
        .map(([key, value]) => `${escaped(str(key), '')}=${escaped(str(value), ' ').replaceAll(' ', '+')}`)
        .join('&'),
    ),
    urlparse: native('urlparse', ([given]) => {
      const [, scheme = '', netloc = '', path = '', query = '', fragment = ''] =
        /^(?:([a-z][a-z\d+.-]*):)?(?:\/\/([^/?#]*))?([^?#]*)(?:\?([^#]*))?(?:#(.*))?$/i.exec(toText(given)) ??
        []
      const values = [scheme, netloc, path, '', query, fragment]
      const [, host = '', port] = /^(?:.*@)?(.*?)(?::(\d+))?$/.exec(netloc) ?? []
      return new Instance(PARSED, [
        ...PARTS.map((name, at) => [name, values[at] ?? ''] as const),
        ['hostname', host === '' ? null : host.toLowerCase()],
        ['port', port === undefined ? null : BigInt(port)],
      ])
    }),
    parse_qs: native('parse_qs', ([query]) => {
      const all = new Dict()
      for (const [key, value] of pairsIn(toText(query))) {
        const before = all.get(key)
        all.set(key, new List([...(before instanceof List ? before.items : []), value]))
      }
      return all
    }),
    parse_qsl: native(
      'parse_qsl',
      ([query]) => new List(pairsIn(toText(query)).map((pair) => new Tuple(pair))),
    ),
  })

// `base64` and `base32`.
import { base32 as rfc4648 } from '@scure/base'
import { decodeBytes, encodeBytes } from '../../../encodings/base64.ts'
import { bytesOfText, textOfBytes } from '../../../encodings/byte-text.ts'
import { readOptions } from '../../options.ts'
import type { Program } from '../../program.ts'

const wrapped = (text: string, width: number): string => {
  if (width === 0) return text
  return (text.match(new RegExp(`.{1,${width}}`, 'g')) ?? []).map((line) => `${line}\n`).join('')
}

const base64: Program = (call) => {
  const options = readOptions(call.args, 'dDw:i', { decode: 'd', wrap: 'w', 'ignore-garbage': 'i' })
  if (options.problem !== '') return call.refuse(options.problem)
  const [text = ''] = call.texts(options.rest)
  if (text === null) return 1
  if (!options.has('d') && !options.has('D')) {
    call.out = wrapped(encodeBytes([...bytesOfText(text)]), Number(options.get('w') ?? 76))
    return 0
  }
  const written = options.has('i') ? text.replace(/[^A-Za-z0-9+/=]/g, '') : text.replace(/\n/g, '')
  const [good = ''] = /^[A-Za-z0-9+/]*={0,2}/.exec(written) ?? []
  const whole = good.replace(/=+$/, '')
  const bytes = decodeBytes(whole.length % 4 === 1 ? whole.slice(0, -1) : whole) ?? []
  call.out = textOfBytes(Uint8Array.from(bytes))
  if (good === written && written.length % 4 === 0) return 0
  call.passOn()
  return call.fail('invalid input')
}

const base32: Program = (call) => {
  const options = readOptions(call.args, 'dw:i', { decode: 'd', wrap: 'w' })
  const [text = ''] = call.texts(options.rest)
  if (text === null) return 1
  if (!options.has('d')) {
    call.out = wrapped(rfc4648.encode(bytesOfText(text)), Number(options.get('w') ?? 76))
    return 0
  }
  let bytes: Uint8Array
  try {
    bytes = rfc4648.decode(text.replace(/\s/g, ''))
  } catch {
    return call.fail('invalid input')
  }
  call.out = textOfBytes(bytes)
  return 0
}

export const ENCODING: Readonly<Record<string, Program>> = { base64, base32 }

// Compiles the WebAssembly binary from the jq-wasm package. It is loaded separately because it is larger than
// all other programs combined.
import glue from 'jq-wasm/dist/build/jq.js?raw'
import { addMetering } from './metering.ts'

// cache: compiling is slow, and always gives the same module.
let compiled: Promise<WebAssembly.Module> | undefined

export function compileJq(): Promise<WebAssembly.Module> {
  compiled ??= WebAssembly.compile(addMetering(decodeBinary()))
  return compiled
}

function decodeBinary(): Uint8Array<ArrayBuffer> {
  const [, base64] = /data:application\/octet-stream;base64,([A-Za-z0-9+/=]+)/.exec(glue) ?? []
  if (base64 === undefined) throw new Error('no embedded WebAssembly binary found in jq-wasm')
  const binary = atob(base64)
  // Use a plain loop, because `Uint8Array.from` takes 150 ms for this 1 MB string and would delay every
  // exercise.
  const bytes = new Uint8Array(binary.length)
  for (let i = 0; i < bytes.length; i++) bytes[i] = binary.charCodeAt(i)
  return bytes
}

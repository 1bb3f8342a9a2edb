// The code of jq from its package. It is larger than all other programs together, so it is loaded separately.
import glue from 'jq-wasm/dist/build/jq.js?raw'
import { isJqLoaded, setJqModule } from './index.ts'
import { metered } from './metering.ts'

/** Await this before `jq` runs. */
export async function compileJq(): Promise<void> {
  if (isJqLoaded()) return
  const [, code] = /data:application\/octet-stream;base64,([A-Za-z0-9+/=]+)/.exec(glue) ?? []
  if (code === undefined) throw new Error('the package jq-wasm has no program where it had one')
  const characters = atob(code)
  // `Uint8Array.from` takes 150 ms for this megabyte, and every exercise waits for it.
  const bytes = new Uint8Array(characters.length)
  for (let at = 0; at < bytes.length; at++) bytes[at] = characters.charCodeAt(at)
  setJqModule(await WebAssembly.compile(metered(bytes)))
}

// The text of etcd's database file and of its snapshots: JSON, and a checksum in the last line. A real one is a bbolt file.
import { hashText } from './formats/hash-text.ts'

/** `Entry` is a key with its value, as etcd sends it. */
export interface DataFile<Entry> {
  /** Tells directories apart: the member knows by it where it has written. */
  readonly id: string
  /** The keys that a snapshot has restored there. Null: nobody has restored one. */
  readonly contents: Contents<Entry> | null
}

export interface Contents<Entry> {
  readonly revision: number
  readonly kvs: readonly Entry[]
}

/** The data with which the cluster was installed. */
export const FIRST_DATA = 'first'

export const dataFileText = (file: DataFile<object>): string => {
  const json = JSON.stringify(file)
  return `${json}\n${hashText(json)}\n`
}

/** Null: it is none, or was changed. */
export function readDataFile<Entry>(text: string): DataFile<Entry> | null {
  const [json = '', sum] = text.split('\n')
  return sum === hashText(json) ? (JSON.parse(json) as DataFile<Entry>) : null
}

// Programs that few lessons run. They are installed from the beginning, but their code arrives after the first picture, or
// before the first line that may run them.
import type { LongProgram, Program, Programs } from '../program.ts'

const QUICK = [
  'base32 base64 basename bc chgrp chmod chown cksum cmp colordiff column comm cp cut date df diff dirname dmesg du egrep envsubst expand expr',
  'factor fallocate fgrep fmt fold grep gunzip gzip hd hexdump install join ln ls md5sum mkdir mktemp mv nl numfmt od paste printf',
  'readlink realpath rev rm rmdir runsc sed seq sha1sum sha224sum sha256sum sha384sum sha512sum shuf sort split stat strings',
  'tac tar tee touch tr tree truncate unexpand uniq wc xxd zcat zgrep',
].flatMap((names) => names.split(' '))

const LONG = [
  'awk chroot curl dd dig env find gawk getent host ionice mawk nc netcat nice nohup nslookup ping setsid stdbuf sudo telnet time timeout traceroute wget xargs',
  'mariadb mysql nginx-gateway-fabric psql redis-cli',
].flatMap((names) => names.split(' '))

// cache: code, at most these programs. It is the same whenever it comes.
const arrived: { programs?: Programs } = {}

export const programsArrive = (programs: Programs): void => {
  arrived.programs = programs
}

const waits = (name: string): Error => new Error(`${name}: loadTools has to finish before this line`)

const quick =
  (name: string): Program =>
  (call) => {
    const program = arrived.programs?.quick[name]
    if (program === undefined) throw waits(name)
    return program(call)
  }

const long =
  (name: string): LongProgram =>
  (run) => {
    const program = arrived.programs?.long[name]
    if (program === undefined) throw waits(name)
    return program(run)
  }

export const LATER: Programs = {
  quick: Object.fromEntries(QUICK.map((name) => [name, quick(name)])),
  // No lesson has a container with kubectl.
  long: Object.fromEntries([...LONG, 'kubectl'].map((name) => [name, long(name)])),
}

const NAMES: ReadonlySet<string> = new Set([...QUICK, ...LONG])

/** True if scripts in a text may run a program whose code may not have arrived. */
export const mayRunLater = (text: string): boolean =>
  (text.match(/[\w-]+/g) ?? []).some((word) => NAMES.has(word))

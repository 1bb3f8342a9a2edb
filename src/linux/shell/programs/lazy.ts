// The names of the programs that few lessons run. They appear installed from the start, but the backend loads
// their code (`rare.ts`) on demand. Quick programs run synchronously, and long programs can block.
import { createLazyModuleKey } from '../../../simulator/lazy-code.ts'
import { lazyPrograms } from '../lazy-programs.ts'
import type { Programs } from '../program.ts'

const QUICK_PROGRAM_NAMES = [
  'base32 base64 basename bc chgrp chmod chown cksum cmp colordiff column comm cp cut date df diff dirname dmesg du egrep envsubst expand expr',
  'factor fallocate fgrep fmt fold grep gunzip gzip hd hexdump install join ln ls md5sum mkdir mktemp mv nl numfmt od paste printf',
  'readlink realpath rev rm rmdir runsc sed seq sha1sum sha224sum sha256sum sha384sum sha512sum shuf sort split stat strings',
  'tac tar tee touch tr tree truncate unexpand uniq wc xxd zcat zgrep',
].flatMap((names) => names.split(' '))

const LONG_PROGRAM_NAMES = [
  'awk chroot curl dd dig env find gawk getent host ionice mawk nc netcat nice nohup nslookup ping setsid stdbuf sudo telnet time timeout traceroute wget xargs',
  'mariadb mysql psql redis-cli',
].flatMap((names) => names.split(' '))

/** The backend adds the programs that only some container images have. */
export const LAZY_PROGRAMS = createLazyModuleKey<Programs>('programs')

export const RARE_PROGRAM_STUBS = lazyPrograms(LAZY_PROGRAMS, {
  quick: QUICK_PROGRAM_NAMES,
  long: LONG_PROGRAM_NAMES,
})

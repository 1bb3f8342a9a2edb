// The programs that make keys and certificates. The user's computer and the cluster's machines have them.
import type { Program } from '../../linux/shell/program.ts'
import { openssl } from '../openssl/index.ts'
import { sshKeygen } from '../ssh/ssh-keygen.ts'

export const KEY_PROGRAMS = { openssl, 'ssh-keygen': sshKeygen } as const satisfies Readonly<
  Record<string, Program>
>

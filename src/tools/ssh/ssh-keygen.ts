// `ssh-keygen`: creates files that look like a key pair.
import { readOptions } from '../../linux/shell/options.ts'
import type { Program } from '../../linux/shell/program.ts'
import { randomPem, save } from '../openssl/words.ts'

export const sshKeygen: Program = (call) => {
  const options = readOptions(call.args, 't:b:f:N:C:q')
  const path = options.get('f') ?? 'id_rsa'
  const made = save(
    call,
    path,
    randomPem(() => call.system.random(), 'OPENSSH PRIVATE KEY'),
  )
  if (made !== 0) return made
  if (!options.has('q'))
    call.out += `Generating public/private key pair.\nYour identification has been saved in ${path}\nYour public key has been saved in ${path}.pub\n`
  return save(
    call,
    `${path}.pub`,
    `ssh-rsa ${randomPem(() => call.system.random(), 'X')
      .slice(18, 390)
      .replaceAll('\n', '')} learner@laptop\n`,
  )
}

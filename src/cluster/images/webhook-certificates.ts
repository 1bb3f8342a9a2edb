// Simulates kube-webhook-certgen, which stores a certificate in a Secret that the ingress-nginx controller
// waits for. Patching the certificate into the webhook configuration is not modeled.

import type { LongProgram } from '../../linux/shell/program.ts'
import type { Task } from '../../simulator/task.ts'
import { createObject } from './image-overrides.ts'

/** "simulated certificate", in Base64. */
const PLACEHOLDER_CERTIFICATE = 'c2ltdWxhdGVkIGNlcnRpZmljYXRl'

export const webhookCertificates: LongProgram = function* ({ args, streams }): Task<number> {
  if (args[0] !== 'create') return 0
  const flag = (name: string): string =>
    args.find((arg) => arg.startsWith(`--${name}=`))?.slice(`--${name}=`.length) ?? ''
  const metadata = { name: flag('secret-name'), namespace: flag('namespace') }
  const data = { ca: PLACEHOLDER_CERTIFICATE, cert: PLACEHOLDER_CERTIFICATE, key: PLACEHOLDER_CERTIFICATE }
  const error = yield* createObject({ apiVersion: 'v1', kind: 'Secret', metadata, data })
  if (error === '') return 0
  yield* streams.stderr.write(`${error}\n`)
  return 1
}

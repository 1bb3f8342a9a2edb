// Reads the admin TLS credentials from a served cluster's kubeconfig, for the clients implemented in these
// tests.
import { readFileSync } from 'node:fs'
import type { AdminCredentials } from '../../src/entrypoints/server/testing/workflow-cluster.ts'

export function readAdminCredentials({ kubeconfig }: { readonly kubeconfig: string }): AdminCredentials {
  const config = readFileSync(kubeconfig, 'utf8')
  const [ca = '', cert = '', key = ''] = ['certificate-authority', 'client-certificate', 'client-key'].map(
    (name) => Buffer.from(new RegExp(`${name}-data: (\\S+)`).exec(config)?.[1] ?? '', 'base64').toString(),
  )
  return { ca, cert, key }
}

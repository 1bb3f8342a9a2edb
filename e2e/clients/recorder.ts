// A proxy between kubectl and a cluster. It records the requests, so that `npm test` can replay them without kubectl.
import { readFileSync, writeFileSync } from 'node:fs'
import type { IncomingMessage } from 'node:http'
import { createServer, request as secureRequest } from 'node:https'
import type { AddressInfo } from 'node:net'
import { buffer } from 'node:stream/consumers'
import type { TLSSocket } from 'node:tls'
import { Authority } from '../../src/entrypoints/server/access/authority.ts'
import { buildServerExtensions } from '../../src/entrypoints/server/access/certificate-extensions.ts'
import type { RecordedRequest } from '../../src/entrypoints/server/testing/recording.ts'
import { encodeBody, parseFailureMessage } from '../../src/entrypoints/server/testing/recording.ts'
import type { AdminCredentials } from '../../src/entrypoints/server/testing/workflow-cluster.ts'
import type { Cluster } from '../../src/entrypoints/test-kit/index.ts'

export interface Recorder {
  /** Returns the requests since the previous call. */
  take(): readonly RecordedRequest[]
  close(): void
}

/** kubectl sends these discovery requests before nearly every command, so each is recorded only once. */
const DISCOVERY_PATH = /^\/(?:openapi\/|(?:api|apis|version)\?)/

/** Starts the recording proxy and rewrites the cluster's kubeconfig to point at it. */
export async function startRecorder(cluster: Cluster, adminCredentials: AdminCredentials): Promise<Recorder> {
  const authority = await Authority.create()
  const { certificate, key } = await authority.issueIdentity(
    [['CN', 'recorder']],
    buildServerExtensions(['127.0.0.1']),
  )
  const recordedRequests: RecordedRequest[] = []
  const recordedDiscoveryUrls = new Set<string>()
  const options = { cert: certificate, key, requestCert: true, rejectUnauthorized: false }
  const server = createServer(options, async (request, response) => {
    const { method = '', url = '', headers } = request
    const isAdministrator = (request.socket as TLSSocket).getPeerX509Certificate() !== undefined
    const body = await buffer(request)
    const { 'accept-encoding': _encoding, host: _host, ...forwardedHeaders } = headers
    const tls = isAdministrator ? adminCredentials : { ca: adminCredentials.ca }
    const upstreamResponse = await new Promise<IncomingMessage>((resolve, reject) => {
      secureRequest(
        cluster.server + url,
        { method, headers: forwardedHeaders, agent: false, ...tls },
        resolve,
      )
        .on('error', reject)
        .end(body)
    })
    const status = upstreamResponse.statusCode ?? 0
    const responseBody = url.includes('watch=true') ? null : await buffer(upstreamResponse)
    const contentType = headers['content-type']
    if (!recordedDiscoveryUrls.has(url))
      recordedRequests.push({
        after: '0',
        status,
        method,
        url: url.replace(/hash=\w+&?/, ''),
        contentType,
        accept: (headers.accept ?? '*/*').replaceAll(' ', ''),
        body: body.length === 0 ? undefined : encodeBody(body, contentType ?? ''),
        from: isAdministrator ? undefined : (headers.authorization ?? 'nobody'),
        says: parseFailureMessage(status, responseBody?.toString() ?? ''),
        warns: upstreamResponse.headers.warning,
      })
    if (DISCOVERY_PATH.test(url)) recordedDiscoveryUrls.add(url)
    response.writeHead(status, upstreamResponse.headers)
    if (responseBody === null) upstreamResponse.on('error', () => response.destroy()).pipe(response)
    else response.end(responseBody)
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const toBase64 = (text: string): string => Buffer.from(text).toString('base64')
  const config = readFileSync(cluster.kubeconfig, 'utf8')
    .replace(cluster.server, `https://127.0.0.1:${(server.address() as AddressInfo).port}`)
    .replace(toBase64(adminCredentials.ca), toBase64(authority.certificate))
  writeFileSync(cluster.kubeconfig, config)
  return {
    take: () => recordedRequests.splice(0),
    close() {
      server.closeAllConnections()
      server.close()
    },
  }
}

// Tests how curl and wget follow the redirects of an nginx Pod.
import { beforeAll, expect, test } from 'vitest'
import { Terminal } from '../terminal/testing/terminal.ts'

const CONFIGURATION = `server {
  location /loop { return 302 /loop; }
  location /twice { return 301 /docs/old; }
  location /docs/old { return 307 new; }
  location /docs/new { return 200 arrived; }
  location /broken { return 302 /missing; }
}`

const terminal = new Terminal(1)

beforeAll(() => {
  terminal.type('kubectl run web --image=nginx:alpine; kubectl wait --for=condition=Ready pod/web; sleep 2')
  terminal.type('kubectl cp site.conf web:/etc/nginx/conf.d/default.conf', { 'site.conf': CONFIGURATION })
  terminal.type('kubectl exec web -- nginx -s reload')
})

test.each([
  ['curl -L localhost/loop', 47, /^curl: \(47\) Maximum \(50\) redirects followed/],
  ['curl -sL -w %{http_code} localhost/loop', 47, /^302command terminated/],
  ['curl localhost/loop', 0, /302 Found/],
  ['curl -L --max-redirs 1 localhost/twice', 47, /Maximum \(1\)/],
  ['curl -L --max-redirs 2 localhost/twice', 0, /^arrived$/],
  ['curl -IL localhost/twice', 0, /1.1 301.*1.1 307.*1.1 200/s],
  ['curl -fL localhost/broken', 22, /404/],
  ['wget -qO- localhost/loop', 1, /too many redirections/],
  ['wget -qO- localhost/twice', 0, /^arrived$/],
  ['wget -qO- localhost/broken', 1, /404/],
])('%s exits with %i', (line, expectedExitCode, output) => {
  const { stdout, stderr, exitCode } = terminal.type(`kubectl exec web -- ${line}`)
  expect(stdout + stderr).toMatch(output)
  expect(exitCode).toBe(expectedExitCode)
})

// Certificates: those of the real openssl can be read, and those written here can be read again.
import { expect, test } from 'vitest'
import { formatTime } from './time.ts'
import { parseCertificate, parseRequest, toPem } from './x509.ts'

const REAL_REQUEST = `-----BEGIN CERTIFICATE REQUEST-----
MIIBGzCBwwIBADBhMQswCQYDVQQGEwJERTEPMA0GA1UECAwGSGVzc2VuMQwwCgYD
VQQKDANkZXYxDDAKBgNVBAoMA29wczEPMA0GA1UEAwwGYW5nZWxhMRQwEgYJKoZI
hvcNAQkBFgVhQGIuYzBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABPubzAIpnSlO
98nFlvRt6EHbi8kf5N+ZWNyNT54EQgaadtWjM1MtcAGZta2chx6nAz6dzA7rovq5
RKnpPOsL9qigADAKBggqhkjOPQQDAgNHADBEAiA/RRxMQ6kJlLQEOjdI1N2ah71L
sZB50K49FAHlBVKAfAIgE6hig1UcAdfmVinAEq/jsz2Pcob/ZXGoDVH4LT4fUSk=
-----END CERTIFICATE REQUEST-----
`
const REAL_CERTIFICATE = `-----BEGIN CERTIFICATE-----
MIIBZjCCAQugAwIBAgICEjQwCgYIKoZIzj0EAwIwETEPMA0GA1UEAwwGYW5nZWxh
MB4XDTI2MTIyMTA2MjAyOFoXDTM2MTIxODA2MjAyOFowETEPMA0GA1UEAwwGYW5n
ZWxhMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAE+5vMAimdKU73ycWW9G3oQduL
yR/k35lY3I1PngRCBpp21aMzUy1wAZm1rZyHHqcDPp3MDuui+rlEqek86wv2qKNT
MFEwHQYDVR0OBBYEFFhDS4D6JmVNJ+UM+35SPCG0nHaKMB8GA1UdIwQYMBaAFFhD
S4D6JmVNJ+UM+35SPCG0nHaKMA8GA1UdEwEB/wQFMAMBAf8wCgYIKoZIzj0EAwID
SQAwRgIhAK32eD9OQven7uH6JNU/5wuq7lwBj+fzq0D9ehQPpQc9AiEAmhqBKY2Y
Zf9CESzaIuqBTrEtXLYLEeFztJbqaKjYnaA=
-----END CERTIFICATE-----
`

test('a request of the real openssl', () => {
  expect(parseRequest(REAL_REQUEST)?.subject).toEqual([
    ['C', 'DE'],
    ['ST', 'Hessen'],
    ['O', 'dev'],
    ['O', 'ops'],
    ['CN', 'angela'],
  ])
})

test('a certificate of the real openssl', () => {
  const found = parseCertificate(REAL_CERTIFICATE)
  expect(found).toMatchObject({ subject: [['CN', 'angela']], issuer: [['CN', 'angela']], serial: '1234' })
  expect(formatTime(found?.notBefore ?? 0)).toBe('2026-12-21T06:20:28Z')
})

test.each([
  ['nothing', ''],
  ['no PEM', 'certificate'],
  ['no end', '-----BEGIN CERTIFICATE REQUEST-----\nMII='],
  ['no base64', toPem('CERTIFICATE REQUEST', [1]).replace('AQ==', '???')],
  ['a length beyond the end', toPem('CERTIFICATE REQUEST', [0x30, 0x84, 0xff, 0xff, 0xff, 0xff])],
  ['a certificate', REAL_CERTIFICATE],
  ['only a half', REAL_REQUEST.replace(/\n.{64}\n/, '\n')],
])('%s is no request', (_what, text) => {
  expect(parseRequest(text)).toBeUndefined()
})

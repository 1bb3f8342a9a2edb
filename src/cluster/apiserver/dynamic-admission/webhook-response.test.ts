import { expect, test } from 'vitest'
import { parseWebhookResponse } from './webhook-response.ts'

const GO_TYPE =
  'Go value of type struct { APIVersion string "json:\\"apiVersion,omitempty\\""; Kind string "json:\\"kind,omitempty\\"" }'

test.each([
  [200, 'application/json', '{"kind":"AdmissionReview"}', { kind: 'AdmissionReview' }],
  [200, 'text/plain', '{"kind":"AdmissionReview"}', { kind: 'AdmissionReview' }],
  [200, 'text/plain', '', '0-length response with status code: 200 and content type: text/plain'],
  [
    200,
    'text/plain',
    'fine',
    `couldn't get version/kind; json parse error: json: cannot unmarshal string into ${GO_TYPE}`,
  ],
  [
    200,
    'application/json',
    '[]',
    `couldn't get version/kind; json parse error: json: cannot unmarshal array into ${GO_TYPE}`,
  ],
  [400, 'text/plain', 'no', 'the server rejected our request for an unknown reason'],
  [403, 'text/plain', 'not you\n', 'not you'],
  [500, 'text/plain', 'oh\n', 'an error on the server ("oh") has prevented the request from succeeding'],
  [
    500,
    'application/json',
    '{}',
    'an error on the server ("unknown") has prevented the request from succeeding',
  ],
  [
    302,
    'text/html',
    'there',
    'the server responded with the status code 302 but did not return more information',
  ],
])('parses a %i response of type %s with the body %j', (status, contentType, body, expected) => {
  expect(parseWebhookResponse({ status, contentType, body })).toEqual(expected)
})

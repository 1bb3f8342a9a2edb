import { expect, test } from 'vitest'
import { proxySubpathOf } from './proxy-path.ts'

test('names can start with proxy', () => {
  expect(proxySubpathOf('/api/v1/namespaces/proxy/pods/proxy/proxy/a/proxy/')).toBe('/a/proxy/')
  expect(proxySubpathOf('/api/v1/namespaces/default/services/proxy-a:80/proxy')).toBe('/')
  expect(proxySubpathOf('/api/v1/nodes/proxy-1/proxy/healthz')).toBe('/healthz')
})

import { expect, it } from 'vitest'
import { digitsOfPi } from './pi.ts'

it('rounds the last digit, as bpi does', () => {
  expect(digitsOfPi(5)).toBe('3.1416')
  expect(digitsOfPi(10)).toBe('3.141592654')
  expect(digitsOfPi(2000)).toMatch(/^3\.14159265358979\d{1973}904780275901$/)
})

import { expect, test } from 'vitest'
import { LazyCode } from '../../../simulator/lazy-code.ts'
import { KUBECTL } from '../../lazy-modules/kubectl.ts'
import { COMMANDS } from './index.ts'
import { COMMAND_NAMES, commandsFor, isEagerCommand, LAZY_KUBECTL } from './lazy.ts'

test('COMMAND_NAMES lists every command and alias', () => {
  expect([...COMMAND_NAMES]).toEqual(COMMANDS.flatMap(({ name, aliases = [] }) => [name, ...aliases]))
})

test.each([
  ['get pods -o wide', true],
  ['create -f web.yaml', true],
  ['create -f web.yaml deployment', false],
  ['create deployment web --image=nginx', false],
  ['-n shop get pods', false],
])('"%s" needs only the eager commands: %s', (line, isEager) => {
  const args = line.split(' ')
  expect(isEagerCommand(args)).toBe(isEager)
  expect(commandsFor(new LazyCode().set(LAZY_KUBECTL, KUBECTL), args) === COMMANDS).toBe(!isEager)
})

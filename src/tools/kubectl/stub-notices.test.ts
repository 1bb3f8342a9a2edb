// Tests that a program which only pretends to succeed says so.
import { expect, test } from 'vitest'
import { Terminal } from '../terminal/testing/terminal.ts'

const terminal = new Terminal(1)

test.each([
  ['deployment', 'api', '--image=ghcr.io/acme/api:1', 'api'],
  ['job', 'migrate', '--image=ghcr.io/acme/migrate:1', 'migrate'],
  ['deployment', 'flask', '--image=ghcr.io/acme/api:1 -- sh -c "flask run"', 'flask'],
  ['job', 'script', '--image=python:alpine -- python -c "exit(1)"', 'python'],
])('the log of the %s %s names its stub', (kind, name, args, stub) => {
  terminal.type(`kubectl create ${kind} ${name} ${args}; sleep 30`)
  expect(terminal.type(`kubectl logs ${kind}/${name}`).stdout).toContain(`Vitrine: ${stub} is a stub here.`)
})

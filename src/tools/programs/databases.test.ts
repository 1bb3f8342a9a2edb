// Tests the simulated databases with their command-line clients, from the same Pod and from another one.
import { beforeAll, describe, expect, test } from 'vitest'
import { Terminal } from '../terminal/testing/terminal.ts'

const terminal = new Terminal(2)
const run = (line: string): string => {
  const { stdout, stderr } = terminal.type(line)
  return stdout + stderr
}

beforeAll(() => {
  terminal.type('kubectl run redis --image=redis:8 --port=6379 --expose')
  terminal.type('kubectl run db --image=mysql:8.4 --env=MYSQL_ROOT_PASSWORD=secret --port=3306 --expose')
  terminal.type('kubectl run pg --image=postgres:17 --env=POSTGRES_PASSWORD=secret --port=5432 --expose')
  terminal.run(40)
})

describe('redis-cli', () => {
  const redis = (command: string): string => run(`kubectl exec redis -- redis-cli ${command}`)
  test.each([
    ['ping', 'PONG\n'],
    ['set greeting hello', 'OK\n'],
    ['get greeting', 'hello\n'],
    ['incr visits', '1\n'],
    ['rpush list a b c', '3\n'],
    ['lrange list 0 -1', 'a\nb\nc\n'],
    ['config get maxmemory', 'maxmemory\n0\n'],
  ])('%s', (command, output) => {
    expect(redis(command)).toBe(output)
  })

  test('rejects INCR on a list', () => {
    redis('rpush queue a')
    expect(redis('incr queue')).toContain('WRONGTYPE')
  })

  test('supports an interactive session', () => {
    expect(run('kubectl exec -it redis -- redis-cli')).toBe('127.0.0.1:6379> ')
    expect(run('GET greeting')).toBe('"hello"\n127.0.0.1:6379> ')
    expect(run('GET nothing')).toBe('(nil)\n127.0.0.1:6379> ')
    run('exit')
  })

  test('reaches the server from another Pod', () => {
    const runClient = 'kubectl run guest -i --rm --restart=Never --image=redis:8 -- redis-cli -h'
    expect(run(`${runClient} redis get greeting`)).toContain('hello\n')
    expect(run(`${runClient} db get greeting`)).toContain('Could not connect to Redis at db:6379')
  })
})

describe('mysql', () => {
  const mysql = (statement: string): string =>
    run(`kubectl exec db -- mysql -uroot -psecret -e "${statement}"`)

  test('stores and returns rows', () => {
    expect(mysql('CREATE DATABASE shop; CREATE TABLE shop.items (id INT, name VARCHAR(20))')).toBe('')
    expect(mysql("INSERT INTO shop.items (name) VALUES ('cup'), ('pot')")).toBe('')
    expect(mysql("SELECT name FROM shop.items WHERE id = '2'")).toBe('name\npot\n')
    expect(mysql('SHOW DATABASES')).toBe('Database\nshop\n')
  })

  test('rejects a wrong password, a missing table and an unsupported statement', () => {
    expect(run('kubectl exec db -- mysql -uroot -pwrong -e "select 1"')).toContain(
      "Access denied for user 'root'@'localhost' (using password: YES)",
    )
    expect(mysql('SELECT * FROM shop.nothing')).toContain("Table 'shop.nothing' doesn't exist")
    expect(mysql('GRANT ALL ON shop TO you')).toContain(
      'this simulated server supports only simple statements',
    )
  })
})

test('psql prints results as a table', () => {
  run('kubectl exec pg -- psql -U postgres -c "create table cats (name text)"')
  expect(run(`kubectl exec pg -- psql -U postgres -c "insert into cats values ('Tom')"`)).toBe('INSERT 0 1\n')
  expect(run('kubectl exec pg -- psql -U postgres -c "select * from cats"')).toBe(
    ' name \n------\n Tom\n(1 row)\n',
  )
})

describe('unusual and invalid input', () => {
  test.each([
    [
      'a key named after an Object.prototype property',
      'kubectl exec redis -- redis-cli get constructor',
      '\n',
    ],
    ['a key called __proto__', 'kubectl exec redis -- redis-cli set __proto__ a', 'OK\n'],
    ['a pattern with brackets', 'kubectl exec redis -- redis-cli keys "[_]_proto*"', '__proto__\n'],
    [
      'a missing table named constructor',
      'kubectl exec pg -- psql -U postgres -c "select * from constructor"',
      "doesn't exist",
    ],
    [
      'an unknown expression named constructor',
      'kubectl exec pg -- psql -U postgres -c "select constructor"',
      'simple statements',
    ],
  ])('%s', (_, command, output) => {
    expect(run(command)).toContain(output)
  })

  test('handles a protocol mismatch in either direction', () => {
    terminal.type('kubectl run web --image=nginx --port=80 --expose')
    terminal.run(40)
    expect(run('kubectl exec web -- curl -s -d hello redis:6379; echo "ended with $?"')).toBe(
      'ended with 0\n',
    )
    expect(run('kubectl exec redis -- redis-cli -h web -p 80 ping')).toContain('speaks another language')
  })

  test('reports a corrupted data file', () => {
    run(`kubectl exec redis -- sh -c 'echo "{" > /data/simulated.json'`)
    expect(run('kubectl exec redis -- redis-cli ping')).toContain('/data/simulated.json is damaged')
  })
})

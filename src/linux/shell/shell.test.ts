// Tests commands that are common in manifests and container sessions against the output of a real shell.
import { expect, test } from 'vitest'
import { Computer } from './testing/computer.ts'

const FILES = {
  '/etc/passwd': 'root:x:0:0:root:/root:/bin/sh\nnobody:x:65534:65534:nobody:/home:/bin/false\n',
  '/data/b.txt': 'two\n',
  '/data/a.txt': 'one\n',
  '/run.sh': '#!/bin/sh\necho "from $0 with $#: $1"\n',
}

test.each<[script: string, stdout: string, exitCode?: number]>([
  // Words
  ['echo hello   world', 'hello world\n'],
  [`echo "a  b" 'c  $HOME' d\\ \\ e`, 'a  b c  $HOME d  e\n'],
  ['X=1; echo $X ${X}2 "$X"3 \'$X\'', '1 12 13 $X\n'],
  ['X="a b"; for i in $X; do echo "<$i>"; done', '<a>\n<b>\n'],
  ['X="a b"; for i in "$X"; do echo "<$i>"; done', '<a b>\n'],
  ['echo ${NOPE:-default} ${NOPE-other} [$NOPE]', 'default other []\n'],
  ['F=/a/b.tar.gz; echo ${F##*/} ${F%.*} ${F%%.*} ${#F}', 'b.tar.gz /a/b.tar /a/b 11\n'],
  ['echo "Today: $(echo $(echo nested))" `echo old`', 'Today: nested old\n'],
  ['i=3; echo $((i * 2 + 1)) $(( (i + 1) % 2 ))', '7 0\n'],
  ['echo /data/*.txt /nothing/*', '/data/a.txt /data/b.txt /nothing/*\n'],
  ['cd /data && echo *', 'a.txt b.txt\n'],
  ['set -- a b c; echo $# $2 "$@"; shift; echo $1', '3 b a b c\nb\n'],
  ['IFS=:; x="a::b"; set -- $x; echo $#', '3\n'],
  ['x="  a  b "; for i in p$x; do echo "<$i>"; done', '<p>\n<a>\n<b>\n'],
  ['[ $((RANDOM % 10)) -lt 10 ] && [ -n "$RANDOM" ] && echo $$', '1\n'],
  // Lists, conditions, loops
  ['true && echo yes || echo no', 'yes\n'],
  ['false && echo yes || echo no', 'no\n'],
  ['false; echo $?', '1\n'],
  ['exit 3', '', 3],
  ['if [ -f /etc/passwd ]; then echo there; elif true; then echo; else echo gone; fi', 'there\n'],
  ['[ 2 -gt 1 -a "a" != "b" ] && [ ! -e /x ] && test -d /data && echo ok', 'ok\n'],
  ['i=0; while [ $i -lt 3 ]; do i=$((i+1)); echo $i; done', '1\n2\n3\n'],
  ['i=0; until [ $i -ge 2 ]; do echo $i; i=`expr $i + 1`; done', '0\n1\n'],
  ['for i in 1 2 3 4; do [ $i = 2 ] && continue; [ $i = 4 ] && break; echo $i; done', '1\n3\n'],
  ['for i in $(seq 1 3); do printf "%02d " $i; done; echo', '01 02 03 \n'],
  ['case start in stop) echo a;; st*|x) echo b;; *) echo c;; esac', 'b\n'],
  ['f() { echo "f: $1"; return 4; }; f x; echo $?', 'f: x\n4\n'],
  ['f() { local x=1; g; }; g() { echo $x; }; x=2; f; echo $x', '1\n2\n'],
  ['A=1 env | grep ^A; env | grep ^A; A=2; env | grep ^A', 'A=1\n', 1],
  ['set -e; false; echo never', '', 1],
  ['set -e; if false; then :; fi; false || true; echo on', 'on\n'],
  ['(cd /data; X=1); echo "$PWD[$X]"', '/[]\n'],
  ['trap "echo bye" EXIT; echo hi', 'hi\nbye\n'],
  // Pipes and files
  ['echo b a c | tr " " "\\n" | sort | head -2', 'a\nb\n'],
  ['cat /etc/passwd | grep -c root', '1\n'],
  ['echo one > /tmp/f; echo two >> /tmp/f; cat /tmp/f; wc -l < /tmp/f', 'one\ntwo\n2\n'],
  ['cat <<EOF\nhome $HOME\nEOF', 'home /root\n'],
  ['cat <<"EOF"\nhome $HOME\nEOF', 'home $HOME\n'],
  ['ls /nothing 2>/dev/null || echo failed', 'failed\n'],
  ['cp /dev/null /data/new; wc -c < /data/new; cat < /dev/null', '0\n'],
  ['dd if=/dev/zero of=/dev/null bs=1M count=9000 2>/dev/null; cat /dev/null; df | wc -l', '2\n'],
  [
    "dd if=/dev/zero of=/data/big bs=1000 count=5 2>/dev/null; echo end >> /data/big; ls -l /data/big | awk '{print $5}'",
    '5004\n',
  ],
  ['truncate -s 900G /data/holes && cp /data/holes /data/too && echo fits', 'fits\n'],
  ['ls /nothing > /tmp/log 2>&1; cat /tmp/log', 'ls: /nothing: No such file or directory\n'],
  ['{ echo a; echo b; } > /tmp/g; cat /tmp/g', 'a\nb\n'],
  ['set -o pipefail; echo hi | true; echo $?; yes | true; echo $?; false | true; echo $?', '0\n141\n1\n'],
  ['cat /data/a.txt | while read line; do echo "[$line]"; done', '[one]\n'],
  ['echo "x y z" | { read a b; echo $b $a; }', 'y z x\n'],
  ['printf " a,b,,d\\n" | { IFS=, read -r a b c d; echo "[$a][$b][$c][$d]"; }', '[ a][b][][d]\n'],
  ['printf "  a b \\n" | { IFS= read -r a; echo "[$a]"; }', '[  a b ]\n'],
  ['printf "%s=%d\\n" a 1 b 2', 'a=1\nb=2\n'],
  // Programs
  ['chmod +x /run.sh; /run.sh hello', 'from /run.sh with 1: hello\n'],
  ['sh /run.sh hello', 'from /run.sh with 1: hello\n'],
  ['mkdir -p /a/b && touch /a/b/c && cp -r /a /d && mv /d/b /e && ls /e && rm -rf /a && ls -d /a', 'c\n', 1],
  ["cut -d: -f1,7 /etc/passwd | sed 's/:/ uses /'", 'root uses /bin/sh\nnobody uses /bin/false\n'],
  ['awk -F: \'{print $1 "=" $3; n += $3} END {print n}\' /etc/passwd', 'root=0\nnobody=65534\n65534\n'],
  ['sed -i "s/one/1/" /data/a.txt; cat /data/a.txt', '1\n'],
  ['date +%Y-%m-%d', '2026-01-01\n'],
  ['env A=b sh -c "echo \\$A"', 'b\n'],
  ['A=b env | grep ^A', 'A=b\n'],
  ['echo a b c | xargs -n1 echo item', 'item a\nitem b\nitem c\n'],
  ['echo -n hi | base64; echo aGk= | base64 -d', 'aGk=\nhi'],
  ['command -v ls; which cat', '/bin/ls\n/bin/cat\n'],
])('%s', (script, stdout, exitCode = 0) => {
  expect(new Computer(FILES).sh(script)).toMatchObject({ stdout, exitCode })
})

test.each<[script: string, stderr: string, exitCode: number]>([
  ['nonsense', 'sh: nonsense: not found\n', 127],
  ['/nonsense', 'sh: /nonsense: not found\n', 127],
  ['cat /nothing', "cat: can't open '/nothing': No such file or directory\n", 1],
  ['cd /nothing', "sh: cd: can't cd to /nothing: No such file or directory\n", 2],
  ['echo hi > /nothing/file', "sh: can't create /nothing/file: nonexistent directory\n", 1],
  ['if true; then echo', 'sh: syntax error: unexpected end of file (expecting "fi")\n', 2],
  ['echo $((1/0))', 'sh: divide by zero\n', 2],
  ['set -u; echo $NOPE', 'sh: NOPE: parameter not set\n', 2],
  ['wget -qO- http://nobody', "wget: bad address 'nobody'\n", 1],
])('%s prints an error and fails', (script, stderr, exitCode) => {
  expect(new Computer(FILES).sh(script)).toEqual({ stdout: '', stderr, exitCode })
})

test.each([
  ['dash', 'sh: 1: nonsense: not found\n'],
  ['bash', 'sh: line 1: nonsense: command not found\n'],
] as const)('%s uses its own error format', (sh, stderr) => {
  expect(new Computer({}, { flavor: 'gnu', sh }).sh('nonsense').stderr).toBe(stderr)
})

test("dash's echo interprets escapes and supports only -n", () => {
  const dash = new Computer({}, { flavor: 'gnu', sh: 'dash' })
  expect(dash.sh('echo "a\\tb"; echo -e b; echo -n c; bash -c "echo \'a\\tb\'"').stdout).toBe(
    'a\tb\n-e b\nca\\tb\n',
  )
  expect(dash.sh('[ $nope = a ]').stderr).toBe('sh: 1: [: =: unexpected operator\n')
})

test.each([
  ['[ $nope = a ]', '[: =: unary operator expected'],
  ['x="a b c"; [ $x = a ]', '[: too many arguments'],
  ['[ 1 -eq a ]', '[: a: integer expression expected'],
])('bash reports the error in %s', (script, message) => {
  const bash = new Computer({}, { flavor: 'gnu', sh: 'bash' })
  expect(bash.sh(script)).toMatchObject({ stderr: `sh: line 1: ${message}\n`, exitCode: 2 })
})

test.each([
  ['a=(1 "b c" 3); echo ${#a[@]} "${a[1]}" $a ${a[-1]}', '3 b c 1 3\n'],
  ['a=(x "y z"); for i in "${a[@]}"; do echo "<$i>"; done', '<x>\n<y z>\n'],
  ['a=(x); a+=(y z); a[1]=Y; n=2; echo ${a[@]} ${a[n]} ${!a[@]}', 'x Y z z 0 1 2\n'],
  ['pods=($(echo web db)); unset pods; echo "[${pods[1]}]"', '[]\n'],
])('bash supports arrays: %s', (script, stdout) => {
  const bash = new Computer({}, { flavor: 'gnu', sh: 'bash' })
  expect(bash.sh(script)).toMatchObject({ stdout, exitCode: 0 })
})

test('bash supports brace expansion and [[ ]]', () => {
  const bash = new Computer({}, { flavor: 'gnu', sh: 'bash' })
  expect(bash.sh('echo {1..3} a{b,c}; [[ abc == a* && 5 -gt 3 ]] && echo yes').stdout).toBe(
    '1 2 3 ab ac\nyes\n',
  )
})

test('time advances while a command waits', () => {
  const computer = new Computer()
  expect(computer.sh('date +%T; sleep 90; date +%T').stdout).toBe('00:00:00\n00:01:30\n')
})

test.each([
  ['time sleep 90', '1m30.000s'],
  ['time { sleep 1; sleep 2; } | cat', '0m3.000s'],
  ['time for i in 1 2; do sleep 0.25; done', '0m0.500s'],
])('%s reports the elapsed time', (line, real) => {
  const { stderr, exitCode } = new Computer({}, { flavor: 'gnu', sh: 'bash' }).sh(`! ! true; ${line}`)
  expect({ stderr, exitCode }).toEqual({
    stderr: `\nreal\t${real}\nuser\t0m0.000s\nsys\t0m0.000s\n`,
    exitCode: 0,
  })
})

test('an infinite loop keeps its variables and functions when it continues in a new task', () => {
  const computer = new Computer()
  const script = 'i=0; next() { i=$((i+1)); }; while true; do next; echo $i; sleep 1; done'
  const { stdout } = computer.sh(script)
  expect(stdout.split('\n').slice(0, 3)).toEqual(['1', '2', '3'])
  expect(stdout).toMatch(/\n3500\n/)
  expect(computer.taskCount).toBeGreaterThan(30)
})

test.each([
  [3, '0[a\nb]\n'],
  [9, '1[a\nbcd]\n'],
])('read -N %i reads past newlines until the count or EOF', (count, stdout) => {
  const script = `printf 'a\\nbcd' | { read -N ${count} text; echo "$?[$text]"; }`
  expect(new Computer({}, { flavor: 'gnu', sh: 'bash' }).sh(script).stdout).toBe(stdout)
})

test('printf in a command substitution assigns no variable', () => {
  expect(new Computer().sh('x=old; echo "$(printf %s x; echo " $x")"').stdout).toBe('x old\n')
})

test('logical operators evaluate their left operand once', () => {
  expect(new Computer().sh('i=1; j=0; echo $((i++ && 1)) $((j++ || 0)) $i $j').stdout).toBe('1 0 2 1\n')
})

test('sed writes to a file whose name starts with w', () => {
  expect(new Computer(FILES).sh('cd /data; sed -n "s/one/1/w word" a.txt; cat word').stdout).toBe('1\n')
})

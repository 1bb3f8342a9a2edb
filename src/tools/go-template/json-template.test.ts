import { expect, test } from 'vitest'
import { compileGoTemplate } from './json-template.ts'

const root = {
  items: [
    { name: 'a', labels: { y: '2', x: '1' }, ready: true },
    { name: 'b', labels: {}, n: 3 },
  ],
  data: { 'a.b': 'aGk=', c: 'w6k=' },
}

test.each([
  ['{{range .items}}{{.name}}{{"\\n"}}{{end}}', 'a\nb\n'],
  ['{{range $i, $e := .items}}{{$i}}={{$e.name}},{{end}}', '0=a,1=b,'],
  ['{{range $k,$v := .data}}{{$k}}: {{$v|base64decode}};{{end}}', 'a.b: hi;c: é;'],
  ['{{index .data "a.b"}} {{len .items}} {{(index .items 0).name}}', 'aGk= 2 a'],
  ['{{(index .items 0).labels}} {{.nope}} {{.nope.more}}', 'map[x:1 y:2] <no value> <no value>'],
  ['{{range .items}}{{if .ready}}yes{{else if eq .n 3}}three{{else}}no{{end}} {{end}}', 'yes three '],
  ['{{with .nope}}{{.}}{{else}}none{{end}}', 'none'],
  ['a {{- /* nothing */ -}} b{{ " c " -}}  d', 'ab c d'],
  ['{{$n := 1}}{{range .items}}{{$n = len .name}}{{end}}{{$n}}', '1'],
  ['{{printf "%-3s|%v" "a" true}}{{if and .items (not .nope)}}!{{end}}', 'a  |true!'],
  ['{{range .nothing}}x{{else}}empty{{end}}', 'empty'],
  [`{{urlquery "!'()*~"}}`, '%21%27%28%29%2A~'],
  ['{{index "é" 0}} {{index "é" 1}}', '195 169'],
  ['{{urlquery "a b\ud800"}}', 'a+b%EF%BF%BD'],
])('%s', (template, text) => {
  expect(compileGoTemplate(template)(root)).toBe(text)
})

test.each([
  ['{{range .items}}x', '1: unexpected EOF'],
  ['{{.my-name}}', "1: bad character U+002D '-'"],
  ['{{.items', '1: unclosed action'],
  ['{{"a}}', '1: unterminated quoted string'],
  ['{{ .a ) }}', '1: unexpected right paren'],
  ['{{if}}{{end}}', '1: missing value for if'],
  ['{{if .a}}{{else}}{{else}}{{end}}', '1: expected end; found {{else}}'],
  ['\n{{end}}', '2: unexpected {{end}}'],
  ['{{nope .items}}', '1: function "nope" not defined'],
  ['{{with $x := .data}}{{end}}{{$x}}', '1: undefined variable "$x"'],
])('fails to parse %s', (template, error) => {
  expect(() => compileGoTemplate(template)).toThrow(error)
})

test('limits the nesting depth', () => {
  for (const template of [`{{${'('.repeat(4_000)}.${')'.repeat(4_000)}}}`, '{{if .}}'.repeat(20_000)])
    expect(() => compileGoTemplate(template)).toThrow('1: max expression depth exceeded')
})

test('accessing a field of a string is an error', () => {
  expect(() => compileGoTemplate('{{.data.c.d}}')(root)).toThrow(
    "can't evaluate field d in type interface {}",
  )
})

test.each([
  ['nested loops', `${'{{range $.items}}'.repeat(30)}x${'{{end}}'.repeat(30)}`],
  ['a doubling string', `{{$a := "xxxxxxxx"}}${'{{$a = print $a $a}}'.repeat(40)}`],
  ['padding', `{{range .items}}{{range $.items}}${'{{printf "%999d" 1}}'.repeat(20_000)}{{end}}{{end}}`],
])('limits the output of %s', (_name, template) => {
  expect(() => compileGoTemplate(template)(root)).toThrow('the output would be longer than')
})

test('parses long templates without overflowing the stack', () => {
  expect(compileGoTemplate(`{{len (print ${'(.n) '.repeat(50_000)})}}`)({ n: 'x' })).toBe('50000')
  expect(compileGoTemplate(`{{.a${'.a'.repeat(50_000)}}}`)({})).toBe('<no value>')
})

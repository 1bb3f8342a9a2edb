// Programs in Python, with what CPython 3.12 prints for them.
import { expect, test } from 'vitest'
import { Computer } from '../../linux/shell/testing/computer.ts'
import { python } from './index.ts'

const run = (script: string, input = '') =>
  new Computer({ '/a.py': script, '/input': input }, undefined, { long: { python3: python } }).sh(
    'python3 /a.py < /input',
  )

test.each<[name: string, script: string, stdout: string]>([
  [
    'numbers',
    'print(7 // 2, -7 // 2, 7 % -3, 2 ** 70, 1 / 3, 1e20, 0.1 + 0.2, round(2.5))',
    '3 -4 -2 1180591620717411303424 0.3333333333333333 1e+20 0.30000000000000004 2\n',
  ],
  [
    'texts',
    `print("%05.1f|%s" % (3.14159, [1, 'a"']), f"{'x':>3}|{1234567:,}|{0.5:.0%}", "a,b".split(","), "abc"[::-1])`,
    `003.1|[1, 'a"']   x|1,234,567|50% ['a', 'b'] cba\n`,
  ],
  [
    'comprehensions and unpacking',
    'a, *b = range(4)\nprint(a, b, {k: v for k, v in zip("ab", b)}, {x % 2 for x in b}, sum(x for x in b if x > 1))',
    "0 [1, 2, 3] {'a': 1, 'b': 2} {1, 0} 5\n",
  ],
  [
    'classes',
    'class A:\n    n = 1\n    def __init__(self, x=2): self.x = x\n    @property\n    def twice(self): return self.x * 2\nclass B(A):\n    def __init__(self): super().__init__(5)\n    def __repr__(self): return f"B<{self.x}>"\nprint(B(), B().twice, B.n, isinstance(B(), A), type(B()).__name__)',
    'B<5> 10 1 True B\n',
  ],
  [
    'generators and closures',
    'def count(n):\n    for i in range(n): yield i\ndef outer():\n    total = 0\n    def add(x):\n        nonlocal total\n        total += x\n        return total\n    return [add(x) for x in count(4)]\nprint(outer())',
    '[0, 1, 3, 6]\n',
  ],
  [
    'errors that are handled',
    'try:\n    {}["k"]\nexcept (ValueError, KeyError) as e:\n    print(type(e).__name__, e)\nelse: print("no")\nfinally: print("end")',
    "KeyError 'k'\nend\n",
  ],
  [
    'json and yaml',
    'import json, sys, yaml\nd = json.load(sys.stdin)\nprint(json.dumps(d, indent=2, sort_keys=True))\nprint(yaml.safe_load("a: [1, yes]\\nb: \'1\'"), yaml.dump(d), end="")',
    '{\n  "a": [\n    1.0,\n    null\n  ],\n  "b": "\\u00e9"\n}\n{\'a\': [1, True], \'b\': \'1\'} a:\n- 1.0\n- null\nb: é\n',
  ],
  [
    'patterns',
    'import re\nm = re.search(r"v(?P<major>\\d+)\\.(\\d+)", "at v1.35")\nprint(m.group("major"), m.groups(), re.sub(r"(\\w)=", r"\\1:", "a=1 b=2"), re.findall(r"\\d", "a1b2"))',
    "1 ('1', '35') a:1 b:2 ['1', '2']\n",
  ],
  [
    'other programs',
    'import subprocess\nr = subprocess.run(["echo", "hi"], capture_output=True, text=True)\nprint(repr(r.stdout), subprocess.getoutput("echo $((1 + 1))"))\ntry: subprocess.run("exit 3", shell=True, check=True)\nexcept subprocess.CalledProcessError as e: print(e)',
    "'hi\\n' 2\nCommand 'exit 3' returned non-zero exit status 3.\n",
  ],
  [
    'files',
    'import os\nwith open("/tmp/f", "w") as f: f.write("a\\nb\\n")\nprint([line.strip() for line in open("/tmp/f")], os.path.exists("/tmp/f"), os.listdir("/tmp"))',
    "['a', 'b'] True ['f']\n",
  ],
])('%s', (_name, script, stdout) => {
  expect(run(script, '{"b": "é", "a": [1.0, null]}')).toEqual({ stdout, stderr: '', exitCode: 0 })
})

test.each<[script: string, stderr: string, exitCode: number]>([
  [
    'def f():\n    return g()\nf()',
    'Traceback (most recent call last):\n  File "/a.py", line 3, in <module>\n    f()\n  File "/a.py", line 2, in f\n    return g()\nNameError: name \'g\' is not defined\n',
    1,
  ],
  ['import sys\nsys.exit("no")', 'no\n', 1],
  ['import sys\nsys.exit(4)', '', 4],
  [
    'import js',
    'Traceback (most recent call last):\n  File "/a.py", line 1, in <module>\n    import js\nModuleNotFoundError: No module named \'js\'\n',
    1,
  ],
])('%s ends', (script, stderr, exitCode) => {
  expect(run(script)).toEqual({ stdout: '', stderr, exitCode })
})

test('a program that takes ever more memory is ended', () => {
  expect(run('x = "a"\nwhile True: x += x').stderr).toContain('out of memory')
})

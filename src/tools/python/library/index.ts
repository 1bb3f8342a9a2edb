// The modules that a program in Python can import.
import type { Machine } from '../machine.ts'
import { Module } from '../values.ts'
import { collections, copy, functools, future, itertools, math, random, typing } from './collections.ts'
import { subprocess } from './commands.ts'
import { datetime } from './dates.ts'
import { json } from './json.ts'
import { re } from './patterns.ts'
import { glob, os, osPath, platform, shutil, socket, sys, time } from './system.ts'
import { base64, hashlib, shlex, string, textwrap, urlParse } from './texts.ts'
import { urlError, urlRequest } from './web.ts'
import { yaml } from './yaml.ts'

const MODULES: Readonly<Record<string, (machine: Machine) => Module>> = {
  ...{ json, yaml, re, os, 'os.path': osPath, shutil, glob, socket, platform, time, subprocess },
  ...{ base64, hashlib, shlex, string, textwrap, datetime, math, random, copy, typing, __future__: future },
  ...{ collections, itertools, functools },
  ...{ urllib: () => new Module('urllib', {}), 'urllib.parse': urlParse },
  ...{ 'urllib.request': urlRequest, 'urllib.error': urlError },
}

/** @param argv the words that the program gets */
export const library =
  (argv: readonly string[]) =>
  (name: string, machine: Machine): Module | null =>
    name === 'sys'
      ? sys(machine, argv)
      : Object.hasOwn(MODULES, name)
        ? (MODULES[name]?.(machine) ?? null)
        : null

// kubectl kustomize: prints the objects that `kubectl apply -k` would apply. Models kubectl/pkg/cmd/kustomize.

import { print } from '../../effects.ts'
import type { Command } from '../command.ts'
import { failure } from '../failure.ts'
import { toYamlText } from '../print/yaml-text.ts'

export const kustomize: Command = {
  name: 'kustomize',
  summary: 'Build a kustomization target from a directory or URL',
  usage: 'kubectl kustomize DIR',
  flags: [],
  run({ args, files, later: { buildFolder: build } }) {
    const [folder = '.', more] = args
    if (more !== undefined) throw failure('specify one path to a kustomization directory')
    return print(build(files, folder).map(toYamlText).join('---\n'))
  },
}

// Finds the places where a text states a secret, by the value's role or its form. No rule parses the text, which may
// be a mistyped command, a template or any kind of file. No set of rules finds every secret.

import { locateCommandArguments } from './command-arguments.ts'
import { locateNamedValues } from './named-values.ts'
import { locateSecretFormats } from './secret-formats.ts'
import type { SecretSpan } from './spans.ts'
import { locateYamlValues } from './yaml-values.ts'

/** The spans may overlap. Of two with the same range, the first describes the value better. */
export const locateSecrets = (text: string): readonly SecretSpan[] => [
  ...locateYamlValues(text),
  ...locateCommandArguments(text),
  ...locateNamedValues(text),
  ...locateSecretFormats(text),
]

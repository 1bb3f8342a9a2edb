// kubectl create: creates objects from a file or from the arguments. Models kubectl/pkg/cmd/create.
import type { JsonObject } from '../../../simulator/json.ts'
import { failure } from '../../shared/failure.ts'
import { flag } from '../../shared/flags.ts'
import type { Command, Invocation } from '../command.ts'
import { buildConfigMap, DATA_FLAGS } from './create-data.ts'
import { createDisruptionBudget } from './create-disruption-budget.ts'
import { createFromFiles } from './create-from-files.ts'
import { createAndPrint, GENERATOR_FLAGS, nameFromCommandArgs } from './create-generated.ts'
import { createIngress } from './create-ingress.ts'
import { createCronJob, createJob } from './create-job.ts'
import { createPriorityClass } from './create-priority-class.ts'
import { createQuota } from './create-quota.ts'
import { rbacCreateSubcommands } from './create-rbac.ts'
import { createSecret } from './create-secret.ts'
import { createService } from './create-service.ts'
import { createToken } from './create-token.ts'

const nameOnlySubcommand = (
  kind: string,
  name: string,
  aliases: readonly string[],
  summary: string,
): Command => ({
  name,
  aliases,
  summary,
  usage: `kubectl create ${name} NAME [options]`,
  flags: GENERATOR_FLAGS,
  run: (invocation) =>
    createAndPrint(
      invocation,
      { apiVersion: 'v1', kind, metadata: { name: nameFromCommandArgs(invocation) } },
      kind === 'Namespace' ? {} : { errorPrefix: `failed to create ${name}:` },
    ),
})

export const create: Command = {
  ...createFromFiles,
  subcommands: [
    {
      name: 'configmap',
      aliases: ['cm'],
      summary: 'Create a config map from a local file, directory or literal value',
      usage:
        'kubectl create configmap NAME [--from-file=[key=]source] [--from-literal=key1=value1] [options]',
      flags: [...DATA_FLAGS, ...GENERATOR_FLAGS],
      run: (invocation) =>
        createAndPrint(invocation, buildConfigMap(invocation), {
          errorPrefix: 'failed to create configmap:',
        }),
    },
    {
      name: 'deployment',
      aliases: ['deploy'],
      summary: 'Create a deployment with the specified name',
      usage: 'kubectl create deployment NAME --image=image -- [COMMAND] [args...] [options]',
      flags: [
        flag('image', 'slice'),
        flag('replicas', 'number', 'r'),
        flag('port', 'number'),
        ...GENERATOR_FLAGS,
      ],
      run: (invocation) =>
        createAndPrint(invocation, buildDeployment(invocation), {
          errorPrefix: 'failed to create deployment:',
        }),
    },
    createCronJob,
    createJob,
    nameOnlySubcommand('Namespace', 'namespace', ['ns'], 'Create a namespace with the specified name'),
    createSecret,
    ...rbacCreateSubcommands,
    createIngress,
    createDisruptionBudget,
    createPriorityClass,
    createQuota,
    createService,
    createToken,
    nameOnlySubcommand(
      'ServiceAccount',
      'serviceaccount',
      ['sa'],
      'Create a service account with the specified name',
    ),
  ],
}

function buildDeployment(invocation: Invocation): JsonObject {
  // `rest` holds the arguments after `--`, or null if there is no `--`.
  const { flags, rest } = invocation
  const images = flags.list('image')
  if (!flags.has('image')) throw failure('required flag(s) "image" not set')
  const name = nameFromCommandArgs(invocation)
  if (images.length > 1 && rest !== null) throw failure('cannot specify multiple --image options and command')
  const labels = { app: name }
  const port = flags.number('port') ?? -1
  const portFields: JsonObject = port < 0 ? {} : { ports: [{ containerPort: port }] }
  const containers = images.map((image, i) => ({
    image,
    name: containerNameForImage(image),
    resources: {},
    ...(rest === null ? {} : { command: [...rest] }),
    ...(i === 0 ? portFields : {}),
  }))
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { labels, name },
    spec: {
      replicas: flags.number('replicas') ?? 1,
      selector: { matchLabels: labels },
      strategy: {},
      template: { metadata: { labels }, spec: { containers } },
    },
  }
}

/** Derives a container name from the last path segment of the image, without its tag or digest. */
const containerNameForImage = (image: string): string => {
  const lastSegment = image.split('/').at(-1) ?? image
  return (lastSegment.split(/[:@]/)[0] ?? lastSegment).replace(/[^a-zA-Z0-9-]/g, '-').toLowerCase()
}

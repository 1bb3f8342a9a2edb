// kubectl create ingress. Models kubectl/pkg/cmd/create/create_ingress.go.
import type { JsonObject } from '../../../simulator/json.ts'
import { failure } from '../../shared/failure.ts'
import { flag } from '../../shared/flags.ts'
import type { Command } from '../command.ts'
import { createAndPrint, GENERATOR_FLAGS, nameFromCommandArgs } from './create-generated.ts'

const RULE_PATTERN =
  /^(?<host>[\w*\-.]*)(?<path>\/.*)?=(?<service>[\w-]+):(?<port>[\w-]+)(?<options>(?:,(?:tls)?(?:=[\w-]*)?)*)$/

interface Rule {
  readonly host: string
  /** An HTTPIngressPath: the URL path, its match type and the backend. */
  readonly path: JsonObject
  /**
   * The name of the TLS Secret, an empty string for the controller's default certificate, or null for no TLS.
   */
  readonly secret: string | null
}

const buildBackend = (service: string, port: string): JsonObject => ({
  service: { name: service, port: /^\d+$/.test(port) ? { number: Number(port) } : { name: port } },
})

/**
 * Parses a rule such as `foo.com/path*=svc:8080,tls=secret`. A trailing `*` makes the path a prefix match.
 */
function parseRule(arg: string): Rule {
  const {
    host = '',
    path = '/',
    service = '',
    port = '',
    options = '',
  } = RULE_PATTERN.exec(arg)?.groups ?? {}
  if (service === '')
    throw failure(`rule ${arg} is invalid and should be in format host/path=svcname:svcport[,tls[=secret]]`)
  const [, secret = ''] = /,tls(?:=([\w-]*))?/.exec(options) ?? []
  const isPrefix = path.endsWith('*')
  return {
    host,
    secret: options.includes('tls') ? secret : null,
    path: {
      backend: buildBackend(service, port),
      path: isPrefix ? path.slice(0, -1) : path,
      pathType: isPrefix ? 'Prefix' : 'Exact',
    },
  }
}

export const createIngress: Command = {
  name: 'ingress',
  aliases: ['ing'],
  summary: 'Create an ingress with the specified name',
  usage: 'kubectl create ingress NAME --rule=host/path=service:port[,tls[=secret]] [options]',
  flags: [
    flag('class'),
    flag('rule', 'list'),
    flag('default-backend'),
    flag('annotation', 'list'),
    ...GENERATOR_FLAGS,
  ],
  run(invocation) {
    const { flags } = invocation
    const name = nameFromCommandArgs(invocation)
    const rules = flags.list('rule').map(parseRule)
    const [defaultService = '', defaultPort = ''] = flags.text('default-backend').split(':')
    if (rules.length === 0 && !flags.has('default-backend'))
      throw failure(
        'not enough information provided: every ingress has to either specify a default-backend (which catches all traffic) or a list of rules (which catch specific paths)',
      )
    const hosts = [...new Set(rules.map(({ host }) => host))]
    const hostRules = hosts.map((host) => ({
      ...(host === '' ? {} : { host }),
      http: { paths: rules.filter((rule) => rule.host === host).map(({ path }) => path) },
    }))
    const tls = rules
      .filter(({ secret }) => secret !== null)
      .map(({ host, secret }) => ({
        ...(host === '' ? {} : { hosts: [host] }),
        ...(secret === null || secret === '' ? {} : { secretName: secret }),
      }))
    const annotations = Object.fromEntries(
      flags.list('annotation').map((arg) => {
        const [key = '', ...value] = arg.split('=')
        return [key, value.join('=')]
      }),
    )
    const ingress = {
      apiVersion: 'networking.k8s.io/v1',
      kind: 'Ingress',
      metadata: {
        name,
        ...(Object.keys(annotations).length === 0 ? {} : { annotations }),
      },
      spec: {
        ...(flags.has('class') ? { ingressClassName: flags.text('class') } : {}),
        ...(flags.has('default-backend')
          ? { defaultBackend: buildBackend(defaultService, defaultPort) }
          : {}),
        ...(tls.length === 0 ? {} : { tls }),
        ...(hostRules.length === 0 ? {} : { rules: hostRules }),
      },
    }
    return createAndPrint(invocation, ingress, { errorPrefix: 'failed to create ingress:' })
  },
}

// Serves GET /metrics in the Prometheus text format, with upstream's metric names.
import { VIRTUAL_EPOCH_SECONDS } from '../../../linux/encodings/time.ts'
import type { HttpResponse } from '../../api/http.ts'
import { PRIORITY_LEVELS } from '../flow-control/priority-levels.ts'
import { getServedKind } from '../served-kinds/served-kinds.ts'
import type { ServerState } from '../server-state.ts'
import { parseRequestCountKey } from '../server-state.ts'
import { allWatchers } from '../watch-cache/watcher-index.ts'

type Labels = Readonly<Record<string, string | number>>

interface MetricFamily {
  readonly name: string
  readonly type: 'counter' | 'gauge'
  readonly help: string
  readonly samples: readonly (readonly [Labels, number])[]
}

/** Maps API verbs to values of the `verb` label. */
const VERBS: Readonly<Record<string, string>> = {
  get: 'GET',
  list: 'LIST',
  watch: 'WATCH',
  create: 'POST',
  update: 'PUT',
  patch: 'PATCH',
  delete: 'DELETE',
  deletecollection: 'DELETE',
}
const RESPONSE_HEADERS = Object.freeze({ 'content-type': 'text/plain; version=0.0.4; charset=utf-8' })

const escapeLabelValue = (value: string | number): string =>
  String(value).replaceAll('\\', '\\\\').replaceAll('"', '\\"').replaceAll('\n', '\\n')

function formatFamily({ name, type, help, samples }: MetricFamily): string {
  const lines = samples.map(([labels, value]) => {
    const pairs = Object.entries(labels).map(([key, text]) => `${key}="${escapeLabelValue(text)}"`)
    return `${name}${pairs.length === 0 ? '' : `{${pairs.join(',')}}`} ${value}`
  })
  return [`# HELP ${name} ${help}`, `# TYPE ${name} ${type}`, ...lines.sort()].join('\n')
}

function labelsOf(kindId: string): Labels {
  const { group, version, resource } = getServedKind(kindId).definition
  return { group, version, resource }
}

export function serveMetrics(state: ServerState): HttpResponse {
  const caches = Object.values(state.caches)
  const { levels } = state.seats
  const families: readonly MetricFamily[] = [
    {
      name: 'apiserver_request_total',
      type: 'counter',
      help: 'Counter of apiserver requests broken out for each verb, dry run value, group, version, resource, scope, component, and HTTP response code.',
      samples: state.requestCounts.toArray().map(([key, count]) => {
        const [verb = '', kindId = '', subresource = '', code = ''] = parseRequestCountKey(key)
        const labels = { component: 'apiserver', ...labelsOf(kindId), subresource, verb: VERBS[verb] ?? verb }
        return [{ code, ...labels }, count]
      }),
    },
    {
      name: 'apiserver_registered_watchers',
      type: 'gauge',
      help: 'Number of currently registered watchers for a given resources',
      samples: caches.flatMap(({ kind, watchers }) => {
        const count = allWatchers(watchers).length
        const { definition } = getServedKind(kind)
        const { group, version, kind: name } = definition
        return count === 0 ? [] : [[{ group, kind: name, version }, count] as const]
      }),
    },
    {
      name: 'apiserver_storage_objects',
      type: 'gauge',
      help: 'Number of stored objects at the time of last check split by kind.',
      samples: caches
        .filter(({ ready }) => ready)
        .map(({ kind, objects }) => [{ resource: kind }, objects.size]),
    },
    {
      name: 'apiserver_flowcontrol_current_executing_requests',
      type: 'gauge',
      help: 'Number of requests in initial (for a WATCH) or any (for a non-WATCH) execution stage in the API Priority and Fairness subsystem',
      samples: PRIORITY_LEVELS.map((level) => [{ priority_level: level }, levels[level].seatsInUse]),
    },
    {
      name: 'apiserver_flowcontrol_current_inqueue_requests',
      type: 'gauge',
      help: 'Number of requests currently pending in queues of the API Priority and Fairness subsystem',
      samples: PRIORITY_LEVELS.map((level) => [{ priority_level: level }, levels[level].queue.length]),
    },
    {
      name: 'kubernetes_build_info',
      type: 'gauge',
      help: "A metric with a constant '1' value labeled by major, minor, git version, git commit, git tree state, build date, Go version, and compiler from which Kubernetes was built, and platform on which it is running.",
      samples: [[{ git_version: state.release, major: 1, minor: state.release.split('.')[1] ?? '' }, 1]],
    },
    {
      name: 'process_start_time_seconds',
      type: 'gauge',
      help: 'Start time of the process since unix epoch in seconds.',
      samples: [[{}, VIRTUAL_EPOCH_SECONDS + state.startedAt / 1_000_000]],
    },
  ]
  const body = `${families
    .filter(({ samples }) => samples.length > 0)
    .map(formatFamily)
    .join('\n')}\n`
  return { status: 200, headers: RESPONSE_HEADERS, body }
}

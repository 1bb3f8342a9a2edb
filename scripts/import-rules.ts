// The import rules of docs/ARCHITECTURE.md as data, each with its reason. Paths end in `/` when they name a folder.

export interface Layer {
  readonly path: string
  /** Paths that the layer may import, besides its own. */
  readonly imports: readonly string[]
  /** Paths that it may import only with `import type`. */
  readonly types?: readonly string[]
  /** Packages and `node:` modules that it may import. `*` allows all. */
  readonly packages?: readonly string[]
  readonly why: string
}

const kernelAndApi = ['src/sim/kernel/', 'src/sim/api/']
/** The index of all kinds. Other parts may use it, because a client would get the same facts from discovery. */
const KINDS = 'src/sim/apiserver/kinds/index.ts'
/** Parts of machines and of the apiserver whose code arrives later, together with the user's programs. */
const LATER_PARTS = [
  ...['src/sim/node/machine-parts.ts', 'src/sim/node/machine/index.ts'],
  ...['src/sim/apiserver/rule-parts.ts', 'src/sim/apiserver/rules/index.ts'],
  'src/sim/apiserver/further-parts.ts',
]
const clusterParts = [
  ...kernelAndApi,
  ...['net', 'etcd', 'apiserver', 'client'].map((part) => `src/sim/${part}/`),
]
const belowSession = [
  'src/sim/',
  'src/projections/',
  'src/scenarios/',
  'src/kubectl/',
  'src/computer/',
  'src/checks/',
]
const host = ['src/session/', 'src/practice/', ...belowSession]

/** A file belongs to the first layer with a matching path. Every file of `src` must belong to one. */
export const layers: readonly Layer[] = [
  {
    path: 'src/sim/kernel/',
    imports: [],
    packages: ['sorted-btree'],
    why: 'The kernel would run any simulation. If it knew Kubernetes, replay and checkpoints would depend on it too.',
  },
  {
    path: 'src/sim/api/',
    imports: ['src/sim/kernel/'],
    packages: ['kubernetes-types', 're2js'],
    why: 'The API types are shared by every component, so they depend on none of them.',
  },
  {
    path: 'src/sim/net/',
    imports: kernelAndApi,
    why: 'A link carries messages without knowing the components at its ends.',
  },
  {
    path: 'src/sim/etcd/',
    imports: kernelAndApi,
    why: 'etcd is a key-value store that knows nothing of Kubernetes; only the apiserver talks to it.',
  },
  {
    path: 'src/sim/client/',
    imports: [...kernelAndApi, 'src/sim/net/'],
    why: 'A client reaches the apiserver over the network, never by a function call into it.',
  },
  {
    path: 'src/sim/apiserver/',
    imports: [...kernelAndApi, 'src/sim/net/'],
    types: ['src/sim/etcd/'],
    packages: ['kubernetes-types', 're2js'],
    why: 'The apiserver sends messages to etcd, so it needs their shape, but no code of the store. Webhooks are servers like any.',
  },
  {
    path: 'src/sim/controllers/',
    imports: clusterParts,
    why: 'A controller sees the cluster through the API only, so that it can be killed, frozen or partitioned alone.',
  },
  {
    path: 'src/sim/scheduler/',
    imports: clusterParts,
    why: 'The scheduler is a client of the API like a controller; it meets nodes only as objects.',
  },
  {
    path: 'src/sim/shell/',
    imports: [...kernelAndApi, 'src/sim/net/'],
    packages: ['unbash', '@noble/hashes', 'fflate'],
    why: 'A shell and its tools are the same in a container and on a laptop, so they know neither.',
  },
  {
    path: 'src/sim/workloads/',
    imports: [...clusterParts, 'src/sim/shell/'],
    why: 'What an image does depends on the image, not on the kubelet that runs it.',
  },
  {
    path: 'src/sim/node/',
    imports: [...clusterParts, 'src/sim/shell/', 'src/sim/workloads/'],
    why: 'A node runs workloads; to the control plane it is a client of the API.',
  },
  {
    path: 'src/sim/faults/',
    imports: [
      ...clusterParts,
      ...['controllers', 'scheduler', 'node', 'workloads'].map((part) => `src/sim/${part}/`),
    ],
    why: 'A fault acts on components from outside; no component knows that faults exist.',
  },
  {
    path: 'src/sim/',
    imports: ['src/sim/'],
    why: 'Only the world, which builds a cluster from a topology, sees every part of it.',
  },
  {
    path: 'src/scenarios/',
    imports: [],
    types: ['src/'],
    why: 'A scenario is data: a lesson, a headless test and an end-to-end test at once.',
  },
  {
    path: 'src/projections/',
    imports: [...kernelAndApi, KINDS],
    types: ['src/sim/net/', 'src/sim/controllers/shared/controller-facts.ts'],
    why: 'A view is a fold over the trace. If it could reach into a component, it would show what nobody could observe.',
  },
  {
    path: 'src/checks/',
    imports: kernelAndApi,
    types: ['src/sim/etcd/'],
    why: 'A check judges from outside. If it shared code with what it checks, both would be wrong together.',
  },
  {
    path: 'src/computer/effects.ts',
    imports: [...kernelAndApi, 'src/sim/client/', 'src/sim/net/', 'src/sim/shell/'],
    types: ['src/sim/node/'],
    why: 'What a computer does for its programs is all that kubectl knows of the computer that it runs on.',
  },
  {
    path: 'src/kubectl/',
    imports: [
      ...[...kernelAndApi, 'src/sim/client/', 'src/sim/net/', 'src/sim/shell/', KINDS],
      'src/computer/effects.ts',
    ],
    packages: ['yaml', '@noble/hashes'],
    why: 'kubectl is a client of the API, as the real one is, and runs on any computer.',
  },
  {
    path: 'src/computer/',
    imports: [
      ...[...kernelAndApi, 'src/sim/client/', 'src/sim/net/', 'src/sim/shell/', KINDS],
      ...['src/kubectl/', 'src/computer/'],
      ...LATER_PARTS,
    ],
    types: ['src/sim/node/', 'src/sim/etcd/'],
    packages: ['unbash', 'jq-wasm', '@noble/hashes', 'yaml'],
    why: 'Who logs in to a machine of the cluster speaks by messages to what runs there.',
  },
  {
    path: 'src/practice/',
    imports: ['src/sim/shell/', 'src/session/outside/outside.ts', 'src/session/limits.ts'],
    types: ['src/protocol/'],
    packages: ['zod', 'mdast', 'mdast-util-from-markdown', 'mdast-util-gfm', 'micromark-extension-gfm'],
    why: 'An exercise is a folder that somebody has written. It reads the same in a page, on a server and on a disk.',
  },
  {
    path: 'src/session/',
    imports: [...belowSession, 'src/protocol/', 'src/practice/'],
    packages: ['fflate', 'yaml', 'zod'],
    why: 'The session runs in a page and in Node.js, so it knows neither.',
  },
  {
    path: 'src/protocol/',
    imports: [],
    types: host,
    why: 'The page and its host share these types. With a run-time import the page would load the simulation.',
  },
  {
    path: 'src/worker/',
    imports: host,
    types: ['src/protocol/'],
    packages: ['yaml'],
    why: 'The host of the session in the page.',
  },
  {
    path: 'src/fuzz/',
    imports: host,
    types: ['src/protocol/'],
    packages: ['yaml'],
    why: 'The random testing of whole sessions: what it finds is a scenario that a session plays.',
  },
  {
    path: 'src/server/',
    imports: host,
    types: ['src/protocol/'],
    packages: [
      ...[
        'node:crypto',
        'node:fs',
        'node:http',
        'node:https',
        'node:net',
        'node:os',
        'node:path',
        'node:stream',
        'node:stream/promises',
      ],
      ...['node:tls', 'node:util', 'node:zlib'],
      ...['ws', 'yaml', 'zod'],
    ],
    why: 'The host of the session in Node.js: it owns the wall clock and the wire, and decides nothing about the cluster.',
  },
  {
    path: 'src/cli/',
    imports: [...host, 'src/fuzz/', 'src/server/', 'src/protocol/folder-files.ts'],
    packages: ['*'],
    why: 'The command line is the composition root of Node.js: it starts sessions.',
  },
  {
    path: 'src/test-cluster/',
    imports: [],
    packages: ['node:child_process', 'node:events', 'node:readline', 'node:url', '@playwright/test'],
    why: 'Tests of other programs load this. The cluster runs in a process of its own.',
  },
  {
    path: 'src/ui/',
    imports: ['src/protocol/'],
    types: ['src/projections/', 'src/sim/api/'],
    packages: [
      'react',
      'react-dom',
      '@base-ui/react',
      '@codemirror/commands',
      '@codemirror/language',
      '@codemirror/state',
      '@codemirror/view',
      '@replit/codemirror-vim',
      '@xyflow/react',
      'd3-selection',
      'fflate',
      'framer-motion',
      'idb-keyval',
      'modern-screenshot',
      'zustand',
      'yaml',
    ],
    why: 'The page holds view state only. Facts of the simulation come through the protocol, or replay would not hold.',
  },
  {
    path: 'src/offline/',
    imports: [],
    why: 'The service worker outlives the page and its versions, so it depends on nothing of them.',
  },
  {
    path: 'src/main.tsx',
    imports: ['src/ui/', 'src/protocol/'],
    packages: ['react', 'react-dom', '@fontsource-variable/inter', '@fontsource-variable/jetbrains-mono'],
    why: 'The composition root of the page joins the interface and the worker, and has no logic of its own.',
  },
]

/**
 * Folders whose parts can be added and removed one by one. A part is a file, or a folder of the same name, and imports no other
 * part. `index.ts` lists the parts. They share the code in `shared/` and in the folders that the field `shared` names.
 */
export const foldersOfParts: readonly {
  readonly path: string
  readonly shared?: readonly string[]
  readonly why: string
}[] = [
  {
    path: 'src/sim/controllers/',
    shared: ['workload'],
    why: 'Controllers meet in the API only, as the real ones do.',
  },
  { path: 'src/sim/scheduler/plugins/', why: 'The framework runs any set of plugins, in any profile.' },
  { path: 'src/sim/faults/', why: 'A fault is one entry, told apart from the others.' },
  { path: 'src/sim/apiserver/kinds/', why: 'A kind is one file and one line in the index.' },
  {
    path: 'src/sim/apiserver/admission/',
    why: 'An admission plugin can be switched off without breaking another.',
  },
  {
    path: 'src/ui/panels/',
    why: 'A panel is one folder; what panels share lies in design/, store/ and i18n/.',
  },
]

/** Files that a page must never load, not even indirectly. The simulation runs in the worker. */
export const keptApart = {
  from: ['src/main.tsx', 'src/ui/'],
  to: ['src/sim/', 'src/session/', 'src/worker/worker.ts'],
  why: 'The simulation in the page would block it, and count against the size of its first load.',
} as const

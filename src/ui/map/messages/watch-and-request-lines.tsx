// The lines between processes. A standing watch is dotted and stays; an open request is solid and goes when it is
// answered; etcd's members are joined by a hairline. Each line is an edge of the flow graph with the stage's own path.

import type { Edge, EdgeProps, EdgeTypes, Node, ReactFlowProps } from '@xyflow/react'
import { useMemo } from 'react'
import type { StageView } from '../../../session/protocol/views.ts'
import { openMenu } from '../../diagram/context-menu/menu-state.ts'
import { useFaultNames } from '../../diagram/diagram-item.tsx'
import { useTexts } from '../../i18n/use-texts.ts'
import { rememberLast } from '../../store/remember-last.ts'
import { hover, select, subjectKey, useEmphasis } from '../../store/selection.ts'
import { useView } from '../../store/view.ts'
import type { Path } from '../layout/geometry.ts'
import { routeBetween } from '../layout/routes.ts'
import type { Layout } from '../layout/scene.ts'
import type { Focus } from '../lesson-focus.ts'

type LinkEdge = Edge<{ readonly path: Path; readonly peers: boolean }>

/** The library's own word for it is English only. */
const unnamedRole = { 'aria-roledescription': undefined }

const pairKey = (a: string, b: string): string => `${a}\t${b}`

/** Pairs with something standing or open between them; as one text, so that only a new pair makes new edges. */
const pairsOf = rememberLast(
  (watches: StageView['watches'], requests: StageView['requests'], members: StageView['members']): string => {
    const pairs = new Set<string>()
    for (const { client, server } of Object.values(watches)) pairs.add(pairKey(client, server))
    for (const { client, server } of Object.values(requests)) pairs.add(pairKey(client, server))
    // Raft's messages go between the leader and the others; without one, between all of them.
    const ids = Object.keys(members)
    const leads = (id: string): boolean => members[id]?.up === true && members[id]?.role === 'leader'
    const led = ids.some(leads)
    ids.forEach((a, index) => {
      for (const b of ids.slice(index + 1)) if (!led || leads(a) || leads(b)) pairs.add(pairKey(a, b))
    })
    return [...pairs].sort().join('\n')
  },
)

const usePairs = (): string => useView(({ stage }) => pairsOf(stage.watches, stage.requests, stage.members))

/** The lines to a fleet are drawn as one. */
const isInFleet = ({ fleet }: Layout, process: string): boolean => fleet !== null && process.includes('/')

/** @param focus the items that a lesson focuses on; null: all items */
export function useLinks(layout: Layout, focus: Focus | null): LinkEdge[] {
  const pairs = usePairs()
  const { linkName } = useTexts().stage
  return useMemo(() => {
    const edges: LinkEdge[] = []
    for (const pair of pairs === '' ? [] : pairs.split('\n')) {
      const [source = '', target = ''] = pair.split('\t')
      if (isInFleet(layout, source) || isInFleet(layout, target)) continue
      // Each window has a line of its own.
      if (source === 'kubectl' && layout.windows.length > 0) continue
      const path = routeBetween(layout, source, target)
      if (path === null) continue
      const peers = source.startsWith('etcd') && target.startsWith('etcd')
      edges.push({
        id: pair,
        source,
        target,
        type: 'link',
        data: { path, peers },
        focusable: false,
        className: focus === null || (focus.has(source) && focus.has(target)) ? '' : 'is-aside',
        ariaLabel: linkName(source, target),
        domAttributes: unnamedRole,
      })
    }
    return edges
  }, [layout, pairs, linkName, focus])
}

/** For each pair, the resources that the client watches at the server. */
const watchedByPair = rememberLast((watches: StageView['watches']): ReadonlyMap<string, string> => {
  const resources = new Map<string, string[]>()
  for (const { client, server, resource } of Object.values(watches)) {
    const key = pairKey(client, server)
    resources.set(key, [...(resources.get(key) ?? []), resource])
  }
  return new Map([...resources].map(([key, all]) => [key, all.sort().join(', ')]))
})

const openByPair = rememberLast((requests: StageView['requests']): ReadonlyMap<string, number> => {
  const open = new Map<string, number>()
  for (const { client, server } of Object.values(requests)) {
    const key = pairKey(client, server)
    open.set(key, (open.get(key) ?? 0) + 1)
  }
  return open
})

const subjectOf = ({ source, target }: Pick<LinkEdge, 'source' | 'target'>) =>
  ({ kind: 'link', from: source, to: target }) as const

function Link({ source, target, data }: EdgeProps<LinkEdge>) {
  const texts = useTexts().stage
  const key = pairKey(source, target)
  const watched = useView(({ stage }) => watchedByPair(stage.watches).get(key) ?? '')
  const open = useView(({ stage }) => openByPair(stage.requests).get(key) ?? 0)
  const subject = subjectOf({ source, target })
  const emphasis = useEmphasis(subjectKey(subject))
  const faults = useFaultNames(subject)
  if (data === undefined) return null
  const { d } = data.path
  const name = texts.linkName(source, target)
  return (
    <g className="link" data-emphasis={emphasis} data-cut={faults.names !== ''}>
      {data.peers ? <path className="link-peers" d={d} /> : null}
      {watched === '' ? null : <path className="link-watch" d={d} />}
      {open > 0 ? <path className="link-request" d={d} /> : null}
      {/* Lines are also reached through the components' own lists in the inspector, so the keyboard skips them. */}
      <path className="link-grip" d={d}>
        <title>
          {[name, watched === '' ? '' : texts.watchesOf(watched), faults.title]
            .filter((line) => line !== '')
            .join('\n')}
        </title>
      </path>
    </g>
  )
}

export const edgeTypes: EdgeTypes = { link: Link }

type LinkHandler = 'onEdgeClick' | 'onEdgeMouseEnter' | 'onEdgeMouseLeave' | 'onEdgeContextMenu'

/** The mouse actions on a line. */
export const linkHandlers: Pick<ReactFlowProps<Node, LinkEdge>, LinkHandler> = {
  onEdgeClick: (_event, link) => select(subjectOf(link)),
  onEdgeMouseEnter: (_event, link) => hover(subjectOf(link)),
  onEdgeMouseLeave: () => hover(null),
  onEdgeContextMenu: (event, link) => {
    event.preventDefault()
    const subject = subjectOf(link)
    openMenu({ subject, name: link.ariaLabel ?? '', x: event.clientX, y: event.clientY })
  },
}

import { expect, test } from 'vitest'
import type { OwnerView } from '../../../session/protocol/views.ts'
import { contains, overlap } from './geometry.ts'
import { placeOwners } from './owner-places.ts'

const nodes = {
  'node-1': { x: 240, y: 0, width: 220, height: 420 },
  'node-2': { x: 470, y: 0, width: 220, height: 420 },
}

const makeOwner = (kind: string, pods: readonly string[], fields: Partial<OwnerView> = {}): OwnerView => ({
  namespace: 'default',
  kind,
  name: kind.toLowerCase(),
  isNew: false,
  // `db-0@node-1`
  pods: pods.map((pod) => {
    const [name = '', node = null] = pod.split('@')
    return { uid: pod, name, node, isNew: false, goes: false }
  }),
  disks: [],
  ...fields,
})

const place = (...owners: OwnerView[]) =>
  placeOwners(owners, nodes, { x: 10, y: 40, width: 220, large: false })

test('each Pod stands on its machine, in the row of its owner, and covers no other', () => {
  const many = ['a', 'b', 'c', 'd', 'e'].map((name) => `${name}@node-1`)
  const { rows, pods } = place(
    makeOwner('Deployment', many),
    makeOwner('DaemonSet', ['x@node-1', 'y@node-2']),
  )
  const placed = Object.values(pods)
  expect(placed).toHaveLength(7)
  for (const [index, { uid, node, rect }] of placed.entries()) {
    expect(contains(nodes[node as keyof typeof nodes], rect), uid).toBe(true)
    expect(rows.filter(({ band }) => overlap(band, rect))).toHaveLength(1)
    for (const other of placed.slice(index + 1)) expect(overlap(rect, other.rect), uid).toBe(false)
  }
})

test('a Pod without a machine has no place', () => {
  expect(place(makeOwner('Deployment', ['waiting'])).pods).toEqual({})
})

test('a disk stands under the old Pod and the new one', () => {
  const disk = {
    key: 'persistentvolumeclaims/default/data',
    name: 'data',
    pods: ['db-0@node-2', 'new@node-2'],
  }
  const { pods, disks } = place(makeOwner('StatefulSet', ['db-0@node-2', 'new@node-2'], { disks: [disk] }))
  const [rect] = disks.map((one) => one.rect)
  for (const pod of Object.values(pods)) {
    expect(rect?.y).toBeGreaterThan(pod.rect.y + pod.rect.height)
    expect(rect?.x).toBeLessThanOrEqual(pod.rect.x)
  }
})

test('a wall stands between two namespaces', () => {
  const lab = makeOwner('Deployment', ['a@node-1'], { namespace: 'lab' })
  const shop = makeOwner('Deployment', ['b@node-1'], { namespace: 'shop' })
  const { walls, rows } = place(lab, shop)
  expect(walls).toHaveLength(1)
  for (const { band } of rows) expect(overlap(band, walls[0]!)).toBe(false)
})

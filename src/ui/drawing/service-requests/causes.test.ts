// Tests the layout of the labels that mark causes (faults, recoveries and commands) on the request chart.

import { expect, test } from 'vitest'
import { abbreviateCommand, abbreviateFault, layoutCauseLabels } from './causes.ts'

const layOut = (...causes: readonly (readonly [number, ...string[]])[]): readonly string[] =>
  layoutCauseLabels(
    causes.map(([x, ...labels]) => ({
      x,
      labels,
      isFault: false,
      isCommand: labels[0]?.startsWith('create') === true,
    })),
    400,
    (text) => text.length * 10,
    ', ',
  ).map(({ text, isBefore }) => (isBefore ? `${text}|` : `|${text}`))

test.each([
  ['places a label after its marker', [[10, 'cut the power', 'off']], ['|cut the power']],
  ['places a label before its marker at the right edge', [[390, 'cut the power']], ['cut the power|']],
  [
    'shortens a label to fit before the next marker',
    [
      [10, 'cut the power', 'off'],
      [80, 'on'],
    ],
    ['|off', '|on'],
  ],
  [
    'gives the newest cause priority',
    [
      [10, 'off'],
      [200, 'scale'],
      [390, 'turned it back on'],
    ],
    ['|off', 'scale|', 'turned it back on|'],
  ],
  [
    'merges nearby causes into one marker',
    [
      [10, 'cut a', 'a off'],
      [11, 'cut b', 'b off'],
    ],
    ['|a off, b off'],
  ],
  [
    'keeps the label of a recovery that is merged with a command',
    [
      [10, 'started a again', 'started'],
      [11, 'create configmap', 'create'],
    ],
    ['|started a again'],
  ],
  [
    'names the targets of merged causes that share a verb',
    [
      [10, 'stopped a', 'stopped'],
      [11, 'stopped b', 'stopped'],
    ],
    ['|stopped a, stopped b'],
  ],
  [
    'omits a label that does not fit',
    [
      [10, 'scale'],
      [30, 'patch'],
    ],
    ['|', '|patch'],
  ],
] as const)('%s', (_title, causes, expected) => {
  expect(layOut(...causes)).toEqual(expected)
})

test.each([
  ['kubectl delete pod shop-76b965fb4c-n422n --wait=false', 'delete pod shop…n422n'],
  ["patch service shop -p '{}'", 'patch service shop'],
  ['apply -f shop.yaml', 'apply -f shop.yaml'],
  ['kubectl -n shop scale deployment web --replicas=0', 'scale deployment web'],
])('abbreviates %s', (line, change) => {
  expect(abbreviateCommand(line)).toBe(change)
})

test.each([
  ['crashed the container in shop', 'crashed'],
  ['停止了 node-1 的 kubelet', '停止了'],
  ['切断了 node-2 的网络', '切断了网络'],
  ['切断了 node-2 与 control-plane-1 之间的网络', '切断了网络'],
  ['让 shop 的容器崩溃了', '容器崩溃'],
  ['让 node-1 的 kubelet 卡住了', '卡住'],
  ['把 node-1 的时钟调准了', '时钟调准'],
  ['给 etcd-1 换了一块空磁盘', '换了一块空磁盘'],
])('abbreviates %s to %s', (label, expected) => {
  expect(abbreviateFault(label)).toBe(expected)
})

// The texts of the Packet view. They load with the view, and the host sends the words of each step.

import type { Texts } from '../i18n/texts.ts'
import { useLanguage } from '../i18n/use-texts.ts'

const en = {
  request: 'Request',
  groups: { own: 'Your requests', lost: 'Lost', answered: 'Answered' },
  outcomes: { pending: 'on its way', lost: 'failed', answered: 'answered' },
  requestTo: (name: string) => `request to ${name}`,
  parts: {
    dns: 'Find the address',
    request: 'The way there',
    backend: 'On to the backend',
    reply: 'The way back',
  },
  hops: 'Hops',
  next: 'Next hop',
  again: 'From the start',
  close: 'Close the Packet view',
  stations: { routes: 'routes', policy: 'policies', socket: 'program' },
  kernel: 'kernel',
  veth: 'veth',
  writers: 'writers',
  off: 'no power',
  outside: 'outside',
  network: 'node network',
  source: 'source',
  destination: 'destination',
  outerSource: 'outer source',
  outerDestination: 'outer destination',
  question: 'question',
  answer: 'answer',
  extraBytes: (bytes: number) => `+${bytes} bytes`,
  fates: { dropped: 'lost', refused: 'refused' },
  setBy: 'set by',
  history: 'The packet’s addresses so far',
  evidence: 'See it yourself',
  toTerminal: 'Copy to terminal',
  noOutput: '(no output)',
  noEvidence: 'No table is read at this hop.',
  writtenBy: (name: string) => `written by ${name}`,
  earlier: (time: string) => `, ${time} earlier`,
  standsAt: (place: string) => `The packet is at: ${place}.`,
  emptyTitle: 'Follow one packet',
  emptyWords:
    'Send a request with `curl`, `ping` or `nslookup`. This view stops it at each hop, and shows the line that decided where it goes.',
  noRequest: 'No request yet.',
  tryLines: 'No request yet. Try these lines:',
  unseen:
    'No machine has seen this request. It’s still on its way, or the machine that it was sent to is off or cut off.',
}

/** The other writers are programs, which keep their names. */
const WRITTEN_BY_ZH_CN: Readonly<Record<string, string>> = {
  kernel: '由内核写入',
  'CNI plugin': '由 CNI 插件写入',
}

const zhCN: Texts<typeof en> = {
  request: '请求',
  groups: { own: '你发的请求', lost: '丢失的请求', answered: '成功的请求' },
  outcomes: { pending: '还在路上', lost: '失败', answered: '成功' },
  requestTo: (name) => `访问 ${name}`,
  parts: { dns: '解析名字', request: '去程', backend: '转给后端', reply: '回程' },
  hops: '经过的每一步',
  next: '下一步',
  again: '从头看',
  close: '关闭数据包视图',
  stations: { routes: '路由表', policy: '网络策略', socket: '本机程序' },
  kernel: '内核',
  veth: 'veth',
  writers: '维护者',
  off: '已断电',
  outside: '集群外',
  network: '节点网络',
  source: '源地址',
  destination: '目的地址',
  outerSource: '外层源地址',
  outerDestination: '外层目的地址',
  question: '查询',
  answer: '结果',
  extraBytes: (bytes) => `+${bytes} 字节`,
  fates: { dropped: '丢失', refused: '被拒绝' },
  setBy: '改写者',
  history: '数据包用过的地址',
  evidence: '自己查一查',
  toTerminal: '填入终端',
  noOutput: '（没有输出）',
  noEvidence: '这一步不查表。',
  writtenBy: (name) => WRITTEN_BY_ZH_CN[name] ?? `由 ${name} 写入`,
  earlier: (time) => `（${time}前）`,
  standsAt: (place) => `数据包的位置：${place}。`,
  emptyTitle: '跟着一个数据包走',
  emptyWords:
    '用 `curl`、`ping` 或 `nslookup` 发一个请求。数据包每走一步都会停下，让你看清是哪一行规则决定了去向。',
  noRequest: '还没有请求。',
  tryLines: '还没有请求。试试这几条命令：',
  unseen: '还没有机器收到这个请求。请求可能还在路上，也可能目标机器已经断电或断网。',
}

export const usePacketTexts = (): Texts<typeof en> => (useLanguage() === 'en' ? en : zhCN)

// Messages for the Traffic panel, which counts requests to the API server.

import type { traffic as english } from '../en/traffic.ts'
import type { Texts } from '../texts.ts'

export const traffic: Texts<typeof english> = {
  table: '各客户端的请求与事件',
  client: '客户端',
  columns: {
    lists: 'list',
    gets: 'get',
    writes: '写入',
    watches: 'watch',
    events: '收到的事件',
    failures: '失败',
  },
  hints: {
    lists: '启动时读取某类对象的完整列表',
    gets: '读取单个对象',
    writes: 'create、update、patch、delete',
    watches: '建立长连接',
    events: '通过监听连接推送，无需轮询',
    failures: '返回错误的请求',
  },
  watchSavings: (events, watches, lists) =>
    `组件先全量读取（list，${lists} 次），之后仅接收变更通知（${watches} 个 watch 连接，${events} 次变更），无需轮询。`,
  noRequests: 'kube-apiserver 尚未收到请求。',
}

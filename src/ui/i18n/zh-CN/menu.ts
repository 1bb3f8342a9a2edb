// Messages for the context menu of a diagram item.

import type { menu as english } from '../en/menu.ts'
import type { Texts } from '../texts.ts'

export const menu: Texts<typeof english> = {
  inspect: '查看详情',
  why: '查看原因',
  goToMoment: '转到此时刻',
  actions: {
    stopKubelet: '停止 kubelet',
    takeNoPods: '禁止调度（cordon）',
    takePods: '恢复调度（uncordon）',
    deletePod: '删除 Pod',
    sendRequests: '发送请求',
    stopRequests: '停止发送请求',
  },
  moreFaults: '更多故障……',
  groups: {
    machine: '主机与进程',
    network: '网络',
    storage: '内存与磁盘',
    containers: '容器与镜像',
    others: '其他',
  },
  chooseFault: '设置程度和时长……',
  connections: '查看连接……',
  linkName: (from, to) => `${from} – ${to}`,
}

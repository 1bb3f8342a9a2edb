// Messages for the Faults panel, which lists the active faults and the fault catalog.

import type { faults as english } from '../en/faults-panel.ts'
import type { Texts } from '../texts.ts'

export const faults: Texts<typeof english> = {
  active: '正在生效',
  none: '当前没有故障。请选择一种故障，或在集群图中右键点击对象。',
  since: (time) => `从 ${time} 起`,
  timeLeft: (time) => `${time}后自动恢复`,
  restore: '恢复',
  restoreNamed: (fault, target) => `恢复：${fault}，${target}`,
  catalog: '可注入的故障',
  fault: '故障',
  target: '对象',
  between: '与',
  sideHint: '全部；或 a,b',
  duration: '时长',
  durationHint: '2m、40s；留空表示持续生效',
  inject: '注入故障',
  injecting: '正在注入……',
  loading: '正在加载故障列表……',
  failed: (reason) => `操作失败：${reason}`,
  noTargets: '集群中没有可注入此故障的对象。',
}

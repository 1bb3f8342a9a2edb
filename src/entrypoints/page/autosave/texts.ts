// The messages about saving and restoring a session.

import { useSettings } from '../../../ui/store/settings.ts'

const en = {
  restored: 'Your session was restored.',
  restoredWithoutFiles:
    'Your cluster was restored. Its source files aren’t stored, so open them again to edit them.',
  restoreFailed: (reason: string) => `Your session couldn’t be restored: ${reason}`,
  replaced: 'Your work from an earlier session was saved. You can restore it until you dismiss this message.',
  droppedSessions: 'There isn’t enough space for all of your earlier sessions, so some were deleted.',
  damagedSession: 'A saved session was damaged and couldn’t be restored.',
  damagedTimelines: 'Only the current timeline was restored, because the others were damaged or too large.',
  damagedExam: 'A saved exam was damaged and couldn’t be restored.',
  confirmStartOver: 'Discard your work in this session and start over?',
  storageUnavailable:
    'Your work can’t be saved, because browser storage is blocked or full. You may lose it if you reload or close this page.',
  tooLarge: 'This session is too long to save. If you reload the page, you will lose any further changes.',
  crashed: (reason: string) => `The simulation has crashed (${reason}).`,
  unresponsive: 'The simulation isn’t responding. You can wait for it, or restore your session.',
  restore: 'Restore session',
  lostFiles: (names: readonly string[], count: number) =>
    `Your changes to ${names.join(', ')}${count > names.length ? ` and ${count - names.length} more` : ''} were undone. You can restore them until you dismiss this message.`,
  restoreFiles: 'Restore files',
}

const zhCN: typeof en = {
  restored: '已恢复之前的会话。',
  restoredWithoutFiles: '已恢复集群。源文件不会保存，如需编辑，请重新打开。',
  restoreFailed: (reason) => `无法恢复会话：${reason}`,
  replaced: '已保留你之前的会话。关闭此提示前，仍可恢复。',
  droppedSessions: '空间不足，已删除部分较早的会话。',
  damagedSession: '保存的会话已损坏，无法恢复。',
  damagedTimelines: '其他时间线已损坏或过大，仅恢复了当前时间线。',
  damagedExam: '保存的考试记录已损坏，无法恢复。',
  confirmStartOver: '放弃本次会话中的所有操作并重新开始？',
  storageUnavailable: '浏览器存储被禁用或已满，无法保存进度。刷新或关闭页面后，进度可能丢失。',
  tooLarge: '会话过长，无法继续保存。刷新页面会丢失此后的操作。',
  crashed: (reason) => `模拟器已崩溃（${reason}）。`,
  unresponsive: '模拟器没有响应。可以继续等待，也可以恢复会话。',
  restore: '恢复会话',
  lostFiles: (names, count) =>
    `你对 ${names.join('、')} ${count > names.length ? `等 ${count} 个文件` : ''}的修改已撤销。关闭此提示前，仍可恢复。`,
  restoreFiles: '恢复文件',
}

export const autosaveTexts = { en, 'zh-CN': zhCN }

export const currentAutosaveTexts = () => autosaveTexts[useSettings.getState().language]

// Silently drops one in-flight message, identified by its sequence number (`seq`) in the trace. TCP would
// prevent such a loss, so the fault exists only for teaching.
import type { Fault } from './shared/fault.ts'
import { formatNames, rejectFault } from './shared/fault.ts'

export const messageDropped: Fault = {
  name: 'message-dropped',
  targets: ['message'],
  parameters: {},
  title: { en: 'Drop this message', 'zh-CN': '丢弃此消息' },
  explains: {
    en: 'The message is lost in transit, and neither side is notified.',
    'zh-CN': '消息在传输中丢失，收发双方都不会收到通知。',
  },
  labels: {
    done: { en: 'dropped a message in transit', 'zh-CN': '丢弃了一条传输中的消息' },
  },
  plan(target, _parameters, inventory) {
    const messageSeq = Number(target)
    if (!Number.isInteger(messageSeq) || messageSeq <= 0)
      return rejectFault(`"${target}" isn’t the seq of a message`, `"${target}" 不是消息的 seq`)
    if (inventory.isInFlight?.(messageSeq) === false) {
      const inFlightIds = formatNames(inventory.messagesInFlight?.() ?? [])
      return rejectFault(
        `no message ${messageSeq} is in flight: it has arrived, was lost, or was never sent; in flight: ${inFlightIds.en}`,
        `消息 ${messageSeq} 不在途中：它已送达、已丢失或从未发出；在途消息：${inFlightIds['zh-CN']}`,
      )
    }
    return { ok: true, primitives: [{ op: 'drop', message: messageSeq }], heal: [] }
  },
}

// Phrases for facts about claims and volumes.
import type { StorageFact } from '../../../cluster/controllers/shared/controller-facts.ts'
import type { Phrases } from './phrase.ts'
import { text } from './phrase.ts'

export const STORAGE: Phrases<StorageFact> = {
  'bind-claim': ({ claim, volume, named }) =>
    named
      ? text(
          `claim ${claim} gets volume ${volume}, which it asks for`,
          `PVC ${claim} 得到它指定的卷 ${volume}`,
        )
      : text(`claim ${claim} gets volume ${volume}`, `PVC ${claim} 得到卷 ${volume}`),
  'wait-for-consumer': ({ claim }) =>
    text(
      `claim ${claim} gets a volume when the node of its first Pod is known`,
      `PVC ${claim} 要等第一个 Pod 的节点确定后才得到卷`,
    ),
  'set-default-class': ({ claim, storageClass }) =>
    text(
      `claim ${claim} names no class, and ${storageClass} is the default now`,
      `PVC ${claim} 没有指定存储类：使用现在的默认类 ${storageClass}`,
    ),
  'wait-for-provisioner': ({ claim, provisioner }) =>
    text(
      `claim ${claim} needs a volume: ${provisioner} has to make one`,
      `PVC ${claim} 需要一个卷：由 ${provisioner} 来创建`,
    ),
  'refuse-named-volume': ({ claim, volume }) =>
    text(
      `claim ${claim} wants volume ${volume}, which it can’t have`,
      `PVC ${claim} 指定了卷 ${volume}，但不能使用它`,
    ),
  'lose-volume': ({ claim, volume }) =>
    text(`claim ${claim} has lost its volume ${volume}`, `PVC ${claim} 失去了它的卷 ${volume}`),
  'find-no-volume': ({ claim }) => text(`no volume fits claim ${claim}`, `没有卷符合 PVC ${claim} 的要求`),
  'fail-provisioning': ({ claim, why }) =>
    text(`no volume can be made for claim ${claim}: ${why}`, `无法为 PVC ${claim} 创建卷：${why}`),
  'provision-volume': ({ claim }) => text(`making a volume for claim ${claim}`, `正在为 PVC ${claim} 创建卷`),
  'offer-volume': ({ volume }) => text(`volume ${volume} is free`, `卷 ${volume} 可供使用`),
  'release-volume': ({ claim, volume, policy }) =>
    text(
      `claim ${claim} is gone: volume ${volume} is released, and its policy is ${policy}`,
      `PVC ${claim} 已不在：释放卷 ${volume}，回收策略是 ${policy}`,
    ),
  'unbind-volume': ({ volume, other }) =>
    text(
      `the claim of volume ${volume} has volume ${other}: giving ${volume} back`,
      `卷 ${volume} 的 PVC 已有卷 ${other}：归还 ${volume}`,
    ),
  'recycle-volume': ({ volume }) =>
    text(
      `volume ${volume} is to be recycled: a Pod empties it`,
      `卷 ${volume} 要重新利用：由一个 Pod 清空它`,
    ),
  'delete-volume': ({ volume }) =>
    text(`volume ${volume} has no claim any more: deleting it`, `不再需要卷 ${volume}：删除它`),
  'attach-volume': ({ volume, node }) =>
    text(
      `a Pod on ${node} needs volume ${volume}: asking to attach it`,
      `${node} 上的 Pod 需要卷 ${volume}：请求挂接`,
    ),
  'attach-disk': ({ volume, node }) =>
    text(`attaching volume ${volume} to ${node}`, `正在把卷 ${volume} 挂接到 ${node}`),
  'detach-disk': ({ volume, node }) =>
    text(`detaching volume ${volume} from ${node}`, `正在解除卷 ${volume} 与 ${node} 的挂接`),
  'wait-for-unmount': ({ volume, node }) =>
    text(`waiting for ${node} to unmount volume ${volume}`, `等待 ${node} 卸载卷 ${volume}`),
  'detach-volume': ({ volume, node, why }) =>
    ({
      unmounted: text(
        `${node} has unmounted volume ${volume}: asking to detach it`,
        `${node} 已卸载卷 ${volume}：请求解除挂接`,
      ),
      timeout: text(
        `${node} isn’t ready, and 6 minutes are over: detaching volume ${volume} by force`,
        `${node} 未就绪，且已等了 6 分钟：强制解除卷 ${volume} 的挂接`,
      ),
      'out-of-service': text(
        `${node} is out of service: detaching volume ${volume} by force`,
        `${node} 已停止服务：强制解除卷 ${volume} 的挂接`,
      ),
    })[why],
  'wait-for-detach': ({ volume, node, holder }) =>
    text(
      `${node} can’t have volume ${volume}: it’s attached to ${holder}`,
      `卷 ${volume} 还挂接在 ${holder} 上：${node} 无法使用`,
    ),
  'report-attachment': ({ volume, node, isAttached }) =>
    isAttached
      ? text(`${node} may mount volume ${volume}`, `${node} 可以挂载卷 ${volume} 了`)
      : text(`${node} may no longer mount volume ${volume}`, `${node} 不能再挂载卷 ${volume}`),
  'protect-claim': ({ claim, pod }) =>
    text(`claim ${claim} is kept: Pod ${pod} uses it`, `保留 PVC ${claim}：Pod ${pod} 正在使用它`),
  'protect-volume': ({ volume }) =>
    text(`volume ${volume} is kept: a claim has it`, `保留卷 ${volume}：还有 PVC 绑定着它`),
  'end-protection': ({ name, finalizer }) =>
    text(`nothing uses ${name} any more: removing ${finalizer}`, `${name} 已没有使用者：去掉 ${finalizer}`),
  'create-claim': ({ claim, pod }) =>
    pod === undefined
      ? text(`creating claim ${claim}`, `创建 PVC ${claim}`)
      : text(`Pod ${pod} needs claim ${claim}: creating it`, `Pod ${pod} 需要 PVC ${claim}：创建它`),
  'set-claim-owner': ({ claim, owner }) =>
    owner === undefined
      ? text(`claim ${claim} stays for good`, `PVC ${claim} 会一直保留`)
      : text(`claim ${claim} goes with ${owner}`, `PVC ${claim} 会随 ${owner} 一起删除`),
}

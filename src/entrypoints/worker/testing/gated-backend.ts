// The worker's backend with downloads that fail on request, and with the snapshot that the page would store.

import type { CallArguments, CallName, CallResult, OpenOptions } from '../../../session/protocol/calls.ts'
import type { Snapshot } from '../../../session/protocol/snapshot.ts'
import { lazyCode } from '../../backend/lazy-code.ts'
import { DownloadError, Downloader } from '../downloads.ts'
import { OnDemandBackend } from '../on-demand-backend.ts'

export const unloadModule = (name: string): void => void Reflect.get(lazyCode, 'modules').delete(name)

export class GatedBackend {
  snapshot: Snapshot | undefined
  hasFailedDownload = false
  private isOffline = false
  private onFailure = (): void => {}
  private readonly downloader = new Downloader((hasFailed) => {
    this.hasFailedDownload = hasFailed
    if (hasFailed) this.onFailure()
  })
  // Only the download of a module that was missed has a signal.
  readonly host = new OnDemandBackend({}, (load, signal) =>
    this.downloader.download(
      () => (this.isOffline && signal ? Promise.reject(new DownloadError()) : load()),
      signal,
    ),
  )

  static async open(options: OpenOptions): Promise<GatedBackend> {
    const backend = new GatedBackend()
    await backend.call('open', options)
    return backend
  }

  /** Like the worker, builds a frame and a snapshot after the call. */
  async call<Name extends CallName>(name: Name, ...args: CallArguments<Name>): Promise<CallResult<Name>> {
    const result = await this.host.call(name, args)
    await this.host.run((backend) => backend.frame())
    this.snapshot = (await this.host.run((backend) => backend.snapshot(0))) ?? this.snapshot
    return result
  }

  type(line: string, files = {}) {
    return this.call('kubectl', { line, files, typed: true })
  }

  /** Unloads a module and makes downloads fail. Resolves when one has failed. */
  block(name: string): Promise<void> {
    unloadModule(name)
    this.isOffline = true
    return new Promise((resolve) => {
      this.onFailure = resolve
    })
  }

  /** Reconnects and selects "Try again". */
  retry(): void {
    this.isOffline = false
    this.downloader.retry()
  }
}

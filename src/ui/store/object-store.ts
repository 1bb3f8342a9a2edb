// Runs transactions on one IndexedDB object store. A browser may drop a connection at any time, as Safari does for a
// tab in the background, so a failed transaction is repeated once on a new connection.

import { promisifyRequest } from 'idb-keyval'

/** An opening never ends while another page blocks an upgrade of the database. */
const OPEN_TIMEOUT_MILLIS = 20_000

class OpenTimeout extends Error {}

interface Connection {
  /** Null if the store doesn't exist. */
  readonly database: Promise<IDBDatabase | null>
  readonly timeout: Promise<never>
}

/** It must be safe to run twice. */
type Action<Result> = (store: IDBObjectStore) => Result | Promise<Result>

export class ObjectStore {
  private readonly databaseName: string
  private readonly storeName: string
  private readonly ifMissing: 'create' | 'skip'
  private connection: Connection | undefined

  constructor(databaseName: string, storeName: string, ifMissing: 'create' | 'skip') {
    this.databaseName = databaseName
    this.storeName = storeName
    this.ifMissing = ifMissing
  }

  /**
   * Resolves once the transaction has committed, or with undefined if the store is missing. Rejects if the database
   * is blocked or full, and nothing has then changed.
   */
  async run<Result>(mode: IDBTransactionMode, action: Action<Result>): Promise<Result | undefined> {
    const connection = this.connect()
    try {
      return await this.runOn(connection, mode, action)
    } catch (error) {
      const isFull = error instanceof DOMException && error.name === 'QuotaExceededError'
      if (isFull || error instanceof OpenTimeout) throw error
      this.disconnect(connection)
      return this.runOn(this.connect(), mode, action)
    }
  }

  private async runOn<Result>(
    connection: Connection,
    mode: IDBTransactionMode,
    action: Action<Result>,
  ): Promise<Result | undefined> {
    const database = await Promise.race([connection.database, connection.timeout])
    if (database === null) {
      // Another page may create the store at any time.
      this.disconnect(connection)
      return undefined
    }
    const transaction = database.transaction(this.storeName, mode)
    const act = async (): Promise<Result> => {
      try {
        return await action(transaction.objectStore(this.storeName))
      } catch (error) {
        // The requests before the error would otherwise commit.
        if (transaction.error === null) transaction.abort()
        throw error
      }
    }
    const [, result] = await Promise.all([promisifyRequest(transaction), act()])
    return result
  }

  private connect(): Connection {
    if (this.connection !== undefined) return this.connection
    const database = this.open()
    const timeout = new Promise<never>((_resolve, reject) => {
      const timer = setTimeout(() => reject(new OpenTimeout()), OPEN_TIMEOUT_MILLIS)
      const cancel = (): void => clearTimeout(timer)
      database.then(cancel, cancel)
    })
    this.connection = { database, timeout }
    return this.connection
  }

  private disconnect(connection: Connection): void {
    if (this.connection === connection) this.connection = undefined
    connection.database.then(
      (database) => database?.close(),
      () => {},
    )
  }

  private async open(): Promise<IDBDatabase | null> {
    // WebKit still lists a database whose creation was aborted. Firefox can list databases since version 126.
    if (
      this.ifMissing === 'skip' &&
      (await indexedDB.databases?.())?.every(({ name }) => name !== this.databaseName)
    )
      return null
    const request = indexedDB.open(this.databaseName)
    let isSkipped = false
    request.addEventListener('upgradeneeded', () => {
      isSkipped = this.ifMissing === 'skip'
      // Aborting leaves no empty database behind, in which its owner would never create the store.
      if (isSkipped) request.transaction?.abort()
      else request.result.createObjectStore(this.storeName)
    })
    // Firefox would report the abort as an uncaught error.
    request.addEventListener('error', (event) => event.preventDefault())
    const database = await promisifyRequest(request).catch((error: unknown) => {
      if (isSkipped) return null
      throw error
    })
    if (database === null) return null
    // An open connection would block a page that deletes or upgrades the database.
    database.addEventListener('versionchange', () => database.close())
    if (this.ifMissing === 'create' || database.objectStoreNames.contains(this.storeName)) return database
    database.close()
    return null
  }
}

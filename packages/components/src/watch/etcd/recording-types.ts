export interface KeyState {
  key: string
  /** Undefined if the key was deleted. */
  value?: string
  /** The ID of its lease. */
  lease?: string
}

/** What etcd did. `lease` is an ID. */
export type EtcdAction =
  | { type: 'put' | 'del' | 'get'; key: string; found: KeyState[]; isKeysOnly: boolean; atRevision?: number }
  | { type: 'txn'; succeeded: boolean; comparisons: string[] }
  | { type: 'compact'; revision: number }
  | { type: 'grant' | 'keep-alive'; lease: string; seconds: number }
  | { type: 'revoke' | 'expire'; lease: string }
  | { type: 'sleep'; seconds: number; nextExpiry?: { lease: string; seconds: number } }
  | { type: 'failure'; verb: string; message: string }
  | { type: 'watch' }

/** What one watcher gets from an action. */
export interface EtcdDelivery {
  state: 'open' | 'offline' | 'canceled'
  events: { type: 'PUT' | 'DELETE'; revision: number; change: KeyState }[]
  /** The action changes one of its keys, whether or not it gets an event. */
  isMatch: boolean
  /** Set if it opens its watch now. */
  request?: { startRevision: number; isResume: boolean }
  /** Set if etcd cancels its watch now. */
  error?: string
}

export interface EtcdStep {
  command: string
  /** Missing for a step that opens a watch. */
  writeIndex?: number
  /** In ms. */
  time: number
  action: EtcdAction
  /** The store's revision afterwards. It is a new one if there are changes. */
  revision: number
  changes: KeyState[]
  /** One for each watcher. */
  deliveries: EtcdDelivery[]
}

export interface EtcdRecording {
  steps: EtcdStep[]
  /** What the commands call each lease, by ID: `$LEASE`, or the end of a hexadecimal ID. */
  leaseNames: Record<string, string>
}

/** What `podium-slides/cluster` offers; `index.ts` does it. */

/** An object as `kubectl get -o json` shows it. */
export interface KubernetesObject {
  apiVersion?: string
  kind?: string
  metadata: { name: string, namespace?: string, labels?: Record<string, string>, [field: string]: unknown }
  [field: string]: any
}

/** What one program said to another, such as a `Request` of the scheduler to the API server. */
export interface Message {
  /** ms of the cluster's time */
  at: number
  from: string
  to: string
  /** `Request`, `Response`, `WatchEvent`, and what etcd's members and the nodes' programs say to each other */
  kind: string
  /** What it is about: `verb`, `resource`, `name` … */
  summary: Readonly<Record<string, string | number | boolean>>
}

/** What a command printed, and how it ended. */
export interface Printed { output: string, errors: string, code: number }

export interface Cluster {
  /** ms of the cluster's own time: none passes unless you let it */
  readonly now: number
  /**
   * Runs a command line: `get pods`, `scale deployment web --replicas=5`.
   * Time passes for as long as it waits, at most ten minutes.
   * @param line with or without `kubectl`
   * @param manifest what `-f -` reads
   */
  kubectl: (line: string, manifest?: string) => Promise<Printed>
  /** Objects of a resource as the API server has them now: `list('pods')`. */
  list: (resource: string) => KubernetesObject[]
  /** Lets ms pass. */
  pass: (ms: number) => void
  /** Goes on to the next message that arrives, and returns it. */
  step: () => Message
  /**
   * Stops a machine or a program: `node-2`, `kube-scheduler`, `kubelet/node-1`.
   * @throws Error for one that isn't there
   */
  stop: (name: string) => void
  /** Starts it again. @throws Error for one that isn't there */
  start: (name: string) => void
  /** The same cluster at this moment, to go back to: what happens to one of the two doesn't happen to the other. */
  checkpoint: () => Cluster
}

export interface ClusterOptions {
  /** How many nodes; 3 unless said. */
  nodes?: number
  /** How many members etcd has; 1 unless said. */
  etcdMembers?: number
  /** Decides all that is left to chance. The same seed, the same cluster. */
  seed?: number
}

/** Starts a cluster and lets it settle: its nodes are Ready. */
export declare function startCluster(options?: ClusterOptions): Cluster

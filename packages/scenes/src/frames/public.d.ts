/** Public types of `podium-slides/scene` (`#scene` in a clone), implemented in `scene-api.ts`. */

declare const opaque: unique symbol

/** A simulated cluster. */
export interface Cluster {
  /** Simulated time in ms. */
  readonly now: number
}

/** An object as `kubectl get -o json` shows it. */
export interface KubernetesObject {
  kind?: string
  metadata: { name?: string; [field: string]: any }
  [field: string]: any
}

/** The cluster view at one moment, with the messages that led to it. */
export interface Snapshot {
  readonly [opaque]: 'snapshot'
}

/** `OBJECT notifies COMPONENT`, `COMPONENT writes OBJECT`, or the result of `withVerb`. */
export type ScriptLine = string | { readonly [opaque]: 'line' }

export interface Scene {
  /** The file's name without `.ts`. Slides refer to the scene by it. */
  name: string
  /** ICU messages, by language and caption key. A missing one falls back to English, then to the first language. */
  captions?: Readonly<Record<string, Readonly<Record<string, string>>>>
  /** At least three caption keys, whose steps the PDF shows. Defaults to the first, the last and two in between. */
  printedSteps?: readonly string[]
  /** Calls `show` once for each click. */
  script: (
    input: null,
    show: (caption: string, params: Readonly<Record<string, string | number>>, snapshot: Snapshot) => void,
  ) => void
}

/** The part of the cluster that a scene shows. */
export interface View {
  /** Components, such as `kubectl`, `deployment-controller`, `replicaset-controller` or `kube-scheduler`. */
  actors: readonly string[]
  /** Objects, by kind and short name: `Deployment/web`. `Pod/*` selects all pods. */
  cards: readonly string[]
  nodes: readonly string[]
}

export interface Observer {
  /**
   * Runs the cluster until up to three messages have been sent, in this order.
   * @param lines causes first
   * @param until values to wait for as well, such as `{ 'Pod/n4r6l': 'Ready' }`
   * @throws Error if that takes more than ten simulated minutes
   */
  step: (lines: readonly ScriptLine[], until?: Readonly<Record<string, string>>) => Snapshot
}

/** Returns the default export of a scene's file. */
export declare function defineScene(scene: Scene): Scene

/** Starts a cluster with the Deployment `web` and its ready pods: bhr6v on node-1, fvqk5 on node-2, 8xgrh on node-4. */
export declare function startExampleCluster(): Cluster

/** Follows the messages that the cluster sends from now on. */
export declare function observeCluster(cluster: Cluster, view: View): Observer

/** Sends a request to the API server as kubectl. It arrives during the next step. */
export declare function sendRequest(
  cluster: Cluster,
  request: {
    method: 'POST' | 'PUT' | 'PATCH' | 'DELETE'
    path: string
    headers?: Record<string, string>
    body?: object
  },
): void

/** Returns the current objects of a resource, such as `pods`. */
export declare function listObjects(cluster: Cluster, resource: string): KubernetesObject[]

/** Returns a name without its owner's prefix: `fvqk5` for the pod `web-5cc9cc9585-fvqk5`. */
export declare function getShortName(object: KubernetesObject): string

/** Labels a line's arrow with a more precise verb than "writes". */
export declare function withVerb(
  verb: 'creates' | 'updates' | 'deletes' | 'binds' | 'reports',
  line: string,
): ScriptLine

export {}

import type { PageExercise } from '../exercises/ui/page-exercise.ts'
import type { ClusterClient } from './cluster-client.ts'
import type { RenderOptions, RequestResult } from './protocol.ts'
import { DEFAULT_CHECKPOINT } from '#scenes/slide'
import { createClusterClient } from './cluster-client.ts'
import { isServed } from './host-connection.ts'
import { loadSceneStep } from './load-scene-step.ts'

/** `begun` resolves to the error of the link or exercise, if there is one. */
export interface PreparedCluster<Wrong = RequestResult<'open'>> {
  cluster: ClusterClient
  step: string
  begun: Promise<Wrong | void>
}

/** A worker that was started in advance, and the step that it has loaded. */
let prepared: PreparedCluster<any> | undefined

const getCacheKey = (name: string, options: RenderOptions) => [name, ...Object.values(options)].join()

/** Drops a prepared cluster that failed to load, so that the next attempt starts a new worker. */
function discardFailed(): void {
  if (!prepared?.cluster.hasFailed.value) return
  prepared.cluster.end()
  prepared = undefined
}

function startLoading<Wrong>(step: string, load: (cluster: ClusterClient) => Promise<Wrong>): PreparedCluster<Wrong> {
  discardFailed()
  const cluster = prepared?.cluster ?? createClusterClient()
  const begun = load(cluster)
  // The error is reported to the caller that takes the cluster.
  begun.catch(() => {})
  return { cluster, step, begun }
}

function takeOrLoad<Wrong>(step: string, load: (cluster: ClusterClient) => Promise<Wrong>): PreparedCluster<Wrong> {
  discardFailed()
  const cluster = prepared?.step === step ? prepared : startLoading(step, load)
  prepared = undefined
  return cluster
}

/** Preloads a scene step (`node-lost/3`), or only the worker, so that interactive mode starts without delay. */
export function prepareCluster(name: string | undefined, options: RenderOptions): void {
  // Preload the terminal font to avoid a later reflow. The default text is a space, which every subset has.
  void document.fonts?.load('16px "JetBrains Mono Variable"', 'a')
  // There is only one served cluster, so it isn't replaced until the user asks.
  if (isServed) void (name && loadSceneStep(name))
  else if (!name) prepared ??= { cluster: createClusterClient(), step: '', begun: Promise.resolve() }
  else if (prepared?.step !== getCacheKey(name, options))
    prepared = startLoading(getCacheKey(name, options), cluster => cluster.begin(name, options))
}

/** Preloads an exercise. */
export function prepareExercise(exercise: PageExercise, options: RenderOptions): void {
  if (isServed) void loadSceneStep(DEFAULT_CHECKPOINT)
  else if (prepared?.step !== getCacheKey(`task/${exercise.id}`, options))
    prepared = startLoading(getCacheKey(`task/${exercise.id}`, options), cluster =>
      cluster.openExercise(exercise, DEFAULT_CHECKPOINT, options),
    )
}

/**
 * Returns a step's cluster, which is ready once `begun` resolves. The caller must release it. `joins` means that
 * another window has already started it.
 */
export function takeCluster(name: string, options: RenderOptions, joins: boolean): PreparedCluster<void> {
  return takeOrLoad(getCacheKey(name, options), cluster => cluster.begin(name, options, joins))
}

/** Like `takeCluster`, for an exercise. `begun` resolves to its setup error, if any. */
export function takeExercise(
  exercise: PageExercise,
  options: RenderOptions,
  joins: boolean,
): PreparedCluster<string | undefined> {
  return takeOrLoad(getCacheKey(`task/${exercise.id}`, options), cluster =>
    cluster.openExercise(exercise, DEFAULT_CHECKPOINT, options, joins),
  )
}

/** Opens a link's cluster, falling back to `step` if the link is invalid. The caller must release it. */
export function openCluster(link: string, step: string, options: RenderOptions): PreparedCluster {
  const cluster = createClusterClient()
  return { cluster, step, begun: cluster.open(link, step, options) }
}

/** Stops a cluster but keeps its worker, because starting a new one takes seconds on a busy machine. */
export function releaseCluster(cluster: ClusterClient): void {
  if (prepared || isServed) return cluster.end()
  prepared = { cluster, step: '', begun: Promise.resolve() }
  cluster.leave().catch(() => {})
}

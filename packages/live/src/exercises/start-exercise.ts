/** Prepares an exercise for the page: its cluster, its initial frame and its completion check. */
import type { Simulation } from '#cluster/simulation'
import type { SceneFrame } from '#scenes/frames'
import type { ClusterRun } from '../cluster-run.ts'
import type { ShortNames } from '../short-names.ts'
import type { ExerciseSetup } from './headless.ts'
import type { Inspection } from './inspection.ts'
import type { Exercise, ExerciseStatus } from './types.ts'
import { findCardObjects, getCardId } from '#scenes/script'
import { createInitialFrame } from '../open-link.ts'
import { createForecaster } from './forecast.ts'
import { createGrader } from './grader.ts'
import { setUpExercise } from './headless.ts'
import { createInspection } from './inspection.ts'
import { isDiagnostic } from './is-diagnostic.ts'
import { summarizeObjects } from './object-summaries.ts'

export interface StartedExercise {
  cluster: Simulation
  frame: SceneFrame
  /** Only if causes are hidden. */
  inspection?: Inspection
  getStatus: (run: ClusterRun, shortNames: ShortNames) => ExerciseStatus
}

/** Kinds shown from the start. Other objects appear when they change. */
const WORKLOAD_PATTERNS = ['Deployment/*', 'DaemonSet/*', 'Job/*', 'ReplicaSet/*', 'Pod/*']
/** Shown only if the exercise creates them. */
const SUPPORTING_PATTERNS = ['Service/*', 'ConfigMap/*']

/**
 * Starts an exercise on a copy of the cluster.
 * @param exercise the exercise
 * @param from the cluster before the setup
 * @param hidesCauses whether a diagnostic exercise shows only what the learner has inspected
 * @throws if its setup fails or a condition is invalid
 */
export async function startExercise(
  exercise: ExerciseSetup & Pick<Exercise, 'solved' | 'stableSeconds' | 'show' | 'diagnostic'>,
  from: Simulation,
  hidesCauses = false,
): Promise<StartedExercise> {
  const { cluster } = await setUpExercise(exercise, from)
  const grade = createGrader(exercise)
  const willBeSolved = createForecaster(exercise)
  // Report an invalid `show` now rather than later.
  summarizeObjects(cluster, exercise.show)
  const before = new Set(findCardObjects(from, [...SUPPORTING_PATTERNS, 'Pod/*']).map(getCardId))
  const cards = [
    ...findCardObjects(cluster, WORKLOAD_PATTERNS).filter(
      ({ kind, metadata }) => kind !== 'ReplicaSet' || !metadata.ownerReferences?.length,
    ),
    ...findCardObjects(cluster, SUPPORTING_PATTERNS).filter(object => !before.has(getCardId(object))),
  ].map(getCardId)
  // The last pods are stacked first, so the exercise's own go before them.
  cards.sort((a, b) => Number(before.has(a)) - Number(before.has(b)))
  const inspection = hidesCauses && isDiagnostic(exercise) ? createInspection() : undefined

  function getStatus({ cluster, history, done }: ClusterRun, shortNames: ShortNames): ExerciseStatus {
    const result = grade(cluster)
    const lastAction = history.actions[done - 1]
    const isPending = lastAction !== undefined && !result.isSolved && !result.obstacle

    return {
      ...result,
      isWaiting: isPending && willBeSolved(cluster, lastAction.at),
      objects: summarizeObjects(cluster, exercise.show, shortNames, inspection?.hasObject),
      ...(inspection && { inspected: inspection.list() }),
    }
  }

  return {
    cluster,
    ...(inspection && { inspection }),
    frame: createInitialFrame(cluster, { cards, actors: ['kubectl', 'kube-controller-manager', 'kube-scheduler'] }),
    getStatus,
  }
}

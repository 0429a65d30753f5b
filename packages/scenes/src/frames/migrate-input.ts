/**
 * Migrates scene inputs from earlier releases. Fields that a rewritten scene no longer takes are dropped with a notice.
 * An input that the current scene accepts is passed on unchanged.
 */
import type { Scene } from './scene.ts'
import { isObject } from './field-filters.ts'
import { findPrebuiltScene } from './prebuilt-scene.ts'
import { isLabInput, MAX_SCHEDULER_NODES } from './reactive-scenes.ts'
import { isSinglePartInput } from './scene-sequences.ts'
import { SceneInputError } from './scene.ts'

type Fields = Record<string, unknown>

/** The closest current input, and a description of what is shown instead. */
interface ClosestInput {
  input?: Fields
  instead: string
}

/** Earlier releases read no further nodes, and copies of their scene accept no more. */
const RELEASED_MAX_NODES = 5
const DEFAULT_EXPLANATION = 'the scene was rewritten and plays its built-in example'

/** Earlier releases ignored a pod's name unless it was a string. */
function omitInvalidName({ name, ...fields }: Fields): Fields {
  return typeof name === 'string' && name !== '' ? { ...fields, name } : fields
}

/** Drops what earlier releases ignored, and keeps the first `maxNodes` nodes. */
function trimSchedulerInput({ pod, nodes }: Fields, error: SceneInputError, maxNodes: number): ClosestInput {
  const validPod = isObject(pod) ? omitInvalidName(pod) : pod
  const changes: string[] = []

  // Only a copy of a released scene refuses this field.
  if (error.message.startsWith('pod.priority: unknown field')) {
    delete (validPod as Fields).priority
    changes.push('priority is ignored')
  }
  if (isObject(pod) && 'name' in pod && !('name' in (validPod as Fields)))
    changes.push("the pod's name must be a string")

  const isTooLong = Array.isArray(nodes) && nodes.length > maxNodes
  const cause = error.message.startsWith('nodes') ? ` (${error.message})` : ''
  if (isTooLong) changes.push(`only the first ${maxNodes} nodes are compared${cause}`)

  return {
    input: {
      ...(pod !== undefined && { pod: validPod }),
      ...(nodes !== undefined && { nodes: isTooLong ? nodes.slice(0, maxNodes) : nodes }),
    },
    instead: changes.join(', and '),
  }
}

/** The released fields of each scene. `nearest` converts those that still work, with the best attempt first. */
const RELEASED_INPUTS: Readonly<
  Record<string, { fields: readonly string[]; nearest?: (input: Fields, error: SceneInputError) => ClosestInput[] }>
> = {
  'api-request': { fields: ['name', 'replicas'] },
  'etcd-raft': {
    fields: ['members'],
    nearest: () => [{ instead: 'it shows three members, of which two are enough to write' }],
  },
  'etcd-watch': { fields: ['deployment', 'pods'] },
  'watch-fanout': { fields: ['cache'] },
  'scheduler-unschedulable': { fields: ['pod', 'replicas', 'nodes'] },
  'scheduler-decision': {
    fields: ['pod', 'nodes'],
    nearest: (input, error) =>
      [MAX_SCHEDULER_NODES, RELEASED_MAX_NODES].map(count => trimSchedulerInput(input, error, count)),
  },
}

/** The input to play, with a notice for the terminal if it had to change. */
export interface MigratedInput {
  input: unknown
  notice?: string
}

function accepts(scene: Pick<Scene, 'read'>, input: unknown): boolean {
  try {
    scene.read(input)
    return true
  } catch (error) {
    if (error instanceof SceneInputError) return false
    throw error
  }
}

/** A copy of a released scene doesn't know the field that `markOwnCaptions` adds. */
function migrateCaptionedInput(scene: Pick<Scene, 'name' | 'read'>, { hasCaptions, ...fields }: Fields): MigratedInput {
  const migrated = migrateSceneInput(scene, Object.keys(fields).length > 0 ? fields : undefined)
  const input = { ...(migrated.input as Fields), hasCaptions }
  return accepts(scene, input) ? { ...migrated, input } : migrated
}

/**
 * Validates a slide's scene input and migrates it if necessary.
 * @throws SceneInputError if no release accepted it
 */
export function migrateSceneInput(scene: Pick<Scene, 'name' | 'read'>, input: unknown): MigratedInput {
  if (isSinglePartInput(scene.name, input)) return { input: undefined }
  if (findPrebuiltScene(scene.name, input) || isLabInput(scene.name, input)) return { input }
  try {
    scene.read(input)
    return { input }
  } catch (error) {
    if (isObject(input) && 'hasCaptions' in input) return migrateCaptionedInput(scene, input)

    const { fields = [], nearest = (): ClosestInput[] => [{ instead: DEFAULT_EXPLANATION }] } = Object.hasOwn(
      RELEASED_INPUTS,
      scene.name,
    )
      ? RELEASED_INPUTS[scene.name]!
      : {}
    const isOld =
      typeof input === 'object' &&
      input !== null &&
      !Array.isArray(input) &&
      Object.keys(input).every(field => fields.includes(field))
    if (!(error instanceof SceneInputError) || !isOld) throw error

    const attempts = nearest(input as Fields, error)
    const { input: currentInput, instead } = attempts.find(attempt => accepts(scene, attempt.input)) ?? attempts.at(-1)!
    scene.read(currentInput)
    return {
      input: currentInput,
      notice: `the scene ${scene.name} no longer supports ${Object.keys(input).join(', ')} in this form: ${instead}`,
    }
  }
}

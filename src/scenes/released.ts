/**
 * Inputs that scenes took in earlier releases. A scene that has been told anew takes others, or none:
 * what is no use any more is left out, with a word for whoever wrote the slide. Scenes know nothing of this;
 * one that takes an old input again is simply given it.
 */
import type { Scene } from './scene.ts'
import { isOwnPart } from './chapters.ts'
import { SceneInputError } from './scene.ts'

type Fields = Record<string, unknown>

/** What comes nearest to an old input today, and what is shown otherwise. */
interface Nearest { input?: Fields, instead: string }

const ownStory = 'the scene has been told anew, and plays its own example'

/** By scene, the fields that were released; a function where some of them still work. */
const released: Readonly<Record<string, { fields: readonly string[], nearest?: (given: Fields) => Nearest }>> = {
  'api-request': { fields: ['name', 'replicas'] },
  'etcd-raft': {
    fields: ['members'],
    nearest: () => ({ instead: 'it shows three members, of which two are enough to write' }),
  },
  'etcd-watch': { fields: ['deployment', 'pods'] },
  'watch-fanout': { fields: ['cache'] },
  'scheduler-unschedulable': { fields: ['pod', 'replicas', 'nodes'] },
  'scheduler-decision': {
    fields: ['pod', 'nodes'],
    nearest({ pod, nodes }) {
      const { name: _, priority: __, ...asks } = (pod ?? {}) as Fields
      return {
        input: {
          ...(pod !== undefined && { pod: asks }),
          ...(nodes !== undefined && { nodes: Array.isArray(nodes) ? nodes.slice(0, 5) : nodes }),
        },
        instead: 'the pod has a name of its own and no priority, and at most five nodes are compared',
      }
    },
  },
}

/** What to play a scene with, and a sentence for the terminal where that isn't what was asked for. */
export interface Given { input: unknown, notice?: string }

/**
 * Reads what a slide gives a scene.
 *
 * @throws SceneInputError for what no release has taken
 */
export function givenTo(scene: Pick<Scene, 'name' | 'read'>, input: unknown): Given {
  if (isOwnPart(scene.name, input))
    return { input: undefined }
  try {
    scene.read(input)
    return { input }
  }
  catch (error) {
    const { fields = [], nearest = (): Nearest => ({ instead: ownStory }) } = Object.hasOwn(released, scene.name)
      ? released[scene.name]!
      : {}
    const isOld = typeof input === 'object'
      && input !== null
      && !Array.isArray(input)
      && Object.keys(input).every(field => fields.includes(field))
    if (!(error instanceof SceneInputError) || !isOld)
      throw error
    const { input: today, instead } = nearest(input as Fields)
    scene.read(today)
    return {
      input: today,
      notice: `the scene ${scene.name} takes ${Object.keys(input).join(', ')} no more as it did: ${instead}`,
    }
  }
}

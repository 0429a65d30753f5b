/**
 * Implements `podium-slides/scene`. `public.d.ts` documents it, and hides the internal types from scripts.
 *
 * The talk's scenes need those types, so some functions have an internal overload, which no release promises. A type
 * argument or a `Simulation` selects it.
 */
import type { Simulation } from '#cluster/simulation'
import type { ScriptLine as InternalLine } from './match-trace.ts'
import type * as Api from './public.d.ts'
import type { Scene as InternalScene } from './scene.ts'
import { ask } from '#cluster/apiserver'
import { list } from '#cluster/simulation'
import { running } from './example-cluster.ts'
import { noInput } from './input.ts'
import { withVerb as addVerb } from './match-trace.ts'
import { getShortName as stripOwner } from './object-cards.ts'
import { tell } from './story.ts'

export type * from './public.d.ts'

export function defineScene(scene: Api.Scene): Api.Scene
export function defineScene<Input>(scene: InternalScene<Input>): InternalScene<Input>
export function defineScene(scene: object): object {
  // Spreading would call a getter, such as an `example` that reads files.
  return Object.defineProperties({ example: null, read: noInput }, Object.getOwnPropertyDescriptors(scene))
}

export const startExampleCluster: typeof Api.startExampleCluster = () => running()

export const observeCluster = tell as typeof tell & typeof Api.observeCluster

export const sendRequest: typeof Api.sendRequest = (cluster, request) =>
  void ask(cluster as Simulation, 'kubectl', request)

export const listObjects = list as typeof Api.listObjects & typeof list

export const getShortName = stripOwner as typeof Api.getShortName

export const withVerb = addVerb as (...args: Parameters<typeof Api.withVerb>) => Api.ScriptLine & InternalLine

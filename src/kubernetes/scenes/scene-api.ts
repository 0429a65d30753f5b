/** Implements `podium-slides/scene`. `public.d.ts` documents it, and hides the internal types from scripts. */
import type { Simulation } from '#cluster/simulation'
import type * as Api from './public.d.ts'
import { ask } from '#cluster/apiserver'
import { list } from '#cluster/simulation'
import { running } from './example-cluster.ts'
import { noInput } from './input.ts'
import { withVerb as addVerb } from './match-trace.ts'
import { getShortName as stripOwner } from './object-cards.ts'
import { tell } from './story.ts'

export type * from './public.d.ts'

export const defineScene: typeof Api.defineScene = scene => ({ example: null, read: noInput, ...scene })

export const startExampleCluster: typeof Api.startExampleCluster = () => running()

export const observeCluster = tell as unknown as typeof Api.observeCluster

export const sendRequest: typeof Api.sendRequest = (cluster, request) =>
  void ask(cluster as Simulation, 'kubectl', request)

export const listObjects: typeof Api.listObjects = (cluster, resource) => list(cluster as Simulation, resource)

export const getShortName = stripOwner as typeof Api.getShortName

export const withVerb = addVerb as typeof Api.withVerb

// Entry point of `podium-slides/scene`.
// `packages/scenes/src/frames/public.d.ts` has its types.
import { load } from './load.js'

const api = await load('packages/scenes/src/frames/scene-api.ts')

export const { defineScene, getShortName, listObjects, observeCluster, sendRequest, startExampleCluster, withVerb } =
  api

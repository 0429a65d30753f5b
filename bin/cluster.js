// Entry point of `podium-slides/cluster`.
// `packages/cluster/src/public.d.ts` has its types.
import { load } from './load.js'

export const { startCluster } = await load('packages/cluster/index.ts')

// Entry point of `podium-slides/cluster`.
// `packages/cluster/src/public.d.ts` has its types.
import { load } from './load.js'

// eslint-disable-next-line antfu/no-top-level-await -- the export must be ready on import
export const { startCluster } = await load('packages/cluster/index.ts')

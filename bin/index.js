// Entry point of `podium-slides`.
import { load } from './load.js'

// eslint-disable-next-line antfu/no-top-level-await -- the exports must be ready on import
export const { ArticleError, compile, defineDecks } = await load('packages/cli/src/index.ts')

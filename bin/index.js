// Entry point of `podium-slides`.
import { load } from './load.js'

export const { ArticleError, compile, defineDecks } = await load('packages/cli/src/index.ts')

/** What `podium-slides` exports. bin/index.d.ts has its types. */
export { ArticleError, compile } from '#compiler'
export { defineDecks } from '#compiler/config'

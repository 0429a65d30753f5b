import type { RootContent } from 'mdast'
import type { Article } from '../model/article.ts'
import type { CodeFile } from '../model/deck.ts'
import type { IncludeOrigin } from '../model/mdast.ts'
import { locateLine } from '../model/article.ts'
import { getStartLine } from '../model/nodes.ts'
import { walkTree } from '../model/tree.ts'
import { listAnswers, listPublicBlocks } from '../transform/public-content.ts'

/** Lists the includes of the public text, each with the article's line of its block. */
export function listPublicOrigins(
  article: Article,
  blocks: RootContent[] = listPublicBlocks(article),
): IncludeOrigin[] {
  const origins: IncludeOrigin[] = []

  for (const block of [...blocks, ...listAnswers(article)]) {
    walkTree(block, node => {
      for (const origin of node.data?.includes ?? [])
        origins.push({ ...origin, line: getStartLine(node.position ? node : block, article) })
    })
  }
  return origins
}

/** Lists the files that public code blocks show, without those of an extended talk. */
export function listCodeFiles(article: Article): CodeFile[] {
  return listPublicOrigins(article)
    .filter(({ isCode, line }) => isCode && locateLine(article, line).file === article.file)
    .map(({ path, isPart }) => ({ path, isPart }))
}

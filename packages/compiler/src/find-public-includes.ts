import type { Root, RootContent } from 'mdast'
import type { CompileOptions } from './model/compile-options.ts'
import type { NamedFile } from './parse/includes/list-named-files.ts'
import { visit } from 'unist-util-visit'
import { getStartLine } from './model/nodes.ts'
import { listNamedFiles } from './parse/includes/list-named-files.ts'
import { readArticle } from './parse/read-article.ts'
import { extractDirectives } from './transform/directives/extract-directives.ts'
import { listPublicBlocks } from './transform/public-content.ts'

export interface PublicIncludes {
  /** The files whose content is public, at any depth, each with the article's line that includes it. */
  included: NamedFile[]
  /** The paths in includes that readers see as they are written, such as an example in code. */
  quoted: string[]
  /** The paths of the files that speaker notes include. */
  inNotes: string[]
}

function listAddresses(block: RootContent): string[] {
  const addresses: string[] = []
  visit(block, node => {
    addresses.push(...(node.data?.includes ?? []).map(({ address }) => address))
  })
  return addresses
}

/**
 * Finds the includes in an article's public text.
 * @throws {ArticleError} for an article that can't be read
 */
export function findPublicIncludes(
  source: string,
  { file, findText }: Pick<CompileOptions, 'file' | 'findText'>,
): PublicIncludes {
  const article = extractDirectives(readArticle(source, file, findText))
  const blocks = listPublicBlocks(article)

  const texts = article.directives.flatMap(({ code }) => code ?? [])
  visit({ type: 'root', children: blocks } satisfies Root, node => {
    if ('value' in node && node.type !== 'html') texts.push(node.value)
  })

  const notes = [...article.speakerNotes, ...article.tree.children.filter(({ data }) => data?.private)]
  return {
    included: blocks.flatMap(block =>
      listAddresses(block).map(address => ({ address, line: getStartLine(block, article) })),
    ),
    inNotes: notes.flatMap(listAddresses),
    quoted: listNamedFiles(texts.join('\n')).map(({ address }) => address),
  }
}

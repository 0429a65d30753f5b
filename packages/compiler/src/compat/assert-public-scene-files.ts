import type { Article } from '../model/article.ts'
import type { SceneScript } from '../transform/scene-blocks/parse-scene-block.ts'
import type { TrimmedLeaves } from './trim-blocks.ts'
import { locateLine } from '../model/article.ts'
import { ArticleError } from '../model/diagnostics.ts'
import { getStartLine } from '../model/nodes.ts'
import { findNodes } from '../model/tree.ts'
import { describePrivateFile, readCodeTitle } from '../transform/scene-blocks/code-files.ts'
import { SCENE_BLOCK } from '../transform/scene-blocks/parse-scene-block.ts'

/**
 * A scene publishes the files that its commands read, so that a viewer can continue with them.
 * @param article with all of its blocks, and the directives that stay
 * @param trimmed its hidden text
 * @throws {ArticleError} if a scene reads a code block with hidden text
 */
export function assertPublicSceneFiles(article: Article, trimmed: TrimmedLeaves): void {
  const blocks = findNodes(article.tree, 'code')

  for (const { config, line } of article.directives) {
    if (config.scene !== SCENE_BLOCK) continue

    for (const name of Object.keys((config.input as unknown as SceneScript).files)) {
      const code = blocks.findLast(block => readCodeTitle(block) === name && getStartLine(block, article) <= line)
      if (!code || !trimmed.has(code)) continue

      const location = locateLine(article, line)
      throw new ArticleError(location.file, location.line, `scene: ${describePrivateFile(name)}`, 'invalid-scene')
    }
  }
}

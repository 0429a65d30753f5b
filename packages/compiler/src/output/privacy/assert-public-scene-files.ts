/** The files that a scene's commands read. A scene publishes them, so that a viewer can continue with them. */
import type { Article } from '../../model/article.ts'
import type { Slide } from '../../model/slide.ts'
import type { SceneScript } from '../../transform/scene-blocks/parse-scene-block.ts'
import { locateLine } from '../../model/article.ts'
import { ArticleError } from '../../model/diagnostics.ts'
import { getEndLine, getStartLine } from '../../model/nodes.ts'
import { findNodes } from '../../model/tree.ts'
import { describePrivateFile, readCodeTitle } from '../../transform/scene-blocks/code-files.ts'
import { SCENE_BLOCK } from '../../transform/scene-blocks/parse-scene-block.ts'

/**
 * @param article the normalized article
 * @param hidden the lines of the slides with `slide: this, hide`, which aren't known when a block is read
 * @param isVisible whether the scene on a line is published
 * @throws {ArticleError} if a published scene reads a code block on such a slide
 */
export function assertPublicSceneFiles(
  article: Article,
  hidden: Slide['source'][],
  isVisible: (line: number) => boolean,
): void {
  if (hidden.length === 0) return
  const blocks = findNodes(article.tree, 'code')
  for (const { config, line } of article.directives) {
    if (config.scene !== SCENE_BLOCK || !isVisible(line)) continue
    for (const name of Object.keys((config.input as unknown as SceneScript).files)) {
      const code = blocks.findLast(block => readCodeTitle(block) === name && getStartLine(block, article) <= line)
      if (!code) continue
      if (hidden.some(({ first, last }) => first <= getEndLine(code, article) && getStartLine(code, article) <= last)) {
        const location = locateLine(article, line)
        throw new ArticleError(location.file, location.line, `scene: ${describePrivateFile(name)}`, 'invalid-scene')
      }
    }
  }
}

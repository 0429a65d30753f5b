/** The files that a scene's commands read. A scene publishes them, so that a viewer can continue with them. */
import type { Code, Nodes } from 'mdast'
import type { Article } from '../../model/article.ts'
import type { Slide } from '../../model/slide.ts'
import type { SceneScript } from '../../transform/scene-blocks/parse-scene-block.ts'
import { locateLine } from '../../model/article.ts'
import { ArticleError } from '../../model/diagnostics.ts'
import { getEndLine, getStartLine } from '../../model/nodes.ts'
import { SCENE_BLOCK } from '../../transform/scene-blocks/parse-scene-block.ts'

/** A flag and its value: one shell word, with its quotes and escapes. */
const RE_FILE_ARGUMENT =
  /\s(?:(-f[ =]|-f(?![ =])|--filename[ =])|--from-(?:env-)?file[ =]) *((?:"[^"\n]*"|'[^'\n]*'|\\.|[^\s'"\\;|&()<>`])+)/g

/** Lists the manifests after `-f`, and the files of a ConfigMap or Secret. */
export function listFileArguments(command: string): string[] {
  return [...command.matchAll(RE_FILE_ARGUMENT)].flatMap(([, isManifest, word = '']) =>
    word
      .replaceAll(/"([^"]*)"|'([^']*)'|\\(.)/g, '$1$2$3')
      .split(',')
      .filter(name => !isManifest || /\.(?:ya?ml|json)$/i.test(name))
      .map(name => (isManifest ? name : name.replace(/^[\w.-]+=/, '')).replace(/^\.\//, '')),
  )
}

export function readCodeTitle({ meta }: Code): string | undefined {
  const [, quoted, bare] = /\b(?:title|filename)=(?:["']([^"']*)["']|([^\s}]+))/.exec(meta ?? '') ?? []
  return quoted ?? bare
}

export function findCodeBlocks(node: Nodes): Code[] {
  return node.type === 'code' ? [node] : 'children' in node ? (node.children as Nodes[]).flatMap(findCodeBlocks) : []
}

export function describePrivateFile(name: string): string {
  return `the scene would publish "${name}", which is private. Use slide: text for it`
}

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
  const blocks = findCodeBlocks(article.tree)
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

import type { Code, Heading, Nodes, RootContent } from 'mdast'
import type { Article } from '../../model/article.ts'
import type { Json } from '../../model/deck-config.ts'
import type { PositionedDirective } from '../../model/directive.ts'
import type { SceneScript } from './parse-scene-block.ts'
import { getBlockKind, isCaptionList } from '../../model/blocks.ts'
import { ArticleError } from '../../model/diagnostics.ts'
import { createText, getStartLine } from '../../model/nodes.ts'
import { findNodes, hasNode } from '../../model/tree.ts'
import { addDirectives, hasEndBetween } from '../directives/add-directives.ts'
import { describePrivateFile, listFileArguments, readCodeFile, readCodeTitle } from './code-files.ts'
import { parseSceneBlock, SCENE_BLOCK, SceneBlockError } from './parse-scene-block.ts'
import { reportCaptionMarkers } from './report-caption-markers.ts'

/** A block without such a command is ordinary code. */
const RE_COMMAND = /\bkubectl\b|^\W*(?:k|stop|start|cut|heal) [a-z]/m

const getOffset = ({ position }: Nodes): number => position?.start.offset ?? 0

function isSceneBlock(node: Nodes): node is Code {
  return node.type === 'code' && /^(?:scene|\{\.?scene\})$/i.test(node.lang ?? '') && !node.data?.private
}

/** Whether a block can share its section with a scene. Its text then goes to the notes and the reading view. */
function isText(block: RootContent): boolean {
  if (block.type === 'html' || block.data?.private || isCaptionList(block)) return true
  return ['prose', 'aside'].includes(getBlockKind(block))
}

/**
 * Replaces each `scene` block with a directive that requests its animation. A block that shares its section with more
 * than text gets a copy of the heading, and so a slide and a reading passage of its own.
 * @throws {ArticleError} for an invalid block
 */
export function expandSceneBlocks(article: Article): Article {
  const blocks = article.tree.children
  if (!hasNode(article.tree, isSceneBlock)) return article

  const directives: PositionedDirective[] = []
  const titledCode = new Map<string, { text: string; isPrivate: boolean }>()
  const errors: ArticleError[] = []
  let heading: Heading | undefined
  let section = { offset: -1, hasFigure: false, hasScene: false }
  const findDirectives = (block: RootContent): PositionedDirective[] =>
    article.directives.filter(({ offset }) => offset > section.offset && offset < getOffset(block))

  function startSection(block: RootContent, title?: string): Heading {
    section = { offset: getOffset(block), hasFigure: false, hasScene: false }
    const fallback = heading?.children ?? [createText(article.meta.title ?? 'kubectl')]
    const depth = heading && !isArticleTitle(heading, blocks) ? heading.depth : 2
    const children = title ? [createText(title)] : fallback
    return { type: 'heading', depth, children, position: block.position, data: { isRepeated: !title } }
  }

  function expandBlock(block: Code): RootContent[] {
    const line = getStartLine(block, article)
    const script = readScript(block, titledCode, article)
    if (script instanceof ArticleError) {
      errors.push(script)
      return []
    }

    reportCaptionMarkers(script, line, article.report)

    const input = script as unknown as Json
    const above = findDirectives(block)
    const title = readCodeTitle(block) ?? above.findLast(directive => directive.break)?.title
    const isAlone =
      heading !== undefined &&
      !isArticleTitle(heading, blocks) &&
      !(title || section.hasFigure || section.hasScene) &&
      !above.some(({ config, break: breaks }) => breaks || (config.scene ?? config.task))
    const opening = isAlone ? [] : [startSection(block, title)]
    section.hasScene = true
    directives.push({ config: { scene: SCENE_BLOCK, input }, line, offset: getOffset(block), code: block.value })
    return opening
  }

  const children = blocks.flatMap((block, index): RootContent[] => {
    if (block.type === 'heading') {
      heading = block
      section = { offset: getOffset(block), hasFigure: false, hasScene: false }
      return [block]
    }
    const isOffSlides = () => findDirectives(block).findLast(({ text, break: breaks }) => text || breaks)?.text
    if (isSceneBlock(block) && RE_COMMAND.test(block.value) && !isOffSlides()) return expandBlock(block)
    for (const code of findNodes(block, 'code')) {
      const title = readCodeTitle(code)
      if (title) titledCode.set(title, { text: readCodeFile(code), isPrivate: block.data?.private === true })
      if (isSceneBlock(code) && !block.data?.private && !isOffSlides()) {
        const reason = code === block ? 'has no kubectl command' : 'is inside a list or a quote'
        article.report.notify(getStartLine(code, article), `scene: shown as code: the block ${reason}`, 'scene-as-code')
      }
    }
    if (hasEndBetween(blocks[index - 1], block, article)) section.hasScene = false
    if (isText(block)) return [block]
    const opening = section.hasScene ? [startSection(block)] : []
    section.hasFigure = true
    return [...opening, block]
  })
  if (errors[0]) throw Object.assign(errors[0], { others: errors.slice(1) })

  return addDirectives({ ...article, tree: { ...article.tree, children } }, directives)
}

/** The only level 1 heading becomes the cover. */
function isArticleTitle(heading: Heading, blocks: readonly RootContent[]): boolean {
  const headings = blocks.filter(block => block.type === 'heading')
  return heading === headings[0] && heading.depth === 1 && headings.filter(({ depth }) => depth === 1).length === 1
}

/** Parses a block, and adds the code blocks above it whose titles its commands name. */
function readScript(
  block: Code,
  titledCode: ReadonlyMap<string, { text: string; isPrivate: boolean }>,
  article: Article,
): SceneScript | ArticleError {
  try {
    const script = parseSceneBlock(block.value)
    for (const { text, line } of [...script.begin, ...script.commands]) {
      for (const word of [...text.split(/[\s=,'"<;|&]+/), ...listFileArguments(text)]) {
        const name = word.replace(/^\.\//, '')
        const code = titledCode.get(name)
        if (code?.isPrivate) throw new SceneBlockError(line, describePrivateFile(name))
        if (code) script.files[name] = `${code.text}\n`
      }
    }
    return script
  } catch (error) {
    if (!(error instanceof SceneBlockError)) throw error
    const line = getStartLine(block, article) + error.line
    return new ArticleError(article.file, line, `scene: ${error.message}`, 'invalid-scene')
  }
}

import type { MermaidFence } from '../slidev/fences/find-fences.ts'
import type { DiagramMessages } from './draw-named-diagrams.ts'
import { existsSync, readFileSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { dirname, join, relative } from 'node:path'
import { projectRoot } from '#base/paths'
import { writeAtomically } from '../safe-write/atomic-write.ts'
import { findIgnoredDirectives, keepDirectives } from '../slidev/fences/directives.ts'
import { findFences } from '../slidev/fences/find-fences.ts'
import { findNamedTag } from '../slidev/fences/named-fences.ts'
import { createFenceContext, isDrawnByPodium } from '../slidev/fences/restore-fences.ts'
import { parseDeck } from '../slidev/parse-deck.ts'
import { renderArticleDiagrams } from './render-diagrams.ts'

const FALLBACK = 'left to Slidev, without steps'
const IGNORED_DIRECTIVE = "this line is read as a comment, because the diagram doesn't have these nodes"

/** Lists the fences of the visible slides that Podium draws, with their 1-based lines in the deck. */
function listFences(text: string, path: string): (MermaidFence & { isEdited: boolean })[] {
  const slides = parseDeck(text, path)
  const context = createFenceContext(slides[0]!.frontmatter, path)

  return slides
    .filter(({ frontmatter }) => !frontmatter.hide && !frontmatter.disabled)
    .flatMap(({ raw, content, start }) => {
      const firstLine = start + raw.slice(0, raw.indexOf(content)).split('\n').length
      return findFences(content).map(fence => ({ ...fence, line: firstLine + fence.line }))
    })
    .filter(fence => isDrawnByPodium(fence, context))
    .map(fence => ({ ...fence, isEdited: findNamedTag(fence.source, context.diagrams) === undefined }))
}

async function writeIfChanged(path: string, content: Uint8Array): Promise<void> {
  if (!existsSync(path) || !readFileSync(path).equals(content))
    await writeAtomically(path, draft => writeFile(draft, content))
}

/**
 * Draws the Mermaid fences that were edited in a committed deck, into its images folder, where `restoreDeck` finds them.
 * @param text the deck, or undefined if it has no edits
 * @param path of the deck
 * @param options the command's options
 * @param options.check reports the problems, but writes nothing
 */
export async function drawEditedFences(
  text: string | undefined,
  path: string,
  { check }: { check?: boolean } = {},
): Promise<DiagramMessages> {
  const file = relative(projectRoot, path)
  const fences = text === undefined ? [] : listFences(text, path)
  const requests = fences
    .filter(({ isEdited }) => isEdited)
    .map(({ source, line }) => ({ source: keepDirectives(source), line }))
  const { diagrams, files, problems, notices } = await renderArticleDiagrams(requests, file, path, path, FALLBACK)

  for (const { source, line } of requests) {
    const [drawing, ...more] = diagrams.get(source) ?? []
    if (more.length > 0) {
      problems.push(`${file}:${line}: too long for one slide, so it is ${FALLBACK}. Split the diagram`)
    } else if (drawing && !check) {
      const svg = join(dirname(path), 'images', `${drawing.name}.svg`)
      await writeIfChanged(svg, files.get(svg)!)
    }
  }

  const ignored = fences.flatMap(({ source, line }) => findIgnoredDirectives(source).map(offset => line + offset))
  return { problems, notices: [...notices, ...ignored.map(line => `${file}:${line}: ${IGNORED_DIRECTIVE}`)] }
}

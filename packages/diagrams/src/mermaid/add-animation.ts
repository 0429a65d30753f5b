import type { Page } from 'playwright-core'
import type { Highlight, ParsedDiagram, UnfoldAnimation } from '#unfold'
import type { PageGlobals } from './page/index.ts'
import type { RenderedDiagram } from './svg-utils.ts'
import { escapeHtml } from '#base/html'
import { BLOCK_CLOSERS, createUnfoldAnimation } from '#unfold'
import { parseSteps } from './parse-highlight-steps.ts'

/** Line ranges to highlight, from the code fence. */
const RE_CLICKS = /^%% clicks (.+)$/m

/** Whether each `%% step` also reveals its nodes. */
export function unfoldsByStep(source: string): boolean {
  return /^\s*%% clicks steps\s*$/m.test(source)
}

/**
 * Makes an article's diagram unfold line by line.
 * @param page prepared by `preparePage`
 * @param source Mermaid source; one with `%% step` comments unfolds only if it has `%% clicks steps`
 * @param drawings the diagram's pages in order
 */
export async function addUnfoldAnimation(
  page: Page,
  source: string,
  drawings: RenderedDiagram[],
): Promise<RenderedDiagram[]> {
  if (/^\s*%% (?:step|question) /m.test(source) && !unfoldsByStep(source)) return drawings
  const animation = await readAnimation(page, source)
  if (!animation) return drawings
  const edgeKeys = drawings.map(({ svg }) => listEdgeKeys(svg))
  const order =
    animation.kind === 'sequence' ? animation.moves.map((_, i) => i) : matchEdgesToMoves(animation, edgeKeys.flat())
  // Clicks find an edge by its position, so a drawing whose edges differ from Mermaid's stays static.
  if (order.length !== animation.moves.length || edgeKeys.flat().length !== order.length) return drawings
  let before = 0
  return drawings.map((drawing, i) => {
    const moveIndexes = order.slice(before, (before += edgeKeys[i]!.length))
    const json = escapeHtml(JSON.stringify(sliceAnimation(animation, moveIndexes)))
    return { ...drawing, svg: drawing.svg.replace('<svg ', () => `<svg data-film="${json}" `) }
  })
}

/** Computes how a diagram unfolds. Returns undefined if there is nothing to unfold, and throws if it is invalid. */
export async function readAnimation(page: Page, source: string): Promise<UnfoldAnimation | undefined> {
  const known = await parsePrefixes(page, source)
  const animation = await createUnfoldAnimation(source, RE_CLICKS.exec(source)?.[1], async text => known.get(text))
  if (!animation || !unfoldsByStep(source)) return animation

  return { ...animation, steps: groupMovesByStep(animation, parseSteps(source)) }
}

/** An edge appears with the later of its ends. A node that no step names is there before the first click. */
function groupMovesByStep({ moves }: ParsedDiagram, steps: string[][]): Highlight[] {
  const findClick = (id: string): number => steps.findIndex(ids => ids.includes(id)) + 1
  const clicks = moves.map(({ from, to }) => Math.max(findClick(from), findClick(to)))

  return Array.from({ length: steps.length + 1 }, (_, click) => [...moves.keys()].filter(i => clicks[i] === click))
}

/**
 * Parses the diagram and each of its prefixes, keyed by text. Uses one call, since each round trip to the page is slow.
 */
async function parsePrefixes(page: Page, source: string): Promise<Map<string, ParsedDiagram>> {
  const lines = source.trimEnd().split('\n')
  const prefixes = lines.map((_, i) => lines.slice(0, i + 1).join('\n'))
  const found = await page.evaluate(
    async ({ texts, closings }) => {
      const { mermaid, readDiagram } = globalThis as unknown as PageGlobals
      // Registers the diagram types, in case nothing was rendered yet.
      await mermaid.parse(texts[0])
      const found: [string, ParsedDiagram][] = []
      for (const text of texts) {
        for (const closing of closings) {
          const diagram = await readDiagram(mermaid, text + closing).catch(() => undefined)
          if (diagram) {
            found.push([text + closing, diagram])
            break
          }
        }
        // The first text is the whole diagram. Without arrows, it has no steps.
        if (!found[0]?.[1].moves.length) break
      }
      return found
    },
    { texts: [source, ...prefixes], closings: BLOCK_CLOSERS },
  )
  return new Map(found)
}

/** Lists "from to" for each edge and note in the SVG, in order. */
function listEdgeKeys(svg: string): string[] {
  return [...svg.matchAll(/<g class="(?:edge|note)[" ][^>]*>/g)].map(
    ([tag]) => /data-from="([^"]*)" data-to="([^"]*)"/.exec(tag)?.slice(1).join(' ') ?? '',
  )
}

/** Returns the move index of each edge. */
function matchEdgesToMoves({ moves }: UnfoldAnimation, edgeKeys: string[]): number[] {
  const remaining = moves.map(({ from, to }, i) => ({ way: `${escapeHtml(from)} ${escapeHtml(to)}`, i }))
  return edgeKeys.flatMap(way => {
    const at = remaining.findIndex(move => move.way === way)
    return at < 0 ? [] : remaining.splice(at, 1).map(({ i }) => i)
  })
}

/** Restricts an animation to the moves on one page. */
function sliceAnimation({ steps, moves, ...animation }: UnfoldAnimation, moveIndexes: number[]): UnfoldAnimation {
  const isWhole = moveIndexes.length === moves.length
  const highlights = steps.map((step): Highlight =>
    step === 'all' ? step : step.flatMap(i => (moveIndexes.includes(i) ? [moveIndexes.indexOf(i)] : [])),
  )
  const some = highlights.filter((step, i) => isWhole || i === 0 || step.length > 0)
  return { ...animation, moves: moveIndexes.map(i => moves[i]!), steps: some }
}

import type { Nodes, Parents, RootContent, Text } from 'mdast'
import type { Article } from '../model/article.ts'
import type { Slide } from '../model/slide.ts'
import type { UnconfirmedFacts } from './check-facts.ts'
import type { CheckedSlide } from './check-outline.ts'
import type { CitedArticle } from './cited-article.ts'
import type { OutlineComment } from './read-outline.ts'
import type { SlideLine } from './slide-lines.ts'
import type { FactReporter } from './unverified-facts.ts'
import { getPlacedBlocks } from '../layout/layouts/registry.ts'
import { countLineBreaks } from '../model/count-line-breaks.ts'
import { getStartLine, toPlainText } from '../model/nodes.ts'
import { isScript } from '../model/scripts.ts'
import { createParagraph } from '../model/slide.ts'
import { rewriteTree } from '../model/tree.ts'
import { removeClickMarkers, splitAtClicks } from '../text/click-markers.ts'
import { flattenInline, sliceInline, splitSentences } from '../text/prose/split-sentences.ts'
import { listLeaves } from '../text/prose/words.ts'
import { createFactChecker } from './check-facts.ts'
import { countItems, joinAdditions, listWrongChoices, reportPrivateText } from './check-outline.ts'
import { createPrivateTextFinder } from './find-private-text.ts'
import { isNone } from './read-outline.ts'
import { listSlideLines } from './slide-lines.ts'

interface ScriptCheckerOptions {
  language: string
  allComments: readonly OutlineComment[]
  /** Finds the comments below the heading above a line. */
  findComments: (line: number) => OutlineComment[]
  factReporter: FactReporter
}

/** Such as "line 3" or "rows 2 and 4", which say where to look. */
const RE_POINTER =
  /(?<!\p{L})(?:line|row|column|slide|ligne|colonne|zeile|spalte|línea|fila)[sn]? \d\d?(?:(?:[-–]|,? \p{L}{1,7} |, )\d\d?){0,4}(?![.,]?\d)|第?\d\d?行目?/giu
/** Such as "Take ten seconds", which is about the talk and not its subject. */
const RE_TALK_TIME = /(?:\bTake|\bgive you|\b[Yy]ou have|\bthe next) [\w-]+(?: and a half)? (?:seconds|minutes)\b/g
/** Such as "Wait ten seconds" in an aside, where it addresses the speaker. Aloud, it may describe the subject. */
const RE_DIRECTION =
  /(?<=^|[(（]|[.,;:] |then )(?:wait|pause|give|allow|leave|let|hold|attend|laiss|wart|esper|pausa)[^.;:()]{0,40}? (?:s|min|se[ckg][ou]nd|minut)(?:e?s|en?|os?)?\b/gi
const RE_INTERJECTION = /\bOK\b/g

/** Splits a paragraph at its clicks and sentences, so that a message names the line with the fact. */
function splitLeaf(leaf: Nodes, firstLine: number, language: string): SlideLine[] {
  if (leaf.type !== 'paragraph') return listSlideLines([{ ...leaf, position: undefined } as RootContent], firstLine)

  const text = flattenInline(leaf.children)
  const sentences = splitAtClicks(text).flatMap(part =>
    splitSentences(text.slice(part.start, part.end), language).map(({ start, end }) => ({
      start: part.start + start,
      end: part.start + end,
    })),
  )

  let line = firstLine
  return sentences.flatMap(({ start, end }, index) => {
    line += countLineBreaks(sliceInline(leaf.children, sentences[index - 1]?.start ?? 0, start))
    return listSlideLines([createParagraph(sliceInline(leaf.children, start, end))], line)
  })
}

function removeDirections(node: Nodes, parent?: Parents): Text | undefined {
  const isInAside = node.type === 'text' && parent?.type === 'emphasis'
  // Line breaks stay, because they locate the facts after them.
  return isInAside ? { ...node, value: node.value.replace(RE_DIRECTION, text => text.replace(/./g, '')) } : undefined
}

function listClaims(block: RootContent, line: number, language: string): SlideLine[] {
  return listLeaves(rewriteTree(block, { enter: removeDirections }))
    .flatMap(leaf => splitLeaf(leaf, line, language))
    .map(claim => ({
      ...claim,
      text: claim.text.replace(RE_POINTER, '').replace(RE_TALK_TIME, '').replace(RE_INTERJECTION, ''),
      isSpoken: true,
    }))
}

/** The speaker may read out what a picture or a wrong choice says, which the slide's own check has dealt with. */
function listReadableText(slide: Slide, { lines }: CheckedSlide): string[] {
  const wrongChoices = listWrongChoices(getPlacedBlocks(slide))
  return lines.filter(({ node, isDiagram }) => isDiagram || wrongChoices.includes(node)).map(({ text }) => text)
}

/**
 * Creates the check of an outline's scripts for private text and facts. It reports to the outline's reporter.
 * @returns a function that takes a slide and the result of its own check
 */
export function createScriptChecker(
  outline: Article,
  cited: CitedArticle,
  { language, allComments, findComments, factReporter }: ScriptCheckerOptions,
): (slide: Slide, checked: CheckedSlide) => UnconfirmedFacts[] {
  const { report } = outline
  const checkFacts = createFactChecker(cited, outline, { language, allAdditions: joinAdditions(allComments) })
  const findPrivateText = createPrivateTextFinder(cited)

  function checkBlock(block: RootContent, slide: Slide, checked: CheckedSlide): UnconfirmedFacts | [] {
    const line = getStartLine(block, outline) + block.data!.scriptLineOffset!
    const text = removeClickMarkers(toPlainText(block))

    // Every other warning quotes the script, and so would print the private text.
    const leak = findPrivateText({ node: block, text, line, isQuoted: false, isDiagram: false })
    if (leak) reportPrivateText(leak, report)

    // A heading without a slide passes its script on, but not its comments.
    const comments = findComments(line)
    const citations = comments.filter(({ name }) => name === 'from')
    if (leak || (citations.length > 0 && citations.every(isNone))) return []

    const passage = citations.length > 0 && checked.isCited ? checked.passage : cited.blocks
    return checkFacts({
      lines: listClaims(block, line, language),
      passage,
      additions: [joinAdditions(comments), ...listReadableText(slide, checked)].join('\n'),
      counts: countItems([...getPlacedBlocks(slide), ...checked.passage.map(({ node }) => node)]),
      warn: problem => factReporter.warn(line, problem),
    })
  }

  return (slide, checked) => slide.notes.filter(isScript).flatMap(block => checkBlock(block, slide, checked))
}

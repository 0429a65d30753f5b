import type * as Compiler from '../index.ts'
import type * as Outlines from '../outline.ts'
import type { MarkedArticle } from './marked-articles.ts'
import { listMarkers } from './hiding-articles.ts'

export interface OutputMarkers {
  /** On the slides or in the reading view. */
  published: string[]
  inReadingView: string[]
  /** In the article as an outline cites it. Its own slides may not be published. */
  cited: string[]
  /** In the deck, including its notes. */
  inDeck: string[]
  /** In the deck's redirects, which count as published too. */
  inRedirects: string[]
  warnings: string[]
  hiddenParts?: Compiler.HiddenParts
}

const CITED = '# Cited\n\nText.\n'
const RE_NOTES = /^<!--\n[\s\S]*?\n-->$/gm
const RE_REDIRECTS = /^moved:.*(?:\n .*)*/m

function renderReadingView(compiler: typeof Compiler, source: string, options: Compiler.CompileOptions): string {
  const drawing = (name: string) => `<svg>${name}</svg>`
  const { title, passages } = compiler.buildReadingView(source, { ...options, drawing })
  return JSON.stringify([title, passages])
}

function readCitedText(outlines: typeof Outlines, source: string, options: Compiler.CompileOptions): string {
  const { title, blocks, replacedImages } = outlines.readCitedArticle(source, options)
  return JSON.stringify([
    title,
    blocks.map(({ text, headings }) => [text, headings]),
    replacedImages.map(({ image }) => image.url),
  ])
}

/** Finds the markers in every output of a compiler: today's, or that of a release. */
export function listOutputMarkers(
  compiler: typeof Compiler,
  outlines: typeof Outlines,
  { source, options, isOutline }: MarkedArticle,
): OutputMarkers {
  const deck = isOutline
    ? outlines.compileOutline(
        outlines.readOutline(source, options.file)!,
        outlines.readCitedArticle(CITED, options),
        options,
      )
    : compiler.compile(source, options)

  // These outputs get no illustrations, and an adapted talk can't be cited.
  const shared = { ...options, illustrations: undefined, hiddenParts: deck.hiddenParts }
  const reading = isOutline ? '' : renderReadingView(compiler, source, shared)
  const cited = isOutline || options.base ? '' : readCitedText(outlines, source, { ...shared, hiddenParts: undefined })

  return {
    published: listMarkers(deck.text.replace(RE_NOTES, '') + reading),
    inReadingView: listMarkers(reading),
    cited: listMarkers(cited),
    inDeck: listMarkers(deck.text),
    inRedirects: listMarkers(RE_REDIRECTS.exec(deck.text)?.[0] ?? ''),
    warnings: deck.warnings.map(({ code }) => code),
    hiddenParts: deck.hiddenParts,
  }
}

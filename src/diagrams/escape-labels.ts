import { getDiagramType } from '#unfold/mermaid'

/** Front matter, comments and accessible text, which Mermaid doesn't read as HTML. */
const RE_PLAIN_TEXT = /^---\n[\s\S]*?\n---$|^[ \t]*(?:%%|accTitle|accDescr).*/m
/** In quotes, between bars, in brackets, or inside an arrow. */
const RE_LABEL = /"[^"]*"|\|[^"|\n]*\||[[({][^"[\](){}\n]*[\])}]|(?<![-=.])(?:--|==|-\.) [^"\n]*?(?:--|==|\.-)/
const RE_TEXT = new RegExp(`(${RE_PLAIN_TEXT.source})|${RE_LABEL.source}`, 'gm')

/** A formula, which stays, or else an `&` or `<` whose entity or tag is never closed. */
const RE_UNCLOSED = /\$\$.*?\$\$|&(?=[a-z]{2}|#\w)(?!#?\w+;)|<(?=[a-z/!?])(?![^<>]+>)/gi
const ESCAPES: Record<string, string> = { '&': '&amp;', '<': '&lt;' }
/** The quotes of an attribute would be mistaken for the end of a label. */
const RE_QUOTED_ATTRIBUTE = /<\w+\s[^<>"]*="/

/** Mermaid reads the labels of flowcharts and grids as HTML, which turns `&region` into `®ion`, and `a<b` into `a`. */
export function escapeLabels(source: string): string {
  if (!['flowchart', 'graph', 'block'].includes(getDiagramType(source))) return source

  return source.replace(RE_TEXT, (text, plainText?: string) =>
    plainText || RE_QUOTED_ATTRIBUTE.test(text) ? text : text.replace(RE_UNCLOSED, sign => ESCAPES[sign] ?? sign),
  )
}

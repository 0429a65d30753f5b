import { getDiagramType } from '#unfold/mermaid'

/** Front matter, comments and accessible text, which Mermaid doesn't read as HTML. */
const RE_PLAIN_TEXT = /^---\n[\s\S]*?\n---$|^[ \t]*(?:%%|accTitle|accDescr).*/m
/** In quotes, between bars, in brackets, or inside an arrow. */
const RE_LABEL = /"[^"]*"|\|[^"|\n]*\||(?:[[({]|\b>)[^"[\](){}\n]*[\])}]|(?<![-=.])(?:--|==|-\.) [^"\n]*?(?:--|==|\.-)/
const RE_FLOWCHART_TEXT = new RegExp(`(${RE_PLAIN_TEXT.source})|${RE_LABEL.source}`, 'gm')
/** Where `&` is no operator, only an annotation such as `<<choice>>` must stay. */
const RE_OTHER_TEXT = new RegExp(`(${RE_PLAIN_TEXT.source}|<<[^<>\\n]+>>)|.(?:(?!<<).)*`, 'gm')

const FLOWCHART_TYPES = ['flowchart', 'graph', 'block']
const OTHER_TYPES = ['stateDiagram', 'classDiagram', 'erDiagram', 'mindmap', 'kanban', 'pie']

const HTML_ESCAPES: Record<string, string> = { '&': '&amp;', '<': '&lt;' }
/** Mermaid's placeholders for entities, because a `;` would end the statement. */
const PLACEHOLDERS: Record<string, string> = { '&': 'ﬂ°amp¶ß', '<': 'ﬂ°lt¶ß' }

/** A formula, which stays, an `&` whose entity is never closed, or a `<` that HTML reads as a tag. */
const RE_SIGN = /\$\$.*?\$\$|&(?=[a-z]{2}|#\w)(?!#?\w+;)|<(?=[a-z/!?])/gi
/** A comment, a closing tag, or a tag with an attribute. A quote may have ended the label early. */
const RE_MARKUP = /^<(?:!--|\/[\w-]+\s*>|[\w-]+\s+[\w-]+\s*=(?:"|[^<>]*>))/
const RE_TAG_NAME = /^<([\w-]+)(?:\s[^<>&|]*)?>/
/** Tags that authors leave open. */
const RE_OPEN_TAG = /^<(?:[biup]|br|hr|wbr|li|big|small|center|em|strong)\s*\/?>/i

/** Tells `<b>` from the `<` in `List<String>` or `a<b && c>d`. */
function startsWithMarkup(text: string, source: string): boolean {
  if (RE_MARKUP.test(text) || RE_OPEN_TAG.test(text)) return true

  const name = RE_TAG_NAME.exec(text)?.[1]
  return name !== undefined && source.includes(`</${name}>`)
}

/** Mermaid reads labels as HTML, which turns `&region` into `®ion`, and `List<String>` into `List`. */
export function escapeLabels(source: string): string {
  const type = getDiagramType(source)
  const isFlowchart = FLOWCHART_TYPES.includes(type)
  if (!isFlowchart && !OTHER_TYPES.includes(type)) return source

  const escapes = isFlowchart ? HTML_ESCAPES : PLACEHOLDERS
  const escapeText = (text: string): string =>
    text.replace(RE_SIGN, (sign, offset: number) =>
      startsWithMarkup(text.slice(offset), source) ? sign : (escapes[sign] ?? sign),
    )

  return source.replace(
    isFlowchart ? RE_FLOWCHART_TEXT : RE_OTHER_TEXT,
    (text, kept?: string) => kept ?? escapeText(text),
  )
}

import type { DiagramWarning } from './find-omissions.ts'
import type { DiagramIcons } from './pack-icons.ts'
import { splitDiagramContext } from '#compiler/utils'
import { findUnrecognisedLine } from '#unfold/mermaid'
import { maskAnimatedEdges } from './animated-edges.ts'
import { convertStateDiagram } from './convert-state-diagram.ts'
import { findOmissions, findReservedId, findSplitSection } from './find-omissions.ts'
import { maskStyles } from './styles/syntax.ts'
import { splitTitle } from './title.ts'

/** Comments that only our renderer understands. IDs follow those that could also begin a sentence. */
const RE_DIRECTIVE = /^[ \t]*%% (?:rows|portrait|step|symbol) ([^:\n]+)/gm

export interface RendererChoice {
  renderer: 'podium' | 'mermaid'
  warnings: DiagramWarning[]
}

/** Tells `%% step api db` from a remark such as `%% step two is slow` by looking for the IDs in the diagram. */
export function hasDirectives(source: string): boolean {
  const words = new Set(source.replace(/^[ \t]*%%.*/gm, '').split(/[^\p{L}\p{N}_]+/u))
  return [...source.matchAll(RE_DIRECTIVE)].some(([directive, ids]) => {
    const names = ids!.match(/[\p{L}\p{N}_]+/gu) ?? []
    return names.slice(0, directive.includes('%% symbol') ? 1 : undefined).every(name => words.has(name))
  })
}

/** A `rect` block with only messages in it. */
const RE_FOCUS = /^[ \t]*rect\b.*((?:\n.*(?:->|-x|-\))[^\n\r:\u2028\u2029]*:.*)+\n)[ \t]*end[ \t]*$/m

/** Whether a sequence diagram has exactly one `rect`, which in an outline marks the messages that matter. */
export function hasFocusBlock(source: string): boolean {
  return source.match(/^[ \t]*rect\b/gm)?.length === 1 && RE_FOCUS.test(source)
}

/** Blanks out what Podium's renderer can draw although the addon can't: that block, and `<` or `>` in a quoted label. */
function maskOwnSyntax(source: string, isOutline?: boolean): string {
  if (/^\s*sequenceDiagram\b/m.test(source))
    return isOutline && hasFocusBlock(source) ? source.replace(RE_FOCUS, '$1') : source
  return source.replace(/"[^"\n]*"/g, label =>
    label.replace(/(<\/?[a-z][^<>]*>)|[<>]/gi, (_, tag?: string) => tag ?? ' '),
  )
}

/** Our renderer draws only the syntax that it recognises, unless a comment directive asks for it. */
export function chooseRenderer(text: string, icons?: DiagramIcons): RendererChoice {
  const { source, isOutline } = splitDiagramContext(text)
  const { body } = splitTitle(source)
  const plain = maskAnimatedEdges(maskStyles(body))

  const reserved = findReservedId(source)
  if (reserved.length > 0) return { renderer: 'mermaid', warnings: [...reserved, ...findOmissions(text, icons)] }
  const hasTables = /^\s*(?:class|er|requirement)Diagram\b/m.test(source)
  const line = hasTables ? 0 : findUnrecognisedLine(maskOwnSyntax(plain, isOutline))
  if (line === undefined) {
    const isUnconvertible = /^\s*stateDiagram/m.test(source) && convertStateDiagram(body) === undefined
    return { renderer: isUnconvertible ? 'mermaid' : 'podium', warnings: [] }
  }
  if (hasDirectives(source) && /^\s*(?:flowchart|graph|sequenceDiagram)\b/m.test(source)) {
    const message = "this line may be drawn in a simplified form. Remove the %% directives to use Mermaid's own drawing"
    return { renderer: 'podium', warnings: [{ line, message }] }
  }
  return { renderer: 'mermaid', warnings: [...findSplitSection(source), ...findOmissions(text, icons)] }
}

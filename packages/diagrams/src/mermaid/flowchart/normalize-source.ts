import { getDiagramType } from '#unfold/mermaid'
import { hasDirectives } from '../choose-renderer.ts'
import { convertStateDiagram } from '../convert-state-diagram.ts'
import { escapeLabels } from '../escape-labels.ts'
import { renameDefinedClasses } from '../styles/syntax.ts'

const RE_CHART_TYPE = /^(?:flowchart|graph|block)$/
const RE_LABEL = /"[^"\n]*"|\|[^|\n]*\|/g
/** A tag, which stays, or any other `<` or `>`. */
const RE_SIGN = /(<\/?[a-z][^<>]*>)|[<>]/gi

/** Escapes `<` and `>`, which Mermaid would drop. */
function escapeSigns(label: string): string {
  return label.replace(RE_SIGN, (sign, tag?: string) => tag ?? (sign === '<' ? '#lt;' : '#gt;'))
}

/** Converts a state diagram to a flowchart, and protects the labels of either from Mermaid's HTML parser. */
export function normalizeChartSource(original: string): string {
  // A diagram with our comments is written for Podium, and its classes keep their symbols.
  const source = hasDirectives(original) ? original : renameDefinedClasses(original)
  const isChart = RE_CHART_TYPE.test(getDiagramType(source))

  return escapeLabels(isChart ? source.replace(RE_LABEL, escapeSigns) : (convertStateDiagram(source) ?? source))
}

/** Renders the Markdown that the compiler emits to the same HTML as Slidev's plugins (@slidev/cli, node/syntax). */
import type { Token } from 'markdown-exit'
import type { highlightCode } from './highlight-code.ts'
import katex from 'katex'
import { createMarkdownExit } from 'markdown-exit'
import 'katex/contrib/mhchem'

const md = createMarkdownExit({ html: true, xhtmlOut: true, linkify: true, typographer: true, quotes: '""\'\'' })
// Like Slidev's older parser, link a URL that has a user name.
md.linkify.set({ urlAuth: true })

const renderFormula = (tex: string, displayMode: boolean) =>
  katex.renderToString(tex, { displayMode, throwOnError: false, strict: false })

/** As in Slidev, `$5 and $10` is no formula. */
const RE_FORMULA = /^\$\$ (.+?) \$\$|^\$(?![ \t])((?:\\.|[^\\$])+)(?<![ \t])\$(?!\d)/

md.inline.ruler.after('escape', 'formula', (state, silent) => {
  if (state.src[state.pos] !== '$') return false
  const [all, display, inline] = RE_FORMULA.exec(state.src.slice(state.pos)) ?? []
  if (!all) return false
  if (!silent) state.push(display ? 'formula_in_line' : 'formula', '', 0).content = display ?? inline!
  state.pos += all.length
  return true
})

// The compiler escapes these in text. Where no rule reads one, it may start a footnote, a task, an alert or a snippet.
md.inline.ruler.push('unknown_syntax', state => {
  if ('[<$'.includes(state.src[state.pos]!)) state.env.hasUnknownSyntax = true
  return false
})

/** Adds a rule for a block that is one line long. */
function addLineRule(name: string, pattern: RegExp, fill: (token: Record<string, any>, match: string) => void): void {
  md.block.ruler.before(
    'fence',
    name,
    (state, start, _, silent) => {
      const line = state.src.slice(state.bMarks[start]! + state.tShift[start]!, state.eMarks[start])
      const match = pattern.exec(line)?.[1]
      if (!match || state.sCount[start]! - state.blkIndent > 0) return false
      if (!silent) {
        fill(state.push(name, '', 0), match)
        state.line = start + 1
      }
      return true
    },
    { alt: ['paragraph', 'reference', 'blockquote', 'list'] },
  )
}

addLineRule('slot', /^::\s*([\w.\-:]+)\s*::\s*$/, (token, name) => (token.meta = name))
addLineRule('display_formula', /^\$\$ (.+) \$\$$/, (token, tex) => (token.content = tex))

md.renderer.rules.formula = (tokens, index) => renderFormula(tokens[index]!.content, false)
md.renderer.rules.formula_in_line = (tokens, index) => renderFormula(tokens[index]!.content, true)
md.renderer.rules.display_formula = (tokens, index) =>
  `<div class="slidev-katex-wrapper"><p>${renderFormula(tokens[index]!.content, true)}</p></div>\n`

/** Parses a slide without rendering its formulas or code, which is slow. */
export function parseMarkdown(content: string): { tokens: Token[]; hasUnknownSyntax: boolean } {
  const env: Record<string, unknown> = {}
  const tokens = md.parse(content, env)
  // To Slidev, the definition `[^1]: Text` is a footnote.
  return { tokens, hasUnknownSyntax: env.hasUnknownSyntax === true || env.references !== undefined }
}

/** Renders a fence such as `ts {1|4-6}` or `ts {*}{lines:true,startLine:12}`. */
async function renderFence(code: string, info: string, highlight: typeof highlightCode): Promise<string> {
  const html = await highlight(code, /^[\w'+#.-]+/.exec(info)?.[0] ?? 'text', info)
  const ranges = /\{([\w,|*-]+)\}/.exec(info)?.[1]?.split('|') ?? []
  const start = /startLine:(\d+)/.exec(info)?.[1]
  const startLine = start ? ` :start-line='${start}'` : ''
  return `<podium-codeblock :ranges='${JSON.stringify(ranges)}'${startLine}>${html}</podium-codeblock>\n`
}

/** Matches the component tags that the compiler emits. Attribute values are quoted and may contain `>`. */
const RE_COMPONENT_TAG = /<([A-Z]\w*)((?:\s+[:\w-]+(?:="[^"]*"|='[^']*')?)*)\s*\/>/g

/** HTML attribute names are case-insensitive, so a prop such as `startLine` becomes `start-line`. */
function hyphenateAttributes(attributes: string): string {
  return attributes.replaceAll(/"[^"]*"|'[^']*'|([A-Z])/g, (all, capital?: string) =>
    capital ? `-${capital.toLowerCase()}` : all,
  )
}

/** Returns HTML by slot name, with code highlighted. A component such as `<Scene />` becomes `<podium-Scene>`. */
export async function renderSlots(content: string, highlight: typeof highlightCode): Promise<Record<string, string>> {
  const { tokens } = parseMarkdown(content)
  for (const token of tokens.filter(({ type }) => type === 'fence')) {
    token.type = 'html_block'
    token.content = await renderFence(token.content, token.info.trim(), highlight)
  }
  const starts = tokens.flatMap(({ type }, at) => (type === 'slot' ? [at] : []))
  const parts: Record<string, string> = {}
  for (const [i, from] of [-1, ...starts].entries()) {
    const html = await md.renderer.render(tokens.slice(from + 1, starts[i]), md.options, {})
    parts[tokens[from]?.meta ?? 'default'] = html.replaceAll(
      RE_COMPONENT_TAG,
      (_, name: string, attributes: string) => `<podium-${name}${hyphenateAttributes(attributes)}></podium-${name}>`,
    )
  }
  return parts
}

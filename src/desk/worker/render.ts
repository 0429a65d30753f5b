/** A slide's Markdown as HTML, as Slidev's own chain of plugins makes it (@slidev/cli, node/syntax). */
import type { HighlighterCore, ShikiTransformer, ThemeRegistrationRaw } from 'shiki'
import katex from 'katex'
import { createMarkdownExit } from 'markdown-exit'
import { createHighlighterCore } from 'shiki/core'
import { createJavaScriptRegexEngine } from 'shiki/engine/javascript'
import { bundledLanguages } from 'shiki/langs'
import shikiSetup from '../../../setup/shiki.ts'
import 'katex/contrib/mhchem'

interface Shades { themes: Record<string, ThemeRegistrationRaw>, transformers: ShikiTransformer[] }
const { themes, transformers } = (shikiSetup as unknown as () => Shades)()
const md = createMarkdownExit({ html: true, xhtmlOut: true, linkify: true, quotes: '""\'\'' })

md.inline.ruler.after('escape', 'formula', (state, silent) => {
  const [all, display, inline] = /^\$\$ (.+?) \$\$|^\$((?:\\.|[^\\$])+)\$/.exec(state.src.slice(state.pos)) ?? []
  if (!all)
    return false
  if (!silent) {
    const html = katex.renderToString(display ?? inline!, { displayMode: display !== undefined, throwOnError: false })
    const token = state.push('html_inline', '', 0)
    token.content = display ? `<span class="slidev-katex-wrapper">${html}</span>` : html
  }
  state.pos += all.length
  return true
})

md.block.ruler.before('fence', 'slot', (state, start, _, silent) => {
  const line = state.src.slice(state.bMarks[start]! + state.tShift[start]!, state.eMarks[start])
  const name = /^::\s*([\w.\-:]+)\s*::\s*$/.exec(line)?.[1]
  if (!name || state.sCount[start]! - state.blkIndent > 0)
    return false
  if (!silent) {
    state.push('slot', '', 0).meta = name
    state.line = start + 1
  }
  return true
}, { alt: ['paragraph', 'reference', 'blockquote', 'list'] })

/** As Slidev has it: a class on the code, which nobody reaches by the keyboard. */
const ofSlidev: ShikiTransformer = {
  pre(node) {
    this.addClassToHast(node, 'slidev-code')
    delete node.properties.tabindex
  },
}

let highlighter: Promise<HighlighterCore> | undefined

/** A language's name, once its grammar is there; `text` for one that nobody knows. */
async function loaded(shiki: HighlighterCore, name: string): Promise<string> {
  if (name === 'text' || shiki.getLoadedLanguages().includes(name))
    return name
  const grammar = bundledLanguages[name as keyof typeof bundledLanguages]
  if (!grammar)
    return 'text'
  await shiki.loadLanguage(grammar)
  return name
}

async function coloured(code: string, info: string): Promise<string> {
  highlighter ??= createHighlighterCore({
    themes: Object.values(themes),
    langs: [],
    engine: createJavaScriptRegexEngine({ forgiving: true }),
  })
  const shiki = await highlighter
  const html = shiki.codeToHtml(code.replace(/\n$/, ''), {
    lang: await loaded(shiki, /^([\w'+#.-]+)/.exec(info)?.[1] ?? 'text'),
    themes: { light: 'podium-light', dark: 'podium-dark' },
    defaultColor: false,
    tokenizeTimeLimit: 0,
    transformers: [...transformers, ofSlidev],
  })
  const start = /startLine:(\d+)/.exec(info)?.[1]
  const numbered = start ? ` slidev-code-line-numbers" style="--start: ${start}` : ''
  return `<div class="slidev-code-wrapper${numbered}">${html}</div>`
}

/** HTML by slot. Code gets its colours; the components of a slide become elements of their own name. */
export async function htmlOf(content: string): Promise<Record<string, string>> {
  const env = {}
  const tokens = md.parse(content, env)
  for (const token of tokens.filter(({ type }) => type === 'fence'))
    Object.assign(token, { type: 'html_block', content: await coloured(token.content, token.info.trim()) })
  const starts = tokens.flatMap(({ type }, at) => type === 'slot' ? [at] : [])
  const parts: Record<string, string> = {}
  for (const [i, from] of [-1, ...starts].entries()) {
    const html = await md.renderer.render(tokens.slice(from + 1, starts[i]), md.options, env)
    parts[tokens[from]?.meta ?? 'default'] = html.replaceAll(
      /<(Diagram|Scene|CoverArt)\b([^>]*?)\/>/g,
      '<podium-$1$2></podium-$1>',
    )
  }
  return parts
}

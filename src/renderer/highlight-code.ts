import type { HighlighterCore, ShikiTransformer, ThemeRegistrationRaw } from 'shiki'
import { createHighlighterCore } from 'shiki/core'
import { createJavaScriptRegexEngine } from 'shiki/engine/javascript'
import { bundledLanguages } from 'shiki/langs'
import shikiSetup from '../../setup/shiki.ts'

interface ShikiOptions {
  themes: Record<string, ThemeRegistrationRaw>
  transformers: ShikiTransformer[]
}
const { themes, transformers } = (shikiSetup as unknown as () => ShikiOptions)()

/** Like Slidev: adds its class to code blocks and takes them out of the tab order. */
const slidevTransformer: ShikiTransformer = {
  pre(node) {
    this.addClassToHast(node, 'slidev-code')
    delete node.properties.tabindex
  },
}

let highlighter: Promise<HighlighterCore> | undefined

/** Loads a grammar and returns the language's name, or `text` if it is unknown. */
async function loadLanguage(shiki: HighlighterCore, name: string): Promise<string> {
  if (name === 'text' || name === 'txt' || shiki.getLoadedLanguages().includes(name)) return name
  const grammar = bundledLanguages[name as keyof typeof bundledLanguages]
  if (!grammar) return 'text'
  await shiki.loadLanguage(grammar)
  return name
}

/** Returns a `<pre>` element with the colours of both schemes. */
export async function highlightCode(code: string, language: string): Promise<string> {
  highlighter ??= createHighlighterCore({
    themes: Object.values(themes),
    langs: [],
    engine: createJavaScriptRegexEngine({ forgiving: true }),
  })
  const shiki = await highlighter
  return shiki.codeToHtml(code.replace(/\n$/, ''), {
    lang: await loadLanguage(shiki, language),
    themes: { light: 'podium-light', dark: 'podium-dark' },
    defaultColor: false,
    tokenizeTimeLimit: 0,
    transformers: [...transformers, slidevTransformer],
  })
}

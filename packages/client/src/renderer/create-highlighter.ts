import type { RegexEngine, ShikiTransformer, ThemeRegistrationRaw } from 'shiki'
import { createHighlighterCore } from 'shiki/core'
import { createJavaScriptRegexEngine } from 'shiki/engine/javascript'
import { bundledLanguages } from 'shiki/langs'
import shikiSetup from '../shared/shiki-setup.ts'

interface ShikiOptions {
  themes: Record<string, ThemeRegistrationRaw>
  transformers: ShikiTransformer[]
}

interface HighlightOptions {
  /** The rest of the fence's info string. */
  meta?: string
  transformer?: ShikiTransformer
}

export interface Highlighter {
  /** Ignores an unknown language. */
  loadLanguage: (name: string) => Promise<void>
  /** Returns a `<pre>` element with the colours of both schemes. A language that isn't loaded is plain text. */
  highlight: (code: string, language: string, options?: HighlightOptions) => string
  /** Frees the grammars. */
  dispose: () => void
}

/** Creates a Shiki highlighter with the themes and transformers that Slidev gets. */
export async function createHighlighter(
  engine: RegexEngine = createJavaScriptRegexEngine({ forgiving: true }),
): Promise<Highlighter> {
  const { themes, transformers } = (shikiSetup as unknown as () => ShikiOptions)()
  const shiki = await createHighlighterCore({ themes: Object.values(themes), langs: [], engine })
  const isLoaded = (name: string) => name === 'txt' || shiki.getLoadedLanguages().includes(name)
  return {
    async loadLanguage(name) {
      if (!isLoaded(name) && Object.hasOwn(bundledLanguages, name))
        await shiki.loadLanguage(bundledLanguages[name as keyof typeof bundledLanguages])
    },
    highlight: (code, language, { meta, transformer = {} } = {}) =>
      shiki.codeToHtml(code, {
        lang: isLoaded(language) ? language : 'text',
        themes: { light: 'podium-light', dark: 'podium-dark' },
        defaultColor: false,
        tokenizeTimeLimit: 0,
        meta: { __raw: meta },
        transformers: [...transformers, transformer],
      }),
    dispose: () => shiki.dispose(),
  }
}

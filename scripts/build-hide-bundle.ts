/** Bundles the compiler of 0.9.0, which defines what `slide: this, hide` hides. Needs the git history. Usage: `[OUTPUT]`. */
import type { Plugin } from 'rolldown'
import { isAbsolute, join, relative } from 'node:path'
import process from 'node:process'
import { build } from 'rolldown'
import { normalizePath } from 'vite'
import { resolveProjectPath } from '#base/paths'
import { extractCompiler } from './extract-compiler.ts'

const COMMIT = '1d1ddcb0'
const FOLDER = resolveProjectPath('packages/compiler/src/compat/v0.9')
const RELEASE_ID = '\0release'

/** The exports that `release.d.ts` declares, by module. */
const EXPORTS = {
  'compat/reread-article.ts': ['rereadArticle'],
  'compat/resolve-hide-directives.ts': ['resolveHideDirectives'],
  'compile.ts': ['resolveLanguage'],
  'layout/lay-out-deck.ts': ['layOutDeck', 'splitIntoSlides'],
  'layout/section-cache.ts': ['rotateSectionCache'],
  'layout/sections/build-structure.ts': ['splitIntoSections'],
  'layout/slides/single-slide-directives.ts': ['isBoundary', 'removeExcludedSlides'],
  'model/illustration-types.ts': ['getIllustrationKey'],
  'model/layout-rules.ts': ['CURRENT_RULES'],
  'model/nodes.ts': ['toPlainText'],
  'model/slide.ts': ['getSlideBlocks'],
  'outline/build-outline-slides.ts': ['buildOutlineSlides'],
  'outline/compile-outline.ts': ['demoteHeading'],
  'parse/citations/bibliography.ts': ['setBibtexParser'],
  'parse/read-article.ts': ['readArticle'],
  'transform/adaptation/adapt-article.ts': ['adaptArticle', 'adaptIllustrations'],
  'transform/normalize-article.ts': ['normalizeArticle'],
  'transform/public-content.ts': ['createPublicFilter', 'findFootnoteNumbers'],
}

const HTML_MODULE = 'transform/html/html-to-blocks.ts'
const RE_HTML_CONVERTER = /'(?:hast-util-to-mdast|mdast-util-to-hast)'/g

/** Exports that the commit lacks. */
const ADDITIONS: Partial<Record<string, string>> = {
  'compile.ts': 'export { resolveLanguage }',
  'outline/compile-outline.ts': 'export { demoteHeading }',
  'parse/citations/bibliography.ts': 'export function setBibtexParser(loaded) { parser = loaded }',
}

function createReleasePlugin(sources: string): Plugin {
  const index = Object.entries(EXPORTS).map(
    ([file, names]) => `export { ${names.join(', ')} } from ${JSON.stringify(join(sources, file))}`,
  )

  return {
    name: 'podium:release',
    resolveId: id => (id === './release.js' ? RELEASE_ID : undefined),
    load: id => (id === RELEASE_ID ? index.join('\n') : undefined),
    transform(code, id) {
      const file = normalizePath(relative(sources, id))
      if (file === HTML_MODULE)
        return code.replace(RE_HTML_CONVERTER, () => JSON.stringify(join(FOLDER, 'html-converters.ts')))

      const addition = ADDITIONS[file]
      return addition && `${code}\n${addition}\n`
    },
  }
}

await build({
  input: join(FOLDER, 'index.ts'),
  platform: 'neutral',
  external: id => !id.startsWith('.') && !isAbsolute(id) && !id.startsWith('\0'),
  plugins: [createReleasePlugin(join(extractCompiler(COMMIT), 'src'))],
  treeshake: { moduleSideEffects: false },
  transform: { target: 'node26' },
  output: {
    file: process.argv[2] ?? join(FOLDER, 'bundle.js'),
    minify: true,
    postBanner: `// Generated from commit ${COMMIT} by scripts/build-hide-bundle.ts. Do not edit.`,
  },
})

import katex from 'katex'
import { createMarkdownExit } from 'markdown-exit'
// Enables chemical formulas such as \ce{H2O}.
import 'katex/contrib/mhchem'

const markdown = createMarkdownExit({ html: true })

/** Parses formulas as the compiler emits them: `$a$`, or `$$ a $$` on its own line. */
markdown.inline.ruler.after('escape', 'formula', (state, silent) => {
  const [all, display, inline] = /^\$\$ (.+?) \$\$|^\$((?:\\.|[^\\$])+)\$/.exec(state.src.slice(state.pos)) ?? []
  if (!all) return false
  if (!silent) {
    state.push('html_inline', '', 0).content = katex.renderToString(display ?? inline!, {
      displayMode: display !== undefined,
      throwOnError: false,
      strict: false,
    })
  }
  state.pos += all.length
  return true
})

/**
 * Renders the article passages in a slide's notes as HTML, leaving out the speaker notes.
 * @param note the slide's complete notes
 * @param lines first and last line of each passage, 1-based (`articleNotes` in the slide's front matter)
 */
export function renderArticlePassages(
  note: string,
  lines: readonly (readonly [first: number, last: number])[],
): string {
  const html = markdown.render(
    lines
      .map(([first, last]) =>
        note
          .split('\n')
          .slice(first - 1, last)
          .join('\n'),
      )
      .join('\n\n'),
  )
  return html
    // Makes long lines scrollable with the keyboard.
    .replaceAll('<pre', '<pre tabindex="0"')
    // `/alias` is a route. This HTML bypasses Slidev's <Link>, so it needs the site's hash route.
    .replaceAll(/<a href="\/(?!\/)/g, '<a href="#/')
}

import type { Nodes } from 'mdast'
import { parseSync } from '@slidev/parser'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { compile } from '../src/compile.ts'
import { ArticleError } from '../src/model/diagnostics.ts'
import { toPlainText } from '../src/model/nodes.ts'
import { normalizeText, renderNotesContent, renderSlideContent } from './helpers/render-slide.ts'
import { scaleRuns } from './sweep.ts'

/** Fragments that are special in Markdown, YAML, Vue or Slidev, to be combined at random. */
const pieces = fc.constantFrom(
  '---',
  '----',
  '+++',
  '```',
  '````',
  '~~~',
  '```yaml',
  '```md magic-move',
  '<!--',
  '-->',
  '{{',
  '}}',
  '{',
  '<script setup>',
  '</script>',
  '<style>',
  '<template>',
  '</template>',
  '<img src=x onerror=alert(1)>',
  '<Tweet id="1"/>',
  '<v-click>',
  '<a href="javascript:alert(1)">',
  '</a>',
  '<p v-html="x">',
  '<b>',
  '</div>',
  '<pre>',
  '::left::',
  '::right::',
  '<<< /etc/passwd',
  '$x$',
  '$$',
  '[[toc]]',
  '[^1]',
  '[^1]: note',
  '[a]: javascript:alert(1)',
  '[a]',
  '![](x.png)',
  '[click]',
  '[click:3]',
  '@click',
  ':foo="bar"',
  'README.md',
  'https://example.org/{{x}}',
  'a@b.io',
  '| a | b |',
  '| - | - |',
  '- ',
  '1. ',
  '- [ ] ',
  '> ',
  '# ',
  '## ',
  '===',
  '    ',
  '\t',
  '\n',
  '\n\n',
  ' ',
  '*',
  '**',
  '_',
  '`',
  '\\',
  '&lbrace;&lbrace;',
  '&amp;lt;',
  '\u0000',
  '\uFEFF',
  '\u2028',
  '\u202E',
  '\uD800',
  '漢字',
  'عربي',
  '👩‍👩‍👧',
  'layout: iframe',
  'src: ./x.md',
  'title = "x"',
  'word',
  'M. ',
)
/** Lines that open a construct in some dialect and may never close it. */
const openings = fc.constantFrom(
  '```{note}',
  '````{figure} a.png',
  '```{list-table}',
  '```{code-block} js',
  '```',
  '````',
  ':::',
  '::::',
  '::: notes',
  ':::: {.columns}',
  '::: {.column width="40%"}',
  ':::{tab-item} One',
  '::yaml{file="a.yaml"}',
  '!!! note "One"',
  '=== "One"',
  '/// tip | One',
  '<aside class="notes">',
  '</aside>',
  '<Tabs>',
  '<TabItem value="one">',
  '  $$',
  '<details><summary>Answer</summary>',
  '<table><tr><td>',
  '{{< tabs >}}',
  '{{% /tab %}}',
  '{% raw %}',
  '{% highlight js %}',
  '[.column]',
  '^ One',
  'Note: one',
  '???',
  '--',
  '---',
  '. . .',
  ': One',
  '#+begin_src js',
  '|===',
  '\\note{One',
  '1. **Which one?**',
  '   - (A) One',
  '   - (B) Two (c)',
  '   - **Correct answer:** (B)',
  '* - one',
  '  - two',
  '| a | b |',
  '| - | - |',
  '## One {#one}',
  'One two three.',
  '',
  '',
  '',
)
const article = fc.oneof(
  fc.array(openings, { maxLength: 30 }).map(lines => lines.join('\n')),
  fc.array(pieces, { maxLength: 40 }).map(parts => parts.join('')),
  fc
    .array(fc.oneof(pieces, fc.string({ unit: 'binary', maxLength: 12 })), { maxLength: 30 })
    .map(parts => parts.join(' ')),
  fc.array(pieces, { maxLength: 30 }).map(parts => parts.join('\n')),
  fc.string({ unit: 'binary', maxLength: 200 }),
)

describe('any text as an article', () => {
  it('compiles deterministically without active content, or fails with a one-line error', async () => {
    await fc.assert(
      fc.property(article, async source => {
        let text: string
        let slides: ReturnType<typeof compile>['slides']
        try {
          ;({ text, slides } = compile(source, { file: 'any.md' }))
        } catch (error) {
          expect(error).toBeInstanceOf(ArticleError)
          expect((error as ArticleError).message).not.toMatch(/\n|report this article/)
          return
        }
        expect(compile(source, { file: 'any.md' }).text).toBe(text)
        for (const [i, { content, note, frontmatter }] of parseSync(text, 'slides.md').slides.entries()) {
          const slide = slides[i]!
          const body: Nodes[] = [
            ...slide.title,
            ...slide.body,
            ...(slide.footnotes ?? []),
            ...slide.slots.flatMap(slot => slot.nodes),
          ]
          const onSlide = await renderSlideContent(content)
          const inNotes = renderNotesContent(note ?? '')
          const title = await renderSlideContent(frontmatter.title)
          expect([...onSlide.live, ...inNotes.live, ...title.live]).toEqual([])
          expect(onSlide.slots).toEqual(slide.slots.map(({ name }) => name))
          expect(normalizeText(onSlide.text)).toBe(normalizeText(toPlainText(body)))
          expect(normalizeText(inNotes.text)).toBe(normalizeText(toPlainText(slide.notes)))
        }
      }),
      {
        numRuns: scaleRuns(25, 50),
        examples: [
          ['Words.\n\n<aside class="notes">\n\n### A heading in a note\n\n##\n\n</aside>'],
          ['Words.[^1]\n\n[^1]: A footnote.'],
          ['\u2028<a href="javascript:a">- '],
        ],
      },
    )
  })
})

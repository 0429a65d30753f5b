/** The axes of the privacy matrix. `X` is a placeholder for text; private text starts with `ZQ`. */

export const BLOCKS = {
  'paragraph': 'X is a sentence. X is another one.',
  'paragraphs': 'X is first.\n\nX is second.',
  'label': '**X**\n\nX follows.',
  'list': '- X one\n- X two\n  - X nested',
  'quote': '> X is quoted.',
  'table': '| X | X |\n| - | - |\n| X | X |',
  'code': '```js\nconst X = 1\n\nX++\n```',
  'formula': '$$\n\\text{X}\n$$',
  'image': '![X](X.png "X")',
  'drawing': '![X](X.drawing.svg)',
  'HTML': '<div><b>X</b> <img src="X.png" alt="X"></div>',
  'link': 'See [X](https://example.org/X).',
  'footnote': 'X has a footnote.[^private]',
  'inline footnote': 'X has a footnote.^[X is in it.]',
  'diagram': '```mermaid\ngraph LR\n  X --- B\n```',
  'quiz': 'Is it X?\n\n- a) X\n- b) not X\n\nAnswer: X',
  'numbered quiz': '1. Is it X?\n   - [x] X\n   - [ ] no\n\n2. Or X?\n   - [ ] X\n   - [x] no',
  'exercise': '```exercise\ngoal: X\nsolved:\n- 3 pods -l app=shop ready\n```',
  'include': '{{#include private.md}}',
  'include with headings': '{{#include chapter.md}}',
  'include after text': 'X is first.\n\n--8<-- "chapter.md"\n\nX is last.',
  'include in code': '```js\n{{#include private.md}}\n```',
  'scene': '```yaml title="a.yaml"\na: X\n```\n\n```scene\nkubectl apply -f a.yaml -l X\n```',
}

export interface Marker {
  template: string
  /** The presenter gets the content. Otherwise it is hidden from everybody. */
  isNote?: boolean
}

/** Markers that can enclose any block. */
export const BLOCK_MARKERS: Record<string, Marker> = {
  'slide: hide': { template: '## ZQ title\n\n<!-- slide: hide -->\n\nX' },
  'slide: hide, at the end': { template: '## ZQ title\n\nX\n\n<!-- slide: hide -->' },
  'slide: hide, with subsections': { template: '## ZQ title <!-- slide: hide -->\n\n### ZQ subtitle\n\nX' },
  'hidden range': { template: '<!-- slide: hide start -->\nX\n<!-- slide: hide end -->' },
  'hidden range, autocorrected, across a heading': {
    template: 'Text. <!— Slide\u00A0: Hide Start —> ZQ\n\n## ZQ title\n\nX\n\n<!— Slide: Hide End —>',
  },
  'slide: skip': { template: '<!-- slide: skip -->\n\nX', isNote: true },
  'slide: skip, whole section': { template: '## ZQ title\n\n<!-- slide: skip -->\n\nX', isNote: true },
  'note comment': { template: '<!-- note:\nX\n-->', isNote: true },
  'Pandoc notes': { template: '::: notes\nX\n:::', isNote: true },
  'reveal.js notes': { template: '<aside class="notes">\n\nX\n\n</aside>', isNote: true },
  'Beamer note': { template: '\\note{\nX\n}', isNote: true },
  'speaker notes line': { template: 'Speaker notes:\n\nX', isNote: true },
  'HTML comment': { template: '<!--\nX\n-->' },
  'HTML comment that starts in a line': { template: 'Text. <!-- ZQ\n\nX\n\n-->' },
  'note comment that starts in a line': { template: 'Text. <!-- note: ZQ\n\nX\n\n-->', isNote: true },
  'HTML comment around a note': { template: '<!--\nZQ\n\n<!-- note: ZQ -->\n\nX\n-->' },
  'note comment with autocorrected dashes': { template: '<!— note:\nX\n—>', isNote: true },
  'slide: hide, with capitals and a French space': { template: '## ZQ title\n\n<!-- Slide\u00A0: Hide -->\n\nX' },
  'Obsidian comment': { template: '%%\nX\n%%' },
  'CriticMarkup comment': { template: '{>>\nX\n<<}' },
  'CriticMarkup deletion': { template: '{--\nX\n--}' },
  'kramdown comment': { template: '{::comment}\nX\n{:/comment}' },
  'MDX comment': { template: '{/*\nX\n*/}' },
  'Liquid comment': { template: '{% comment %}\nX\n{% endcomment %}' },
  'Hugo comment': { template: '{{/*\nX\n*/}}' },
  'Jinja comment': { template: '{#\nX\n#}' },
  'LaTeX comment': { template: '\\begin{comment}\nX\n\\end{comment}' },
  'LaTeX \\iffalse': { template: '\\iffalse\nX\n\\fi' },
  'hidden attribute': { template: '<div hidden>\n\nX\n\n</div>' },
  'display: none': { template: '<section style="color: red; DISPLAY: none">\nX\n</section>' },
  'template': { template: '<template>\n\nX\n\n</template>' },
  'Quarto content-hidden': { template: ':::: {.content-hidden}\n::: tip\nZQ\n:::\n\nX\n::::' },
  'Quarto profile': { template: '::: {.content-visible when-profile="teacher"}\nX\n:::' },
  'Quarto hidden slide': { template: '## ZQ title {visibility="hidden"}\n\nX' },
  'Slidev hidden slide': { template: '---\nhide: true\n---\n\n## ZQ title\n\nX\n\n---' },
}

/** Ways in which an outline keeps a picture or a quiz from readers, besides {@link BLOCK_MARKERS}. */
export const OUTLINE_MARKERS: Record<string, Marker> = {
  'slide: hide below a citation': {
    template: '## ZQ title?\n<!-- from: "Publicbefore" -->\n<!-- slide: hide -->\n\nX',
  },
  'script comment': { template: '<!-- script:\nX\n-->', isNote: true },
  'answer comment': { template: '## Why?\n<!-- slide: layout question -->\n\n<!-- answer:\nX\n-->', isNote: true },
}

/** Markers that can appear inside a line. */
export const INLINE_MARKERS = [
  '<!-- ZQ -->',
  '<!-- note: ZQ -->',
  '<!-- slide: hide start -->ZQ<!-- slide: hide end -->',
  '%% ZQ %%',
  '%%ZQ%% %%ZQ%%',
  '{>> ZQ <<}',
  '{--ZQ--}',
  '{~~ZQ~>new~~}',
  '{::comment}ZQ{:/}',
  '{/* ZQ */}',
  '{# ZQ #}',
  '<span hidden>ZQ <span>ZQ</span> `ZQ`</span>',
  "<b style='visibility:hidden'>ZQ</b>",
  "<Box style={{ display: 'none' }}>ZQ</Box>",
  '<span class="small d-none">ZQ</span>',
  '<img hidden src="ZQ.png" alt="ZQ">',
  '<template>ZQ</template>',
  '[ZQ [ZQ]]{.content-hidden}',
  '\\note{ZQ}',
  '\\iffalse ZQ \\fi',
  '@@comment:ZQ@@',
]

/** Files that an article in the matrix can include. */
export const INCLUDES: Record<string, string> = {
  'private.md': 'ZQ is included.\n',
  'chapter.md': '# ZQ title\n\nZQ opens.\n\n## ZQ part\n\n<!-- slide: title ZQ -->\n\nZQ.\n\n![[nested]]\n',
  'nested.md':
    '<h2>ZQ</h2>\n\nZQ too.\n\n<!-- slide: break -->\n\nZQ?\n\n<!-- answer: ZQ -->\n\n<!-- slide: text -->\n\nZQ ends.\n',
}

/** Wraps a fragment in public sections, with the footnote that private blocks refer to. */
export function createArticle(fragment: string): string {
  const footnotes = fragment.includes('[^private]') ? '\n[^private]: ZQ note[^nested]\n\n[^nested]: ZQ nested\n' : ''
  const sections = ['# Ponds', '## Frogs', 'Publicbefore is shown.', fragment, '## Toads', 'Publicafter is shown.']
  return `${sections.join('\n\n')}\n${footnotes}`
}

export function fill(template: string, content: string): string {
  return template.replaceAll(/\bX\b/g, () => content)
}

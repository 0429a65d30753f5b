import { expect, it } from 'vitest'
import { buildReadingView } from '../../src/build-reading-view.ts'
import { compile } from '../../src/compile.ts'
import { toPlainText } from '../../src/model/nodes.ts'

const BIBTEX = String.raw`% Kept by me@example.org
@string{cacm = "Communications of the ACM"}
@inproceedings{ongaro2014,
  author = {Ongaro, Diego and Ousterhout, John},
  title = {In Search of an Understandable Consensus Algorithm},
  booktitle = {USENIX Annual Technical Conference},
  file = {/home/ZQ/raft.pdf},
  year = {2014}
}
@broken{oops, title = {No comma} year = 3}
@Article{muller_ponds:20a, author = {M{\"u}ller, Jean-Paul and van der Berg, Piet and Li, Wei},
  title = {{DNA} of \emph{E. coli} \& <script>}, journal = cacm, date = {2020-03}, volume = 3, number = 2, pages = {1--10},
  doi = {10.1000/x_y}}
@book{muller20b, author = {M{\"u}ller, J. and others}, title = {Toads}, publisher = {Pond and Sons}, year = 2020}
@article{abs2004, author = {Abs, Tim}, title = {A $5 pond}, journal = {Ponds}, year = 2004, abstract = {It costs $5},
  note = {$ 1 $ 2 $}, url = {https://example.org/a\_b{\_}c?d=1\&e=\%20\#f}}
@misc{who, author = {{World Health Organization}}, title = {ZQ Report}}
`

function compileArticle(body: string, header = 'lang: en') {
  const source = `---\nbibliography: refs.bib\n${header}\n---\n\n# Title\n\n## Part\n\n${body}\n`
  const options = { file: 'a.md', findText: (path: string) => ({ 'refs.bib': BIBTEX })[path] }
  const deck = compile(source, options)
  const view = JSON.stringify(buildReadingView(source, options))
  expect(deck.text + view).not.toMatch(/[\uFDD0-\uFDEF]|<script/)
  const blocks = deck.publicBlocks.flatMap(({ block }) => (block.type === 'list' ? block.children : [block]))
  return { ...deck, view, texts: blocks.slice(2).map(block => toPlainText(block).replaceAll('\u00A0', ' ')) }
}

it.each([
  ['One leader [@ongaro2014, p. 4].', 'One leader (Ongaro and Ousterhout 2014, p. 4).'],
  ['@ongaro2014 show it.', 'Ongaro and Ousterhout (2014) show it.'],
  ['See @ongaro2014 [ch. 2].', 'See Ongaro and Ousterhout (2014, ch. 2).'],
  ['It holds [see *also* @muller20b;\n-@ongaro2014].', 'It holds (see also Müller et al. 2020; 2014).'],
  ['Both [@muller20b; @muller_ponds:20a].', 'Both (Müller et al. 2020b; Müller et al. 2020a).'],
  ['So says @who.', 'So says World Health Organization (n.d.).'],
  [
    String.raw`\citet{muller20b} and~\citep[p.~4]{ongaro2014}`,
    'Müller et al. (2020) and (Ongaro and Ousterhout 2014, p. 4)',
  ],
  ['Mail a@who.int, \\@who, `@who` or [@who](https://example.org).', 'Mail a@who.int, @who, @who or @who.'],
])('formats %j', (source, expected) => {
  const { texts, warnings } = compileArticle(source)
  expect(texts[0]).toBe(expected)
  expect(warnings).toEqual([])
})

it('ignores fields that no reference shows, and unescapes a URL', () => {
  const { texts, warnings, view } = compileArticle('Cheap [@abs2004].')
  expect(warnings).toEqual([])
  expect(texts.at(-1)).toBe('Abs, T. (2004) A $5 pond, Ponds.')
  expect(view).toMatch(/https:\/\/example\.org\/a_b_c\?d=1&(?:#x26;|amp;)e=%20#f/)
})

it('uses the language of the article', () => {
  expect(compileArticle('Voir @ongaro2014.', 'lang: fr').texts.slice(0, 2)).toEqual([
    'Voir Ongaro et Ousterhout (2014).',
    'Références',
  ])
})

it.each(['', '## References', '## References\n\n::: {#refs}\n:::'])('lists the cited works after %j', ending => {
  const { texts, slides, view } = compileArticle(`It holds [@ongaro2014; @muller20b; @muller_ponds:20a].\n\n${ending}`)
  expect(texts.slice(1)).toEqual([
    'References',
    'Müller, J.-P., van der Berg, P., and Li, W. (2020a) DNA of E. coli & <script>, Communications of the ACM, 3(2), 1–10.',
    'Müller, J. et al. (2020b) Toads, Pond and Sons.',
    'Ongaro, D. and Ousterhout, J. (2014) In Search of an Understandable Consensus Algorithm, USENIX Annual Technical Conference.',
  ])
  expect(toPlainText(slides.find(({ id }) => id === 'references')!.body)).toContain('Pond and Sons')
  expect(view).toContain('https://doi.org/10.1000/x_y')
  expect(view).not.toContain('ZQ')
})

it.each([
  '<!-- [@who] -->',
  '::: notes\n[@who]\n:::',
  '<!-- slide: skip -->\n\nMine [@who].[^a]\n\n## Next\n\nText.\n\n[^a]: See @who.',
  '## Mine\n\n<!-- slide: hide -->\n\n[@who]',
])('doesn’t list a work that only private text cites: %j', fragment => {
  const { view } = compileArticle(`Public [@ongaro2014].\n\n${fragment}`)
  expect(view).toContain('USENIX')
  expect(view).not.toContain('ZQ')
})

it('formats citations in headings, captions, tables, quizzes and HTML', () => {
  const places = [
    '### By X',
    '![By X](a.png)',
    '| By X |\n| - |',
    '<p>By X</p>',
    '1. By X?\n   - [x] X\n   - [ ] No\n\n2. Or X?\n   - [x] Yes\n   - [ ] No',
  ]
  for (const place of places)
    expect(compileArticle(place.replaceAll('X', '@muller20b')).view, place).toMatch(/By (?:Müller|@)/)
})

it('warns about an unknown key, a broken entry and a missing file', () => {
  const { warnings, notices, texts } = compileArticle('Text [@ongaro2015].\n\nMore [@oops], says @alice.')
  expect(warnings).toMatchObject([
    { line: 10, message: '@ongaro2015 is not in the bibliography. Did you mean @ongaro2014?' },
    { line: 12, message: expect.stringContaining('refs.bib is not valid BibTeX') },
  ])
  expect(notices).toMatchObject([{ line: 12, code: 'unknown-citation' }])
  expect(texts).toEqual(['Text (ongaro2015).', 'More (oops), says @alice.'])
  const missing = compile('---\nbibliography: none.bib\n---\n\nText [@a].', { file: 'a.md' })
  expect(missing.warnings).toMatchObject([{ line: 2, code: 'bibliography-not-loaded' }])
})

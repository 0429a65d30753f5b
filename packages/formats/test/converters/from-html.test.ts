import { expect, it } from 'vitest'
import { htmlToMarkdown } from '../../src/converters/html-to-markdown.ts'

it('keeps the headings and lists of a lesson that was copied out of Word', () => {
  const item = (dot: string, words: string) => `<p class=MsoListParagraph style='mso-list:l0 level1 lfo1'>
<!--[if !supportLists]--><span style='mso-list:Ignore'>${dot}<span>&nbsp;&nbsp;</span></span><!--[endif]-->
${words}<o:p></o:p></p>`
  const html = `<html><body><!--StartFragment--><h1>Volcanoes</h1><p class=MsoNormal>Magma is <b>hot</b>.</p>
${item('·', 'Shield')}${item('·', 'Cone')}${item('1.', 'Look')}${item('2.', 'Run')}<!--EndFragment--></body></html>`
  const lines = htmlToMarkdown(html).split('\n').filter(Boolean)
  expect(lines).toEqual(['# Volcanoes', 'Magma is **hot**.', '- Shield', '- Cone', '1. Look', '2. Run'])
})

it('keeps those of Google Docs, which wraps all in a bold that is none, and tables', () => {
  const html = `<meta charset="utf-8"><b style="font-weight:normal;" id="docs"><h2><span>Rome</span></h2>
<ul><li><p><span>753 BC</span></p></li></ul><table><tr><th>a</th></tr><tr><td>b</td></tr></table></b>`
  expect(htmlToMarkdown(html)).toBe('## Rome\n\n- 753 BC\n\n| a |\n| - |\n| b |\n')
})

/** A sentence and its footnote, as programs write the links between them. */
const noted = {
  'Word': [
    '<a name="_ftnref1" href="#_ftn1"><sup>[1]</sup></a>',
    '<div id="ftn1"><p><a name="_ftn1" href="#_ftnref1">[1]</a> By day.</p><p>And by night.</p></div>',
  ],
  'a Word document': [
    '<sup><a href="#footnote-2" id="footnote-ref-2">[1]</a></sup>',
    '<ol><li id="footnote-2"><p>By day. <a href="#footnote-ref-2">↑</a></p><p>And by night.</p></li></ol>',
  ],
  'LibreOffice': [
    '<a class="sdfootnoteanc" name="sdfootnote1anc" href="#sdfootnote1sym"><sup>1</sup></a>',
    '<div id="sdfootnote1"><p><a name="sdfootnote1sym" href="#sdfootnote1anc">1</a> By day.</p>' +
      '<p>And by night.</p></div>',
  ],
}

it.each(Object.entries(noted))('keeps the footnotes of %s, apart from the list above them', (_, [sign, note]) => {
  const html = `<p>Light${sign} is fast.</p><ol><li>Why?</li></ol>${note}`
  const lines = htmlToMarkdown(html).split('\n').filter(Boolean)
  expect(lines).toEqual(['Light[^1] is fast.', '1. Why?', '[^1]: By day.', '    And by night.'])
})

it('types raised and lowered signs as people do, and leaves links within the text alone', () => {
  const words = '<p>CO<sub>2</sub>, 10<sup>−3</sup> m<sup>2</sup>, the 1<sup>er</sup> of May</p>'
  const html = `${words}<p id="more"><a href="#more">More</a></p>`
  expect(htmlToMarkdown(html)).toBe('CO₂, 10⁻³ m², the 1<sup>er</sup> of May\n\n[More](#more)\n')
})

it.each([
  ['<b>10</b><sup><b>2</b></sup>', '**10**<sup>**2**</sup>'],
  ['<code>m</code><sub><code>2</code></sub>', '`m`<sub>`2`</sub>'],
])('keeps the script of %s apart from its base', (html, markdown) => {
  expect(htmlToMarkdown(`<p>${html}</p>`)).toBe(`${markdown}\n`)
})

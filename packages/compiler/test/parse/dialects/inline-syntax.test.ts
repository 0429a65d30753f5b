import { describe, expect, it } from 'vitest'
import { getSectionMarkdown, getSectionText } from '../../helpers/compile-section.ts'

describe('inline syntax', () => {
  it('recognizes bold text without surrounding spaces', () => {
    const deck = getSectionMarkdown('土は**「湿った」**まま。**水：**毎朝。毎日**`hose`**を*「軽く」*開く。')
    expect(deck.replaceAll('。\n\n', '。')).toContain(
      '土は<strong>「湿った」</strong>まま。<strong>水：</strong>毎朝。毎日<strong>`hose`</strong>を<em>「軽く」</em>開く。',
    )
    expect(getSectionMarkdown('**Mind:**the step.')).toContain('<strong>Mind:</strong>the step.')
  })

  it('leaves products, calls and file names unchanged', () => {
    const source =
      'f(**a,**b), 2**(n+1) and 3**(m+2), beds/**/*.ts or **/*.js, ' +
      'beds/*.ts and pots/*.js, __main__.py and __call__().'
    expect(getSectionText(source)).toBe(source)
    expect(getSectionMarkdown('a **b**/c and __d__ too')).toContain('a <strong>b</strong>/c and **d** too')
  })

  it('resolves cross-references and citations to text', () => {
    const article =
      'See @sec-depth, [@fig-map], table \\@ref(tab:all-ponds) and \\ref{eq:flow}.\n\n' +
      'It leaks [see @knuth1997, p. 3; -@lee2020]~\\cite{knuth, lee}, as @lee2020 says; ' +
      'ask @ann or [mail](a@b.io).\n\n### How deep {#sec-depth .wide}\n\nOne.'
    expect(getSectionText(article)).toContain('See How deep, map, table all ponds and flow.')
    expect(getSectionText(article)).toContain(
      'It leaks (see knuth1997, p. 3; lee2020) (knuth, lee), as lee2020 says; ask @ann or mail.',
    )
    expect(getSectionMarkdown(article)).toMatch(/\[How deep\]\(|<Link to="[^"]*">How deep/)
  })

  it('converts known emoji shortcodes', () => {
    expect(getSectionText('Go :rocket: at 12:30:45, :+1: for a:b:c and :no-such-thing:.')).toBe(
      'Go 🚀 at 12:30:45, 👍 for a:b:c and :no-such-thing:.',
    )
  })

  it('can be nested, and works in footnotes', () => {
    expect(getSectionText('It is ==the [[Ponds|Pond]] here==.^[See [[Heron]] and ==owls==.]')).toBe(
      'It is the Pond here. / [1] See Heron and owls.',
    )
  })
})

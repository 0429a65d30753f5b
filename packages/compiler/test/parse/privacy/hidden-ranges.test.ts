import { describe, expect, it } from 'vitest'
import { compile } from '../../../src/compile.ts'
import { readOutline } from '../../../src/outline/read-outline.ts'

/** `«` and `»` stand for the markers. Private text is `ZQ`, and public text is `Pub` with a digit. */
function expand(text: string): string {
  return text.replaceAll('«', '<!-- slide: hide start -->').replaceAll('»', '<!-- slide: hide end -->')
}

function compileBody(body: string, included = '') {
  return compile(expand(`# Ponds\n\n## Frogs\n\n${body}\n`), { file: 'a.md', findText: () => expand(included) })
}

function expectHidden(body: string, codes: string[], included?: string): void {
  const { text, publicBlocks, warnings } = compileBody(body, included)
  const published = JSON.stringify(publicBlocks)
  expect(text + published).not.toContain('ZQ')
  for (const [word] of body.matchAll(/Pub\d/g)) expect(published).toContain(word)
  expect(warnings.map(({ code }) => code)).toEqual(codes)
}

describe('a hidden range', () => {
  it.each([
    'Pub1 « ZQ » Pub2.',
    '«ZQ» Pub1.',
    'Pub1.\r\n\r\n«\r\nZQ\r\n»\r\n\r\nPub2.',
    '- Pub1\n  «\n- ZQ\n  »\n- Pub2',
    '> Pub1\n> «\n> ZQ\n> »\n> Pub2',
    'Pub1 « ZQ\n\n## ZQ\n\n---\n\nZQ » Pub2',
    '«\nZQ\n«\nZQ\n»\nZQ\n»\nPub1',
    '«\n```\n»\n```\nZQ `»` ZQ\n»\nPub1',
    'Write `«`. Pub1\n\n```md\n«\n```\n\nPub2',
    '<!–Slide : HIDE  Start–>\nZQ\n<!--slide:hide end-->\nPub1',
    'Pub1\n\n«\nZQ\n\n<!-- note: ZQ -->\n<!-- private -->\n\nSpeaker notes: ZQ\n»\n\n## Toads\n\nPub2',
    'Pub1\n\n«\n## ZQ\n\n<!-- slide: hide -->\n\nZQ\n»\n\n## Toads\n\nPub2',
    '<!-- Slide: Hide Begin -->\nZQ\n»\nPub1',
    'Pub1 <!-- [^a] -->\n\n«\n[^a]: ZQ\n»',
    'Pub1 `[^a]`\n\n«\n[^a]: ZQ\n»',
    'Pub1\n\n<!-- note:\nSay\n«\nZQ « ZQ » ZQ\n»\nthis\n-->',
    '<!-- slide: title Eggs «ZQ» -->\n\nPub1',
  ])('hides exactly its text in %j', body => expectHidden(body, []))

  it.each(['', '> '])('keeps a table whole after the prefix %j', prefix => {
    const rows = ['| a | b |', '| - | - |', '«', '| ZQ | 0 |', '»', '| c | d |', '«| ZQ | 0 |»', '| e | f |']
    const { publicBlocks } = compileBody(rows.map(row => prefix + row).join('\n'))
    expect(
      JSON.stringify(publicBlocks)
        .match(/"table(?:Row)?"|ZQ/g)
        ?.join(' '),
    ).toBe('"table" "tableRow" "tableRow" "tableRow"')
  })

  it('hides the rest of its own file if it is unclosed', () => {
    expectHidden('Pub1\n\n«\nZQ\n\n## ZQ\n\nZQ', ['unclosed-comment'])
    expectHidden('{{#include b.md}}\n\nPub1', ['unclosed-comment'], '«\nZQ\n\n## ZQ\n')
  })

  it.each([
    '«\n<!-- slide: skip -->\nZQ\n»\n\nZQ',
    '«\nSpeaker notes: ZQ\n»\n\nZQ',
    '«\n::: notes\nZQ\n»\nZQ\n:::',
    'ZQ\n\n«\n<!-- slide: hide -->\n»\n\n### ZQ\n\nZQ',
    '### Eggs\n\nPub2\n\n«\n## ZQ\n»\n\n<!-- slide: hide -->\n\n### ZQ\n\nZQ',
    '> Speaker notes: ZQ\n«\n> ZQ\n»\n> ZQ',
    '^ ZQ\n«\nZQ\n»\nZQ',
  ])('keeps private what a marker that it cuts off covered: %j', body => {
    expectHidden(`${body}\n\n## Toads\n\nPub1`, ['ambiguous-hide'])
  })

  it('keeps the notes of a deck private when it takes the separators', () => {
    expectHidden(`Pub1\n\n«\n\n${'---\n\nZQ\n\n'.repeat(5)}»\n\nPub2\n\nNote: ZQ`, ['ambiguous-hide'])
  })

  it('hides the section of an end without a start, with a warning', () => {
    expectHidden('ZQ\n\n»\n\nZQ\n\n## Toads\n\nPub1', ['ambiguous-hide'])
  })

  it.each(['»', '<!-- Slide: Hide End -->', '<!-- slide: hide, end -->'])(
    'warns once about %s above a heading',
    marker => {
      expectHidden(`ZQ\n\n${marker}\n\n## Toads\n\nPub1`, ['ambiguous-hide'])
    },
  )

  it.each(['hide start here', 'hide stop', 'hide-start', 'start hide'])('rejects slide: %s', marker => {
    expect(() => compileBody(`<!-- slide: ${marker} -->\n\nZQ`)).toThrow('To hide a range, write exactly')
  })

  it.each([
    '| A | B |\n| - | - |\n| Pub1 | b <!-- ZQ\n« ZQ » ZQ --> |',
    '| A | B |\n| - | - |\n| Pub1 | b | <!-- ZQ\n«\nZQ\n»\nZQ -->',
    'Pub1 <!-- ZQ\n\n«\n\nZQ\n\n»\n\nZQ -->',
  ])('keeps the comment around it private in %j', body => expectHidden(body, []))

  it.each(['Silde: Hide Begin', 'hide start'])('warns about %s', marker => {
    expect(compileBody(`<!-- ${marker} -->\n\nText.`).warnings).toMatchObject([{ line: 5 }])
  })

  it.each([
    ['4:4', ['private-reference']],
    ['1:4', []],
    ['4:9', ['private-reference']],
    ['exam', ['private-reference']],
  ])('applies to the part %s of an included file', (part, codes) => {
    const included = 'Eggs.\n«\n<!-- ANCHOR: exam -->\nZQ\n<!-- ANCHOR_END: exam -->\n»\n\nLegs.'
    expectHidden(`Pub1\n\n{{#include b.md:${part}}}\n\nPub2`, codes, included)
  })

  it.each(['title: "Ponds «ZQ»"', 'title: Ponds\n«\nsubtitle: ZQ\n»'])('works in the front matter %j', keys => {
    const deck = compile(expand(`---\n${keys}\n---\n\nText.`), { file: 'a.md' })
    expect(deck).toMatchObject({ title: 'Ponds', warnings: [] })
    expect(deck.text).not.toContain('ZQ')
  })

  it('warns if it crosses the edge of the front matter', () => {
    const { warnings } = compile(expand('«\n---\ntitle: Ponds\n---\n»\n\nText.'), { file: 'a.md' })
    expect(warnings).toMatchObject([{ code: 'not-hidden' }])
  })

  it.each(['```js\n«\nsolve()\n»\n```', '$$\n«\nx\n»\n$$', '\n    «\nText.\n\n    »'])(
    'warns that %j is public',
    body => {
      expect(compileBody(body).warnings).toMatchObject([{ code: 'not-hidden', line: 6 }])
    },
  )

  it.each([
    '<!-- slide: hide -->\n\nZQ\n\n«\n## ZQ\n»\n\n### Pub1\n\nPub2',
    '<!-- slide: skip -->\n\nZQ\n\n«\n## ZQ\n»\n\nPub1',
  ])('keeps the text below it out of the private text above it: %j', body => expectHidden(body, ['ambiguous-hide']))

  it('reports once that the rest of a section is public', () => {
    expect(compileBody('A «b» c «d».').notices).toMatchObject([{ code: 'hidden-range', line: 5 }])
    expect(compileBody('A.\n\n«\n## B\n\nC.\n»').notices).toEqual([])
  })

  it('takes the citations of an outline with it', () => {
    const text = '---\nsource: a.md\n---\n\n## A\n<!-- from: "a" -->\n\n«\n## B\n<!-- from: "b" -->\n»\n'
    expect(readOutline(expand(text), 'a.outline.md')?.comments).toMatchObject([{ value: '"a"' }])
  })
})

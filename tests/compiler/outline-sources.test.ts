import { describe, expect, it } from 'vitest'
import { compileOutline, readCitedArticle, readOutline } from '#compiler/outline'

function fence(code: string): string {
  return ['```js', code, '```'].join('\n')
}

const ARTICLE = [
  '# Shop',
  'Place an order:',
  fence('shop.orders\n  .place(\n    cart,\n    3,\n  )\nrun("rm -r ./a")'),
  '## Later',
  'It runs on Python 3.',
  'The **till**{: data-type="term"} is slow.',
  'Cancel it:',
  fence('shop.cancel()'),
].join('\n\n')

function createSlide(from: string, body: string, title = 'Orders'): string {
  return `## ${title}\n<!-- from: "${from}" -->\n\n${body}\n\n`
}

function listWarnings(...slides: string[]): string[] {
  const outline = readOutline(`---\nsource: a.md\n---\n\n${slides.join('')}`, 'a.outline.md')!
  const { warnings } = compileOutline(outline, readCitedArticle(ARTICLE, { file: 'a.md' }), { file: 'a.outline.md' })
  return warnings.map(({ message }) => message)
}

describe("an outline's check", () => {
  it.each([
    ['shop.orders.place(cart, 3)', 0],
    ['.place(cart, …)', 0],
    ['shop.orders.place(cart)', 1],
    ['run("rm -r./a")', 1],
  ])('gives the joined code %s %i warnings', (code, count) => {
    expect(listWarnings(createSlide('Place an order', fence(code)))).toHaveLength(count)
  })

  it("accepts an earlier slide's code, unless the passage has its own", () => {
    const cite = (from: string): string => createSlide(from, fence('shop.orders'))

    expect(listWarnings(cite('Place an order'), cite('It runs on'))).toEqual([])
    expect(listWarnings(cite('Place an order'), cite('Cancel it'))).toHaveLength(1)
    expect(listWarnings(cite('It runs on'))).toEqual([expect.stringContaining('line 5. If you mean that code, add')])
  })

  it.each([
    ['Leak 1, fixed', 'Leak 2: open', 0],
    ['Fuite n° 1 : toit', 'Fuite n° 2 : mur', 0],
    ['Leak 1', 'Leak 4', 2],
    ['Python 1', 'Python 2', 2],
    ['Add 1 till', 'Add 2 tills', 2],
  ])('gives the titles "%s" and "%s" %i warnings', (first, second, count) => {
    expect(listWarnings(...[first, second].map(title => createSlide('is slow', 'Slow.', title)))).toHaveLength(count)
  })

  it('finds a citation that quotes an attribute list', () => {
    expect(listWarnings(createSlide('The till{: data-type="term"} is slow', 'Slow.'))).toEqual([])
  })
})

describe('a kramdown article', () => {
  it.each([
    ['A `ZQ`{: .hidden} b.', ['not-hidden']],
    ['- {: .hidden} ZQ', ['not-hidden']],
    ['A *ZQ*{: .hidden} and `{: .hidden}`.\n\nZQ\n{: .hidden}\n\n## ZQ {: .hidden}\n\nZQ', []],
  ])('gives %j the warnings %j', (source, codes) => {
    expect(readCitedArticle(`# T\n\n${source}\n`, { file: 'a.md' }).warnings.map(({ code }) => code)).toEqual(codes)
  })

  it.each([
    ['A [film][1]{: target="_blank"} and *b*{: lang="fr" .c}.', 'A film and b.'],
    ['A [ZQ][1]{: style="display:none"}b.', 'A b.'],
    ['**A** **ZQ *x* y**{: lang="fr" .hidden}b.', 'A b.'],
    ['*A* *ZQ **x** y*{: .hidden}b.', 'A b.'],
    ['Ruby has {:a=>1} and `*b*{: c="d"}` too.', 'Ruby has {:a=>1} and *b*{: c="d"} too.'],
    ['coil\n: wire\n^\nbase\n: bottom', 'coil – wire\nbase – bottom'],
    ['A.\n\nZQ\n: ZQ\n^\nZQ\n: ZQ\n{: .hidden}', 'A.'],
    ['Ways:\n\n: Soft\n\n  Runs.\n\n: Hard\n\n  Firm.', 'Ways:\nSoft\nRuns.\nHard\nFirm.'],
    ['<div>\nTry\n</div>\n<span>A</span> [film][1].', 'Try\nA film.'],
  ])('reads %j', (source, expected) => {
    const { blocks } = readCitedArticle(`# T\n\n${source}\n\n[1]: https://example.org\n`, { file: 'a.md' })
    expect(
      blocks
        .slice(1)
        .map(({ text }) => text)
        .join('\n'),
    ).toBe(expected)
  })
})

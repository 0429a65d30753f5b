import { describe, expect, it } from 'vitest'
import { compile, splitEvenly } from '#compiler'
import { countLines, getCharWidth, getFontVariant, toTextRuns } from '#compiler/measure'
import { toPlainText } from '#compiler/source'

function compileSlides(markdown: string) {
  return compile(markdown, { file: 'a.md' }).slides.slice(1, -1)
}

describe('splitting', () => {
  it('produces the fewest parts, of even size', () => {
    expect(splitEvenly(13, (from, to) => to - from <= 6).map(([from, to]) => to - from)).toEqual([5, 4, 4])
    expect(splitEvenly(4, () => false)).toHaveLength(4)
    expect(splitEvenly(0, () => true)).toHaveLength(1)
  })

  it('splits a long list with distinct titles and continuous numbering', () => {
    const parts = compileSlides(
      `## A\n\n${Array.from({ length: 40 }, (_, i) => `${i + 1}. Item ${i + 1} has so many words that it takes nearly a line of its own`).join('\n')}`,
    )
    expect(parts.length).toBeGreaterThan(3)
    expect(new Set(parts.map(({ title }) => toPlainText(title))).size).toBe(parts.length)
    const starts = parts.map(({ body }) => (body[0]!.type === 'list' ? [body[0].start, body[0].children.length] : []))
    starts.reduce((next, [start, length]) => {
      expect(start).toBe(next)
      return next + length!
    }, 1)
  })

  it('splits code at blank lines with continuous line numbers', () => {
    const lines = Array.from({ length: 60 }, (_, i) => (i % 10 === 9 ? '' : `line ${i}`))
    const parts = compileSlides(`## A\n\n\`\`\`go\n${lines.join('\n')}\n\`\`\``)
    const shown = parts.flatMap(({ body: [code] }) =>
      code!.type === 'code'
        ? code!.value.split('\n').map((line, i) => [code!.data!.startLine! + i, line] as const)
        : [],
    )
    expect(shown.every(([number, line]) => lines[number - 1] === line)).toBe(true)
    // Only blank lines between two parts may be dropped.
    expect(lines.every((line, i) => line === '' || shown.some(([number]) => number === i + 1))).toBe(true)
    expect(parts.every(({ body: [code] }) => code!.type === 'code' && code!.value.trim() === code!.value)).toBe(true)
  })

  it('repeats the first column of a wide table and the header of a long one', () => {
    const formatRow = (cell: (i: number) => string) =>
      `| ${Array.from({ length: 12 }, (_, i) => cell(i)).join(' | ')} |`
    const parts = compileSlides(
      `## A\n\n${formatRow(i => `h${i}`)}\n${formatRow(() => '-')}\n` +
        `${Array.from({ length: 60 }, (_, r) => formatRow(i => `c${r}.${i}`)).join('\n')}`,
    )
    for (const {
      body: [table],
    } of parts) {
      expect(table!.type === 'table' && toPlainText(table.children[0]!.children[0]!)).toBe('h0')
      expect(table!.type === 'table' && table.children[0]!.children.length).toBeLessThanOrEqual(7)
    }
    const cells = new Set(
      parts.flatMap(({ body: [table] }) =>
        table!.type === 'table'
          ? table.children.flatMap(({ children }) => children.map(cell => toPlainText(cell)))
          : [],
      ),
    )
    expect(cells.size).toBe(12 * 61)
  })
})

describe('font size', () => {
  const getShape = (markdown: string) => {
    const [slide] = compileSlides(`## A\n\n${markdown}`)
    const { size, textSize, codeSize } = slide!.props
    return { layout: slide!.layout, size, textSize, codeSize }
  }

  it("shrinks cards so that a long identifier doesn't wrap", () => {
    const getShapeWithName = (name: string) => getShape(`- **Timeout** – \`${name}\` says.\n- **Other** – this.`)
    expect(getShapeWithName('rules.timeouts')).toMatchObject({ layout: 'cards', textSize: 32 })
    expect(getShapeWithName('rules.timeouts.backendRequest')).toMatchObject({ layout: 'cards', textSize: 22 })
  })

  it('uses the largest size at which a list fits', () => {
    const getListSize = (count: number) =>
      getShape(Array.from({ length: count }, (_, i) => `- Item ${i}`).join('\n')).size
    expect([6, 7, 9].map(getListSize)).toEqual(['large', 'medium', undefined])
  })

  it('uses the largest size at which no code line wraps', () => {
    const code = (lines: number, width: number) =>
      getShape(`\`\`\`\n${Array.from({ length: lines }, () => 'x'.repeat(width)).join('\n')}\n\`\`\``)
    expect([30, 60, 70, 80, 88].map(width => code(4, width).codeSize)).toEqual([40, 22, 20, 18, 16])
  })
})

describe('text metrics', () => {
  it('accounts for weight, optical size and wide characters', () => {
    const width = (weight: number, size: number) =>
      getCharWidth(getFontVariant('sans', weight, size), 'a'.codePointAt(0)!)
    expect(width(680, 18)).toBeGreaterThan(width(400, 18))
    expect(width(400, 32)).toBeLessThan(width(400, 14))
    expect(getCharWidth(getFontVariant('mono', 400, 16), 'i'.codePointAt(0)!)).toBeCloseTo(0.6)
    expect(getCharWidth(getFontVariant('sans', 400, 22), '漢'.codePointAt(0)!)).toBeGreaterThanOrEqual(1)
    expect(getCharWidth(getFontVariant('sans', 400, 22), 0x301)).toBeLessThan(0.1)
  })

  it('wraps words, words longer than a line, and scripts without spaces', () => {
    const lines = (text: string, width: number) => countLines(toTextRuns([{ type: 'text', value: text }], 20), width)
    expect(lines('one two', 1000)).toBe(1)
    expect(lines('one two', 50)).toBe(2)
    expect(lines('x'.repeat(100), 200)).toBeGreaterThan(4)
    expect(lines('漢'.repeat(100), 210)).toBe(10)
  })
})

describe('oversized content', () => {
  it('moves to the notes with a warning, and the title is truncated', () => {
    const {
      slides: [, slide],
      warnings,
    } = compile(`## ${'A very long heading '.repeat(20)}\n\n${'word '.repeat(10_000)}`, { file: 'a.md' })
    expect(toPlainText(slide!.title).length).toBeLessThan(150)
    expect(toPlainText(slide!.notes).split(' ').length).toBeGreaterThan(10_000)
    expect(warnings[0]).toMatchObject({ file: 'a.md', line: 1 })
  })
})

it('collapses long runs of blank lines in code', () => {
  for (const code of [`<pre>${'\n'.repeat(20)}word`, `\`\`\`\none${'\n'.repeat(60)}two\n\`\`\``])
    expect(compile(`# A\n\n${code}\n`, { file: 'a.md' }).text).toMatch(/\n```.*\n(?:one\n\n)?(?:word|two)\n/)
})

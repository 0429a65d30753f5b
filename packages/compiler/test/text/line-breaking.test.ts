import type { SizeName } from '../../src/text/measure/heights.ts'
import { describe, expect, it } from 'vitest'
import { buildReadingView } from '../../src/build-reading-view.ts'
import { compile } from '../../src/compile.ts'
import { toPlainText } from '../../src/model/nodes.ts'
import { columns } from '../../src/text/measure/geometry.ts'
import { hasCrowdedTable } from '../../src/text/measure/heights.ts'

function compileSection(markdown: string, language = 'zh') {
  return compile(`# T\n\n## A\n\n${markdown}\n`, { file: 'a.md', language })
}

function readSlide(markdown: string, language?: string): string {
  return toPlainText(compileSection(markdown, language).slides[1]!.body)
}

describe('a line break in a paragraph', () => {
  it.each([
    ['zh', '游客\n可以进入。', '游客可以进入。'],
    ['zh', '游客\r\n可以进入。', '游客可以进入。'],
    ['zh', '让**游客**\n[可以](https://example.org)进入。', '让游客可以进入。'],
    ['zh', '然后，\n`ls` 显示\n“文件”。', '然后，ls 显示“文件”。'],
    ['zh', '请使用\nLinux\n系统。', '请使用 Linux 系统。'],
    ['ja', '- サーバー\n  を使う\n  𠮷田さん', 'サーバーを使う𠮷田さん'],
    ['ja', '図１\n２つの例', '図１ ２つの例'],
    ['zh', '姓名：张三\n**电话**：没有', '姓名：张三 电话：没有'],
    ['zh', '注意：天黑后，请遵守\n以下规则：慢行。', '注意：天黑后，请遵守以下规则：慢行。'],
    ['ko', '大韓\n民國의\n공원', '大韓 民國의 공원'],
    ['en', '공원은\n「매일」\n엽니다', '공원은 「매일」 엽니다'],
    ['en', '“One”\n“two”', '“One” “two”'],
  ])('is a space only where %s has one: %j', (language, markdown, expected) => {
    expect(readSlide(markdown, language)).toBe(expected)
  })

  it('is removed from notes and the reading view, but not from code', () => {
    expect(compileSection('好。\n\n::: notes\n游客\n可以进入。\n:::').text).toContain('游客可以进入。')
    expect(JSON.stringify(buildReadingView('# T\n\n## A\n\n游客\n可以', { file: 'a.md' }))).toContain('游客可以')
    expect(compileSection('```\n游客\n可以\n```').text).toContain('游客\n可以')
  })

  it('does not move the key sentence', () => {
    expect(readSlide(`${'公园很大，\n'.repeat(9)}很美。<!-- slide: key -->门票免费。欢迎大家周末来参观。`)).toBe(
      '门票免费。',
    )
  })

  it('still starts an attribution', () => {
    expect(compileSection('> 学而时\n> 习之。\n> — 孔子').text).toMatch(/学而时习之。\n/)
  })
})

describe('a table', () => {
  it('keeps long identifiers in full, since they break at punctuation', () => {
    const name = 'greenhouse.watering.example.org/schedule/quiet'
    const { text, warnings } = compileSection(`| A | B |\n|-|-|\n| \`${name}\` | \`${name}\` |`)
    expect(warnings).toEqual([])
    expect(text).not.toContain('…')
  })

  it('keeps the cells beside a hash in full', () => {
    const row = `| web | \`sha256:${'9f86d081'.repeat(8)}\` | Greenhouse production image |`
    const { text, warnings } = compileSection(`| A | B | C |\n|-|-|-|\n${row}`)
    expect(warnings).toEqual([])
    expect(text).not.toContain('…')
  })

  it('shrinks in a stack to keep its words whole', () => {
    const table = ['|A', '|-', '|Internationalizations'].map(cell => cell.repeat(4)).join('\n')
    const [, slide] = compileSection(`<!-- slide: together -->\n\n${table}\n\n\`\`\`\nls\n\`\`\``).slides
    expect(slide!.layout).toBe('stack')
    expect(hasCrowdedTable(slide!.body, columns.full, 'large')).toBe(true)
    expect(hasCrowdedTable(slide!.body, columns.full, (slide!.props.size ?? 'normal') as SizeName)).toBe(false)
  })
})

it('keeps a wide box drawing whole', () => {
  const drawing = ['┌', '└'].map(corner => `${corner}${'─'.repeat(24)}┤  `.repeat(3).trim()).join('\n')
  const { text, warnings } = compileSection(`\`\`\`text\n${drawing}\n\`\`\``)
  expect(warnings).toEqual([])
  expect(text).toContain(drawing)
})

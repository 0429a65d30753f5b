import { describe, expect, it } from 'vitest'
import { compile } from '../../src/compile.ts'
import { createOptionReader } from '../../src/model/node-options.ts'
import { parseFenceOptions } from '../../src/parse/code/parse-fence-options.ts'

const fence = (info: string, code = 'a()\nb()') => `\`\`\`${info}\n${code}\n\`\`\`\n\n`

function listNotices(markdown: string): string[] {
  const { notices } = compile(`## A\n\n${markdown}`, { file: 'a.md' })
  return notices.filter(({ code }) => code === 'unused-option').map(({ line, message }) => `${line}: ${message}`)
}

describe('fence options', () => {
  it.each([
    ['js', ''],
    ['c++', ''],
    ['{r setup, fig.width = 6}', 'label=setup; fig.width=6'],
    ['js{1,3} [a b.js]', 'highlight=1,3; title=a b.js'],
    ['{all|2}', 'highlight=all|2'],
    ['title="a.js"', 'title=a.js'],
    ['ts:line-numbers=2 {1}', 'line-numbers=2; highlight=1'],
    [`go {*}{lines: true, maxHeight:'1px'}`, 'highlight=*; lines=true; maxHeight=1px'],
    ['go {hl_lines=[8,"15-17"],linenostart=9}', 'hl_lines=[8,"15-17"]; linenostart=9'],
    ['rust,linenos,hl_lines=1 3-5,name=a.rs', 'linenos=; hl_lines=1 3-5; name=a.rs'],
    ['{ .py #x .numberLines startFrom="5" }', 'id=x; .numberLines=; startFrom=5'],
    ['js ins={2} "a b" /c/', 'ins={2}; "a b"=; /c/='],
    ['js [9: 1|2]', 'line-numbers=9; hl_lines= 1|2'],
  ])('parses %s', (info, expected) => {
    const options = parseFenceOptions(info).map(({ name, value }) => `${name}=${value}`)
    expect(options.join('; ')).toBe(expected)
  })
})

describe('unused options', () => {
  it('leaves what a pass has no name or no use for', () => {
    const options = parseFenceOptions('js start-line=2 startLine=x loop')
    const reader = createOptionReader({ type: 'code', value: '', data: { options } })

    expect(reader.take(['startLine'], value => Number(value) || undefined)).toEqual([2])
    expect(reader.listUnused()).toEqual(options.slice(1))
  })

  it('names each once, in one notice', () => {
    expect(
      listNotices(fence('ts twoslash') + fence('ts twoslash {monaco}') + fence('{r}', '#| code-fold: true\na')),
    ).toEqual(['3: these options have no effect in Podium: twoslash, monaco (line 8), code-fold (line 13)'])
  })

  it('finds them in lists and quotes', () => {
    expect(listNotices('- Step\n\n  > ```ts twoslash\n  > a()\n  > ```')).toEqual([
      '5: this option has no effect in Podium: twoslash',
    ])
  })

  it.each(['js [a.js] {1|2}', 'js title="a.js" copy=true', 'rust,no_run', '{r plot, message=FALSE}', 'text output'])(
    'says nothing about %s',
    info => expect(listNotices(fence(info))).toEqual([]),
  )

  it('reports a title that is too long to show', () => {
    expect(listNotices(fence(`js title="${'a'.repeat(60)}"`))).toEqual([
      '3: this option has no effect in Podium: title',
    ])
  })

  it.each([
    `<!-- slide: hide -->\n\n${fence('js ZQ')}`,
    `<!-- slide: hide start -->\n\n${fence('js ZQ')}<!-- slide: hide end -->`,
    `::: notes\n${fence('js ZQ')}:::`,
    fence('{r, echo=FALSE, ZQ=1}'),
  ])('says nothing about private code: %j', markdown => {
    expect(listNotices(`Text.\n\n## B\n\n${markdown}\n\n## C\n\nText.`)).toEqual([])
  })
})

import { describe, expect, it } from 'vitest'
import { buildReadingView } from '../../../src/build-reading-view.ts'
import { compile } from '../../../src/compile.ts'
import { findPublicIncludes } from '../../../src/find-public-includes.ts'
import { findNodes } from '../../../src/model/tree.ts'
import { readCitedArticle } from '../../../src/outline/cited-article.ts'
import { listNamedFiles } from '../../../src/parse/includes/list-named-files.ts'

const FILES: Record<string, string> = {
  'a.go':
    '\uFEFFzero\r\n// #region body\r\n// start snippet s\r\n\tone\r\n\ttwo\r\n// end snippet s\r\n// #endregion\r\nlast\r\n',
  'diff.go': 'old // [!code --]\nnew // [!code ++]\n',
  'public.md': '# Title\n',
  'private.md': 'Text <!-- ZQ -->\n',
  'secret.go': 'ZQ\n',
  'range.py': '# slide: hide start\nZQ\n# slide: hide end\n',
}
const options = { file: 'a.md', findText: (address: string) => FILES[address.replace(/^[.@]\//, '')] }

const fence = (info: string, code = '') => `\`\`\`${info}\n${code}\`\`\``
const compileCode = (markdown: string) => compile(`## A\n\n${markdown}\n`, options)

function listCode(markdown: string): string[] {
  const blocks = compileCode(markdown).slides.flatMap(({ body }) => body)
  return findNodes(blocks, 'code').flatMap(({ value }) => value || [])
}

describe('a fence that names a file', () => {
  it.each([
    fence('go file=./a.go#L4-L5'),
    fence('go file=<rootDir>/a.go#L4-L5'),
    fence('file=a.go#L4-L5'),
    fence('{.go include="a.go" start-line=4 end-line=5}'),
    fence('{.go include="a.go" snippet="s"}'),
    fence('{literalinclude} a.go', ':lines: 4-5\n'),
    fence('{literalinclude} a.go', ':start-after: "// start snippet"\n:end-at: \'two\'\n'),
    fence('{literalinclude} a.go', ':language: go\n:start-after: start snippet\n:end-at: two\n:dedent:\n'),
    `1. Step\n\n   ${fence('go file=a.go#L4-L5', '   ')}`,
  ])('shows its lines: %j', markdown => {
    const { text, warnings, notices } = compileCode(markdown)

    expect(text).toMatch(/```go\n *one\n *two\n *```/)
    expect(text).not.toContain('codeFile')
    expect([...warnings, ...notices]).toEqual([])
  })

  it('shows a whole file, a region, or a chunk’s file', () => {
    expect(listCode(fence('md file=public.md'))).toEqual(['# Title'])
    expect(listCode(fence('go file=a.go#body'))).toEqual([expect.stringMatching(/^\/\/ start.*snippet s$/s)])
    expect(listCode(fence('{r}', '#| file: secret.go\n'))).toEqual(['ZQ'])
  })

  it.each([fence('go file=diff.go {1}'), '<<< @/diff.go {1}'])('has marks and options: %j', markdown => {
    expect(compileCode(markdown).text).toContain('```go {1} podium-diff\n- old\n+ new\n```')
  })

  it('is a title if the block has code', () => {
    const { slides } = compileCode(fence('go {file="a.go"}', 'own\n'))
    expect(slides[1]).toMatchObject({ props: { codeFile: 'a.go' }, body: [{ value: 'own' }] })
  })

  it.each([
    [fence('go file=b.go'), "can't read b.go"],
    [fence('go file=a.go#head'), 'a.go has no such region'],
    ['<<< @/a.go#head', 'a.go has no such region'],
    [fence('go file=a.go#L20-L30'), 'a.go has no such lines'],
    [fence('{literalinclude} a.go', ':pyobject: One\n'), "pyobject can't be applied"],
    [fence('{literalinclude} a.go', ':lines: 1,4\n'), "lines can't be applied"],
    [fence('{literalinclude} a.go', ':end-before: three\n'), "end-before can't be applied"],
    [fence('md file=private.md'), 'private.md has comments, notes or hidden text'],
    [fence('py file=range.py#L2'), 'follow a slide: hide start'],
    [fence('go src=a.go'), 'this code block is empty'],
    [fence('go', '// [!code ++]\n'), 'this code block is empty'],
  ])('warns about %j, and shows nothing', (markdown, problem) => {
    const { warnings } = compileCode(markdown)

    expect(warnings).toEqual([expect.objectContaining({ line: 3, message: expect.stringContaining(problem) })])
    expect(listCode(markdown)).toEqual([])
  })

  it('tells an outline that its article lacks the file', () => {
    const { warnings } = readCitedArticle(`## A\n\n${fence('go file=b.go')}`, options)
    expect(warnings).toMatchObject([{ code: 'include-not-found', line: 3 }])
  })

  it('warns about presenterm’s block', () => {
    expect(compileCode(fence('file', 'path: a.go\n')).warnings).toMatchObject([{ code: 'unsupported-markup', line: 3 }])
  })

  it.each([
    (block: string) => `<!-- slide: hide -->\n\n${block}`,
    (block: string) => `<!-- slide: hide start -->\n\n${block}\n\n<!-- slide: hide end -->`,
    (block: string) => block.replace(/go (file=.*)/, '{r, echo=FALSE, $1}'),
  ])('is neither published nor reported if it is private: %#', hide => {
    const createSource = (file: string) =>
      `## A\n\nText.\n\n## B\n\n${hide(fence(`go file=${file}`))}\n\n## C\n\nText.\n`
    const source = createSource('secret.go')

    expect(compile(source, options).text).not.toContain('ZQ')
    expect(JSON.stringify(buildReadingView(source, options))).not.toContain('ZQ')
    expect(findPublicIncludes(source, options).included).toEqual([])
    expect(compile(createSource('missing.go'), options).warnings).toEqual([])
  })

  it('is an include for a course', () => {
    const source = `## A\n\n${fence('md file=./public.md#L1')}\n\n${fence('md file=title.md', 'own\n')}`

    expect(findPublicIncludes(source, options).included).toEqual([{ address: './public.md', line: 3 }])
    expect(listNamedFiles(source)).toEqual([{ address: './public.md', line: 3 }])
  })
})

it('applies the marks of a file that a block includes', () => {
  expect(compileCode(fence('go', '{{#include diff.go}}\n')).text).toContain('- old\n+ new')
})

it('keeps a *!* that has no closing mark', () => {
  expect(listCode(fence('text', '/mode +b *!*@example.org\n'))).toEqual(['/mode +b *!*@example.org'])
})

describe('a block that is written empty', () => {
  it.each(['', '{r}', 'toc', 'js title="a.js"'])('is a notice if its slide has other content: %j', info => {
    const { warnings, notices } = compileCode(`It prints nothing.\n\n${fence(info)}`)

    expect(warnings).toEqual([])
    expect(notices).toMatchObject([{ code: 'empty-code-block', line: 5 }])
  })

  it('is a notice if it is alone, as on a worksheet', () => {
    expect(compileCode(fence('sh'))).toMatchObject({ warnings: [], notices: [{ code: 'empty-code-block' }] })
  })

  it.each([`Text.\n\n${fence('{r child="b.Rmd"}')}`, `Text.\n\n${fence('go', '// [!code ++]\n')}`])(
    'is a warning if something is lost: %j',
    markdown => expect(compileCode(markdown).warnings).toMatchObject([{ code: 'empty-code-block' }]),
  )
})

describe('a diagram that Podium doesn’t draw', () => {
  it.each(['plantuml', 'dot', '{dot}', 'd2'])('gets a notice: %s', language => {
    const { warnings, notices } = compileCode(fence(language, 'a -> b\n'))

    expect(warnings).toEqual([])
    expect(notices).toMatchObject([{ code: 'diagram-as-code', line: 3 }])
  })

  it('isn’t a language with a similar name', () => {
    expect(compileCode(fence('dotenv', 'A=b\n')).notices).toEqual([])
  })
})

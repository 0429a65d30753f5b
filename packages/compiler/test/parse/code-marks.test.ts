import { describe, expect, it } from 'vitest'
import { collectAssetRequests } from '../../src/asset-requests.ts'
import { buildReadingView } from '../../src/build-reading-view.ts'
import { compile } from '../../src/compile.ts'
import { printMarkdown } from '../../src/outline/print-markdown.ts'

const fence = (info: string, code = 'a\nb\nc') => `\`\`\`${info}\n${code}\n\`\`\``
const compileCode = (markdown: string) => compile(`## A\n\n${markdown}\n`, { file: 'a.md', findText: () => 'a\nb\nc' })

/** Returns each fence of the slides, without its backticks. */
function listFences(markdown: string): string[] {
  return Array.from(compileCode(markdown).text.matchAll(/^ *```(.+?)\n *```$/gms), ([, block]) => block!)
}

function listProblems(markdown: string): string[] {
  const { warnings, notices } = compileCode(markdown)
  return [...warnings, ...notices].map(({ message }) => message)
}

const DIFF = 'js podium-diff\n  a\n- b\n+ c'
const MARKED = fence('js', 'a\nb // [!code --]\nc // [!code ++]')
const LONG_LINES = Array.from({ length: 40 }, (_, index) => `call${index + 1}()`)

describe('added and removed lines', () => {
  it.each([
    MARKED,
    MARKED.replaceAll('\n', '\r\n'),
    fence('js', 'a\nb /* [!code --] */\nc {/* [!code ++] */}'),
    fence('js', 'a\n// [!code --]\nb\n  // [!code ++:1]\nc'),
    fence('js del={2} ins={3}'),
    `- Press <kbd>A</kbd>:\n\n${MARKED.replaceAll(/^/gm, '  ')}`,
    MARKED.replaceAll(/^/gm, '> '),
  ])('have a sign: %j', markdown => {
    expect(listFences(markdown)).toEqual([DIFF])
    expect(listProblems(markdown)).toEqual([])
  })

  it('keep the rest of their comment, and take several marks', () => {
    const code = 'a # why [!code ++:2]\nb <!-- why [!code focus] -->\nc # [!code --] [!code hl]\n"# [!code ++]"'
    expect(listFences(fence('py', code))).toEqual([
      'py {2-3} podium-diff\n+ a # why\n+ b <!-- why -->\n- c\n  "# [!code ++]"',
    ])
  })

  it('have a sign in notes and on a page without a highlighter', () => {
    expect(compileCode(`Text.\n\n::: notes\n${MARKED}\n:::`).text).toContain('  a\n&#45; b\n&#43; c')
    expect(JSON.stringify(buildReadingView(`## A\n\n${MARKED}`, { file: 'a.md' }))).toContain('  a\\n- b\\n+ c')
  })

  it('keep shell sessions apart', () => {
    const blocks = listFences(`${fence('sh', '$ a')}\n\n${fence('sh', '$ b # [!code ++]')}`)
    expect(blocks).toEqual(['console\n$ a', 'console podium-diff\n+ $ b'])
  })

  it('give a scene the new version of a file', () => {
    const file = fence('yaml title="a.yaml"', 'a: 1 # [!code --]\na: 2 # [!code ++]')
    const { requests } = collectAssetRequests(`## A\n\n${file}\n\n${fence('scene', 'kubectl apply -f a.yaml')}`, 'a.md')
    expect(requests[0]!.config.input).toMatchObject({ files: { 'a.yaml': 'a: 2\n' } })
  })

  it('survive the way into an outline', () => {
    const source = fence('js{1}:line-numbers=9', 'a\nb // [!code --]\nc // [!code ++]')
    const code = compileCode(source).publicBlocks.at(-1)!.block
    expect(listFences(printMarkdown(code, { imagePaths: new Map() }))).toEqual(listFences(source))
  })

  it('reports a mark or a label that it can’t show', () => {
    const markdown = fence('js ins={"New":2}', 'a // [!code word:a]\nb')
    expect(listFences(markdown)).toEqual(['js podium-diff\n  a\n+ b'])
    expect(listProblems(markdown)).toEqual(['these options have no effect in Podium: "New", [!code word:a]'])
  })
})

describe('highlighted lines', () => {
  it.each([
    ...['js {2, 3}', 'js{2-3}', 'js hl_lines="2 3"', 'js {hl_lines=[2,"3-3"]}', 'js,hl_lines=2 3'].map(info =>
      fence(info),
    ),
    ...['js mark={2-9}', 'js [2-3]', '{ .js hl_lines="2-3" }'].map(info => fence(info)),
    fence('js', 'a\nb // [!code highlight:2]\nc'),
    fence('js', 'a\n// highlight-start\nb\nc\n// highlight-end'),
    fence('js', 'a\n// highlight-next-line\nb\nc // highlight-line'),
    fence('js', 'a\n*!*\nb\n*/!*\n*!*c*/!*'),
    fence('{code-block} js', ':emphasize-lines: 2,3\n\na\nb\nc'),
    '{{< highlight js "hl_lines=2 3" >}}\na\nb\nc\n{{< /highlight >}}',
    '<<< @/a.js {2-3}',
    '<<< @/a.txt{2-3 js}',
  ])('%j', markdown => {
    expect(listFences(markdown)).toEqual(['js {2-3}\na\nb\nc'])
    expect(listProblems(markdown)).toEqual([])
  })

  it.each([
    ['js {all|2|1,3}', 'js {all|2|1,3}'],
    ['c++ {2}', 'cpp {2}'],
    ['js {10}{lines:true,startLine:9}', 'js {10}{lines:true,startLine:9}'],
    ['js {2} showLineNumbers=9', 'js {10}{lines:true,startLine:9}'],
    ['{.js code-line-numbers="|2"}', 'js {all|2}{lines:true,startLine:1}'],
  ])('%s is %s', (info, expected) => {
    expect(listFences(fence(info))).toEqual([`${expected}\na\nb\nc`])
  })

  it.each(['js {7}', 'js {hide|1}', 'js hl_lines="b"', 'js ins="b"'])('reports %s', info => {
    expect(listFences(fence(info))).toEqual(['js\na\nb\nc'])
    expect(listProblems(fence(info))).toEqual([expect.stringContaining('has no effect')])
  })
})

describe('line numbers', () => {
  it.each([
    ...[
      'js {*}{lines:true,startLine:9}',
      'js:line-numbers=9',
      'js showLineNumbers=9',
      'js showLineNumbers{9}',
      'js showLineNumbers startLineNumber=9',
      'js linenums="9"',
      'js {linenos=table,linenostart=9}',
      '{.js .numberLines startFrom="9"}',
      'js=9',
      'js=9!',
    ].map(info => fence(info)),
    fence('{code-block} js', ':linenos:\n:lineno-start: 9\n\na\nb\nc'),
    '{% highlight js linenos linenostart=9 %}\na\nb\nc\n{% endhighlight %}',
    '<<< @/a.js {*}{lines:true,startLine:9}',
  ])('%j', markdown => {
    expect(listFences(markdown)).toEqual(['js {*}{lines:true,startLine:9}\na\nb\nc'])
    expect(listProblems(markdown)).toEqual([])
  })

  it.each([
    fence('js showLineNumbers'),
    fence('js:line-numbers'),
    fence('{js}', '//| code-line-numbers: true\na\nb\nc'),
  ])('start at 1: %j', markdown => expect(listFences(markdown)).toEqual(['js {*}{lines:true,startLine:1}\na\nb\nc']))

  it.each(['js showLineNumbers=false', 'js:no-line-numbers', 'js {linenos=false,linenostart=9}'])(
    'are off: %s',
    info => {
      expect(listFences(fence(info))).toEqual(['js\na\nb\nc'])
      expect(listProblems(fence(info))).toEqual([])
    },
  )

  it('leave less room for the code', () => {
    const getSize = (info: string) => Number(compileCode(fence(info, `${'a'.repeat(64)}\nb`)).slides[1]!.props.codeSize)
    expect(getSize('js showLineNumbers ins={2}')).toBeLessThan(getSize('js'))
  })
})

describe('a title', () => {
  it.each([
    fence('js [a.js]'),
    fence('{.js filename="a.js"}'),
    fence('{code-block} js', ':caption: `a.js` <!-- ZQ -->\n\na'),
    '<<< @/b.js [a.js]',
  ])('is on the slide and the page: %j', markdown => {
    const page = buildReadingView(`## A\n\n${markdown}`, { file: 'a.md', findText: () => 'a' })

    expect(compileCode(markdown).slides[1]!.props.codeFile).toBe('a.js')
    expect(JSON.stringify(page)).toContain('>a.js</p>')
  })
})

describe('code that is split or shortened', () => {
  /** Returns each line that a fence shows, with its number, sign and whether it is highlighted. */
  function describeLines(block: string): string[] {
    const [info = '', ...lines] = block.split('\n')
    const start = Number(/startLine:(\d+)/.exec(info)?.[1] ?? 1)
    const highlighted = /\{([\d,|]+)\}/.exec(info)?.[1]?.split(/[,|]/).map(Number) ?? []
    return lines.map(
      (line, index) => `${start + index}${highlighted.includes(start + index) ? '*' : ''} ${line.trim()}`,
    )
  }

  it('keeps each mark and number with its line', () => {
    const blocks = listFences(fence('js {2|30} ins={35} showLineNumbers=101', LONG_LINES.join('\n')))
    const lines = blocks.flatMap(describeLines)

    expect(blocks.length).toBeGreaterThan(1)
    expect(lines.filter(line => /[*+]/.test(line))).toEqual(['102* call2()', '130* call30()', '135 + call35()'])
    expect(lines.at(-1)).toBe('140 call40()')
  })

  const comment = [
    '// This is the first sentence of it.',
    ...Array.from<string>({ length: 24 }).fill('// More words here.'),
  ]

  it('keeps marks below a shortened comment or collapsed blank lines', () => {
    expect(listFences(fence('js ins={26}', [...comment, 'a', 'b'].join('\n')))).toEqual([
      'js podium-diff\n  // This is the first sentence of it.\u00A0…\n+ a\n  b',
    ])
    expect(listFences(fence('js {13}', `a${'\n'.repeat(12)}b`))).toEqual(['js {3}\na\n\nb'])
  })

  it.each(['js del={20}', 'js showLineNumbers'])('shortens no comment whose lines matter: %s', info => {
    expect(
      listFences(fence(info, [...comment, 'a'].join('\n')))
        .join('\n')
        .match(/More words/g),
    ).toHaveLength(24)
  })
})

it.each([`${fence('js')}\n{: .line-numbers data-line="2"}`, fence('{#sum .js .numberLines hl_lines="2"}')])(
  'reads the attribute list of %j',
  markdown => {
    expect(listFences(markdown)).toEqual(['js {2}{lines:true,startLine:1}\na\nb\nc'])
    expect(listProblems(markdown)).toEqual([])
  },
)

it('keeps a hidden range out of a MyST caption', () => {
  const caption = ':caption: a.js <!-- slide: hide start -->ZQ<!-- slide: hide end -->'
  const { text } = compileCode(fence('{code-block} js', `${caption}\n\na`))

  expect(text).toContain('codeFile: a.js\n')
  expect(text).not.toContain('ZQ')
})

it('dims no line of a block that is numbered from 0', () => {
  expect(listFences(fence('js showLineNumbers=0'))).toEqual(['js {0-}{lines:true,startLine:0}\na\nb\nc'])
})

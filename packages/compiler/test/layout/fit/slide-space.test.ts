import type { ImageLookup } from '../../../src/model/image-lookup.ts'
import { describe, expect, it } from 'vitest'
import { compile } from '../../../src/compile.ts'
import { countTitleLines } from '../../../src/layout/fit/fit-title.ts'
import { splitCode } from '../../../src/layout/fit/split-code.ts'
import { toPlainText } from '../../../src/model/nodes.ts'

const findImage: ImageLookup = url => ({
  url: `./images/${url}`,
  width: url.startsWith('small') ? 300 : 1600,
  height: url.startsWith('small') ? 120 : 900,
})

function compileSlides(markdown: string) {
  return compile(`## A\n\n${markdown}`, { file: 'a.md', findImage }).slides.slice(1, -1)
}

describe('a slide with little content', () => {
  it('shows a single item as a statement', () => {
    expect(compileSlides('- Water the beds.')).toMatchObject([
      { layout: 'statement', props: { textSize: 88 }, body: [{ type: 'paragraph' }] },
    ])
    expect(compileSlides('1. Water the beds.')).toMatchObject([{ layout: 'bullets' }])
  })

  it('unbolds a fully bold sentence but keeps a bold label', () => {
    const [lead, named] = ['**All of it is bold.**', '- **Pump:** waters the beds.'].map(
      markdown => compileSlides(markdown)[0]!.body[0]!,
    )
    expect(lead).toMatchObject({ children: [{ type: 'text' }] })
    expect(named).toMatchObject({ children: [{ type: 'strong' }, { type: 'text' }] })
  })

  it('shows a long definition in full', () => {
    const long = 'A tool with which one waters a bed, or several of them if they stand close to each other. '.repeat(3)
    const [, can] = compileSlides(`- can - ${long}\n- pump - ${long}\n- hose - ${long}`)
    expect(can).toMatchObject({ layout: 'long-list', notes: [] })
  })

  it('enlarges a sentence or quote to fill the slide', () => {
    const posters = [
      'The app never sees **your password**.',
      `A sentence ${'of some length takes a smaller size and '.repeat(3)}ends.`,
      '> It should not require secrecy.\n>\n> — Auguste Kerckhoffs',
    ].map(markdown => compileSlides(markdown)[0]!.props.textSize as number)
    expect(posters[0]).toBeGreaterThan(70)
    expect(posters[1]).toBeLessThan(posters[0]!)
    expect(posters[2]).toBe(56)
    expect(compileSlides(`${'word '.repeat(60)}.`)[0]!.props.textSize).toBeLessThan(44)
  })

  it('lets an image fill half the slide unless it is wide or the title is long', () => {
    const getPanelSize = (title: string, width: number) =>
      compile(`## ${title}\n\nOne sees it.\n\n![x](x.png)`, {
        file: 'a.md',
        findImage: url => ({ url, width, height: 900 }),
      }).slides[1]!.props.titleSize
    expect(getPanelSize('Look here', 900)).toBe(38)
    expect(getPanelSize('Look here', 1600)).toBeUndefined()
    expect(getPanelSize('Look at the Wiederholungsversuchsbegrenzung', 900)).toBeUndefined()
  })

  it('limits how far an image is enlarged', () => {
    const { text } = compile('## A\n\n![x](small.png) ![x](small.svg) ![x](large.png)', { file: 'a.md', findImage })
    const limits = text.match(/<img .*?>/g)!.map(tag => /--picture-width: ([^"]+)/.exec(tag)?.[1])
    expect(limits).toEqual(['480px', '100%', undefined])
  })
})

describe('an image slide', () => {
  it('takes its title from the bold label of the paragraph above', () => {
    const long = 'The pump waters the beds of the garden in the order of their names, one after the other. '.repeat(2)
    const words = ['**How it is built.** ', '![](a.png)\n\n', '**What it looks like inside.** ']
    const last = compileSlides(`${words.map(begin => `${begin}${long}\n\n`).join('')}![](b.png)`).at(-1)
    expect(toPlainText(last!.title)).toBe('What it looks like inside')
  })
})

describe('long code comments', () => {
  const words = [
    'The pump waters all beds of the garden. It does so',
    'in the order of their names, unless one of them',
    'is dry: then that comes first.',
  ]
  const compileCode = (lang: string, lines: string[]) => compileSlides(`\`\`\`${lang}\n${lines.join('\n')}\n\`\`\``)
  const getCode = ({ body }: ReturnType<typeof compileSlides>[number]) => {
    const code = body.find(({ type }) => type === 'code')
    return code?.type === 'code' ? code.value : ''
  }
  const repeatFourTimes = (lines: (i: number) => string[]) => Array.from({ length: 4 }, (_, i) => lines(i)).flat()

  it('shows the first sentence and keeps the full code in the notes', () => {
    const comment = [...words, '', '+optional'].map(line => `// ${line}`.trim())
    const [slide, ...more] = compileCode(
      'go',
      repeatFourTimes(i => [...comment, `func water${i}() {`, '}']),
    )
    expect(more).toEqual([])
    const comments = getCode(slide!).match(/\/\/.*/g)
    expect(comments).toEqual(repeatFourTimes(() => ['// The pump waters all beds of the garden.\u00A0…']))
    expect(toPlainText(slide!.notes)).toContain('then that comes first')
    expect(slide!.props.codeSize ?? 16).toBeGreaterThanOrEqual(16)
  })

  it('shortens docstrings and block comments', () => {
    const docstring = ['  """', ...words.map(line => `  ${line}`), '  """']
    const [python] = compileCode(
      'python',
      repeatFourTimes(i => [`def water${i}():`, ...docstring, '  open()']),
    )
    expect(getCode(python!)).toContain('\n  """The pump waters all beds of the garden.\u00A0…"""\n  open()')
    const [java] = compileCode(
      'java',
      repeatFourTimes(i => ['/**', ...words.map(line => ` * ${line}`), ' */', `void water${i}() {}`]),
    )
    expect(getCode(java!)).toContain('/** The pump waters all beds of the garden.\u00A0… */\nvoid water0() {}')
  })

  it('keeps comments that fit or are not prose', () => {
    expect(getCode(compileCode('python', [...words.map(line => `# ${line}`), 'water()'])[0]!)).toContain('comes first')
    for (const [language, line] of [
      ['yaml', '# bed: dry'],
      ['console', '# water the bed of carrots'],
    ] as const) {
      const all = compileCode(language, Array.from<string>({ length: 40 }).fill(line))
        .map(getCode)
        .join('\n')
      expect(all.split('\n')).toHaveLength(40)
    }
  })
})

describe('long code', () => {
  it('splits between functions instead of using a tiny font', () => {
    const createFunction = (name: string) => `def ${name}(bed):\n${'  open(bed)\n'.repeat(11)}`
    const parts = compileSlides(`\`\`\`python\n${['first', 'second'].map(createFunction).join('\n')}\`\`\``)
    expect(parts).toHaveLength(2)
    expect(parts.every(({ props }) => (props.codeSize as number) >= 18)).toBe(true)
    expect(toPlainText(parts[1]!.title)).toBe('second()')
  })

  it('wraps only comments to allow a larger font', () => {
    const code = (mark: string) => `\`\`\`go\n${mark} ${'word '.repeat(14)}\nopen()\n\`\`\``
    const [comment, words] = ['//', 'go'].map(mark => compileSlides(code(mark))[0]!)
    expect(comment!.props.codeSize).toBeGreaterThan(words!.props.codeSize as number)
  })

  it('prefers the defined name to its doc comment as the title', () => {
    const body =
      'struct {\n  bed int\n  hose int\n  water int\n  hour int\n  pump int\n  tap int\n  can int\n  well int\n  rain int\n}\n'
    const type = (name: string) => `// ${name} waters the beds of the garden.\ntype ${name} ${body}`
    const parts = compileSlides(`\`\`\`go\n${['Pump', 'Hose'].map(type).join('\n')}\`\`\``)
    expect(toPlainText(parts[1]!.title)).toBe('Hose')
  })

  it('uses a single-letter function name as the title', () => {
    const open = (name: string) => `def ${name}(x):\n${'  open(x)\n'.repeat(10)}`
    const parts = compileSlides(`\`\`\`python\n${['f', 'g'].map(open).join('\n')}\`\`\``)
    expect(parts.map(({ title }) => toPlainText(title))[1]).toBe('g()')
  })

  const getCost = (from: number, to: number) => (to - from <= 8 ? 0 : Infinity)

  it('splits outside blocks and drops blank lines between parts', () => {
    const lines = [
      'function a() {',
      '  one()',
      '  two()',
      '}',
      '',
      'function b() {',
      '  if (x) {',
      '    one()',
      '  }',
      '}',
      '',
      '',
      '// The last',
      'function c() {',
      '}',
    ]
    expect(splitCode(lines, getCost).parts).toEqual([
      [0, 4],
      [5, 10],
      [12, 15],
    ])
  })

  it.each([['steps:'], ['steps: # in order'], ['steps: &steps'], ['steps:', '# The first', '']])(
    'keeps %s with its first item',
    (...key) => {
      for (let count = 1; count < 16; count++) {
        const above = ['env:', ...Array.from({ length: count }, (_, index) => `  key${index}: 1`)]
        const lines = [...above, ...key, '- name: build', ...Array.from<string>({ length: 7 }).fill('  run: make')]
        const [, end] = splitCode(lines, getCost).parts.find(([, to]) => to > above.length)!
        expect(end).toBeGreaterThan(above.length + key.length)
      }
    },
  )

  it('produces parts that fit for any content', () => {
    for (const line of ['x', '  x', '}', '# x', 'x \\']) {
      const parts = splitCode(Array.from<string>({ length: 50 }).fill(line), getCost).parts
      expect(parts.every(([from, to]) => to - from <= 8)).toBe(true)
      expect(parts.reduce((sum, [from, to]) => sum + to - from, 0)).toBe(50)
    }
    expect(splitCode(['', ''], getCost).parts).toEqual([[0, 2]])
  })

  it('moves the lead to a slide of its own to avoid a split', () => {
    const words =
      'This is what the file of the pump looks like, ' +
      'with all the beds that it has to water in the course of a day.'
    const slides = compileSlides(`${words}\n\n\`\`\`yaml\n${`beds: ${'carrots '.repeat(8)}\n`.repeat(17)}\`\`\``)
    expect(slides.map(({ body }) => body.map(({ type }) => type))).toEqual([['paragraph'], ['code']])
  })

  it('leaves space for the title of each part', () => {
    const comment = 'What is said of this function is so long that it takes two lines of the title'
    const parts = compileSlides(
      `\`\`\`js\n${Array.from({ length: 6 }, (_, i) => `// ${comment} ${i}\nfunction f${i}() {\n${'  water()\n'.repeat(12)}}\n`).join('\n')}\`\`\``,
    )
    for (const part of parts) {
      const lines = part.body[0]!.type === 'code' ? part.body[0]!.value.split('\n').length : 0
      expect(lines * Number(part.props.codeSize) * 1.38).toBeLessThanOrEqual(418 - countTitleLines(part) * 41.8)
    }
  })
})

import { describe, expect, it } from 'vitest'
import { buildReadingView } from '../../../src/build-reading-view.ts'
import { compile } from '../../../src/compile.ts'
import { toPlainText } from '../../../src/model/nodes.ts'

function publish(source: string, file = 'a.md') {
  const options = { file, language: 'en', findText: () => 'const imported = 1' }
  const { text, slides, warnings, notices } = compile(source, options)
  const blocks = slides.flatMap(({ body, slots }) => [...body, ...slots.flatMap(({ nodes }) => nodes)])

  return {
    text,
    slideCount: slides.length,
    shown: blocks.map(block => toPlainText(block)).join('\n'),
    fences: Array.from(text.matchAll(/^ *```(.*?)\n *```$/gms), ([, block]) => block!),
    reading: JSON.stringify(buildReadingView(source, options).passages),
    problems: [...warnings, ...notices].map(({ message }) => message),
  }
}

const fence = (info: string, code: string, marker = '```') => `${marker}${info}\n${code}\n${marker}`

describe('a magic-move block', () => {
  const VERSIONS = `${fence('js', 'let a = 1')}\n${fence('ts', 'const a = 2')}`
  const publishBlock = (info: string, content: string) =>
    publish(`# Sums\n\n## A sum\n\n${fence(info, content, '````')}\n`)

  it.each(['md magic-move', 'markdown magic-move', 'md magic-move {at:4, duration: 500}'])(
    'shows each version of %s in its language',
    info => {
      const { fences, problems } = publishBlock(info, VERSIONS)
      expect(fences).toEqual(['js\nlet a = 1', 'ts\nconst a = 2'])
      expect(problems).toEqual([])
    },
  )

  it('gives each version the title and the line numbers, beside its own options', () => {
    const content = `${fence('js {*|2}', 'a\nb')}\n\n${fence('js {*}{lines:false}', 'c')}`
    const written = `${fence('js [a.js] {*|2}{lines:true}', 'a\nb')}\n\n${fence('js [a.js]', 'c')}`

    const { fences, problems } = publishBlock('md magic-move [a.js] {lines: true}', content)
    expect(fences).toEqual(publish(`# Sums\n\n## A sum\n\n${written}\n`).fences)
    expect(problems).toEqual([])
  })

  it('includes snippets, and leaves out the comments between versions', () => {
    const { fences, text, reading } = publishBlock('md magic-move', `${VERSIONS}\nZQ comment\n<<< @/a.js`)
    expect(fences.at(-1)).toBe('js\nconst imported = 1')
    expect(text + reading).not.toContain('ZQ')
  })

  it('keeps an example of the syntax, and a block without versions', () => {
    const example = fence('md magic-move', VERSIONS, '````')
    expect(publish(`## A\n\n${fence('md', example, '`````')}\n\n${example}\n`).text).toContain(example)
    expect(publishBlock('md magic-move', 'Only text').shown).toContain('Only text')
  })
})

describe('an export from Notion', () => {
  const FILE = 'notes/Pond life 0123456789abcdef0123456789abcdef.md'
  const createPage = (opening: string, body = 'Read chapter 4.') =>
    `# Pond life\n\n${opening}\n\n## Homework\n\n${body}\n`
  const createIcon = (url: string) => `<img src="${url}" alt="${url}" width="40px" />`

  it.each([
    ['Created: March 3, 2025 9:12 AM\nTags: Biology\nStatus: Done', 'a.md'],
    ['Owner: Jo Pond\nLast edited time: 27. Juli 2025 11:52\nTags: Biology', 'a.md'],
    ['Tags: Biology', FILE],
    ['#: 126\nlink: https://example.com\nFach: Biology', FILE],
    ['태그: Biology\n생성 일시: 2025년 3월 3일 오후 9:05', FILE],
    ['Summary: Frogs\nand toads\nand newts\nTags: Biology', FILE],
  ])('has the properties %j in the reading view, and on no slide', (properties, file) => {
    const { shown, reading, slideCount, problems } = publish(createPage(properties), file)
    expect(slideCount).toBe(publish(createPage('')).slideCount)
    expect(shown).not.toContain('Biology')
    expect(reading).toContain('Biology')
    expect(problems).toEqual([])
  })

  it.each([
    ['Status: Draft', 'a.md'],
    ['Status: Draft\nCreated: March 3, 2025', 'a.md'],
    ['Note: Draft rules apply.', FILE],
    ['This is a Draft.\nStatus: unknown', FILE],
  ])('shows %j in %s as text', (opening, file) => {
    expect(publish(createPage(opening), file).shown).toContain('Draft')
  })

  it.each([
    `<aside>\n${createIcon('https://www.notion.so/icons/book_gray.svg')} Read **chapter 4**.\n\n</aside>`,
    `<aside>\n${createIcon('/icons/book_gray.svg')}\n\nRead **chapter 4**.\n\n</aside>`,
    `<aside>\n${createIcon('notion://custom_emoji/1/2')}\n\n- Read **chapter 4**.\n</aside>`,
    `- Monday\n    \n    <aside>\n    ${createIcon('Pond%20life/icon.png')} Read **chapter 4**.\n    \n    </aside>`,
    '<aside>\n💡\n\n- Read **chapter 4**.\n</aside>',
  ])('shows a callout without its icon: %j', callout => {
    const { text, reading, problems } = publish(createPage('', callout))
    expect(text).toContain('Read **chapter 4**.')
    expect(text + reading).not.toMatch(/book.{1,2}gray|custom.{1,2}emoji|icon\.png|💡/)
    expect(problems).toEqual([])
  })

  it.each(['⚠️ ', '⚠️\n\n'])('has the emoji %j in front of a callout’s text', icon => {
    expect(publish(createPage('', `<aside>\n${icon}Wear boots.\n\n</aside>`)).shown).toContain('⚠️ Wear boots.')
  })

  it('keeps a callout in code', () => {
    const code = `<aside>\n${createIcon('a.svg')} Text\n</aside>`
    expect(publish(createPage('', fence('html', code)), FILE).text).toContain(code)
  })
})

describe('a HedgeDoc note', () => {
  const TAGS = '###### tags: `course` `week2`'
  const SECTION = '## A loop\n\nIt repeats.\n\n## A test\n\nIt ends.'

  it.each([
    `# Loops\n\n${TAGS}\n\n${SECTION}`,
    `Loops\n===\n###### tags:\`course\`, \`week2\`\n${SECTION}`,
    `# Loops\n${TAGS}\n\n${SECTION.replaceAll('##', '#')}`,
    `${TAGS}\n# Loops\n\n${SECTION}`,
    `# Loops\n\n${SECTION}\n\n###### Tags: course week2`,
  ])('has the tags of %j in the reading view, and on no slide', source => {
    const { text, slideCount, shown, reading, problems } = publish(source, 'Week two.md')
    expect(slideCount).toBe(publish(`# Loops\n\n${SECTION}`).slideCount)
    expect(text).toMatch(/^title: Loops$/m)
    expect(shown).not.toContain('week2')
    expect(reading).toContain('week2')
    expect(problems).toEqual([])
  })

  it('shows the text below the tags, unless a directive hides it', () => {
    expect(publish(`# Loops\n\n${TAGS}\n\n- For\n- While\n\n${SECTION}`).shown).toContain('While')

    const { text, reading, shown } = publish(`# Loops\n\n${SECTION}\n\n${TAGS}\n\n<!-- slide: hide -->\n\nZQ`)
    expect(text + reading).not.toMatch(/ZQ|week2/)
    expect(shown).toContain('It repeats.')
  })

  it('numbers lines, and continues from the previous numbered block', () => {
    const infos = ['python=+', 'python=', 'python=+', 'python!', 'c++=+', 'python=101', '=+', 'python=!']
    const { fences, problems } = publish(
      infos.map((info, index) => `## S${index}\n\n${fence(info, 'a\nb\nc')}`).join('\n\n'),
    )

    const starts = fences.map(block => /startLine:(\d+)/.exec(block)?.[1])
    expect(starts).toEqual(['1', '1', '4', undefined, '7', '101', '104', '1'])
    expect(fences.map(block => block.split(/\s/)[0]).slice(2, 5)).toEqual(['python', 'python', 'cpp'])
    expect(problems).toEqual([])
  })
})

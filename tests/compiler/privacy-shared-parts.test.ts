// @module-tag slow
import { Buffer } from 'node:buffer'
import { symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { compile } from '#compiler'
import { createOutlinePrompt } from '#compiler/outline'
import { listMissingParts, printPublicDrawings } from '#diagrams/drawings'
import { loadCitedArticle } from '../../packages/cli/src/deck/cited-article.ts'
import { compileArticle } from '../../packages/cli/src/deck/compile.ts'
import { resolveArticle } from '../../packages/cli/src/deck/project-config.ts'
import { prepareDeckReading } from '../../packages/cli/src/reading-view/prepare-from-deck.ts'
import { createProject, readProject } from '../../packages/cli/test/run-podium.ts'
import { InputFiles } from '../../packages/editor/src/worker/input-files.ts'

const wrap = (body: string) => `<svg viewBox="0 0 868 330">\n${body}\n</svg>`
const label = (id: string, text: string) => `<text id="${id}" x="400" y="160">${text}</text>`
const use = (href: string) => wrap(`<use href="${href}"/>`)
const fence = (name: string, source: string) => `\`\`\`svg [${name}]\n${source}\n\`\`\`\n\n`
const toSource = (url: string, source: string) => ({ url, file: url, source })

const PARTS = wrap(
  [
    `<defs>${label('moon', 'crescent')}${label('unused', 'ZQunused')}</defs>`,
    `<g id="ZQlayer" style="display:none"><g>${label('draft', 'ZQhidden')}</g></g>`,
    `<g fill-opacity="0">${label('clear', 'ZQclear')}</g>`,
    `<metadata>${label('meta', 'ZQmetadata')}</metadata>`,
  ].join('\n'),
)
const MOON = use('parts.drawing.svg#moon')
const ARTICLE = '---\nlang: en\n---\n\n# Moons\n\n## Phases\n\nThe crescent grows for 14 days.\n\n'
const IMAGE = '![The sky](a.drawing.svg)\n\n'
const OUTLINE = `---\nsource: talk.md\n---\n\n## It grows\n\n<!-- from: The crescent grows -->\n\n${IMAGE}`

async function compileProject(files: Record<string, string>, folder = createProject({ 'talk.md': ARTICLE, ...files })) {
  const entry = Object.keys(files).find(name => name.endsWith('.outline.md')) ?? 'talk.md'
  const deck = await compileArticle(join(folder, entry), { outDir: join(folder, 'out') })
  const { reading } = await prepareDeckReading(deck)
  const slides = Object.values(readProject(join(folder, 'out'))).join()
  const pictures = Object.values(readProject(join(folder, 'out', 'images'))).join()

  return { folder, deck, pictures, problems: deck.problems, output: slides + JSON.stringify(reading) }
}

const compileDrawings = (source: string, files: Record<string, string> = {}) =>
  compileProject({ 'talk.md': ARTICLE + IMAGE, 'a.drawing.svg': source, 'parts.drawing.svg': PARTS, ...files })

describe('a shared part', () => {
  it.each<[string, Record<string, string>]>([
    ['files', { 'talk.md': ARTICLE + IMAGE, 'a.drawing.svg': MOON, 'parts.drawing.svg': PARTS }],
    ['blocks', { 'talk.outline.md': OUTLINE + fence('a.drawing.svg', MOON) + fence('parts.drawing.svg', PARTS) }],
    [
      'a block under a heading',
      { 'talk.outline.md': `${OUTLINE}## Shared parts\n\n${fence('parts.drawing.svg', PARTS)}`, 'a.drawing.svg': MOON },
    ],
    [
      "a file in the outline's folder",
      {
        'package.json': '{}',
        'talks/talk.outline.md': OUTLINE.replace('talk.md', '../talk.md') + fence('a.drawing.svg', MOON),
        'talks/parts.drawing.svg': PARTS,
      },
    ],
    [
      'an encoded ID',
      { 'talk.md': ARTICLE + IMAGE, 'a.drawing.svg': use('parts.drawing.svg#m%6Fon'), 'parts.drawing.svg': PARTS },
    ],
    [
      'other folders',
      {
        'talk.md': `${ARTICLE}![The sky](figures/a.drawing.svg)\n`,
        'figures/a.drawing.svg': use('../shared/my%20sky.drawing.svg#sky'),
        'shared/my sky.drawing.svg': wrap('<use id="sky" href="parts.drawing.svg#moon"/>'),
        'shared/parts.drawing.svg': PARTS,
      },
    ],
  ])('is published alone, from %s', async (_, files) => {
    const { pictures, output, problems } = await compileProject(files)

    expect(problems).toEqual([])
    expect(pictures).toContain('crescent')
    expect(output).not.toMatch(/ZQ|Shared parts/)
  })

  it('is a dependency of the deck, even while its file is missing', async () => {
    const { deck, folder } = await compileDrawings(
      wrap('<use href="parts.drawing.svg#moon"/><use href="b.drawing.svg#x"/>'),
    )

    expect(deck.dependencies).toEqual(
      expect.arrayContaining([join(folder, 'parts.drawing.svg'), join(folder, 'b.drawing.svg')]),
    )
  })

  it.each([
    ['a figure', ARTICLE + IMAGE],
    ['the cover', ARTICLE.replace('lang: en', 'image: a.drawing.svg')],
  ])("stays the article's own in %s, if the outline has a block of that name", async (_, article) => {
    const { pictures } = await compileDrawings(MOON, {
      'talk.md': article,
      'talk.outline.md': OUTLINE + fence('parts.drawing.svg', wrap(label('moon', 'ZQother'))),
    })

    expect(pictures).toContain('crescent')
    expect(pictures).not.toContain('ZQ')
  })

  it('shows a public photo, which then counts as shown', async () => {
    const { pictures, problems } = await compileProject({
      'talk.md': `${ARTICLE}![The Moon](moon.svg)\n`,
      'talk.outline.md': OUTLINE + fence('a.drawing.svg', use('figures/parts.drawing.svg#photo')),
      'figures/parts.drawing.svg': wrap('<image id="photo" href="../moon.svg" width="300" height="200"/>'),
      'moon.svg':
        '<svg xmlns="http://www.w3.org/2000/svg" width="600" height="400"><text fill="red">Craters</text></svg>',
    })

    expect(problems).toEqual([])
    expect(pictures).toMatch(/(?=.*Craters).*<image href="\.\/images\/moon-/s)
  })

  it('works in the web editor, unless its drawing is private', () => {
    const sources = { 'talk/a.drawing.svg': MOON, 'talk/parts.drawing.svg': PARTS }
    const files = new InputFiles(Object.entries(sources).map(([path, text]) => ({ path, bytes: Buffer.from(text) })))
    function draw(article: string): string {
      const { text } = compile(article, { file: 'talk.md', findImage: files.createImageLookup({}, 'is missing') })
      return [...files.drawings].filter(([name]) => text.includes(name)).join()
    }

    expect(draw(ARTICLE + IMAGE)).toContain('crescent')
    expect(draw(`${ARTICLE + IMAGE}<!-- note: ![](parts.drawing.svg) -->\n`)).not.toContain('crescent')
  })
})

describe('what stays hidden', () => {
  it.each(['draft', 'clear', 'meta'])('includes the layer around #%s, also in its own file', async id => {
    const shared = await compileDrawings(use(`parts.drawing.svg#${id}`))
    const own = await compileDrawings(PARTS.replace('</svg>', `<use href="#${id}"/></svg>`))

    expect(shared.output + own.output).not.toContain('ZQ')
  })

  const SECRET = {
    'secret.drawing.svg': wrap(label('key', 'ZQsecret')),
    'a.drawing.svg': use('secret.drawing.svg#key'),
  }
  const REFUSAL = expect.objectContaining({ line: 2, message: expect.stringContaining('only hidden text or notes') })

  it.each([
    '## Key\n<!-- slide: hide -->\n\n![](./secret.drawing.svg)\n',
    '<!-- slide: hide start -->\n\n<img src="secret.drawing.svg">\n\n<!-- slide: hide end -->\n',
    '<!-- note: ![](secret.drawing.svg) -->\n',
    '<!-- @include: key.md -->\n',
  ])('includes a drawing that only %j shows', async hidden => {
    const files = { ...SECRET, 'key.md': '<!-- note: ![](secret.drawing.svg) -->\n' }
    const cases = [
      { 'talk.md': ARTICLE + IMAGE + hidden },
      { 'talk.md': ARTICLE + hidden, 'talk.outline.md': OUTLINE },
      { 'talk.outline.md': OUTLINE + hidden },
    ] as Record<string, string>[]

    for (const texts of cases) {
      const { output, problems } = await compileProject({ ...files, ...texts })
      expect(output).not.toContain('ZQ')
      expect(problems).toContainEqual(REFUSAL)
    }
  })

  it.each(['![](plan%20(1).drawing.svg)', '![][plan]\n\n[plan]: <plan (1).drawing.svg>'])(
    'includes a copy that a comment shows as %j',
    async image => {
      const { output } = await compileDrawings(use('plan (1).drawing.svg#plan'), {
        'talk.md': `${ARTICLE}${IMAGE}<!--\n${image}\n-->\n`,
        'plan (1).drawing.svg': wrap(label('plan', 'ZQplan')),
      })
      expect(output).not.toContain('ZQ')
    },
  )

  it.each([
    ['plan.drawing.svg', '<img src=plan.drawing.svg>'],
    ['plan.drawing.svg', "<img src = 'plan.drawing.svg'>"],
    ['plan.drawing.svg', '![][plan]\n\n[plan]:plan.drawing.svg'],
    ['plan[2].drawing.svg', '![]( plan[2].drawing.svg )'],
  ])('includes %s, which a comment shows as %j', async (name, image) => {
    const { output } = await compileDrawings(use(`${name}#plan`), {
      'talk.md': `${ARTICLE}${IMAGE}<!--\n${image}\n-->\n`,
      [name]: wrap(label('plan', 'ZQplan')),
    })
    expect(output).not.toContain('ZQ')
  })

  it('excludes a drawing that public text shows too', async () => {
    const { problems } = await compileProject({
      ...SECRET,
      'talk.md': `${ARTICLE}![Key](secret.drawing.svg)\n\n<!-- note: ![](./secret.drawing.svg) -->\n`,
      'talk.outline.md': `${OUTLINE}<!-- note: ![](secret.drawing.svg) -->\n`,
    })

    expect(problems).not.toContainEqual(REFUSAL)
  })

  it.each([
    '## Key\n<!-- slide: hide -->\n\nBLOCK',
    '# Key\n<!-- slide: hide -->\n\n## Old\n\nBLOCK',
    '<!-- slide: hide start -->\n\nBLOCK<!-- slide: hide end -->\n',
  ])('includes a block in %j', async section => {
    const hidden = section.replace('BLOCK', fence('secret.drawing.svg', SECRET['secret.drawing.svg']))
    const { output } = await compileProject({
      'a.drawing.svg': SECRET['a.drawing.svg'],
      'talk.outline.md': OUTLINE + hidden,
    })

    expect(output).not.toContain('ZQ')
  })

  it.each(['../secret', '.old/secret', 'link', 'ROOT/secret'])('includes %s.drawing.svg', async name => {
    const root = createProject({ ...SECRET, 'project/.old/secret.drawing.svg': SECRET['secret.drawing.svg'] })
    const folder = join(root, 'project')
    symlinkSync(join(root, 'secret.drawing.svg'), join(folder, 'link.drawing.svg'))
    writeFileSync(join(folder, 'talk.md'), ARTICLE + IMAGE)
    writeFileSync(join(folder, 'a.drawing.svg'), use(`${name.replace('ROOT', root)}.drawing.svg#key`))
    const { output, problems } = await compileProject({}, folder)

    expect(output).not.toContain('ZQ')
    expect(problems).toMatchObject([{ message: expect.stringContaining("can't find") }])
  })
})

describe('a problem', () => {
  it('is a missing ID', async () => {
    const { problems } = await compileDrawings(use('parts.drawing.svg'))
    expect(problems).toMatchObject([{ message: expect.stringContaining('names no part of "parts.drawing.svg"') }])
  })

  it.each([
    ['<g id="moon">\n<rect class="bx" width="9" height="9"/></g>', 'unknown class'],
    ['<g id="moon">\n<rect width="wide"/></g>', 'is not valid'],
    ['<g id="moon">\n<text>Moon</g>', 'not valid XML'],
  ])("has the part's own file and line: %j", async (part, message) => {
    const { problems } = await compileDrawings(MOON, { 'parts.drawing.svg': wrap(part) })

    expect(problems).toMatchObject([
      { file: expect.stringMatching(/parts\.drawing\.svg$/), line: 3, message: expect.stringContaining(message) },
    ])
  })

  it('blocks the deck, if a marker in the shared drawing hides nothing', async () => {
    const parts = wrap(`<!-- slide: hide start -->\n${label('moon', 'crescent')}`)

    await expect(compileDrawings(MOON, { 'parts.drawing.svg': parts })).rejects.toThrow(/parts\.drawing\.svg:2: error/)
  })

  it("is reported for a label that the article doesn't support", async () => {
    const outline = OUTLINE + fence('parts.drawing.svg', wrap(`<defs>\n${label('moon', '29 days')}</defs>`))
    const { problems } = await compileProject({ 'talk.outline.md': outline, 'a.drawing.svg': MOON })
    const line = outline.split('\n').findIndex(text => text.includes('29 days')) + 1

    expect(problems).toMatchObject([{ code: 'number-not-in-source', file: expect.stringContaining('outline'), line }])
  })

  const copy = (href: string) => `<g id="moon">${`<use href="${href}"/>`.repeat(70)}</g>`
  const pad = (source: string) => source + ' '.repeat(110_000)

  it.each([
    [
      'circular',
      wrap('<use id="moon" href="b.drawing.svg#moon"/>'),
      wrap('<use id="moon" href="parts.drawing.svg#moon"/>'),
    ],
    ['over 4000 elements', wrap(copy('b.drawing.svg#moon')), wrap(`<g id="dot"/>${copy('#dot')}`)],
    ['over 200 kB', pad(wrap(copy('b.drawing.svg#moon'))), pad(PARTS)],
  ])('counts across files: %s', async (message, parts, other) => {
    const { problems } = await compileDrawings(MOON, { 'parts.drawing.svg': parts, 'b.drawing.svg': other })

    expect(problems).toMatchObject([{ message: expect.stringContaining(message) }])
  })
})

describe('a model', () => {
  const findPart = (url: string) => (url === 'parts.drawing.svg' ? toSource(url, PARTS) : undefined)

  it("gets only the labels in use, in the article's prompt", async () => {
    const source = wrap('<use href="parts.drawing.svg#moon"/><use href="parts.drawing.svg#draft"/>')
    const { folder } = await compileDrawings(source)
    const { cited } = await loadCitedArticle(await resolveArticle(join(folder, 'talk.md')))
    const prompt = createOutlinePrompt(cited, 'talk.md')

    expect(prompt).toContain('crescent')
    expect(prompt).not.toContain('ZQ')
  })

  it('gets only the parts in use, in a revision', () => {
    const hrefs = ['parts.drawing.svg#moon', 'parts.drawing.svg#draft', 'parts.drawing.svg#clear', 'ZQ.drawing.svg#a']
    const source = wrap(hrefs.map(href => `<use href="${href}"/>`).join(''))
    const printed = printPublicDrawings([toSource('a.drawing.svg', source)], findPart)

    expect(printed.get('a.drawing.svg')).toMatchObject({ uses: ['parts.drawing.svg'], hasPrivateParts: true })
    expect(printed.get('parts.drawing.svg')?.source).toContain(label('moon', 'crescent'))
    expect(JSON.stringify([...printed])).not.toMatch(/ZQ|draft|unused/)
  })

  it.each([
    ['parts.drawing.svg#moon', false],
    ['#ph-lock', false],
    ['parts.drawing.svg#other', true],
    ['mine.drawing.svg#moon', true],
  ])('can use only the parts of blocks: %s', (href, isMissing) => {
    expect(listMissingParts(toSource('a.drawing.svg', use(href)), findPart)).toEqual(isMissing ? [href] : [])
  })
})

import { copyFile, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { load } from '@slidev/parser/fs'
import { build } from 'vite'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { compile } from '#compiler'
import { getCharWidth, getFontVariant } from '#compiler/measure'
import { compileArticle } from '../../packages/cli/src/deck/compile.ts'
import { createFontLookup } from '../../packages/cli/src/deck/font-lookup.ts'
import { createBrandingPlugin } from '../../packages/cli/src/slidev/branding-plugin.ts'

function createArticle(front: string, body = '## One\n\nFirst.\n\n## Two\n\nSecond.') {
  return `---\nlang: en\n${front}\n---\n\n# T\n\n${body}\n`
}
function getWarnings(front: string) {
  return compile(createArticle(front), { file: 'a.md' }).warnings.map(({ line, message }) => `${line}: ${message}`)
}

let folder: string
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'podium-look-'))
  await writeFile(
    join(folder, 'school.svg'),
    '<svg xmlns="http://www.w3.org/2000/svg" width="40" height="20"><rect width="40" height="20"/></svg>',
  )
  await writeFile(
    join(folder, 'welcome.slide.md'),
    '---\nlayout: center\n---\n\n# Welcome\n\n<b v-click>{{ 1 + 1 }}</b>\n',
  )
  await writeFile(join(folder, 'two.slide.md'), '# A\n\n---\n\n# B\n')
  await writeFile(join(folder, 'hidden.slide.md'), '---\nhide: true\n---\n\n# A\n')
  await writeFile(join(folder, 'A film.webm'), 'film')
  await writeFile(join(folder, 'code.ts'), 'code')
})
afterAll(() => rm(folder, { recursive: true, force: true }))

/** Builds the branding style sheet with Vite. */
async function buildStyles(entry: string): Promise<string> {
  const out = join(folder, 'style')
  await build({
    root: folder,
    configFile: false,
    logLevel: 'error',
    plugins: [createBrandingPlugin({ entry })],
    build: {
      outDir: out,
      emptyOutDir: true,
      minify: false,
      rolldownOptions: { input: resolveProjectPath('packages/client/src/styles/branding.css') },
    },
  })
  const [sheet] = (await readdir(join(out, 'assets'))).filter(name => name.endsWith('.css'))
  return readFile(join(out, 'assets', sheet!), 'utf8')
}

async function compileToFolder(source: string) {
  const path = join(folder, 'talk.md')
  await writeFile(path, source)
  const deck = await compileArticle(path, { outDir: join(folder, 'deck') })
  return { ...deck, data: await load({ userRoot: join(folder, 'deck'), roots: [] } as never, deck.entry) }
}

describe('branding', () => {
  it('applies a logo, a colour and a font', async () => {
    const { entry, warnings } = await compileToFolder(createArticle('logo: school.svg\ncolour: "#f80"\nfont: Georgia'))
    expect(warnings).toEqual([])
    const style = await buildStyles(entry)
    expect(style).toContain(
      `data:image/svg+xml;base64,${(await readFile(join(folder, 'school.svg'))).toString('base64')}`,
    )
    expect(style).toMatch(/font-family: ['"]?Georgia/)
    expect(style).toMatch(/:root \{[^}]*--part-0: #8d4900/)
  })

  it('copies a font file into the deck', async () => {
    await copyFile(
      resolveProjectPath('node_modules/@fontsource-variable/inter/files/inter-greek-ext-wght-normal.woff2'),
      join(folder, 'School font.woff2'),
    )
    const { entry, warnings } = await compileToFolder(createArticle('font: School font.woff2'))
    expect(warnings).toEqual([])
    expect(await buildStyles(entry)).toMatch(/@font-face \{[^}]*font-weight: 100 900[^}]*src: url\(/)
    await writeFile(join(folder, 'bad.ttf'), 'no font')
    expect(
      (await compileToFolder(createArticle('font: bad.ttf'))).warnings.map(line => line.replace(/^.*talk\.md:/, '')),
    ).toEqual(['3: front matter: font bad.ttf is not a valid font. Use a WOFF2, TTF or OTF file'])
  })

  it('measures a font file at the size that the slides give it', async () => {
    // Every character is 0.525 em wide, and its x-height is 0.431 em.
    await copyFile(
      resolveProjectPath('node_modules/katex/dist/fonts/KaTeX_Typewriter-Regular.woff2'),
      join(folder, 'typewriter.woff2'),
    )
    const faces = createFontLookup(join(folder, 'talk.md'), join(folder, 'deck.md')).find('typewriter.woff2')
    const widths = Array.isArray(faces) && [0x69, 0x4e00].map(codePoint => faces[0]!.measure!(codePoint, 400))
    expect(widths).toEqual([expect.closeTo((0.525 * 0.546) / 0.431), undefined])
  })

  it('measures each weight of a variable font file', async () => {
    await copyFile(
      resolveProjectPath('node_modules/@fontsource-variable/inter/files/inter-latin-wght-normal.woff2'),
      join(folder, 'variable.woff2'),
    )
    const faces = createFontLookup(join(folder, 'talk.md'), join(folder, 'deck.md')).find('variable.woff2')

    for (const weight of [400, 680]) {
      const builtIn = getCharWidth(getFontVariant('sans', weight, 14), 0x48)
      expect(Array.isArray(faces) && faces[0]!.measure!(0x48, weight)).toBeCloseTo(builtIn)
    }
  })

  it('rejects a font collection', async () => {
    await writeFile(join(folder, 'many.ttf'), 'ttcf\0\x01\0\0\0\0\0\0')

    expect((await compileToFolder(createArticle('font: many.ttf'))).warnings).toEqual([
      expect.stringContaining('font many.ttf is not a valid font'),
    ])
  })

  it('includes the bold face if it is in the same folder', async () => {
    for (const weight of [400, 700]) {
      await copyFile(
        resolveProjectPath(`node_modules/katex/dist/fonts/KaTeX_Main-${weight === 400 ? 'Regular' : 'Bold'}.ttf`),
        join(folder, `Main ${weight}.ttf`),
      )
    }
    const { entry } = await compileToFolder(createArticle('font: Main 400.ttf'))
    expect(
      [...(await buildStyles(entry)).matchAll(/@font-face \{[^}]*font-weight: (\w+)/g)].map(([, weight]) => weight),
    ).toEqual(['400', '700'])
  })

  it('accepts an unquoted colour', () => {
    expect(getWarnings('color: #a4123f')).toEqual([])
    expect(compile(createArticle('colour: #a4123f'), { file: 'a.md' }).text).toContain('#a4123f')
  })

  it('ignores invalid values and suggests a fix', () => {
    expect(getWarnings('colour: reddish')).toEqual(['3: front matter: colour is left out: write it as "#a4123f"'])
    expect(getWarnings('font: "x\'; } body { display: none"')).toEqual([
      '3: front matter: font is left out: ' + 'use the name of one installed font, such as Georgia, or of a font file',
    ])
    expect(compile(createArticle('title: x'), { file: 'a.md' }).text).not.toContain('\nlook:')
  })
})

describe('a slide written by hand', () => {
  it('is inserted unchanged after the slide that names it', async () => {
    const { data, warnings, slides } = await compileToFolder(
      createArticle(
        'title: T',
        '## One\n\nFirst.\n\n<!-- slide: file welcome.slide.md -->\n\n## Two\n\nSecond {{ 1 + 1 }}.',
      ),
    )
    expect(warnings).toEqual([])
    expect(data.slides.map(({ title }) => title)).toEqual(['T', 'One', 'Welcome', 'Two', 'Questions?'])
    expect(slides).toBe(5)
    expect(data.slides[2]!.frontmatter.layout).toBe('center')
    expect(data.slides[2]!.content).toContain('<b v-click>{{ 1 + 1 }}</b>')
    // Article text is still escaped.
    expect(data.slides[3]!.content).not.toContain('{{ 1')
  })

  it('may be one of several in its file', async () => {
    const { data } = await compileToFolder(
      createArticle('title: T', '## One\n\nFirst.\n\n<!-- slide: file two.slide.md -->'),
    )
    expect(data.slides.map(({ title }) => title)).toEqual(['T', 'One', 'A', 'B', 'Questions?'])
  })

  it('has its assets copied and its code left unchanged', async () => {
    await writeFile(
      join(folder, 'film.slide.md'),
      '<video src="./A film.webm" />\n\n![x](A%20film.webm)\n\n<<< ./code.ts {1}\n\n' +
        '`"./A film.webm"`\n\n```html\n<video src="./A film.webm">\n```\n',
    )
    const { entry } = await compileToFolder(
      createArticle('title: T', '## One\n\nFirst.\n\n<!-- slide: file film.slide.md -->'),
    )
    const own = join(dirname(entry), 'own')
    const copy = await readFile(join(own, 'film.slide.md'), 'utf8')
    expect(copy.replace(/[\da-f]{8}\./g, '#.')).toBe(
      '<video src="./#.webm" />\n\n![x](./#.webm)\n\n<<< ./#.ts {1}\n\n' +
        '`"./A film.webm"`\n\n```html\n<video src="./A film.webm">\n```\n',
    )
    expect(await readFile(join(own, /[\da-f]{8}\.webm/.exec(copy)![0]), 'utf8')).toBe('film')
  })

  it('has its frontmatter image copied to the public folder', async () => {
    await writeFile(join(folder, 'Our shelf.png'), 'shelf')
    await writeFile(
      join(folder, 'shelf.slide.md'),
      '---\nlayout: image-right\nimage: "Our shelf.png"\n---\n\n# Shelf\n',
    )
    const { entry, data } = await compileToFolder(
      createArticle('title: T', '## One\n\nFirst.\n\n<!-- slide: file shelf.slide.md -->'),
    )
    const { image } = data.slides[2]!.frontmatter as { image: string }
    expect(image).toMatch(/^\/own\/[\da-f]{8}\.png$/)
    expect(await readFile(join(dirname(entry), 'public', image), 'utf8')).toBe('shelf')
  })

  it('produces a one-line warning if it cannot be used', async () => {
    const compileWithSlideFile = (file: string) =>
      compileToFolder(createArticle('title: T', `## One\n\nFirst.\n\n<!-- slide: file ${file} -->`))
    const messages = [
      await compileWithSlideFile('no.slide.md'),
      await compileWithSlideFile('talk.md'),
      await compileWithSlideFile('hidden.slide.md'),
    ].flatMap(({ warnings }) => warnings)
    expect(messages.map(line => line.replace(/^.*talk\.md:/, ''))).toEqual([
      '12: slide: file no.slide.md not found. Put the file next to the article, or fix the path',
      '12: slide: file talk.md is not a custom slide. Its name must end in .slide.md',
      '12: slide: file hidden.slide.md has no visible slides',
    ])
  })
})

describe('a video', () => {
  it('can be written as HTML', async () => {
    const { warnings, data } = await compileToFolder(
      createArticle(
        'title: T',
        '## One\n\n<video src="A film.webm" controls title="Cells"></video>\n\n## Two\n\n' +
          '<video controls>\n  <source src="A film.webm" type="video/webm">\n</video>',
      ),
    )
    expect(warnings).toEqual([])
    for (const slide of data.slides.slice(1, 3))
      expect(slide.content).toMatch(/<video src="\.\/images\/a-film-[\da-f]{8}\.webm"/)
  })

  it('in AVI format produces a warning with a fix', async () => {
    expect((await compileToFolder(createArticle('title: T', '## One\n\n![Cells](cells.AVI)'))).warnings[0]).toMatch(
      /image cells\.AVI is in a video format that browsers can't play. Convert it to MP4$/,
    )
  })
})

import { Buffer } from 'node:buffer'
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join } from 'node:path'
import { parseSync } from '@slidev/parser'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { compileArticle } from '../../src/deck/compile.ts'
import { createSlideLookup } from '../../src/deck/custom-slide-lookup.ts'
import { loadSlides } from '../../src/slidev/restore-deck.ts'

let folder: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'podium-custom-slides-'))
})
afterEach(() => rmSync(folder, { recursive: true, force: true }))

function copySlide(source: string | Uint8Array) {
  writeFileSync(join(folder, 'talk.md'), '# Talk\n')
  writeFileSync(join(folder, 'a.slide.md'), source)
  const { find, files, warnings } = createSlideLookup(join(folder, 'talk.md'), join(folder, 'deck', 'talk.md'))
  const result = find('a.slide.md')
  const text = Buffer.from(files.get(join(folder, 'deck', 'own', 'a.slide.md')) ?? '').toString()
  const frontmatters = parseSync(text, 'a.slide.md').slides.map(({ frontmatter }) => frontmatter)
  return { result, text, frontmatters, warnings: [...warnings] }
}

it.each(['\n', '\r\n'])('removes unused frontmatter keys and comments from every slide (%j)', newline => {
  const source = [
    '---\nlayout: center # SECRET\nremark: &size SECRET\nclass: "a #b"\n---\n\n# One\n\n<v-click>x</v-click>\n',
    '---\nhide: true\n---\n\n# SECRET\n',
    '---\n# SECRET\nreviewer: SECRET\n---\n\n# Two\n',
    '---\n\n```yaml\nzoom: 2\ntodo: SECRET\n```\n\n# Three\n',
  ]
  const { text, frontmatters } = copySlide(source.join('\n').replaceAll('\n', newline))
  expect(text).not.toContain('SECRET')
  expect(frontmatters).toEqual([{ layout: 'center', class: 'a #b' }, { hide: true }, {}, { zoom: 2 }])
  expect(text.match(/^# \w+/gm)).toEqual(['# One', '# Two', '# Three'])
})

it.each([
  ['an expression', '{{ $frontmatter.remark }}', ''],
  ['a script', '<script setup>\nconst { remark } = $frontmatter\n</script>', ''],
  ['an imported module', '<script setup>\nimport x from "./read.ts"\n</script>', 'read.ts'],
  ['a layout of its root', 'Text', 'layouts/mine.vue'],
  ['a component of its root', '<Counter />', 'components/Counter.vue'],
  ["a layout in the deck's folder", 'Text', 'deck/layouts/mine.vue'],
])('keeps only the key that %s names', (_, body, file) => {
  if (file) {
    mkdirSync(dirname(join(folder, file)), { recursive: true })
    writeFileSync(join(folder, file), '// todo: rename\ndefineProps(["remark"])\n')
  }
  const { text } = copySlide(`---\nslidevRoot: true\nremark: kept # SECRET\ntodo: SECRET\n---\n\nA todo.\n\n${body}\n`)

  expect(text).toContain('remark: kept')
  expect(text).not.toContain('SECRET')
})

it('empties comments and hidden elements, unless code can show them', () => {
  const kept = [
    '<p ref="hint" hidden>Hint</p>',
    '<p class="hidden md:block">Wide</p>',
    '<p class="overflow-hidden" title="not hidden">Text</p>',
    '`<b hidden>Code</b>`',
    '<!-- A note -->',
  ].join('\n\n')
  const hidden = '<div hidden><div>A</div>SECRET</div>\n\n<p style="display: none">SECRET</p>\n\n<!-- SECRET -->'
  const { text } = copySlide(`# A\n\n${hidden}\n\n${kept}\n`)

  expect(text).not.toContain('SECRET')
  expect(text).toContain(kept)
})

it("keeps every key that Podium's layouts and slide components read", () => {
  const keys = ['packages/client/src/slidev/layouts', 'packages/client/src/slide']
    .map(resolveProjectPath)
    .flatMap(path => readdirSync(path).map(file => readFileSync(join(path, file), 'utf8')))
    .flatMap(code => [...code.matchAll(/\$frontmatter\.(\w+)/g)].map(match => match[1]!))
  const frontmatter = Object.fromEntries(keys.map(key => [key, 'default']))
  const yaml = Object.keys(frontmatter).map(key => `${key}: default\n`)
  expect(copySlide(`---\n${yaml.join('')}remark: x\n---\n\n# A\n`).frontmatters).toEqual([frontmatter])
})

const ACCENTED = '---\nlayout: center\n---\n\n# Un café\n'

it.each(['utf8', 'utf16le'] as const)('decodes %s with a byte order mark', encoding => {
  expect(copySlide(Buffer.from(`\uFEFF${ACCENTED}`, encoding))).toMatchObject({ text: ACCENTED, warnings: [] })
})

it('rejects other encodings', () => {
  expect(() => copySlide(Buffer.from(ACCENTED, 'latin1'))).toThrow(/a\.slide\.md:5: .*as UTF-8/)
})

it.each([
  ['![A leaf](leaf.png)', /^!\[A leaf\]\(\.\/\w{8}\.png\)$/m],
  ['![A leaf](leaf.png "An oak")', /^!\[A leaf\]\(\.\/\w{8}\.png "An oak"\)$/m],
  ['![A leaf][oak]\n\n[oak]: leaf.png', /^\[oak\]: \.\/\w{8}\.png$/m],
  ["![A leaf][oak]\n\n[oak]: leaf.png 'An oak'", /^\[oak\]: \.\/\w{8}\.png 'An oak'$/m],
])('copies the image of %j', (markdown, expected) => {
  writeFileSync(join(folder, 'leaf.png'), readFileSync(resolveProjectPath('tests/fixtures/articles/red.png')))
  expect(copySlide(`# A\n\n${markdown}\n`).text).toMatch(expected)
})

it('rejects markers in custom slides, their snippets and drawings, unless they are hidden', async () => {
  const range = (text: string) => `<!-- slide: hide start -->\n${text}\n<!-- slide: hide end -->`
  const drawing = `<svg viewBox="0 0 868 330">\n${range('<text x="200" y="165">ZQ</text>')}\n</svg>`
  const slides = [
    `# One\n\n${range('ZQ')}\n\nWrite \`<!-- slide: skip -->\`.\n\n<<< ./a.py\n\n<!-- note: # slide: hide -->\n`,
    '---\nhide: true\n---\n\n<!-- slide: hide -->\n',
    '---\n\n# Two\n\n```md\n<!-- slide: hide -->\n```\n\n<!-- a --> ZQ -->\n',
  ]
  const files = {
    'talk.md':
      '# Talk\n\n## A\n\n![Pond](a.drawing.svg)\n\n<!-- slide: file a.slide.md -->\n\n' +
      '## B\n\n<!-- slide: hide -->\n\n![Pond](b.drawing.svg)\n',
    'a.slide.md': slides.join('\n'),
    'a.py': 'a = 1\n# slide: hide\n',
    'a.drawing.svg': drawing,
    'b.drawing.svg': drawing,
  }
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text)

  const { problems } = await compileArticle(join(folder, 'talk.md'), { outDir: join(folder, 'deck'), check: true })
  const leaks = problems.filter(({ code }) => code === 'not-hidden')

  expect(leaks.map(({ severity, file = '', line }) => `${severity} ${basename(file)}:${line}`)).toEqual([
    'error a.slide.md:3',
    'error a.slide.md:27',
    'error a.py:2',
    'error a.drawing.svg:2',
  ])
  expect(JSON.stringify(leaks)).not.toContain('ZQ')
})

it('gives a custom slide the script of a section that has nothing else', async () => {
  const section = (name: string) =>
    `## ${name}\n\n<!-- script: About ${name}. [click] More. -->\n\n<!-- slide: file a.slide.md -->\n\n`
  writeFileSync(
    join(folder, 'a.slide.md'),
    '---\nlayout: center\n---\n\n# One\n\n<!-- Its own note. -->\n\n---\n\n# Two\n',
  )
  writeFileSync(
    join(folder, 'talk.md'),
    `---\ntitle: Talk\nscript: true\n---\n\n${section('Frogs')}${section('Toads')}`,
  )

  const { entry, problems } = await compileArticle(join(folder, 'talk.md'), { outDir: join(folder, 'deck') })
  const slides = (await loadSlides(entry)).slice(1, -1)

  expect(problems).toEqual([])
  expect(slides.map(({ content }) => content)).toEqual(['# One', '# Two', '# One', '# Two'])
  expect(slides[0]).toMatchObject({ frontmatter: { layout: 'center', routeAlias: 'frogs' } })
  expect(slides[0]!.note).toMatch(/^About Frogs.*\[click\] More.*Its own note/s)
  expect(slides[2]!.note).toMatch(/^About Toads/)
})

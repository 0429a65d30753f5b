import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { parseSync } from '@slidev/parser'
import { describe, expect, it, onTestFinished } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { createPrintDeck } from '../../packages/cli/src/export/pdf/prebuilt/create-print-deck.ts'
import { inspectDeck } from '../../packages/cli/src/export/pdf/prebuilt/inspect-deck.ts'
import { readSlides } from '../../packages/cli/src/slidev/restore-deck.ts'

const talk = await readSlides(resolveProjectPath('slides.md'))
const cover = { ...talk[0]!, content: '# Cover' }

function createFolder(files: Record<string, string> = {}): string {
  const folder = mkdtempSync(join(tmpdir(), 'export-route-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))

  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), content)
  }
  return folder
}

async function chooseRoute(slide: string, headmatter = {}, files: Record<string, string> = {}): Promise<string> {
  const first = { ...cover, frontmatter: { ...cover.frontmatter, ...headmatter } }
  const slides = [first, ...parseSync(slide, 'slides.md').slides]
  return (await inspectDeck(slides, createFolder({ 'images/a.png': '', ...files }))) ? 'renderer' : 'slidev'
}

describe('the renderer', () => {
  it.each(['slides.md', 'slides.fr.md'])('draws %s', async name => {
    const path = resolveProjectPath(name)
    expect(await inspectDeck(await readSlides(path), dirname(path))).toBeDefined()
  })

  it.each([
    '# Our lab\n\n- **Three** nodes & a [link](https://example.org)\n- `{{ code }}` and $x^2$\n\n> A quote',
    '---\nlayout: picture\ncaptions: [Reworded]\nhide: false\n---\n\n# Title\n\n::picture::\n\n<Street view="answer" />',
    '| a | b |\n| - | - |\n| 1<br>2 | <mark>3</mark> |',
    '# Code\n\n```yaml {1|2}\na: <Mine v-click /> {{ x }}\nb: $HOME [1]\n```',
    '![A photo](./images/a.png)',
    `<Diagram name="ovh-kaas" :steps='[["a"]]' />`,
    'Braces: <span v-pre>{{</span> x }}',
  ])('draws %j', async slide => {
    expect(await chooseRoute(slide)).toBe('renderer')
  })

  it('gets no hidden slide, note or checksum, and ignores what they contain', async () => {
    const [headmatter] = readFileSync(resolveProjectPath('slides.md'), 'utf8').split('\n---\n', 1)
    const slides = [
      `${headmatter}\n---\n\n# Cover\n\n<!-- SECRET {{ note }} -->`,
      '---\nhide: true\n---\n\n# SECRET <Mine />',
      '---\ndisabled: true\nsrc: ./SECRET.md\n---',
      '---\nlayout: bullets\n---\n\n# Shown\n\n<!--\nSECRET\n-->',
      '---\nhide: true\n# SECRET checksums\n---\n',
    ]
    const folder = createFolder({ 'slides.md': slides.join('\n\n') })
    const deck = await createPrintDeck(await readSlides(join(folder, 'slides.md')), folder)

    expect(deck?.slides.map(({ parts }) => parts.default)).toEqual(['<h1>Cover</h1>\n', '<h1>Shown</h1>\n'])
    expect(JSON.stringify(deck)).not.toContain('SECRET')
  })
})

describe('the Slidev route', () => {
  it.each([
    '<Mine />',
    '<carbon-logo-github />',
    '<Toc />',
    '<p v-click>Later</p>',
    '<v-clicks>\n\n- One\n\n</v-clicks>',
    '<Street v-click />',
    '<Street mt-4 />',
    '<Diagram name="ovh-kaas" class="w-80" />',
    `<ControlLoop :there="['A']" />`,
    '<SchedulerDecision pod="./pod.yaml" />',
    '<div class="text-red">Red</div>',
    '<div text-red>Red</div>',
    '<div>Unclosed',
    '<table><tr><td>No body</td></tr></table>',
    'Text\n\n<style>\nh1 { color: red }\n</style>',
    '{{ 1 + 1 }}',
    '<div>{{ 1 + 1 }}</div>',
    '```mermaid\ngraph LR\n  a --> b\n```',
    '```plantuml\na -> b\n```',
    '```ts {monaco}\nlet a\n```',
    '```ts [file.ts]\nlet a\n```',
    '<<< @/snippets/web.yaml',
    '$$\nx^2\n$$',
    'From $5 to $10',
    '- [ ] A task',
    'A claim[^1]\n\n[^1]: Source',
    '> [!NOTE]\n> An alert',
    '![In public/](/a.png)',
    '![Missing](./images/b.png)',
    '---\nlayout: two-cols\n---\n\nText',
    '---\nclass: text-center\n---\n\nText',
    '---\nclicks: 2\n---\n\nText',
    '---\nsrc: ./other.md\n---',
  ])('draws %j', async slide => {
    expect(await chooseRoute(slide)).toBe('slidev')
  })

  it.each([
    { theme: 'seriph' },
    { aspectRatio: '4/3' },
    { lineNumbers: true },
    { comark: true },
    { addons: ['other'] },
    { defaults: { layout: 'center' } },
    { drawings: { persist: true } },
    { hide: true },
  ])('draws a deck with the headmatter %j', async headmatter => {
    expect(await chooseRoute('Text', headmatter)).toBe('slidev')
  })

  it.each(['style.css', 'styles/index.ts', 'layouts/cover.vue', 'global-bottom.vue', 'components/Street.vue'])(
    'draws a deck beside %s',
    async file => {
      expect(await chooseRoute('Text', {}, { [file]: '' })).toBe('slidev')
    },
  )
})

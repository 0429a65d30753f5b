/** Fills each layout up to the most text that the compiler still gives it, and checks that the browser agrees. */
import { copyFile, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { compile } from '#compiler'
import { compileArticle } from '../../packages/cli/src/deck/compile.ts'
import { withPrintView } from '../../packages/cli/src/export/pdf/export-pdf.ts'
import { sampleCases } from '../../packages/compiler/test/sweep.ts'

const WORDS = {
  de: 'Jeder Client wartet nach einem Fehler zufällig lange, weil sonst alle Anfragen gleichzeitig wiederkommen'.split(
    ' ',
  ),
  ja: '再試行 は、 サーバー に まだ 余裕 が ある と いう 「賭け」 であり、 待機 時間 を 延ばす'.split(' '),
  zh: '每次 重试 都是 一次 赌注， 赌的是 服务器 仍有 余力（ 但是 ）请求 会 同时 到达'.split(' '),
  ar: 'كل محاولة جديدة هي رهان على أن الخادم ما زال يملك سعة إضافية لاستقبال الطلبات'.split(' '),
}
type Language = keyof typeof WORDS
type Write = (count: number, from?: number) => string

const repeat = (count: number, createLine: (index: number) => string) =>
  Array.from({ length: count }, (_, index) => createLine(index)).join('\n')
const toNamed = (count: number, marker: string) => (write: Write, n: number) =>
  repeat(count, i => `${marker} **${write(1, i)}** – ${write(n, i)}`)
const toItems = (count: number, marker: string) => (write: Write, n: number) =>
  repeat(count, i => `${marker} ${write(n, i)}`)
const toFence = (info: string, line: string) => (write: Write, n: number) =>
  `\`\`\`${info}\n${repeat(n, i => `${line} # ${write(2, i)}`)}\n\`\`\``

/** Each layout's Markdown with `n` words per item, or `n` lines. */
const SHAPES: [layout: string, create: (write: Write, n: number) => string][] = [
  ...[2, 3, 4, 6].map((count): (typeof SHAPES)[number] => ['cards', toNamed(count, '-')]),
  ['steps', toNamed(4, '1.')],
  ['step-rows', toItems(5, '1.')],
  ['short-list', toItems(5, '-')],
  ['long-list', (write, n) => toItems(3, '-')(write, n + 13)],
  ['long-list', (write, n) => toItems(4, '-')(write, n + 13)],
  ['bullets', (write, n) => `- ${write(n)}\n${toItems(4, '  -')(write, n)}`],
  ['timeline', (write, n) => repeat(5, i => `- **${2020 + i}** – ${write(n, i)}`)],
  ['figure', (write, n) => `- **1,250 ms** ${write(n)}`],
  ['figures', (write, n) => repeat(3, i => `- **${i + 97}.5%** ${write(n, i)}`)],
  [
    'pros-cons',
    (write, n) => ['Pros', 'Cons'].map(label => `**${label}**\n\n${toItems(3, '-')(write, n)}`).join('\n\n'),
  ],
  ['question', (write, n) => `<!-- slide: layout question -->\n\n${toItems(4, '-')(write, n)}`],
  ['quote', (write, n) => `> ${write(4 * n)}\n>\n> — ${write(2)}, ${write(3)}`],
  [
    'table',
    (write, n) =>
      `| ${write(2)} | ${write(1)} |\n| - | - |\n| **${write(1)}** | **1** |\n${repeat(n, i => `| ${write(1, i)} | ${write(12, i)} |`)}`,
  ],
  [
    'bars',
    (write, n) =>
      `<!-- slide: layout bars -->\n\n| ${write(1)} | ${write(2)} |\n| - | - |\n${repeat(4, i => `| ${write(n, i)} | ${i * 125} ms |`)}`,
  ],
  ['terminal', toFence('console {1}', '$ drill pause orders-db --for 9s')],
  ['code', toFence('py [retry.py]', 'delay = random() * min(10_000, 100 * 2 ** attempt_number) + 1')],
  ['tall-code', (write, n) => toFence('py [retry.py]', 'delay = random()')(write, n + 14)],
  [
    'code-callouts',
    (write, n) =>
      `\`\`\`py\n${repeat(9, i => `delay = random() * 2 ** attempt${i < 3 ? ` # <${i + 1}>` : ''}`)}\n\`\`\`\n\n${toNamed(3, '1.')(write, n)}`,
  ],
  ['picture-text', (write, n) => `${write(2 * n)}.\n\n![](red.png)`],
  ['statement', (write, n) => `${write(3 * n)}.`],
]

/** Finds the last text that stays whole on one slide of this layout. */
function findFullest(frontmatter: string, layout: string, createSection: (n: number) => string): string | undefined {
  const suits = (n: number) => {
    const findImage = (url: string) => ({ url, width: 400, height: 400 })
    const { slides } = compile(`${frontmatter}${createSection(n)}`, { file: 'a.md', findImage })
    return slides.length === 3 && slides[1]!.layout === layout && slides[1]!.notes.length === 0
  }
  let [low, high] = [0, 48]
  while (high - low > 1) {
    const middle = low === 0 ? 1 : Math.floor((low + high) / 2)
    if (suits(middle)) low = middle
    else high = middle
  }
  return low > 0 ? createSection(low) : undefined
}

function createArticle(language: Language, theme: string): { article: string; layouts: string[] } {
  const words = WORDS[language]
  // Two of these short words are as wide as a German one.
  const [factor, space] = language === 'ja' || language === 'zh' ? [2, ''] : [1, ' ']
  const write: Write = (count, from = 0) =>
    Array.from({ length: count * factor }, (_, i) => words[(3 * from + i) % words.length]).join(space)
  const frontmatter = `---\ntitle: Layouts\nlang: ${language}\ntheme: ${theme}\n---\n\n`
  // Once alone, and once with a long title, a caption and a closing line.
  const frames = [
    (body: string) => `## ${write(3)}\n\n${body}`,
    (body: string) => `## ${write(8)}\n\n${write(5)}:\n\n${body}\n\n${write(4, 1)}.`,
  ]
  const sections = frames.flatMap(frame =>
    SHAPES.map(([layout, create]) => ({
      layout,
      text: findFullest(frontmatter, layout, n => frame(create(write, n))),
    })),
  )
  const found = sections.filter(({ text }) => text)
  return {
    article: `${frontmatter}${found.map(({ text }) => text).join('\n\n')}\n`,
    layouts: found.map(({ layout }) => layout),
  }
}

/** Runs in the page. Lists text that leaves the margins or its own box, or lies on other text. */
function findOverflow(): string[] {
  return [...document.querySelectorAll<HTMLElement>('.slidev-layout.framed')].flatMap((slide, index) => {
    const origin = slide.getBoundingClientRect()
    const problems = new Set<string>()
    const lines: { rect: DOMRect; block: Element | null }[] = []
    const walker = document.createTreeWalker(slide, NodeFilter.SHOW_TEXT)
    for (let node = walker.nextNode(); node; node = walker.nextNode()) {
      const element = node.parentElement!
      if (!node.textContent!.trim() || !element.checkVisibility()) continue
      const report = (problem: string) => problems.add(`${index + 2} (${slide.classList[3]}): text ${problem}`)
      const range = new Range()
      range.selectNode(node)
      const size = Number.parseFloat(getComputedStyle(element).fontSize)
      const block = element.closest('p, li, h1, h2, td, th, pre')
      const box = element.closest('.items > li, .slide-body, .slide-head')!.getBoundingClientRect()
      for (const { x, y, width, height } of range.getClientRects()) {
        // Only the middle of a line box has ink.
        const rect = new DOMRect(x, y + height / 2 - size * 0.35, width, size * 0.7)
        if (rect.left < origin.left + 30 || rect.right > origin.right - 30) report('is in a side margin')
        if (rect.top < origin.top + 8 || rect.bottom > origin.top + 504) report('is in the top margin or the footer')
        if (rect.top < box.top - 2 || rect.bottom > box.bottom + 2 || rect.right > box.right + 8)
          report('leaves its box')
        const touches = ({ rect: other }: (typeof lines)[number]) =>
          other.left < rect.right - 1 &&
          rect.left < other.right - 1 &&
          other.top < rect.bottom &&
          rect.top < other.bottom
        if (lines.some(line => line.block !== block && touches(line))) report('overlaps')
        lines.push({ rect, block })
      }
    }
    return [...problems]
  })
}

let folder: string
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'layouts-'))
  await copyFile(resolveProjectPath('tests/fixtures/articles/red.png'), join(folder, 'red.png'))
})
afterAll(() => rm(folder, { recursive: true, force: true }))

it.each(
  sampleCases(
    [
      ['de', 'paper'],
      ['de', 'journal'],
      ['ja', 'journal'],
      ['zh', 'paper'],
      ['ar', 'night'],
    ] as const,
    1,
  ),
)('the fullest slides fit in %s, with the %s theme', async (language, theme) => {
  const { article, layouts } = createArticle(language, theme)
  expect(new Set(layouts)).toEqual(new Set(SHAPES.map(([layout]) => layout)))
  const file = join(folder, `${language}-${theme}.md`)
  await writeFile(file, article)
  const { entry } = await compileArticle(file, { outDir: join(folder, `${language}-${theme}`) })
  const overflow = await withPrintView({ entry, out: 'capture' }, ({ page }) => page.evaluate(findOverflow))
  expect(overflow).toEqual([])
})

/** Runs in the page. */
function measurePanels() {
  const lines = [...document.querySelectorAll<HTMLElement>('.framed .slidev-code .line')].map(line => ({
    size: Number.parseFloat(getComputedStyle(line).fontSize),
    height: line.getBoundingClientRect().height,
  }))
  const images = [...document.querySelectorAll<HTMLImageElement>('.framed img')].map(image => {
    const { width, height, bottom } = image.getBoundingClientRect()
    const padding = Number.parseFloat(getComputedStyle(image).paddingLeft)
    const { top } = image.closest('.framed')!.getBoundingClientRect()
    return { side: Math.min(width - 2 * padding, height), bottom: bottom - top }
  })
  return { lines, images }
}

it('enlarges short code and an SVG, but keeps a small bitmap sharp', async () => {
  const toCode = (columns: number) => `\`\`\`js\n${'x '.repeat(columns / 2 - 1)}xx\n\`\`\``
  const sections = [
    `${toCode(18)}\n\n![](square.svg)`,
    `${toCode(22)}\n\n![](dot.png)`,
    '![](square.svg) ![](dot.png)',
    toCode(36),
    `First:\n\n${toCode(42)}\n\nThen:\n\n${toCode(10)}`,
  ]
  const file = join(folder, 'short.md')
  const dot = 'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mP8z8DwHwAFBQIAX8jx0gAAAABJRU5ErkJggg=='
  await writeFile(join(folder, 'dot.png'), dot, 'base64')
  await writeFile(join(folder, 'square.svg'), '<svg xmlns="http://www.w3.org/2000/svg" width="90" height="90"/>')
  await writeFile(file, sections.map((body, index) => `## Step ${index}\n\n${body}\n`).join('\n'))

  const { entry } = await compileArticle(file, { outDir: join(folder, 'short'), language: 'en' })
  const { lines, images, overflow } = await withPrintView({ entry, out: 'capture' }, async ({ page }) => ({
    ...(await page.evaluate(measurePanels)),
    overflow: await page.evaluate(findOverflow),
  }))

  expect(overflow).toEqual([])
  expect(lines.map(({ size }) => size)).toEqual([32, 28, 40, 32, 32])
  expect(lines.filter(({ size, height }) => height > 2 * size)).toEqual([])
  const [besideCode, dotBesideCode, inGallery, dotInGallery] = images.map(({ side }) => side)
  expect(Math.min(besideCode!, inGallery!)).toBeGreaterThan(300)
  expect(Math.max(dotBesideCode!, dotInGallery!)).toBeLessThan(3)
  expect(Math.max(...images.map(({ bottom }) => bottom))).toBeLessThan(491)
})

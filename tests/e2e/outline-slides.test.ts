import type { Locator } from 'playwright-chromium'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { compileArticle } from '../../packages/cli/src/deck/compile.ts'
import { withPrintView } from '../../packages/cli/src/export/pdf/export-pdf.ts'
import { listPageIds, showPage } from '../../packages/cli/src/export/screenshot.ts'
import { findLowContrast } from './contrast.ts'
import { checkSlideGeometry } from './geometry.ts'

const GRID = '```mermaid\nblock-beta\n  columns 2\n  a["Seed"] b["Soil"] c["Sun"] d["Rain"] e["Leaf"] f["Root"]\n```'
const BED =
  '<svg viewBox="0 0 868 330"><rect class="box" width="868" height="330"/><text x="434" y="165">Bed</text></svg>'
const BARS = `<svg viewBox="0 0 868 330">${['gold', 'contrast', 'idle']
  .map(
    (hue, index) =>
      `<g transform="translate(${index * 200})"><rect class="solid ${hue}" width="180" height="330"/><text x="90" y="165">Bar</text></g>`,
  )
  .join('')}</svg>`
const SLIDES = {
  'A grid and its command': `${GRID}\n\n\`\`\`console\n$ water \\\n  roses\nfinished\n\`\`\``,
  'Is it dry?': '- [ ] Yes\n- [x] No\n\nIt rained.',
  'A choice': '| Plant | Verdict |\n| - | - |\n| Fern | Slow |\n| **Mint** | **Fast** |',
  'A dark image': '<!-- slide: night -->\n\n![A label](label.svg)\n\nIt is white.',
  'A bed': `![A bed](bed.drawing.svg)\n\nIs it <b class="bad">dry</b>?\n\n\`\`\`svg [bed.drawing.svg]\n${BED}\n\`\`\``,
  'Bars': `<!-- slide: credit A sketch -->\n\n![Bars](bars.drawing.svg)\n\nIt is <b class="contrast">wet</b>.\n\n\`\`\`svg [bars.drawing.svg]\n${BARS}\n\`\`\``,
  'What grows?': '- [ ] Moss\n- [x] Clover\n\n```sh\nsow\n```\n\nIt is sunny.',
  'A command': '```sh\nweed\n```\n\nIt is <b class="contrast">quick</b>.',
  'The rule': 'Roots need **air**, and <b class="blue">water</b> too.',
  'Remember': '- **Sow** early\n- **Water** often',
}
const LABEL = '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 200 50"><text y="30" fill="#fff">Mint</text></svg>'

function readStyle(locator: Locator, property: string, pseudo?: string): Promise<string> {
  return locator
    .first()
    .evaluate((element, query) => getComputedStyle(element, query.pseudo).getPropertyValue(query.property), {
      property,
      pseudo,
    })
}

/** Returns the positions of a layout's drawing and page number on their slide. */
function readPositions(layout: Locator): Promise<number[]> {
  return layout.evaluate(element => {
    const slide = element.getBoundingClientRect()
    return [...element.parentElement!.querySelectorAll('.svg-drawing, .footer-page')].flatMap(part => {
      const { top, right } = part.getBoundingClientRect()
      return [Math.round(top - slide.top), Math.round(slide.right - right)]
    })
  })
}

async function writeOutline(folder: string, bodies: Record<string, string> = SLIDES): Promise<string> {
  const slides = Object.entries(bodies).map(([title, body]) => `## ${title}\n<!-- from: none -->\n\n${body}\n`)
  const outline = join(folder, 'garden.outline.md')

  await writeFile(join(folder, 'label.svg'), LABEL)
  await writeFile(join(folder, 'garden.md'), '---\nlang: en\n---\n\n# Garden\n\n![A label](label.svg)\n')
  await writeFile(outline, ['---\nsource: garden.md\n---\n', ...slides].join('\n'))
  return outline
}

it('fits and styles the slides of an outline', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'outline-slides-'))
  onTestFinished(() => rm(folder, { recursive: true, force: true }))
  const { entry, warnings } = await compileArticle(await writeOutline(folder), { outDir: join(folder, 'deck') })
  expect(warnings).toEqual([])

  await withPrintView({ entry, out: 'garden' }, async ({ page, pages }) => {
    const listTexts = (title: string) => pages.filter(printed => printed.title === title).map(({ text }) => text)
    expect(listTexts('Is it dry?')).toEqual([
      expect.not.stringMatching(/✓|rained/),
      expect.stringMatching(/No ✓ It rained/),
    ])
    expect(listTexts('What grows?')).toEqual([
      expect.stringMatching(/sow Moss Clover \d+$/),
      expect.stringMatching(/Clover ✓ It is sunny/),
    ])

    // A question's band and a credit move neither the drawing nor the page number.
    const withQuestion = await readPositions(page.locator('.has-question'))
    expect(await readPositions(page.locator('.picture:has(.dr-gold)'))).toEqual(withQuestion)
    expect(await readStyle(page.locator('.dr-solid.dr-contrast'), 'fill')).toBe('rgb(255, 145, 71)')

    const readCodeColour = (text: string) => readStyle(page.locator('.stack pre').getByText(text), 'color')
    expect(await readCodeColour('roses')).not.toBe(await readCodeColour('finished'))

    expect(await readStyle(page.locator('.quiz-answer p'), 'font-size')).toBe('25px')
    expect(await readStyle(page.locator('.picture .slide-aside'), 'background-color')).toBe('rgba(0, 0, 0, 0)')
    expect(await readStyle(page.locator('.picture img'), 'background-color')).toBe('rgba(0, 0, 0, 0)')
    expect(await readStyle(page.locator('.takeaways strong'), 'color')).toBe('rgb(255, 255, 255)')
    expect(await readStyle(page.locator('.takeaways li'), 'color')).not.toBe('rgb(255, 255, 255)')

    const field = await readStyle(page.locator('.statement'), 'background-color')
    expect(await readStyle(page.locator('.has-question .slide-closing'), 'background-color')).toBe(field)

    const cell = page.locator('.highlighted-row td + td')
    expect(await readStyle(cell, 'background-color', '::before')).toBe(await readStyle(cell, 'background-color'))
    expect(await readStyle(page.locator('table:has(.highlighted-row)'), 'width')).toBe('868px')

    for (const id of await listPageIds(page)) {
      const root = `[id="${id}"]`
      await showPage(page, id)
      expect(await checkSlideGeometry(page, { root }), id).toEqual([])
      expect(await findLowContrast(page, root, ['light', 'dark']), id).toEqual([])
    }
  })
})

it("moves none of a quiz's words when its answer appears", async () => {
  const folder = await mkdtemp(join(tmpdir(), 'outline-slides-'))
  onTestFinished(() => rm(folder, { recursive: true, force: true }))
  // One of these lengths ends just before the edge of its button.
  const answers = Array.from({ length: 8 }, (_, index) =>
    'The angle between the Sun and the Moon changes a lot, I hear'.slice(0, 44 + index * 2),
  )
  const quizzes = answers.map((answer, index) => [`Why ${index}?`, `- [ ] A shadow\n- [x] ${answer}`])
  const outline = await writeOutline(folder, Object.fromEntries(quizzes))
  const { entry } = await compileArticle(outline, { outDir: join(folder, 'deck') })

  await withPrintView({ entry, out: 'garden', withClicks: true }, async ({ page }) => {
    const readLines = (state: string) =>
      page.$$eval(`[data-answer=${state}] .choices b + span`, choices =>
        choices.map(choice => {
          const slide = choice.closest('.question')!.getBoundingClientRect()
          const range = new Range()
          range.selectNodeContents(choice)
          return Array.from(range.getClientRects(), ({ left, top, width }) =>
            [left, top - slide.top, width].map(Math.round),
          )
        }),
      )

    const pending = await readLines('pending')
    expect(pending).toHaveLength(answers.length * 2)
    expect(await readLines('shown')).toEqual(pending)
  })
})

it('keeps a closing table above the margin when its title has two lines', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'outline-slides-'))
  onTestFinished(() => rm(folder, { recursive: true, force: true }))
  const outline = await writeOutline(folder, {
    'Sow': 'Sow early.',
    'Water': 'Water often.',
    'Pick the right plant for the garden': `${SLIDES['A choice']}\n\nhttps://example.org/plants`,
  })
  const { entry } = await compileArticle(outline, { outDir: join(folder, 'deck') })

  await withPrintView({ entry, out: 'garden' }, async ({ page }) => {
    await showPage(page, (await listPageIds(page)).at(-1)!)
    const ending = page.locator('.takeaways:has(table)')
    expect(await ending.evaluate(layout => layout.scrollHeight - layout.clientHeight)).toBe(0)
  })
})

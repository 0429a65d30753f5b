import type { Browser, Locator, Page } from 'playwright-chromium'
import type { BrandingConfig } from '../../packages/client/src/shared/branding-css.ts'
import type { EditorDeck, WorkerRequest } from '../../packages/editor/src/worker/types.ts'
import type { ServedSite } from './fixtures.ts'
import { Buffer } from 'node:buffer'
import { mkdir, mkdtemp, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { parseSync } from '@slidev/parser'
import { describe, expect, it } from 'vitest'
import { projectRoot, resolveProjectPath } from '#base/paths'
import { compile } from '#compiler'
import { compileArticle } from '../../packages/cli/src/deck/compile.ts'
import { buildBrandingCss } from '../../packages/cli/src/slidev/branding-plugin.ts'
import { findFreePort } from '../../packages/cli/test/free-port.ts'
import { PODIUM_CLI } from '../../packages/cli/test/run-podium.ts'
import { editorFileName } from '../../packages/editor/src/start-single-file-editor.ts'
import { createWordLesson } from '../../packages/formats/test/converters/word-document.ts'
import { BUDGETS } from '../budgets.ts'
import { test } from './fixtures.ts'
import { listFixtureArticles } from './inspect-articles.ts'
import { startTalk } from './talk-server.ts'
import { collectPageErrors } from './walk-deck.ts'

const lesson = `# The school garden

## Why bees come

Bees look for food in every flower. Colours tell them where it is.

![A bee](pictures/bee.svg)

## What they carry

Pollen sticks to their legs. That is how a tree in one garden has fruit from another.

## When they sleep

At night the hive is quiet. Only the guards are awake.

## Where they drink

Flat bowls are best. A stone in the water lets them stand.

![A bowl](bowl.svg)
`
const createSvg = (colour: string) =>
  `<svg xmlns="http://www.w3.org/2000/svg" width="300" height="200"><rect width="300" height="200" fill="${colour}"/></svg>`

let browser: Browser
let server: ServedSite
let site: string

test.beforeAll(({ chromium, smallSite }) => {
  site = smallSite.folder
  server = smallSite
  browser = chromium
})

type Files = Record<string, string | Uint8Array>

/** Drops files on the page, as from a file manager. */
async function dropFiles(page: Page, files: Files): Promise<void> {
  const packed = Object.entries(files).map(
    ([name, content]) => [name, Buffer.from(content).toString('base64')] as const,
  )
  const data = await page.evaluateHandle(files => {
    const data = new DataTransfer()
    for (const [name, content] of files)
      data.items.add(new File([Uint8Array.from(atob(content), char => char.charCodeAt(0))], name))
    return data
  }, packed)
  await page.dispatchEvent('.web-editor', 'drop', { dataTransfer: data })
}

/** Reads each slide's text, without whitespace, and the widths of its images. */
function readSlides(slides: Locator): Promise<{ letters: string; pictures: number[] }[]> {
  return slides.evaluateAll(all =>
    all.map(slide => {
      const layout = slide.querySelector('.slidev-layout')!
      return {
        letters: layout.textContent!.replaceAll(/\s/g, ''),
        pictures: [...layout.querySelectorAll('img')].map(image => image.naturalWidth),
      }
    }),
  )
}

/** Reads the slides that `podium present` shows for an article. */
async function readPresentedSlides(files: Files, count: number): Promise<Awaited<ReturnType<typeof readSlides>>> {
  const folder = await mkdtemp(join(tmpdir(), 'podium-desk-'))
  await mkdir(join(folder, 'pictures'))
  for (const [name, content] of Object.entries(files)) await writeFile(join(folder, name), content)
  const [article] = Object.keys(files) as [string]
  const page = await browser.newPage()
  const command = [PODIUM_CLI, 'present', join(folder, article), '--no-open', '--port', `${await findFreePort()}`]
  const talk = await startTalk('node', command)
  try {
    const shown = []
    await page.goto(`${talk.url}1`)
    for (let no = 1; no <= count; no++) {
      const slide = page.locator(`#slide-content .slidev-page-${no}`)
      await slide.locator('h1').first().waitFor({ timeout: 120_000 })
      await page.waitForFunction(() => [...document.images].every(({ complete }) => complete))
      shown.push(...(await readSlides(slide)))
      await page.keyboard.press('ArrowDown')
    }
    return shown
  } finally {
    await page.close()
    await talk.end()
    await rm(folder, { recursive: true })
  }
}

const readTitles = (page: Page) => page.locator('.thumb h1').allTextContents()

/** Reloads once the editor has dropped its copy of the unsaved work, which it would otherwise restore. */
async function reloadAfterSave(page: Page): Promise<void> {
  await expect.poll(() => page.evaluate(() => sessionStorage.length)).toBe(0)
  await page.reload()
}

describe('the web editor', () => {
  it('is within its budget, with one copy of the libraries that Mermaid uses too', async () => {
    const folder = join(site, 'desk')
    const names = await readdir(folder, { recursive: true })
    const sizes = await Promise.all(names.map(async name => (await stat(join(folder, name))).size))
    const licenses = await readFile(join(folder, 'licenses.txt'), 'utf8')

    expect(licenses.match(/(?<=^## )(?:elkjs|katex)(?= - )/gm)).toEqual(['elkjs', 'katex'])
    expect(sizes.reduce((sum, size) => sum + size) / 1000).toBeLessThan(BUDGETS.editor)
  })

  it('has the licences of its fonts and packages, but no local paths and no development build of Vue', async () => {
    const folder = join(site, 'desk')
    const licenses = await readFile(join(folder, 'licenses.txt'), 'utf8')
    expect(licenses).toMatch(/^## @vue\/runtime-dom - /m)
    expect(licenses).toMatch(/^## @fontsource-variable\/inter - [\s\S]*SIL OPEN FONT LICENSE/m)

    const names = (await readdir(folder, { recursive: true })).filter(name => /\.(?:js|html|css)$/.test(name))
    for (const name of [...names, `../${editorFileName}`]) {
      const text = await readFile(join(folder, name), 'utf8')
      expect(text.includes(join(projectRoot, 'packages')) || text.includes('[Vue warn]'), name).toBe(false)
    }
  })

  it('adds a sentence with its button, which never wraps onto its own line on a phone', async () => {
    const page = await browser.newPage({ viewport: { width: 390, height: 844 } })
    await page.goto(`${server.url}desk/?lang=en`)
    const story = 'They have done so since long before there were any gardens, or anybody to look after them.'
    await dropFiles(page, { 'garden.md': lesson.replace(/Bees look.*/, `<!-- slide: key -->$& ${story} ${story}`) })
    await page.getByRole('button', { name: /^Slide 2:/ }).click()
    const add = page.getByRole('button', { name: 'Show this sentence too' })
    await add.first().waitFor()
    const isAlone = (button: Element) =>
      button.getBoundingClientRect().left < [...button.previousElementSibling!.getClientRects()].at(-1)!.right - 1
    for (let readImageWidth = 320; readImageWidth <= 420; readImageWidth += 20) {
      await page.setViewportSize({ width: readImageWidth, height: 844 })
      expect(await add.first().evaluate(isAlone), `${readImageWidth} px`).toBe(false)
    }
    await add.first().click()
    await expect.poll(() => page.locator('.thumb').nth(1).textContent()).toMatch(/every flower\.\s+Colours tell/)
    await page.close()
  })

  it('restores unsaved work and its images after a reload', async () => {
    const page = await browser.newPage({ viewport: { width: 1280, height: 900 } })
    await page.goto(`${server.url}desk/?lang=en`)
    // The longest text file is opened as the article. After the edit below, this one is the longest.
    const notes = { 'notes.md': '# Notes\n\n'.padEnd(lesson.length - 1, 'x') }
    await dropFiles(page, {
      'garden.md': lesson,
      'bee.svg': createSvg('gold'),
      'bowl.svg': createSvg('navy'),
      ...notes,
    })
    await page.getByRole('button', { name: 'Edit the text' }).click()
    const cut = lesson.replace(' A stone in the water lets them stand.', '')
    await page.getByRole('textbox', { name: 'The article' }).fill(cut)
    await expect.poll(() => page.locator('.thumb').nth(4).textContent()).not.toContain('A stone')
    await page.getByRole('button', { name: /^Slide 3:/ }).click()
    await page.getByRole('button', { name: 'Hide', exact: true }).click()
    const left = ['The school garden', 'Why bees come', 'When they sleep', 'Where they drink', 'Questions?']
    await expect.poll(() => readTitles(page)).toEqual(left)
    await expect.poll(() => page.evaluate(() => Object.values(sessionStorage).join())).toContain('slide: hide start')
    await page.reload()
    await expect.poll(() => readTitles(page)).toEqual(left)
    await expect.poll(async () => (await readSlides(page.locator('.thumb')))[1]!.pictures).toEqual([300])

    const save = page.getByRole('button', { name: 'Save', exact: true })
    await Promise.all([page.waitForEvent('download'), save.click()])
    await expect.poll(() => page.evaluate(() => sessionStorage.length)).toBe(0)
    await page.close()
  })

  it(
    'edits, presents, prints and saves a dropped lesson, with the same slides as podium present',
    { tags: 'full' },
    async () => {
      const page = await browser.newPage({ viewport: { width: 1280, height: 900 } })
      const errors = await collectPageErrors(page, server.url)
      await page.goto(`${server.url}desk/?lang=en`)
      const pictures = { 'bee.svg': createSvg('gold'), 'bowl.svg': createSvg('navy') }
      await dropFiles(page, { 'garden.md': lesson, ...pictures })
      const first = [
        'The school garden',
        'Why bees come',
        'What they carry',
        'When they sleep',
        'Where they drink',
        'Questions?',
      ]
      await expect.poll(() => readTitles(page)).toEqual(first)

      // Edit three slides: select another sentence, change a title, and hide one.
      await page.getByRole('button', { name: /^Slide 2:/ }).click()
      await page.getByRole('button', { name: 'Colours tell them' }).click()
      const readSecondSlide = () => page.locator('.thumb').nth(1).textContent()
      await expect.poll(readSecondSlide).not.toContain('Bees look for food')
      expect(await readSecondSlide()).toContain('Colours tell them')
      // Add the first sentence, then remove it again.
      await page.getByRole('button', { name: 'Show this sentence too' }).click()
      await expect.poll(readSecondSlide).toMatch(/Bees look for food.*Colours tell them/)
      await page.getByRole('button', { name: 'Bees look for food' }).click()
      await expect.poll(readSecondSlide).not.toContain('Bees look for food')
      await page.getByRole('button', { name: /^Slide 3:/ }).click()
      await page.getByRole('textbox', { name: 'Title' }).fill('Pollen travels')
      await page.getByRole('textbox', { name: 'Title' }).press('Enter')
      await expect.poll(() => readTitles(page)).toContain('Pollen travels')
      await page.getByRole('button', { name: /^Slide 4:/ }).click()
      await page.getByRole('button', { name: 'Hide', exact: true }).click()
      const editedTitles = ['The school garden', 'Why bees come', 'Pollen travels', 'Where they drink', 'Questions?']
      await expect.poll(() => readTitles(page)).toEqual(editedTitles)
      // Removing one marker restores the slide.
      await page.getByRole('button', { name: /: Hidden up to here$/ }).click()
      await expect.poll(() => readTitles(page)).toEqual(editedTitles.toSpliced(3, 0, 'When they sleep'))
      await page.getByRole('button', { name: 'Hide', exact: true }).click()
      await expect.poll(() => readTitles(page)).toEqual(editedTitles)

      // The presentation starts at the open slide.
      await page.getByRole('button', { name: 'Present' }).click()
      await expect.poll(() => page.locator('.stage h1').textContent()).toBe('Where they drink')
      await page.keyboard.press('ArrowRight')
      await expect.poll(() => page.locator('.stage h1').textContent()).toBe('Questions?')
      // Space operates a button that has keyboard focus, and advances after a click on one.
      const previous = page.locator('.stage nav button').first()
      await previous.click()
      await page.keyboard.press('Space')
      await expect.poll(() => page.locator('.stage h1').textContent()).toBe('Questions?')
      await previous.press('Space')
      await expect.poll(() => page.locator('.stage h1').textContent()).toBe('Where they drink')
      await page.keyboard.press('Escape')

      await page.evaluate(() => {
        window.print = () => (document.body.dataset.printed = String(document.querySelectorAll('.print h1').length))
      })
      await page.getByRole('button', { name: 'Hand out' }).click()
      await page.getByRole('button', { name: /^Print or/ }).click()
      await expect.poll(() => page.locator('body').getAttribute('data-printed')).toBe('5')
      await page.getByRole('button', { name: 'Hand out' }).click()
      await page.evaluate(() => {
        window.print = () => (document.body.dataset.printed = document.querySelector('.lesson-pages')!.textContent!)
      })
      await page.getByRole('button', { name: /^Print the lesson/ }).click()
      // Text that isn't on the slide is printed next to it.
      await expect.poll(() => page.locator('body').getAttribute('data-printed')).toContain('Bees look for food')

      const save = page.getByRole('button', { name: 'Save', exact: true })
      const [saved] = await Promise.all([page.waitForEvent('download'), save.click()])
      const text = await readFile(await saved.path(), 'utf8')
      const withoutDirectives = text.replaceAll(/<!--.*?-->\n*/g, '')
      expect(withoutDirectives.replaceAll(/\n+/g, '\n')).toBe(lesson.replaceAll(/\n+/g, '\n'))
      const readThumbnails = () => readSlides(page.locator('.thumb'))
      await expect.poll(async () => (await readThumbnails()).flatMap(({ pictures }) => pictures)).toEqual([300, 300])
      const shown = await readThumbnails()

      // The saved file gives the same slides when reopened, and in `podium present`.
      await reloadAfterSave(page)
      await dropFiles(page, { 'garden.md': text, ...pictures })
      await expect.poll(() => readSlides(page.locator('.thumb'))).toEqual(shown)
      expect(errors).toEqual({ console: [], failed: [], foreign: [] })
      const onDisk = { 'garden.md': text, 'pictures/bee.svg': pictures['bee.svg'], 'bowl.svg': pictures['bowl.svg'] }
      expect(await readPresentedSlides(onDisk, shown.length)).toEqual(shown)
      await page.close()
    },
  )

  it('applies the same logo, colour and font as podium present', { tags: 'full' }, async () => {
    const folder = await mkdtemp(join(tmpdir(), 'podium-desk-'))
    const readFont = (name: string) =>
      readFile(resolveProjectPath(`node_modules/katex/dist/fonts/KaTeX_Main-${name}.woff2`))
    const files = {
      'garden.md': `---\nlogo: school.png\ncolour: "#a4123f"\nfont: Main-Regular.woff2\n---\n\n${lesson}`,
      'school.png': await readFile(resolveProjectPath('docs/images/article.png')),
      'Main-Regular.woff2': await readFont('Regular'),
      'Main-Bold.woff2': await readFont('Bold'),
    }
    const page = await browser.newPage()
    try {
      await page.goto(`${server.url}desk/?lang=en`)
      await dropFiles(page, files)
      const readStyle = () => page.locator('#own-look').textContent()
      await expect.poll(readStyle).toContain('Own font')
      for (const [name, content] of Object.entries(files)) await writeFile(join(folder, name), content)
      const { entry } = await compileArticle(join(folder, 'garden.md'), { outDir: join(folder, 'deck') })
      const look = parseSync(await readFile(entry, 'utf8'), entry).slides[0]!.frontmatter.look as BrandingConfig
      const stripFontUrls = (css: string) => css.replaceAll(/src: url\([^)]*\)/g, 'src')
      expect(stripFontUrls((await readStyle())!)).toBe(stripFontUrls(buildBrandingCss(look, dirname(entry))))
      const countLoadedFonts = () =>
        page.evaluate(
          () =>
            [...document.fonts].filter(({ family, status }) => family.includes('Own font') && status === 'loaded')
              .length,
        )
      await expect.poll(countLoadedFonts).toBe(2)
    } finally {
      await page.close()
      await rm(folder, { recursive: true })
    }
  })

  it('opens a Word document and saves it with its images as a ZIP that opens again', async () => {
    const page = await browser.newPage({ viewport: { width: 1280, height: 900 } })
    await page.goto(`${server.url}desk/?lang=en`)
    await dropFiles(page, { 'garden.docx': createWordLesson(['The garden', 'Why bees come'], 'They look for food.') })
    await expect.poll(() => readTitles(page)).toEqual(['The garden', 'Why bees come', 'Questions?'])
    await page.getByRole('button', { name: /^Slide 2:/ }).click()
    await page.getByRole('textbox', { name: 'Title' }).fill('Hungry bees')
    await page.getByRole('textbox', { name: 'Title' }).press('Enter')
    const editedTitles = ['The garden', 'Hungry bees', 'Questions?']
    await expect.poll(() => readTitles(page)).toEqual(editedTitles)
    const save = page.getByRole('button', { name: 'Save', exact: true })
    const [saved] = await Promise.all([page.waitForEvent('download'), save.click()])
    expect(saved.suggestedFilename()).toBe('garden.zip')
    await reloadAfterSave(page)
    await dropFiles(page, { 'garden.zip': await readFile(await saved.path()) })
    await expect.poll(() => readTitles(page)).toEqual(editedTitles)
    await expect
      .poll(async () => (await readSlides(page.locator('.thumb')))[1])
      .toEqual({
        letters: expect.stringContaining('Theylookforfood.'),
        pictures: [1],
      })
    await page.close()
  })

  it('works as a single file from disk and renders diagrams offline', { tags: 'full' }, async () => {
    const context = await browser.newContext({ offline: true })
    const page = await context.newPage()
    const file = pathToFileURL(join(site, editorFileName)).href
    const errors: string[] = []
    page.on('console', message => errors.push(message.text()))
    page.on('pageerror', error => errors.push(error.message))
    page.on('request', request => /^(?:file|data|blob|about):/.test(request.url()) || errors.push(request.url()))
    await page.goto(`${file}?lang=en`)
    const flowchart = '```mermaid\nflowchart LR\n  Sun --> Leaf\n```\n'
    const sequence = '```mermaid\nsequenceDiagram\n  Leaf->>Root: Water?\n```\n'
    await dropFiles(page, {
      'plant.md': `# Plants\n\n![A leaf](leaf.svg)\n\n${flowchart}\n${sequence}`,
      'leaf.svg': createSvg('green'),
    })
    const drawn = page.locator('.thumb svg:has([data-node])')
    await expect.poll(() => drawn.count()).toBe(2)
    await page.getByRole('button', { name: 'Present' }).click()
    await page.locator('.stage h1').waitFor()
    const [notes] = await Promise.all([context.waitForEvent('page'), page.keyboard.press('n')])
    await notes.locator('.notes-window h1').first().waitFor()
    await page.keyboard.press('ArrowRight')
    const readImageWidth = () =>
      notes
        .locator('.now img')
        .first()
        .evaluate(image => (image as HTMLImageElement).naturalWidth)
    await expect.poll(readImageWidth).toBeGreaterThan(0)
    expect(errors).toEqual([])
    await context.close()
  })

  it('measures the first label in another script as it does later ones', { tags: 'full' }, async () => {
    const page = await browser.newPage()
    await page.goto(`${server.url}desk/?lang=en`)
    const toArticle = (id: string) =>
      `# Squid\n\n## Arms\n\n\`\`\`mermaid\nflowchart LR\n  ${id}[Щупальца ≠ руки] --> B\n\`\`\`\n`
    const measureBox = async (id: string) => {
      await dropFiles(page, { 'squid.md': toArticle(id) })
      return page.locator(`.thumb [data-node="${id}"] rect`).first().getAttribute('width')
    }

    expect(await measureBox('First')).toBe(await measureBox('Later'))
    await page.close()
  })

  it.each([
    ['en', 'over the limit of 1000 cells'],
    ['fr', 'dépasse la limite de 1000 cellules'],
  ])('names the size limit of a diagram in %s', async (language, message) => {
    const page = await browser.newPage({ offline: true })
    await page.goto(`${pathToFileURL(join(site, editorFileName)).href}?lang=${language}`)
    await dropFiles(page, { 'grid.md': '# Grids\n\n## Wide\n\n```mermaid\nblock-beta\n  a space:9000000 b\n```\n' })

    await page.locator('.thumb', { hasText: 'space:9000000' }).click()
    await page.getByText(message).first().waitFor()
    await page.close()
  })

  it('compiles the same decks as the CLI', { tags: 'full' }, async () => {
    const [name] = (await readdir(join(site, 'desk/assets'))).filter(file => file.startsWith('deck.worker'))
    const articles = await Promise.all((await listFixtureArticles('articles')).map(path => readFile(path, 'utf8')))
    const page = await browser.newPage()
    await page.goto(`${server.url}desk/`)
    const workerTexts = await page.evaluate(
      async ({ name, articles }) => {
        const worker = new Worker(`./assets/${name}`, { type: 'module' })
        const texts: (string | undefined)[] = []
        for (const [id, source] of articles.entries()) {
          worker.postMessage({
            id,
            kind: 'deck',
            source,
            file: 'a.md',
            missing: 'is missing',
            notHere: 'runs',
          } satisfies WorkerRequest)
          const { data } = await new Promise<MessageEvent<{ result?: EditorDeck }>>(
            resolve => (worker.onmessage = resolve),
          )
          texts.push(data.result?.text)
        }
        return texts
      },
      { name, articles },
    )
    const findNothing = () => ({ problem: 'is missing' })
    const findText = () => undefined
    const compileToText = (source: string) =>
      compile(source, { file: 'a.md', findImage: findNothing, findText, diagrams: new Map() }).text
    expect(workerTexts).toEqual(articles.map(compileToText))
    await page.close()
  })
})

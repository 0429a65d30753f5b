import type { Browser, Page } from 'playwright-chromium'
import { execFileSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { pathToFileURL } from 'node:url'
import { expect, it, onTestFinished } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { readPdfText } from '../../packages/cli/src/export/pdf/read-pdf.ts'
import { createProject, PODIUM_CLI, readProject, SOURCE_CLI } from '../../packages/cli/test/run-podium.ts'
import { createTemplateParts, zipTemplate } from '../../packages/formats/test/pptx/create-template.ts'
import { findAll, readAttributes, readPptx } from '../../packages/formats/test/pptx/read-pptx.ts'
import { runCommand } from './command.ts'
import { test } from './fixtures.ts'
import { serveFolder } from './serve.ts'

const RE_DIAGRAM_RENDERER = /node_modules\/(?:mermaid|elkjs)\/|diagrams\/src\/mermaid\/(?:render|prepare-page)\.ts/
const RE_LABEL = /Stale|Fresh|Reload|\{\{6\*7\}\}\{id\}|Done/g
const RE_WHITESPACE = /\s/g

it('prints each state that a click removes and the last, as text, without Mermaid or ELK', async () => {
  const folder = createProject({
    'talk.md': '---\nlang: en\n---\n\n# Caches\n\n## Entries\n\n![An entry](a.drawing.svg)\n\nDone in a second.\n',
    'a.drawing.svg': readFileSync(resolveProjectPath('tests/fixtures/renderers/states.drawing.svg'), 'utf8'),
  })
  // The coverage report names every module that was loaded. A bundle would hide their names.
  const env = { ...process.env, NODE_V8_COVERAGE: join(folder, 'coverage') }
  const args = [SOURCE_CLI, 'export', 'talk.md', '--strict', '-o', 'talk.pdf']
  execFileSync(process.execPath, args, { cwd: folder, env, stdio: 'pipe' })

  const pages = await readPdfText(readFileSync(join(folder, 'talk.pdf')))
  expect(pages.slice(1, -1).map(page => page.replace(RE_WHITESPACE, '').match(RE_LABEL)?.sort())).toEqual([
    ['Done', 'Reload', 'Stale', '{{6*7}}{id}'],
    ['Done', 'Fresh', 'Reload', '{{6*7}}{id}'],
  ])

  const modules = Object.values(readProject(env.NODE_V8_COVERAGE)).join()
  expect(modules.includes('packages/diagrams/src/drawings/compile-drawing.ts')).toBe(true)
  expect(RE_DIAGRAM_RENDERER.exec(modules)?.[0]).toBeUndefined()
})

it("puts the icons' licence in an HTML file that has icons", () => {
  const folder = createProject({
    'talk.md': '---\nlang: en\n---\n\n# Keys\n\n## Locks\n\n![A lock](a.drawing.svg)\n',
    'a.drawing.svg': '<svg viewBox="0 0 868 330"><use href="#ph-lock" width="40"/></svg>',
  })
  const args = [PODIUM_CLI, 'export', 'talk.md', '--format', 'html', '-o', 'talk.html']
  execFileSync(process.execPath, args, { cwd: folder, stdio: 'pipe' })

  expect(readFileSync(join(folder, 'talk.html'), 'utf8').includes('Phosphor Icons')).toBe(true)
})

it(
  "keeps a full drawing's title, credit and click in the PDF and in PowerPoint, without the footer",
  { tags: 'full' },
  async () => {
    const folder = createProject({
      'talk.md':
        '---\nfooter: Conf\n---\n\n# Keys\n\n## Locks\n\n<!-- slide: credit Jo Pond -->\n\n![](a.drawing.svg)\n',
      'a.drawing.svg': '<svg class="full" viewBox="0 0 980 552"><text x="490" y="276" data-click="1">Open</text></svg>',
    })
    writeFileSync(join(folder, 'school.potx'), zipTemplate(createTemplateParts()))
    const exportTo = (file: string, ...options: string[]) => {
      const args = [PODIUM_CLI, 'export', 'talk.md', '--strict', '-o', file, ...options]
      execFileSync(process.execPath, args, { cwd: folder, stdio: 'pipe' })
      return readFileSync(join(folder, file))
    }

    const [, page] = await readPdfText(exportTo('talk.pdf'))
    const words = page!.replace(RE_WHITESPACE, '').match(/Conf|JoPond|Locks|Open/g)
    expect(words?.sort()).toEqual(['JoPond', 'Locks', 'Open'])

    for (const file of [exportTo('own.pptx'), exportTo('school.pptx', '--template', 'school.potx')]) {
      const { root, title, clicks } = readPptx(file).slides[1]!
      const shape = findAll(root, 'p:sp').find(({ textContent }) => textContent === 'Locks')!
      const bottom = Number(readAttributes(shape, 'a:off', 'y')[0]) + Number(readAttributes(shape, 'a:ext', 'cy')[0])

      expect({ title, clicks }).toEqual({ title: 'Locks', clicks: [['Open']] })
      expect(bottom).toBeLessThanOrEqual(0)
      expect(root.textContent).toContain('Jo Pond')
    }
  },
)

const ORBIT_TALK = {
  'talk.md': `---\nlang: en\n---\n\n# Moon\n\n## Orbit\n\n<!-- slide: layout code-drawing, incremental -->

\`\`\`js {1|2|3}\nrise()\nturn()\nshine()\n\`\`\`\n\n![An orbit](a.drawing.svg)\n\n## Tides\n\nThey follow it.\n`,
  'a.drawing.svg': `<svg viewBox="0 0 400 330">
    <circle class="solid blue shaded" cx="300" cy="165" r="20" data-transform="1: rotate(180 200 165)"/>
  </svg>`,
}

/** Opens a page whose animations stand still, so that a busy machine can't miss one. */
async function openFrozen(browser: Browser, url: string): Promise<Page> {
  const page = await browser.newPage({ reducedMotion: 'no-preference', serviceWorkers: 'block' })
  const session = await page.context().newCDPSession(page)
  await page.goto(url)
  await session.send('Animation.setPlaybackRate', { playbackRate: 0 })
  return page
}

/** Returns the Moon's centre in the middle of its transition, if it has one, and at rest. */
function sampleMove(page: Page, root: string): Promise<string[]> {
  return page.evaluate(root => {
    const moon = document.querySelector<SVGGElement>(`${root} [data-move]`)!
    const readCentre = () => {
      const { x, y } = new DOMMatrix(getComputedStyle(moon).transform).transformPoint({ x: 300, y: 165 })
      return `${Math.round(x)} ${Math.round(y)}`
    }

    const halfway = moon.getAnimations().map(transition => {
      transition.currentTime = Number(transition.effect!.getTiming().duration) / 2
      return readCentre()
    })
    document.getAnimations().forEach(animation => animation.cancel())
    return [...halfway, readCentre()]
  }, root)
}

/** Presses a key, waits until the slide shows that many lines, and samples the move. */
async function pressAndSample(page: Page, root: string, key: string, lines: number): Promise<string[]> {
  await page.keyboard.press(key)
  await expect.poll(() => page.locator(`${root} code > .line:visible`).count()).toBe(lines)
  return sampleMove(page, root)
}

async function expectOrbit(page: Page, root: string): Promise<void> {
  expect(await pressAndSample(page, root, 'ArrowRight', 2)).toEqual(['200 265', '100 165'])
  expect(await pressAndSample(page, root, 'ArrowLeft', 1)).toEqual(['200 265', '300 165'])

  await page.emulateMedia({ reducedMotion: 'reduce' })
  expect(await pressAndSample(page, root, 'ArrowRight', 2)).toEqual(['100 165'])
  await page.emulateMedia({ reducedMotion: 'no-preference' })
}

async function expectUniqueIds(page: Page): Promise<void> {
  const ids = await page.locator('.svg-drawing [id]').evaluateAll(parts => parts.map(({ id }) => id))
  const copies = await page.locator('.svg-drawing').count()

  expect(copies).toBeGreaterThan(1)
  expect(ids.length).toBeGreaterThanOrEqual(copies)
  expect(ids).toEqual([...new Set(ids)])
}

test('turns a part about its pivot in an HTML file, in step with the code', { tags: 'full' }, async ({ chromium }) => {
  const folder = createProject(ORBIT_TALK)
  const file = join(folder, 'talk.html')
  await runCommand(process.execPath, [PODIUM_CLI, 'export', join(folder, 'talk.md'), '--strict', '-o', file])
  const page = await openFrozen(chromium, `${pathToFileURL(file).href}#3`)
  const root = '.podium-page:not([inert])'

  expect(await pressAndSample(page, root, 'ArrowLeft', 3)).toEqual(['100 165'])
  await page.keyboard.press('ArrowLeft')
  await pressAndSample(page, root, 'ArrowLeft', 1)
  await expectOrbit(page, root)
  await expectUniqueIds(page)

  await page.emulateMedia({ media: 'print' })
  expect(await page.locator('[data-slide="2"]:not(.is-partial)').count()).toBe(2)
  expect(await sampleMove(page, '[data-slide="2"]')).toEqual(['300 165'])
})

test(
  'moves a part on a site and in its reading view, and prints a page before the move',
  { tags: 'full' },
  async ({ chromium }) => {
    const folder = createProject(ORBIT_TALK)
    const site = join(folder, 'talk-site')
    await runCommand(process.execPath, [PODIUM_CLI, 'build', join(folder, 'talk.md'), '--strict'])
    const server = await serveFolder(site)
    onTestFinished(() => server.close())

    const printed = await readPdfText(readFileSync(join(site, 'slides.pdf')))
    const lines = printed.slice(1, 3).map(text => text.replace(RE_WHITESPACE, '').match(/rise|turn|shine/g))
    expect(lines).toEqual([['rise'], ['rise', 'turn', 'shine']])

    const slides = await openFrozen(chromium, `${server.url}#/2?clicks=1`)
    const root = '#slideshow [data-slidev-no="2"]'
    await expect.poll(() => slides.locator(`${root} code > .line:visible`).count()).toBe(2)
    expect(await sampleMove(slides, root)).toEqual(['100 165'])
    await pressAndSample(slides, root, 'ArrowLeft', 1)
    await expectOrbit(slides, root)
    await slides.keyboard.press('o')
    await slides.locator('.svg-drawing').nth(1).waitFor({ state: 'attached' })
    await expectUniqueIds(slides)

    const reading = await openFrozen(chromium, `${server.url}read/`)
    await reading.locator('.picture [data-move]').waitFor()
    expect(await sampleMove(reading, '.picture')).toEqual(['100 165'])
    await reading.locator('.previous-step').click()
    expect(await sampleMove(reading, '.picture')).toEqual(['200 265', '300 165'])

    await reading.setViewportSize({ width: 390, height: 800 })
    await reading.locator('.enlarge').click()
    await expectUniqueIds(reading)
  },
)

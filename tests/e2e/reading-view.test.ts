import type { Browser, BrowserContextOptions, Page } from 'playwright-chromium'
import type { ServedSite } from './fixtures.ts'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import { readPdfText } from '../../packages/cli/src/export/pdf/read-pdf.ts'
import { BUDGETS } from '../budgets.ts'
import { findAxeViolations } from './axe.ts'
import { test } from './fixtures.ts'
import { measureSteps } from './measure-steps.ts'
import { decksToTest } from './source-slides.ts'
import { collectPageErrors } from './walk-deck.ts'

let browser: Browser
let server: ServedSite
let folder: string

test.beforeAll(({ chromium, talkSite }) => {
  folder = talkSite.folder
  server = talkSite
  browser = chromium
})

async function open<T>(path: string, options: BrowserContextOptions, inspect: (page: Page) => Promise<T>): Promise<T> {
  const context = await browser.newContext({ reducedMotion: 'reduce', ...options })
  try {
    const page = await context.newPage()
    const errors = await collectPageErrors(page, server.url)
    await page.goto(server.url + path)
    // Loading a font moves the text, and with it the current step of a scene.
    if (options.javaScriptEnabled !== false) await page.evaluate(() => document.fonts.ready)
    const result = await inspect(page)
    expect(errors).toEqual({ console: [], failed: [], foreign: [] })
    return result
  } finally {
    await context.close()
  }
}

const phone = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true }

it('keeps site.js within its budget', async () => {
  const script = await readFile(join(folder, 'site.js'))
  expect(gzipSync(script).length / 1000).toBeLessThan(BUDGETS.gzippedSiteScript)
})

describe.each(decksToTest)('the reading view in $language', ({ language }) => {
  it('stays within its budget for its first screen', async () => {
    const html = await readFile(join(folder, language, 'read/index.html'), 'utf8')
    const script = /<script type="module" src="([^"]+)"/.exec(html)![1]!
    const sizes = await Promise.all(
      ['index.html', script].map(async name => gzipSync(await readFile(join(folder, language, 'read', name))).length),
    )
    expect(sizes.reduce((sum, size) => sum + size) / 1000).toBeLessThan(BUDGETS.gzippedReadingViewPage)
  })

  it('is readable before site.js arrives', async () => {
    const page = await browser.newPage()
    try {
      // The request is never answered.
      await page.route('**/site.js', () => {})
      await page.goto(`${server.url}${language}/read/`, { waitUntil: 'domcontentloaded' })
      await page.waitForFunction(() => performance.getEntriesByName('first-contentful-paint').length > 0)

      expect(await page.locator('.passage').first().isVisible()).toBe(true)
    } finally {
      await page.close()
    }
  })

  it('steps through a scene by key and by tap, in portrait on a phone', async () => {
    await open(`${language}/read/#deployment-life`, phone, async page => {
      const scene = page.locator('.passage:has(#deployment-life) .scene')
      await scene.locator('.view-picture').waitFor()
      const readStep = () => scene.locator('li.now').evaluate(item => [...item.parentElement!.children].indexOf(item))
      expect(await readStep()).toBe(5)
      await scene.locator('.restart').tap()
      const first = await readStep()
      expect(first).toBe(0)
      await page.keyboard.press('ArrowRight')
      await expect.poll(readStep).toBe(first + 1)
      await scene.locator('.picture').tap()
      await expect.poll(readStep).toBe(first + 2)
      await page.keyboard.press('ArrowLeft')
      await expect.poll(readStep).toBe(first + 1)
      const box = await scene.locator('.picture').boundingBox()
      expect(box!.height).toBeGreaterThan(box!.width * 0.6)
      expect(
        await page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth),
      ).toBe(0)
    })
  })

  it('fits every diagram on the smallest phone, with text of at least 12 px', { tags: 'full' }, async () => {
    await open(`${language}/read/`, { ...phone, viewport: { width: 360, height: 640 } }, async page => {
      const figures = page.locator('.player:not(.scene) .view:visible')
      expect(await figures.count()).toBeGreaterThan(8)
      for (const figure of await figures.all()) {
        await figure.scrollIntoViewIfNeeded()
        await figure.locator('svg').first().waitFor()
        const { id, sideways, type } = await figure.evaluate(element => {
          const texts = [...element.querySelectorAll<SVGTextElement>('text')].filter(
            text => text.getClientRects()[0]?.width,
          )
          return {
            id: element.closest('.passage')!.querySelector('[id]')!.id,
            sideways: element.scrollWidth - element.clientWidth,
            type: Math.min(
              ...texts.map(text => Number.parseFloat(getComputedStyle(text).fontSize) * text.getScreenCTM()!.a),
            ),
          }
        })
        expect(sideways, id).toBe(0)
        expect(type, id).toBeGreaterThanOrEqual(12)
      }
    })
  })

  it('shows every step’s whole picture with its caption at 390 × 664', { tags: 'full' }, async () => {
    await open(`${language}/read/`, { ...phone, viewport: { width: 390, height: 664 } }, async page => {
      const players = await page.locator('.player:visible').all()
      expect(players.length).toBeGreaterThan(40)

      for (const player of players) {
        await player.scrollIntoViewIfNeeded()
        await player.locator('.picture > *').waitFor()
        const steps = await player.evaluate(measureSteps)
        for (const { name, ...step } of steps) expect.soft(step, name).toEqual({ outside: [], isOwnCaption: true })
      }
    })
  })

  it(
    'gives a picture the height of a phone in landscape, and wraps a long word in its caption',
    { tags: 'full' },
    async () => {
      await open(`${language}/read/#hub`, { ...phone, viewport: { width: 750, height: 340 } }, async page => {
        const player = page.locator('.passage:has(#hub) > .player')
        await player.locator('.picture > *').waitFor()
        expect((await player.evaluate(measureSteps)).flatMap(({ outside }) => outside)).toEqual([])
        expect((await player.locator('.picture').boundingBox())!.height).toBeGreaterThan(200)

        await player.locator('.now p').evaluate(caption => caption.append('x'.repeat(150)))
        expect(await player.locator('.step-list').evaluate(list => list.scrollWidth - list.clientWidth)).toBe(0)
      })
    },
  )

  it('shows the key step without JavaScript, and on request each caption below its own frame', async () => {
    await open(`${language}/read/#hub`, { javaScriptEnabled: false }, async page => {
      const images = page.locator('.passage:has(#hub) li:has(p) img:visible')
      const readWidths = () => images.evaluateAll(all => all.map(image => (image as HTMLImageElement).naturalWidth))
      await expect.poll(readWidths).toEqual([868])
      await page.locator('.passage:has(#hub) .restart').click()
      await expect.poll(readWidths).toEqual([868, 868, 868])
    })
  })

  it('shows the key step if the player fails to load', async () => {
    const page = await browser.newPage({ serviceWorkers: 'block' })
    await page.route('**/step-player-*.js', route => route.abort())
    await page.goto(`${server.url}${language}/read/#hub`)

    await expect.poll(() => page.locator('.passage:has(#hub) li:has(p) img:visible').count()).toBe(1)
    await page.close()
  })

  it('opens a link to a step with the picture on screen', async () => {
    await open(`${language}/read/#etcd-raft~step-6`, phone, async page => {
      const stage = page.locator('.passage:has(#etcd-raft) .stage')
      await expect.poll(() => stage.locator('.position').textContent()).toMatch(/^6\s/)
      await expect.poll(async () => Math.floor((await stage.boundingBox())!.y / 200)).toBe(0)
    })
  })

  it('opens the cluster at the current step', async () => {
    await open(`${language}/read/#deployment-life`, phone, async page => {
      const scene = page.locator('.passage:has(#deployment-life) .scene')
      await scene.locator('.view-picture').waitFor()
      await scene.locator('.restart').tap()
      await page.keyboard.press('ArrowRight')
      await expect
        .poll(() => scene.locator('.try').getAttribute('href'))
        .toBe(`${server.url}play/${language}.html#deployment-life/1`)
      await scene.locator('.try').click()
      await page.locator('.live-cluster[data-ready]').waitFor()
      expect(await page.locator('.live-cluster').getAttribute('aria-label')).toContain('2')
      expect(await page.evaluate(() => document.documentElement.lang)).toBe(language)
    })
  })

  it('accepts a tap on a line as an answer, and highlights the relevant lines', async () => {
    await open(`${language}/read/#the-thread`, phone, async page => {
      const which = page.locator('.passage:has(#the-thread) .which')
      expect(await which.locator('.answer').isVisible()).toBe(false)
      expect(await page.locator('.passage:has(#the-thread) .captions:not(.answer *)').count()).toBe(0)
      await which.locator('.line').nth(6).tap()
      await which.locator('.answer').waitFor()
      expect(await which.locator('.answered, .tapped').count()).toBe(1)
      expect(await which.getAttribute('class')).toContain('answered')
      expect(await which.locator('[data-label]').count()).toBe(3)
    })
  })

  it.each([
    { width: 1366, height: 768 },
    { width: 360, height: 640 },
  ])('keeps “Next step” on one line at $width px', async viewport => {
    await open(`${language}/read/`, { viewport }, async page => {
      const lineCounts = await page.locator('.next-step:visible').evaluateAll(buttons =>
        buttons.map(button => {
          const range = document.createRange()
          range.selectNodeContents(button)
          return range.getClientRects().length
        }),
      )
      expect([...new Set(lineCounts)]).toEqual([1])
      const overflows = await page
        .locator('.step-controls:visible')
        .evaluateAll(rows => rows.filter(row => row.scrollWidth > row.clientWidth + 1 || row.clientHeight > 52).length)
      expect(overflows).toBe(0)
    })
  })

  it.each([true, false])(
    'asks before each picture, and hides no explanation (JavaScript: %s)',
    async javaScriptEnabled => {
      await open(`${language}/read/`, { ...phone, javaScriptEnabled }, async page => {
        const explanation = ':is(.lead, .passage > :is(p, ol, ul), .player)'
        expect(await page.locator(`${explanation}:not(:visible)`).count()).toBe(0)
        expect(await page.locator('.passage:has(#who-got-up) > ol > li:visible').count()).toBe(7)

        expect(await page.locator('.ask ~ .player').count()).toBeGreaterThan(10)
        expect(await page.locator('.player:has(.step-controls) ~ .ask').count()).toBe(0)
        expect((await page.locator('.answer:visible').count()) > 0).toBe(!javaScriptEnabled)
      })
    },
  )

  it('holds back only the output of a command', async () => {
    await open(`${language}/read/#lab-delete`, {}, async page => {
      const passage = page.locator('.passage:has(#lab-delete)')
      expect(await passage.locator('.lead').isVisible()).toBe(true)
      expect(await passage.locator('.session:visible').textContent()).not.toContain('Running')

      await passage.locator('.prompt button').click()
      expect(await passage.locator('.session:visible').textContent()).toContain('Running')
    })
  })

  it.each([
    ['the reading view', 'read/#which-node', '.passage:has(#which-node)', '.feedback .now'],
    ['the slide', '#/which-node', '#slide-content', '.illustration-caption:visible'],
  ])('takes a node as the answer in %s, by tap and by key', async (_, path, root, reply) => {
    await open(`${language}/${path}`, phone, async page => {
      const getNode = (name: string) => page.locator(`${root} [role=button][data-choice="${name}"]`)
      await getNode('node-3').tap()
      await expect.poll(() => page.locator(reply).textContent()).toContain('Insufficient cpu')

      // After a tap, the space bar advances the slides unless Tab has moved the focus.
      await getNode('node-1').press('Tab')
      await page.keyboard.press('Space')
      await expect.poll(() => page.locator(reply).textContent()).toMatch(/node-2 (?:passes|passe) /)
      expect(await getNode('node-2').getAttribute('aria-pressed')).toBe('true')
      expect(page.url()).toContain('which-node')
    })
  })

  it('reveals an answer on request, and shows all answers without JavaScript', async () => {
    const answer = '.passage:has(#etcd-watch) .answer'
    await open(`${language}/read/`, {}, async page => {
      expect(await page.locator(answer).isVisible()).toBe(false)
      await page.locator('.passage:has(#etcd-watch) .ask button').click()
      expect(await page.locator(answer).isVisible()).toBe(true)
    })
    expect(
      await open(`${language}/read/`, { javaScriptEnabled: false }, page => page.locator(answer).isVisible()),
    ).toBe(true)
  })

  it('prints one step of every figure and every answer, in at most 55 pages', { tags: 'full' }, async () => {
    await open(`${language}/read/`, {}, async page => {
      expect((await readPdfText(await page.pdf({ format: 'A4' }))).length).toBeLessThanOrEqual(55)

      await page.emulateMedia({ media: 'print' })
      await page.evaluate(() => dispatchEvent(new Event('beforeprint')))
      expect(await page.locator('.key-step > svg:visible').count()).toBe(await page.locator('.player').count())
      expect(await page.locator(':is(.stage, button, .prompt):visible').count()).toBe(0)
      expect(await page.locator(':is(.answer, .lab > .session):not(:visible)').count()).toBe(0)
    })
  })

  it.each(['light', 'dark'] as const)('has no axe violations in the %s scheme', { tags: 'full' }, async colorScheme => {
    expect(await open(`${language}/read/`, { colorScheme }, page => findAxeViolations(page, true))).toEqual([])
  })
})

it('gives each page its own title, description and preview image, in its language', async () => {
  const pages = ['', 'en/', 'en/read/', 'play/en.html', 'fr/', 'fr/read/', 'play/fr.html']
  const metadata = await Promise.all(
    pages.map(async path => {
      const html = await readFile(join(folder, path.endsWith('.html') ? path : `${path}index.html`), 'utf8')
      const readMeta = (name: string) =>
        new RegExp(`<meta (?:name|property)="${name}" content="([^"]+)"`).exec(html)?.[1]
      const picture = readMeta('og:image')!
      const { length } = await readFile(join(folder, path.replace(/[^/]*$/, ''), picture))
      return {
        title: /<title>([^<]+)/.exec(html)?.[1],
        description: readMeta('description'),
        picture: path.replace(/[^/]*$/, '') + picture,
        isPicture: length > 10_000,
        language: /<html[^>]* lang="(\w+)/.exec(html)?.[1],
      }
    }),
  )
  expect(metadata.every(({ title, description, isPicture }) => title && description && isPicture)).toBe(true)
  for (const key of ['title', 'description', 'picture'] as const)
    expect(new Set(metadata.map(one => one[key])).size, key).toBe(pages.length)
  expect(metadata.map(({ language }) => language)).toEqual(['en', 'en', 'en', 'en', 'fr', 'fr', 'fr'])
})

it('gives the reading time of the home page', async () => {
  const [minutes] = /\d+ minutes/.exec(await open('', {}, page => page.locator('.cover:visible').innerHTML()))!
  const byline = await open('en/read/', {}, page => page.locator('.byline').textContent())
  expect(byline).toContain(`${minutes} to read, plus`)
})

it('numbers the slides alike in the footer and in a phone’s toolbar', async () => {
  await open('en/#/api-conflict', phone, async page => {
    const footer = await page.locator('#slide-content .footer-page:visible').textContent()
    expect(footer).toMatch(/^A\d+ \/ A\d+$/)
    // The prerendered first slide has a toolbar too, until it is removed.
    await expect.poll(() => page.locator('.reader-place > span').allTextContents()).toEqual([footer])
  })
})

it('has no axe violations on the home page', async () => {
  expect(await open('', {}, page => findAxeViolations(page, true))).toEqual([])
})

it('searches the text and scrolls to the match', async () => {
  await open('en/read/', { viewport: { width: 1280, height: 800 } }, async page => {
    await page.getByRole('searchbox').fill('410')
    const found = page.locator('#site-header .results a')
    await found.first().waitFor()
    await found.first().click()
    await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(500)
  })
})

import type { Page } from 'playwright-chromium'
import type { Language } from '../../packages/client/src/locales/translate.ts'
import { readFileSync } from 'node:fs'
import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { projectRoot } from '../../packages/cli/src/log/run-command.ts'
import { readSlides } from '../../packages/cli/src/slidev/restore-deck.ts'
import { getSceneCaptions } from '../../packages/kubernetes/src/scene-files/presenter-cues.ts'
import { findAxeViolations } from './axe.ts'
import { useBuiltSite } from './fixtures.ts'
import { waitForSlide } from './geometry.ts'
import { decksToTest, findLongScene, readSourceSlides } from './source-slides.ts'

const site = useBuiltSite()

describe('the home page', () => {
  const readStartLinks = (page: Page) =>
    page.locator('main:visible .start').evaluateAll(links => links.map(link => link.getAttribute('href')))

  it.each([
    ['fr-CA', 'fr'],
    ['en-GB', 'en'],
    ['de', 'en'],
  ])('greets a visitor with locale %s in %s', async (locale, language) => {
    expect(await site.open('', { locale }, readStartLinks)).toEqual([`${language}/read/`])
  })

  it('shows both languages without JavaScript', async () => {
    expect(await site.open('', { javaScriptEnabled: false }, readStartLinks)).toEqual(['en/read/', 'fr/read/'])
  })
})

const phone = { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true }

describe.each(decksToTest)('the site in $language', ({ language, entry }) => {
  it('opens on its cover, in its language, with its own icon', async () => {
    const [cover] = await readSourceSlides(entry)
    const found = await site.open(`${language}/`, {}, async page => {
      await waitForSlide(page)
      return {
        lang: await page.locator('html').getAttribute('lang'),
        title: await page.title(),
        heading: await page.locator('#slide-content h1:visible').textContent(),
        icon: await page.locator('link[rel=icon]').getAttribute('href'),
      }
    })
    expect(found).toEqual({ lang: language, title: cover!.title, heading: cover!.title, icon: './favicon.svg' })
  })

  it('opens a slide by its alias, keeps it on reload, and supports the back button', async () => {
    const slide = (await readSourceSlides(entry)).at(-3)!
    await site.open(`${language}/#/${slide.alias}`, { reducedMotion: 'reduce' }, async page => {
      const readSlideNumber = () => page.locator('#slide-content .slidev-page:visible').getAttribute('data-slidev-no')
      await waitForSlide(page)
      expect(await readSlideNumber()).toBe(String(slide.number))
      await page.reload()
      await waitForSlide(page)
      expect(await readSlideNumber()).toBe(String(slide.number))
      await page.keyboard.press('ArrowLeft')
      await page.waitForURL(url => !url.hash.startsWith(`#/${slide.alias}`))
      await page.goBack()
      await page.waitForURL(url => url.hash.startsWith(`#/${slide.alias}`))
    })
  })

  it('prefetches the next slide, including its scene', async () => {
    const scene = findLongScene(await readSourceSlides(entry))
    const [caption] = await getSceneCaptions('deployment-life', undefined, language as Language)
    const assets = join(site.folder(), language, 'assets')
    const chunk = (await readdir(assets)).find(
      name => /^md-.*\.js$/.test(name) && readFileSync(join(assets, name), 'utf8').includes(caption!),
    )
    const options = { reducedMotion: 'reduce', serviceWorkers: 'block' } as const
    await site.open(`${language}/#/${scene.number - 1}`, options, async page => {
      const url = `${site.url()}${language}/assets/${chunk}`
      await page.waitForFunction(url => document.querySelector(`link[href="${url}"]`), url)
      // The prefetch has started. Wait for its stylesheets, and for the chunk's imports.
      await page.waitForFunction(() =>
        [...document.querySelectorAll<HTMLLinkElement>('link[rel=stylesheet]')].every(({ sheet }) => sheet),
      )
      await page.evaluate(`import(${JSON.stringify(url)}).then(() => {})`)
      await waitForSlide(page)
      await page.context().setOffline(true)
      await page.keyboard.press('ArrowDown')
      await page.locator(`[data-slidev-no="${scene.number}"] .scene:visible`).waitFor()
      expect(await page.locator('.slidev-slide-loading:visible').count()).toBe(0)
    })
  })

  it('shows readers the article text but no speaker notes', async () => {
    const slides = await readSlides(entry)
    const slide = slides.find(({ frontmatter }) => frontmatter.routeAlias === 'who-runs-what')!
    // The text appears at the last click; Slidev clamps the number.
    const at = `${language}/#/${slide.frontmatter.routeAlias}?clicks=99`
    const [[first]] = slide.frontmatter.articleNotes
    const [, excerpt] = /<strong>([^<`*]{20,})/.exec(slide.note!.split('\n')[first - 1]!)!
    const getBox = async (page: Page, selector: string) => (await page.locator(selector).boundingBox())!
    await site.open(at, { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true }, async page => {
      await waitForSlide(page)
      await expect.poll(() => page.locator('.article-text').textContent()).toContain(excerpt!)
      const [text, canvas] = [await getBox(page, '.article-text'), await getBox(page, '#slide-content')]
      expect(text.y).toBeGreaterThanOrEqual(canvas.y + canvas.height)
    })
    await site.open(at, { viewport: { width: 1440, height: 820 } }, async page => {
      await waitForSlide(page)
      expect(await page.locator('.article-text').isVisible()).toBe(false)
      await page.keyboard.press('r')
      await page.locator('.article-text').getByText(excerpt!).waitFor()
      // The slide shrinks in a later frame.
      await waitForSlide(page)
      const [text, canvas] = [await getBox(page, '.article-text'), await getBox(page, '#slide-content')]
      expect(text.x).toBeGreaterThanOrEqual(canvas.x + canvas.width)
      await page.reload()
      await page.locator('.article-text').getByText(excerpt!).waitFor()
      await page.locator('.article-button').click()
      await expect.poll(async () => (await getBox(page, '#slide-content')).width).toBeGreaterThan(canvas.width)

      // The button can lie on a coloured band, so it needs its own background, also without the pointer.
      await page.mouse.move(0, 400)
      await page.locator('.article-button').blur()
      const style = await page.locator('.article-button').evaluate(button => {
        const { color, backgroundColor, borderTopWidth } = getComputedStyle(button)
        return [color, backgroundColor, borderTopWidth]
      })
      const opaque = expect.stringMatching(/^rgb\(/)
      expect(style).toEqual([opaque, opaque, '1px'])
    })
    const scripts = await readdir(join(site.folder(), language, 'assets'))
    const written = await Promise.all(
      scripts
        .filter(name => /\.js(?:on)?$/.test(name))
        .map(name => readFile(join(site.folder(), language, 'assets', name), 'utf8')),
    )
    expect(written.some(text => text.includes(excerpt!))).toBe(true)
    const [spoken] = /[\p{L} ,]{30,}/u.exec(slide.note!.split('[click]')[1]!)!
    expect(written.filter(text => /Ask the audience|Question au public/.test(text) || text.includes(spoken))).toEqual(
      [],
    )
  })

  it('has no axe violations on whole pages, on desktop and on a phone', async () => {
    const scene = findLongScene(await readSourceSlides(entry))
    for (const [at, options] of [
      [`${language}/#/${scene.number}`, {}],
      [`${language}/#/${scene.number}`, phone],
      ['play/', {}],
      ['play/', phone],
    ] as const) {
      await site.open(at, { ...options, locale: language, reducedMotion: 'reduce' }, async page => {
        await page
          .locator(at === 'play/' ? '.live-cluster[data-ready]' : '#page-root nav [title]')
          .first()
          .waitFor({ state: 'attached' })
        if (at !== 'play/') await waitForSlide(page)
        expect(await findAxeViolations(page, true), at).toEqual([])
      })
    }
  })

  it('advances on a click, and shows navigation buttons at the edges', async () => {
    const scene = findLongScene(await readSourceSlides(entry))
    await site.open(
      `${language}/#/${scene.number}`,
      { viewport: { width: 1280, height: 720 }, reducedMotion: 'reduce' },
      async page => {
        await waitForSlide(page)
        await page.locator('#slide-content h1:visible').click()
        await page.waitForURL(url => url.hash.endsWith('clicks=1'))
        await page.locator('.reader-edges button').last().click()
        await page.waitForURL(url => url.hash.endsWith('clicks=2'))
        await page.locator('.reader-edges button').first().click()
        await page.waitForURL(url => url.hash.endsWith('clicks=1'))
      },
    )
  })

  it('offers the other language in Slidev’s toolbar', async () => {
    await site.open(`${language}/#/3`, { viewport: { width: 1280, height: 720 } }, async page => {
      await waitForSlide(page)
      expect(await page.locator('.reader-bar').count()).toBe(0)
      const link = page.locator('#page-root nav .nav-language')
      await link.waitFor()
      // The toolbar appears when the pointer reaches its corner.
      await page.mouse.move(20, 700)
      await link.click()
      await page.waitForURL(url => !url.pathname.endsWith(`/${language}/`) && url.hash.length > 2)
    })
  })
})

it('loads no resources from other hosts', async () => {
  const files = (await readdir(site.folder(), { recursive: true })).filter(name => /\.(?:html|css)$/.test(name))
  expect(files.length).toBeGreaterThan(4)
  for (const name of files) {
    // Links are followed, not fetched.
    const text = (await readFile(join(site.folder(), name), 'utf8')).replace(/<a [^>]*>/g, '')
    expect(
      text.match(/(?:src|href)="(?:https?:)?\/\/[^"]*|url\(["']?(?:https?:)?\/\/[^)]*|@import[^;]*\/\/[^;]*/g) ?? [],
      name,
    ).toEqual([])
  }
})

it('contains only one 404.html, and no _redirects, web editor, Mermaid, Monaco or KaTeX', async () => {
  const names = await readdir(site.folder(), { recursive: true })
  expect(names.filter(name => /^desk|404\.html|_redirects|mermaid|monaco|katex/i.test(name))).toEqual(['404.html'])
})

it('contains no local paths and no development build of Vue', async () => {
  const names = (await readdir(site.folder(), { recursive: true })).filter(name => /\.(?:js|html|css)$/.test(name))
  const found = names.filter(name => {
    const text = readFileSync(join(site.folder(), name), 'utf8')
    return text.includes(join(projectRoot, 'packages')) || text.includes('[Vue warn]')
  })
  expect(found).toEqual([])
})

it('includes the licences of its fonts and packages next to each page', async () => {
  for (const page of ['en', 'fr', 'en/read', 'fr/read', 'play']) {
    const text = await readFile(join(site.folder(), page, 'licenses.txt'), 'utf8')
    if (!page.endsWith('read')) expect(text, page).toMatch(/^## @vue\/runtime-dom - /m)
    if (page !== 'play') expect(text, page).toMatch(/^## @fontsource-variable\/inter - [\s\S]*SIL OPEN FONT LICENSE/m)
  }
})

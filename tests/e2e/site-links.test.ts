import { existsSync } from 'node:fs'
import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { resolveRequestPath } from '../../packages/cli/src/site/serve-folder.ts'
import { phone } from './exercise-page.ts'
import { useBuiltSite } from './fixtures.ts'
import { decks, readSourceSlides } from './source-slides.ts'

const site = useBuiltSite()

it('links only to files, slides and headings that the site has', async () => {
  const root = new URL(site.url())
  const routes = new Set((await readSourceSlides(decks[0]!.entry)).map(({ alias }) => `#/${alias}`))
  // A script sets the link in 404.html, which site-header.test.ts checks.
  const pages = (await readdir(site.folder(), { recursive: true })).filter(name => /(?<!^404)\.html$/.test(name))
  const broken: string[] = []
  let count = 0
  for (const name of pages) {
    const html = await readFile(join(site.folder(), name), 'utf8')
    for (const [, href] of html.matchAll(/<(?:a|link|script|img)\b[^>]*? (?:href|src)="([^"]+)"/g)) {
      const { origin, pathname, hash } = new URL(href!, new URL(name, root))
      if (origin !== root.origin) continue
      count += 1
      const file = resolveRequestPath(site.folder(), root.pathname, pathname)
      const hasTarget = hash.startsWith('#/')
        ? routes.has(hash)
        : !href!.startsWith('#') || html.includes(` id="${decodeURIComponent(hash.slice(1))}"`)
      if (!file || !existsSync(file) || !hasTarget) broken.push(`${name}: ${href}`)
    }
  }
  expect(count).toBeGreaterThan(100)
  expect(broken).toEqual([])
})

it('follows a link in the text below a slide', () =>
  site.open('en/#/deployment-life', phone, async page => {
    await page.getByRole('button', { name: 'Show it now' }).tap()
    await page.locator('.article-text').getByRole('link', { name: 'a Service' }).tap()
    await page.getByRole('heading', { name: 'Pods change. A Service keeps its address.' }).waitFor()
    expect(page.url()).toBe(`${site.url()}en/#/the-service`)
  }))

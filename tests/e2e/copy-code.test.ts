// @module-tag full
/** The Copy button of a code block, on a built site's slides and in its reading view. */
import type { Browser, BrowserContextOptions, Page } from 'playwright-chromium'
import type { FileServer } from './serve.ts'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { afterAll, expect, it, onTestFinished } from 'vitest'
import { PODIUM_CLI } from '../../packages/cli/test/run-podium.ts'
import { runCommand } from './command.ts'
import { test } from './fixtures.ts'
import { serveFolder } from './serve.ts'

const SCRIPT = '# Installer les paquets\nnpm install\n\n# rm -r build\nnpm test'
const APPLY = `kubectl apply -f - <<EOF > "é.log"\nname: '{{ a }} & 100%'\nEOF`
const BLOCKS = [
  { language: 'console', code: '$ kubectl get nodes\nNAME     AGE\nnode-a   3d', copied: 'kubectl get nodes' },
  { language: 'powershell', code: 'PS C:\\lab> kubectl version\nClient Version: v1.31.0', copied: 'kubectl version' },
  { language: 'bash', code: `$ ${APPLY}\npod/a created`, copied: APPLY },
  { language: 'pycon', code: '>>> 1 + 1\n2', copied: '1 + 1' },
  { language: 'bash', code: SCRIPT, copied: SCRIPT },
]
const SECTIONS = BLOCKS.map(({ language, code }, index) => `## Bloc ${index}\n\n\`\`\`${language}\n${code}\n\`\`\``)
const ARTICLE = `---\ntitle: Commandes\nlang: fr\n---\n\n${SECTIONS.join('\n\n')}\n\n## Fin\n\nVoilà tout.\n`
const LABEL = { name: 'Copier le code' }

let folder: string
let server: FileServer
let browser: Browser

test.beforeAll(async ({ chromium }) => {
  folder = await mkdtemp(join(tmpdir(), 'podium-test-'))
  const article = join(folder, 'commandes.md')
  await writeFile(article, ARTICLE)
  await runCommand(process.execPath, [PODIUM_CLI, 'build', article, '--output', join(folder, 'site')])
  server = await serveFolder(join(folder, 'site'), '/course/')
  browser = chromium
})
afterAll(async () => {
  await server?.close()
  await rm(folder, { recursive: true, force: true })
})

async function openPage(path: string, options: BrowserContextOptions = {}): Promise<Page> {
  const permissions = ['clipboard-read', 'clipboard-write']
  const page = await browser.newPage({ serviceWorkers: 'block', permissions, ...options })
  onTestFinished(() => page.close())
  await page.goto(server.url + path)
  return page
}

async function expectClipboard(page: Page, text: string): Promise<void> {
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe(text)
}

it.each([
  [640, 480],
  [1024, 768],
  [1920, 1080],
])('copies the commands of each slide at %i×%i, and stays on it', async (width, height) => {
  const page = await openPage('#/2', { viewport: { width, height } })

  for (const [index, { copied }] of BLOCKS.entries()) {
    await page.goto(`${server.url}#/${index + 2}`)
    const slide = page.locator(`#slide-content [data-slidev-no="${index + 2}"]`)
    await slide.locator('pre').hover()
    const button = slide.getByRole('button', LABEL)

    const box = (await button.boundingBox())!
    const arrow = (await page.locator('.reader-edges button').last().boundingBox())!
    expect(box.x + box.width).toBeLessThanOrEqual(arrow.x)

    await button.click()
    await expectClipboard(page, copied)
    expect(await slide.isVisible()).toBe(true)
  }
})

it('copies them in the reading view, with the keyboard', async () => {
  const page = await openPage('read/')

  for (const [index, { copied }] of BLOCKS.entries()) {
    await page.getByRole('button', LABEL).nth(index).press('Enter')
    await expectClipboard(page, copied)
  }
  expect(await page.locator('.copy-code [role=status]').last().textContent()).toBe('Copié')

  await page.emulateMedia({ media: 'print' })
  await expect.poll(() => page.locator('.copy-code > :visible').count()).toBe(0)
})

it('copies them on a phone, without the clipboard API', async () => {
  const page = await openPage('read/', { viewport: { width: 360, height: 640 }, hasTouch: true, isMobile: true })
  await page.evaluate(() => Object.assign(navigator.clipboard, { writeText: undefined }))

  await page.getByRole('button', LABEL).nth(2).tap()
  await expectClipboard(page, APPLY)
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360)
})

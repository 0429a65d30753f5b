import { copyFile, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { replaceVideosWithStills } from '../../src/build/pdf/video-stills.ts'
import { serveFolder } from '../../src/build/site/serve-folder.ts'
import { resolveProjectPath } from '../../src/paths.ts'
import { launchBrowser } from './browser.ts'

it('prints a video as a still frame without controls, or its label if it can’t be played', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'podium-films-'))
  const [browser, server] = [await launchBrowser(), await serveFolder(folder)]
  try {
    const page = await browser.newPage()
    await copyFile(resolveProjectPath('tests/fixtures/red-rectangle.webm'), join(folder, 'film.webm'))
    await writeFile(join(folder, 'broken.webm'), 'no film')
    await writeFile(
      join(folder, 'index.html'),
      '<video src="film.webm" aria-label="A square" controls></video>' +
        '<video src="broken.webm" aria-label="Another" controls></video>',
    )
    await page.goto(server.url)
    await replaceVideosWithStills(page)
    expect(await page.locator('video').count()).toBe(0)
    expect(
      await page.getByRole('img', { name: 'A square' }).evaluate((image: HTMLImageElement) => image.naturalWidth),
    ).toBe(300)
    expect(await page.locator('p').textContent()).toBe('Another')
  } finally {
    await browser.close()
    await server.close()
    await rm(folder, { recursive: true, force: true })
  }
})

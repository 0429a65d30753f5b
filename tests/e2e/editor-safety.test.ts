import type { Browser, Page } from 'playwright-chromium'
import type { FileServer } from './serve.ts'
import { Buffer } from 'node:buffer'
import { mkdtemp, readFile, rename, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate'
import { imageSize } from 'image-size'
import { afterAll, afterEach, beforeEach, describe, expect, it } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { copyEditor } from '../../packages/cli/src/site/copy-editor.ts'
import { createWordLesson } from '../../packages/formats/test/converters/word-document.ts'
import { expectOrbitSlides, ORBIT_FILES } from '../../packages/formats/test/pptx/orbit-article.ts'
import { expectPondSlides, POND_ARTICLE } from '../../packages/formats/test/pptx/pond-article.ts'
import { readParagraphs, readPptx, readPptxText } from '../../packages/formats/test/pptx/read-pptx.ts'
import { test } from './fixtures.ts'
import { serveFolder } from './serve.ts'

const LESSON = '# Ponds\n\n## Frogs\n\nFrogs lay eggs.\n'

let folder: string
let browser: Browser
let server: FileServer
let page: Page

test.beforeAll(async ({ chromium }) => {
  folder = await mkdtemp(join(tmpdir(), 'podium-editor-'))
  await copyEditor(folder)
  server = await serveFolder(folder)
  browser = chromium
})
beforeEach(async () => {
  page = await browser.newPage({ viewport: { width: 1280, height: 800 } })
  await page.goto(`${server.url}desk/?lang=en`)
})
afterEach(() => page.close())
afterAll(async () => {
  await server?.close()
  await rm(folder, { recursive: true })
})

const getButton = (name: string) => page.getByRole('button', { name, exact: true })
const getTextbox = () => page.getByRole('textbox', { name: 'The article' })
const readTitles = () => page.locator('.thumb h1').allTextContents()

async function dropFile(name: string, content: string | Uint8Array): Promise<void> {
  const dataTransfer = await page.evaluateHandle(
    ({ name, bytes }) => {
      const data = new DataTransfer()
      data.items.add(new File([new Uint8Array(bytes)], name))
      return data
    },
    { name, bytes: [...Buffer.from(content)] },
  )
  await page.dispatchEvent('.web-editor', 'drop', { dataTransfer })
}

/** Writes `lesson.md` in the browser's private file system, and makes the file picker return its real handle. */
function writeLesson(content: string | Uint8Array): Promise<void> {
  return page.evaluate(
    async bytes => {
      const handle = await (await navigator.storage.getDirectory()).getFileHandle('lesson.md', { create: true })
      const stream = await handle.createWritable()
      await stream.write(new Uint8Array(bytes))
      await stream.close()
      Object.assign(window, { showOpenFilePicker: async () => [handle] })
    },
    [...Buffer.from(content)],
  )
}

function readLesson(): Promise<string> {
  return page.evaluate(async () => {
    const handle = await (await navigator.storage.getDirectory()).getFileHandle('lesson.md')
    return (await handle.getFile()).text()
  })
}

async function append(text: string): Promise<void> {
  await getButton('Edit the text').click()
  await getTextbox().fill((await getTextbox().inputValue()) + text)
  await getButton('Done').click()
}

async function download(button: RegExp): Promise<Buffer> {
  const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: button }).click()])
  return readFile(await file.path())
}

async function listOutputs(): Promise<string[]> {
  await getButton('Hand out').click()
  const names = await page.locator('.menu-list b').allTextContents()
  await getButton('Hand out').click()
  return names
}

async function exportSingleFile(): Promise<{ html: string; images: Buffer[] }> {
  await getButton('Hand out').click()
  const html = (await download(/^Slides in one file/)).toString()
  const images = [...html.matchAll(/<img[^>]* src="data:[^,]*,([^"]*)"/g)].map(match =>
    Buffer.from(match[1]!, 'base64'),
  )
  return { html, images }
}

it('shows an incremental list whole in its thumbnail', { tags: 'full' }, async () => {
  await dropFile('steps.md', '# Ponds\n\n## Stages\n\n<!-- slide: incremental -->\n\n- Egg\n- Tadpole\n- Frog\n')
  await page.locator('.thumb li', { hasText: 'Frog' }).waitFor({ state: 'attached' })
  await expect.poll(() => page.locator('.thumb li.waiting').count()).toBe(0)
})

it("asks to save a Windows-1252 file as UTF-8, and doesn't open it", async () => {
  await writeLesson(Buffer.from('# Lesson\n\n## L\x92\xE9t\xE9\n', 'latin1'))
  await getButton('Choose a file').click()
  await expect.poll(() => page.getByRole('alert').textContent()).toMatch(/line 3.*UTF-8/)
  expect(await getButton('Save').count()).toBe(0)
})

it('offers a download instead of overwriting a file that changed on disk', async () => {
  await writeLesson(LESSON)
  await getButton('Choose a file').click()
  await append('Mine.')
  const theirs = LESSON.replace('eggs', 'EGGS')
  await writeLesson(theirs)
  await getButton('Save').click()
  await expect.poll(() => page.getByRole('alert').textContent()).toContain('changed on disk')
  expect((await download(/^Download my version/)).toString()).toBe(`${LESSON}Mine.`)
  expect(await readLesson()).toBe(theirs)
})

it('asks before another file replaces unsaved edits', async () => {
  await dropFile('a.md', LESSON)
  await append('\n## Mine\n\nUnsaved.')
  await Promise.all([
    page.waitForEvent('dialog').then(dialog => dialog.dismiss()),
    dropFile('b.md', '# Other\n\nText.'),
  ])
  await getButton('Edit the text').click()
  expect(await getTextbox().inputValue()).toContain('Unsaved.')
  await Promise.all([page.waitForEvent('dialog').then(dialog => dialog.accept()), dropFile('b.md', '# Other\n\nText.')])
  await expect.poll(() => getTextbox().inputValue()).toBe('# Other\n\nText.')
})

it('restores unsaved work once a site that lost its editor has it again', async () => {
  await dropFile('a.md', LESSON)
  await append('\n## Mine\n\nUnsaved.')
  await page.evaluate(() => navigator.serviceWorker.ready.then(() => {}))
  page.on('dialog', dialog => void dialog.accept())

  await rename(join(folder, 'desk'), join(folder, 'removed'))
  const response = await page.reload().finally(() => rename(join(folder, 'removed'), join(folder, 'desk')))
  expect(response?.status()).toBe(404)

  await page.reload()
  await expect.poll(readTitles).toContain('Mine')
})

it('restores unsaved work that release 9b7368f stored', async () => {
  const photo = await readFile(resolveProjectPath('tests/fixtures/image-metadata/photo.png'))
  const text = `${LESSON}\n![Été](a-1.png)\n`
  const work = { name: 'a.md', text, saved: LESSON, packedAs: 'a.md', files: [['a-1.png', photo.toString('latin1')]] }
  await page.evaluate(json => sessionStorage.setItem('podium:unsaved', json), JSON.stringify(work))
  await page.reload()
  await page.locator('.thumb img').waitFor()
  expect(unzipSync(await download(/^Save$/))).toEqual({
    'a.md': new TextEncoder().encode(text),
    'a-1.png': new Uint8Array(photo),
  })
})

describe('an article that can’t be compiled', () => {
  const HIDE = '<!-- slide: this, hide -->'
  const text = `${LESSON}\n![Pond](a-1.png)\n\n## Exam\n\n${HIDE}\n\nZQ\n\n## Key\n\n<!-- slide: this, hide only -->\n\nZQ\n`
  const bytes = new TextEncoder().encode(text)
  const readPhoto = async () =>
    new Uint8Array(await readFile(resolveProjectPath('tests/fixtures/image-metadata/photo.png')))

  async function expectTextAndError(): Promise<void> {
    await expect.poll(() => page.getByRole('alert').textContent()).toMatch(/\b11\b.+slide: hide start/)
    expect(await getTextbox().inputValue()).toBe(text)
    expect(await readTitles()).toEqual([])
  }

  it('opens from a file in place of another article, and is saved', async () => {
    await dropFile('other.md', LESSON)
    await expect.poll(readTitles).toContain('Frogs')

    await dropFile('a.md', text)
    await expectTextAndError()

    await getTextbox().fill(`${text}More.`)
    expect((await download(/^Save$/)).toString()).toBe(`${text}More.`)
  })

  it('opens from a ZIP, and has its slides once it is fixed', async () => {
    const photo = await readPhoto()
    await dropFile('a.zip', zipSync({ 'a.md': bytes, 'a-1.png': photo }))
    await expectTextAndError()

    const fixed = text.replaceAll(
      /<!-- slide: this.*\n\nZQ/g,
      '<!-- slide: hide start -->\nZQ\n<!-- slide: hide end -->',
    )
    await getTextbox().fill(fixed)
    await page.locator('.thumb img').waitFor()
    expect(await page.locator('.grid').textContent()).not.toContain('ZQ')
    expect(unzipSync(await download(/^Save$/))).toEqual({ 'a.md': new TextEncoder().encode(fixed), 'a-1.png': photo })
  })

  it('opens from unsaved work, and is saved with its files', async () => {
    const photo = await readPhoto()
    const files = [['a-1.png', Buffer.from(photo).toString('latin1')]]
    const work = { name: 'a.md', text, saved: LESSON, packedAs: 'a.md', files }
    await page.evaluate(json => sessionStorage.setItem('podium:unsaved', json), JSON.stringify(work))
    await page.reload()

    await expectTextAndError()
    expect(unzipSync(await download(/^Save$/))).toEqual({ 'a.md': bytes, 'a-1.png': photo })
  })
})

describe('a possible leak', () => {
  const text = `${LESSON}\n## Exam\n\n<!-- slide: hdie -->\n\nZQ is the answer.\n\n## Toads\n\nToads walk.\n`
  const readAlert = () => page.getByRole('alert').textContent()

  beforeEach(async () => {
    await dropFile('a.md', text)
    await expect.poll(readAlert).toContain('Line 9: ')
  })

  it('stops every output, but not saving', async () => {
    const downloads: string[] = []
    page.on('download', file => downloads.push(file.suggestedFilename()))
    await page.evaluate(() => void (window.print = () => (document.body.dataset.printed = 'yes')))

    for (const item of await listOutputs()) {
      await append('More.')
      await expect.poll(readAlert).not.toContain('Nothing was exported')
      await getButton('Hand out').click()
      await page.locator('.menu-list button', { hasText: item }).click()
      await expect.poll(readAlert).toMatch(/Nothing was exported.*Line 9: /s)
    }

    expect((await download(/^Save$/)).toString()).toContain(text)
    expect(downloads).toEqual(['a.md'])
    expect(await page.locator('body').getAttribute('data-printed')).toBeNull()
  })

  it('is all that the browser prints', async () => {
    await page.emulateMedia({ media: 'print' })
    expect(await page.locator('body').innerText()).toMatch(
      /^Nothing was exported.*(?:[\n\r\u2028\u2029]\s*|[\t\v\f \xA0\u1680\u2000-\u200A\u202F\u205F\u3000\uFEFF])Line 9: .*$/,
    )
  })

  it('is skipped in the presentation', async () => {
    await page.getByRole('button', { name: /^Slide 2:/ }).click()
    await getButton('Present').click()
    await expect.poll(() => page.locator('.stage h1').textContent()).toBe('Frogs')
    await page.keyboard.press('ArrowRight')
    await expect.poll(() => page.locator('.stage h1').textContent()).toBe('Toads')

    await page.keyboard.press('Escape')
    await expect.poll(readTitles).toContain('Exam')
  })
})

it('exports a Word document after its false alarm is marked as public', async () => {
  const token = `ghp_${'a1B2c3D4e5F6'.repeat(3)}`
  await dropFile('keys.docx', createWordLesson(['Keys', 'A token'], `It looks like ${token}.`))
  await getButton('Mark as public').click()
  await expect.poll(() => page.getByRole('alert').count()).toBe(0)

  expect((await exportSingleFile()).html).toContain(token)
  expect(strFromU8(unzipSync(await download(/^Save$/))['keys.md']!)).toContain('<!-- slide: public -->\n\nIt looks')
})

it('exports nothing from the last slides that compiled', async () => {
  await dropFile('a.md', LESSON)
  await expect.poll(readTitles).toContain('Frogs')
  await append('\n<!-- slide: this, hide -->\n')
  await getButton('Hand out').click()
  await page.getByRole('button', { name: /^Slides in one file/ }).click()
  await expect.poll(() => page.getByRole('alert').textContent()).toContain('Nothing was exported')
})

describe('a title that is typed without Enter', () => {
  const getTitleField = () => page.getByRole('textbox', { name: 'Title' })

  beforeEach(async () => {
    await dropFile('a.md', `${LESSON}\n## Toads\n\nToads walk.\n`)
    await page.getByRole('button', { name: /^Slide 2:/ }).click()
    await getTitleField().fill('Spawn')
  })

  it('is applied together with Hide, which dims the text', async () => {
    await getButton('Hide').click()
    await expect.poll(readTitles).toEqual(['Ponds', 'Toads', 'Questions?'])

    expect(await page.locator('.sheet .is-hidden').allInnerTexts()).toEqual(['Frogs', 'Frogs lay eggs.'])
    expect((await download(/^Save$/)).toString()).toMatch(/hide start.*title Spawn.*hide end/s)
  })

  it('is saved with Ctrl+S', async () => {
    const [file] = await Promise.all([page.waitForEvent('download'), getTitleField().press('Control+s')])
    expect(await readFile(await file.path(), 'utf8')).toContain('title Spawn')
  })

  it('is saved with the button', async () => {
    expect((await download(/^Save$/)).toString()).toContain('title Spawn')
  })
})

it('saves the other files of a ZIP, also after a reload, and puts them in no output', async () => {
  const others = { 'data/grades.csv': strToU8('ZQ,12'), 'notes/a.md': strToU8('ZQ'), '.env': strToU8('ZQ=1') }
  await dropFile('a.zip', zipSync({ 'a.md': strToU8(LESSON), ...others }))
  await append('More.')
  page.on('dialog', dialog => dialog.accept())
  await page.reload()
  await expect.poll(readTitles).toContain('Frogs')

  expect((await exportSingleFile()).html.replaceAll(/base64,[\w+/=]+/g, '')).not.toMatch(/ZQ|grades/)
  await getButton('Hand out').click()
  expect(readPptxText(await download(/^PowerPoint with speaker notes/))).not.toMatch(/ZQ|grades/)
  expect(unzipSync(await download(/^Save$/))).toEqual({ 'a.md': strToU8(`${LESSON}More.`), ...others })
})

it('exports a Word document without hidden text, cropped-away pixels or metadata', async () => {
  await dropFile('lesson.docx', await readFile(resolveProjectPath('tests/fixtures/word/private.docx')))
  await expect.poll(readTitles).toContain('A cropped screenshot')
  const { html, images } = await exportSingleFile()
  expect(html.replaceAll(/base64,[\w+/=]+/g, '')).not.toContain('ZQ')
  expect(images.map(image => image.includes('Exif'))).toEqual([false, false])
  expect(imageSize(images[1]!)).toMatchObject({ width: 640, height: 200 })
})

/** A rotated WebP is published inside an SVG, whose base64 would hide its metadata from a search. */
function unwrapImage(image: Buffer): Buffer {
  const [, before, base64, after] = /^(<svg [^;]*;base64,)([^"]+)(".*)$/s.exec(image.toString()) ?? []
  if (!base64) return image

  expect(`${before}${after}`).not.toContain('ZQ')
  return Buffer.from(base64, 'base64')
}

it('exports images that look the same without their metadata, and saves the originals', async () => {
  const names = ['jpg', 'png', 'webp', 'gif', 'avif'].map(extension => `photo.${extension}`)
  const photos = await Promise.all(
    names.map(name => readFile(resolveProjectPath(`tests/fixtures/image-metadata/${name}`))),
  )
  const files = Object.fromEntries(names.map((name, index) => [name, new Uint8Array(photos[index]!)]))
  const text = `# Photos\n\n${names.map(name => `## ${name}\n\n![A photo](${name})\n\n`).join('')}`
  await dropFile('photos.zip', zipSync({ 'photos.md': Buffer.from(text), ...files }))
  await expect.poll(readTitles).toContain('photo.avif')
  const images = (await exportSingleFile()).images.map(unwrapImage)
  expect(images.filter(image => image.includes('ZQ'))).toEqual([])
  const render = (all: Buffer[]) =>
    page.evaluate(
      all =>
        Promise.all(
          all.map(async bytes => {
            const bitmap = await createImageBitmap(new Blob([new Uint8Array(bytes)]))
            const context = new OffscreenCanvas(bitmap.width, bitmap.height).getContext('2d')!
            context.drawImage(bitmap, 0, 0)
            return `${bitmap.width}: ${context.getImageData(0, 0, bitmap.width, bitmap.height).data.join()}`
          }),
        ),
      all.map(image => [...image]),
    )
  expect(await render(images)).toEqual(await render(photos))
  await append('More.')
  expect(unzipSync(await download(/^Save$/))).toMatchObject(files)
})

async function exportPptx(item = /^PowerPoint file/): Promise<Buffer> {
  await dropFile('ponds.md', POND_ARTICLE)
  await getButton('Hand out').click()
  return download(item)
}

it('exports a PowerPoint file without speaker notes', async () => {
  const bytes = await exportPptx()
  expectPondSlides(bytes)
  expect(readPptxText(bytes)).not.toContain('Ask who')
  expect(await page.getByRole('alert').count()).toBe(0)
})

it('adds the speaker notes to a PowerPoint file on request', async () => {
  const bytes = await exportPptx(/^PowerPoint with speaker notes/)
  expectPondSlides(bytes)
  expect(readPptx(bytes).slides[1]!.notes).toContain('Ask who has a pond.')
})

it("keeps a drawing's effects, moves and notes in a PowerPoint file", { tags: 'full' }, async () => {
  const files = Object.entries(ORBIT_FILES).map(([name, text]) => [name, strToU8(text)] as const)
  await dropFile('sky.zip', zipSync(Object.fromEntries(files)))
  await getButton('Hand out').click()

  expectOrbitSlides(await download(/^PowerPoint with speaker notes/))
})

it("uses a PowerPoint placeholder and warns if the browser can't rasterize", { tags: 'full' }, async () => {
  await page.evaluate(() => {
    OffscreenCanvas.prototype.convertToBlob = () => Promise.reject(new DOMException('Tainted', 'SecurityError'))
  })
  const { root, images } = readPptx(await exportPptx()).slides[3]!
  expect(images).toEqual([])
  expect(readParagraphs(root)).toContain('The web editor can’t export this content.')
  expect(await page.getByRole('alert').textContent()).toMatch(/lacks a video, scene or image on slides? [\d, ]*4/)
})

it('formats citations and shows an image in a data URL', { tags: 'full' }, async () => {
  const pixel =
    'data:image/png;base64,iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNkYPhfDwAChwGA60e6kgAAAABJRU5ErkJggg=='
  const archive = zipSync({
    'ponds.md': Buffer.from(
      `---\nbibliography: refs.bib\n---\n\n${LESSON}\n## Toads\n\nSee @li20.\n\n![Toad](${pixel})\n`,
    ),
    'refs.bib': Buffer.from(String.raw`@book{li20, author = {M{\"u}ller, A.}, title = {Toads}, year = 2020}`),
  })
  await dropFile('ponds.zip', archive)
  await page.locator('.thumb', { hasText: /See Müller\s\(2020\)/ }).waitFor()
  const image = page.locator('.thumb img[alt="Toad"]')
  await expect.poll(() => image.evaluate((element: HTMLImageElement) => element.naturalWidth)).toBe(1)
})

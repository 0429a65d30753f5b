/** Records a scene on one of the talk's slides as a GIF. Needs ffmpeg. */
import type { Buffer } from 'node:buffer'
import type { Browser, Page } from 'playwright-core'
import { execFile } from 'node:child_process'
import { mkdtempDisposable, readFile, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { UserError } from '#base/errors'
import { SLIDEV_SELECTORS } from '../packages/client/src/shared/slidev-internals.ts'

interface Frame {
  image: Buffer
  /** In ms. */
  duration: number
}

const CANVAS = { width: 980, height: 552 }
/** Without most of the side margins, so that the text stays legible with two slides side by side. */
const CLIP = { x: 40, y: 0, width: 900, height: CANVAS.height }

const FRAME_MS = 50
/** The time to read a step's caption. */
const HOLD_MS = 2000
const MAX_STEP_MS = 15_000

/** One palette for all frames and no dithering, so that the GIF stores only the pixels that change. */
const GIF_FILTER = 'split[a][b];[a]palettegen=max_colors=128[palette];[b][palette]paletteuse=dither=none'

/** Stops the page's timers and animations, so that the frames don't depend on the machine's speed. */
async function freezeTime(page: Page): Promise<void> {
  // Only after loading, because the fake clock has no navigation timing, which the page reads when it starts.
  await page.clock.pauseAt(Date.now() + 60_000)

  const session = await page.context().newCDPSession(page)
  await session.send('Animation.setPlaybackRate', { playbackRate: 0 })
}

/** @returns whether any animation is still running */
async function advanceTime(page: Page, ms: number): Promise<boolean> {
  await page.clock.runFor(ms)

  return page.evaluate(ms => {
    const listRunning = () => document.getAnimations().filter(({ playState }) => playState === 'running')
    for (const animation of listRunning()) animation.currentTime = Number(animation.currentTime) + ms
    return listRunning().length > 0
  }, ms)
}

async function recordClick(page: Page, click: number): Promise<Frame[]> {
  await page.keyboard.press('Space')
  await page.waitForURL(url => url.searchParams.get('clicks') === String(click))

  const frames: Frame[] = []
  while (await advanceTime(page, FRAME_MS)) {
    if (frames.length * FRAME_MS > MAX_STEP_MS) throw new Error(`The animation of ${page.url()} doesn't end`)
    frames.push({ image: await page.screenshot({ clip: CLIP }), duration: FRAME_MS })
  }

  return [...frames, { image: await page.screenshot({ clip: CLIP }), duration: HOLD_MS }]
}

async function recordFrames(browser: Browser, url: string, clicks: number): Promise<Frame[]> {
  const page = await browser.newPage({ viewport: CANVAS, locale: 'en' })
  page.setDefaultTimeout(240_000)

  await page.goto(url)
  await page.waitForSelector(`${SLIDEV_SELECTORS.page} .view-picture:visible`)
  await page.evaluate(() => document.fonts.ready.then(() => {}))
  await page.waitForLoadState('networkidle')
  // The opening animation ends with a real timer, which would cut the next one short.
  await page.waitForFunction(() => document.getAnimations().length === 0)
  await freezeTime(page)

  const frames = [{ image: await page.screenshot({ clip: CLIP }), duration: HOLD_MS }]
  for (let click = 1; click <= clicks; click++) frames.push(...(await recordClick(page, click)))

  await page.close()
  return frames
}

async function encodeGif(frames: Frame[]): Promise<Buffer> {
  await using temporary = await mkdtempDisposable(join(tmpdir(), 'podium-frames-'))
  const folder = temporary.path
  try {
    for (const [index, { image }] of frames.entries()) await writeFile(join(folder, `${index}.png`), image)
    const list = frames.map(
      ({ duration }, index) => `file ${index}.png\noption framerate 100\nduration ${duration}ms\n`,
    )
    await writeFile(join(folder, 'frames.txt'), list.join(''))

    const input = ['-f', 'concat', '-safe', '0', '-i', 'frames.txt']
    const output = ['-lavfi', GIF_FILTER, '-fps_mode', 'vfr', '-final_delay', String(HOLD_MS / 10), 'out.gif']
    await promisify(execFile)('ffmpeg', ['-v', 'error', ...input, ...output], { cwd: folder })
    return await readFile(join(folder, 'out.gif'))
  } catch (error) {
    throw (error as NodeJS.ErrnoException).code === 'ENOENT' ? new UserError('ffmpeg not found. Install it') : error
  }
}

/** Opens the slide at `url`, and plays its first `clicks` clicks. */
export async function recordScene(browser: Browser, url: string, clicks: number): Promise<Buffer> {
  return encodeGif(await recordFrames(browser, url, clicks))
}

import type { Browser, BrowserContext, Page } from 'playwright-chromium'
import { isFullRun } from '../../packages/compiler/test/sweep.ts'
import { waitForSlide } from './geometry.ts'
import { PAGE_LOAD_TIMEOUT } from './talk-server.ts'

/** A served deck with at least nine slides. The fifth has three or more steps. */
export interface ServedDeck {
  /** Opens one of its pages. */
  open: (context: BrowserContext, path: string) => Promise<Page>
  /** Removes the fifth slide from the source. */
  deleteFifth: () => Promise<void>
}

/** An action in one window, and the position (`slide.click`) that all windows should have afterwards. */
interface ScenarioStep {
  description: string
  expected: string
  windows: Page[]
  /** The windows close after this step. */
  isLast?: true
}

/** Returns a window's position as `slide.click`. */
export async function getPosition(page: Page): Promise<string> {
  return page.evaluate(() => {
    const { currentSlideNo, clicks } = (
      globalThis as unknown as { __slidev__: { nav: { currentSlideNo: number; clicks: number } } }
    ).__slidev__.nav
    return `${currentSlideNo}.${clicks}`
  })
}

/** Waits until a window has the deck with this many slides. Slidev reloads the page when the number changes. */
export async function waitForSlideCount(page: Page, count: number): Promise<void> {
  await page.waitForFunction(
    count => (globalThis as unknown as { __slidev__?: { nav: { total: number } } }).__slidev__?.nav.total === count,
    count,
    { timeout: PAGE_LOAD_TIMEOUT },
  )
  await waitForSlide(page)
}

export async function openPage(context: BrowserContext, url: string): Promise<Page> {
  const page = await context.newPage()
  page.setDefaultNavigationTimeout(PAGE_LOAD_TIMEOUT)
  await page.goto(url)
  await waitForSlide(page)
  return page
}

async function press(page: Page, ...keys: string[]): Promise<void> {
  await page.bringToFront()
  for (const key of keys) await page.keyboard.press(key)
}

/** Acts out a talk with a presenter window, an audience window, late joiners and a phone. Yields after each action. */
export async function* runWindowScenario(
  browser: Browser,
  { open, deleteFifth }: ServedDeck,
): AsyncGenerator<ScenarioStep> {
  // Separate contexts share no storage and no BroadcastChannel, like separate browsers.
  const [laptop, projectorBrowser, phoneContext] = [
    await browser.newContext(),
    await browser.newContext(),
    await browser.newContext({ viewport: { width: 390, height: 800 }, hasTouch: true }),
  ]
  const presenter = await open(laptop, 'presenter/1')
  const projector = await open(projectorBrowser, '')
  const windows = [presenter, projector]

  await press(presenter, ...Array.from<string>({ length: 4 }).fill('ArrowDown'))
  yield { description: 'the presenter goes on quickly', expected: '5.0', windows }
  // Clicks on a slide that is slow to load are dropped.
  await waitForSlide(presenter)
  await press(presenter, 'ArrowRight', 'Space')
  yield { description: 'the presenter steps', expected: '5.2', windows }

  const late = await open(laptop, '')
  yield { description: 'somebody opens the address late', expected: '5.2', windows: [...windows, late] }
  const phone = await open(phoneContext, '2')
  windows.push(late, phone)
  yield { description: 'somebody opens a slide in another browser', expected: '5.2', windows }
  for (const [name, page] of Object.entries({ presenter, projector, ...(isFullRun && { late, phone }) })) {
    await page.reload()
    await waitForSlide(page)
    yield { description: `reload: ${name}`, expected: '5.2', windows }
  }

  await phone.goto(new URL('/overview', phone.url()).href)
  await phone.waitForSelector('.overview-slide-block')
  yield { description: 'the phone opens the overview', expected: '5.2', windows: [presenter, projector, late] }
  await phone.goto(new URL('/entry', phone.url()).href)
  await phone.getByRole('link', { name: 'Presenter' }).click()
  await waitForSlide(phone)
  yield { description: 'the phone becomes a presenter’s', expected: '5.2', windows }
  await press(phone, 'ArrowDown', 'ArrowDown', 'ArrowDown')
  yield { description: 'the phone goes on', expected: '8.0', windows }
  await press(projector, 'ArrowUp', 'ArrowUp', 'ArrowUp')
  yield { description: 'the projector’s window goes back', expected: '5.0', windows }

  await late.close()
  windows.splice(windows.indexOf(late), 1)
  yield { description: 'a window is closed', expected: '5.0', windows }
  await deleteFifth()
  yield { description: 'the slide at hand is deleted', expected: '4.0', windows, isLast: true }
  await Promise.all([laptop, projectorBrowser, phoneContext].map(context => context.close()))
}

import type { Page } from 'playwright-chromium'

const VISIBLE_SCENE = '#slide-content .slidev-page:not([style*="display: none"]) .view-scene'

/** When a message is on its way, in ms after the click. */
export interface MessageTiming {
  line: string
  turn: number
  start: number
  end: number
}

const findPicture = (page: Page, step: number) => page.locator(`${VISIBLE_SCENE}[data-step="${step}"] .view-picture`)

export async function countSceneSteps(page: Page): Promise<number> {
  const position = await page.locator(`${VISIBLE_SCENE} .position`).textContent()
  return Number(position!.split('/')[1])
}

/** Waits for a step, and reads the animations that its messages are playing. */
export function readMessageTimings(page: Page, step: number): Promise<MessageTiming[]> {
  return findPicture(page, step).evaluate(view =>
    [...view.querySelectorAll<HTMLElement>('.view-turn:not([data-away])')].flatMap(line =>
      line.getAnimations().map(({ effect }) => {
        const frames = (effect as KeyframeEffect).getKeyframes()
        const total = Number(effect!.getTiming().duration)
        return {
          line: line.querySelector<HTMLElement>('[data-line]')!.dataset.line!,
          turn: Number(line.dataset.turn),
          start: frames[1]!.computedOffset * total,
          end: frames[2]!.computedOffset * total,
        }
      }),
    ),
  )
}

/** Finds messages that start before one of an earlier turn has arrived. */
export function findEarlyMessages(timings: MessageTiming[]): MessageTiming[] {
  return timings.filter(({ turn, start }) => timings.some(other => other.turn < turn && other.end > start))
}

/** Waits for a step, and returns its markup once `endAnimations` has resolved. */
export async function readStepMarkup(
  page: Page,
  step: number,
  endAnimations: (page: Page) => Promise<void>,
): Promise<string> {
  await findPicture(page, step).waitFor()
  await endAnimations(page)

  return findPicture(page, step).evaluate(view => {
    const copy = view.cloneNode(true) as HTMLElement
    // The browser reformats a style attribute once a script has set a property, so format them all alike.
    for (const element of copy.querySelectorAll<HTMLElement>('[style]'))
      element.setAttribute('style', element.style.cssText)
    return [...copy.querySelectorAll(':scope > :not([data-away])')].map(part => part.outerHTML).join('\n')
  })
}

/**
 * Rewinds a scene from its last step, then jumps to its middle and back to its end.
 * @param page shows the last step
 * @param forwards the markup of each step on the way there
 * @param endAnimations waits for a step's animations, or skips them
 * @returns the steps that look different this time
 */
export async function findChangedSteps(
  page: Page,
  forwards: string[],
  endAnimations: (page: Page) => Promise<void>,
): Promise<string[]> {
  const changed: string[] = []
  const last = forwards.length - 1
  const isChanged = async (step: number) => (await readStepMarkup(page, step, endAnimations)) !== forwards[step]

  for (let step = last - 1; step >= 0; step--) {
    await page.keyboard.press('ArrowLeft')
    if (await isChanged(step)) changed.push(`step ${step + 1} backwards`)
  }

  for (const step of [last, Math.floor(last / 2), last]) {
    await page.evaluate(step => (location.hash = `${location.hash.split('?')[0]}?clicks=${step}`), step)
    if (await isChanged(step)) changed.push(`step ${step + 1} after a jump`)
  }

  return changed
}

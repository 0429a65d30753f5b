import { selectors } from './private.ts'

/**
 * The slide that stands on the screen, whole: alone, with its code, fonts and pictures loaded.
 * Needs nothing around it, so that the build can run it in its browser too.
 */
export function standingSlide({ page: selector }: Pick<typeof selectors, 'page'>): HTMLElement | undefined {
  const shown = [...document.querySelectorAll<HTMLElement>(selector)].filter(page => page.offsetWidth > 0)
  const [page] = shown
  const isWhole = shown.length === 1
    && page!.querySelector('.slidev-layout') !== null
    && !/-(?:enter|leave|move)-/.test(page!.className)
    && [...page!.querySelectorAll('img')].every(image => image.complete)
    && document.fonts.status === 'loaded'
  return isWhole ? page : undefined
}

function nextFrame(): Promise<void> {
  return new Promise(resolve => requestAnimationFrame(() => resolve()))
}

async function slideStands(): Promise<void> {
  while (!standingSlide(selectors))
    await nextFrame()
}

let standing: Promise<void> | undefined

/**
 * Resolves once a slide stands for the first time and has been painted.
 * The page's timeline keeps the moment, as the mark `first-slide`.
 */
export function firstSlideStands(): Promise<void> {
  standing ??= (async () => {
    await slideStands()
    performance.mark('first-slide')
    await nextFrame()
  })()
  return standing
}

/** Resolves once the first slide stands and the page has nothing else to do. */
export async function whenCalm(): Promise<void> {
  await firstSlideStands()
  // The next slides come first.
  await new Promise(resolve => setTimeout(resolve, 1000))
  await new Promise<void>((resolve) => {
    if ('requestIdleCallback' in window)
      requestIdleCallback(() => resolve(), { timeout: 2000 })
    else
      setTimeout(resolve, 200)
  })
}

/**
 * Takes away the picture of the first slide that a built page was delivered with, as soon as the slide itself stands
 * beneath it:
 * both look the same. Then it makes the steps that the reader asked for meanwhile (src/cli/site/before-slidev.ts).
 */
export async function takeOver({ next, prev }: Record<'next' | 'prev', () => Promise<void>>): Promise<void> {
  const picture = document.getElementById('prerendered')
  if (!picture)
    return
  await firstSlideStands()
  picture.remove()
  for (const step of picture.dataset.steps ?? '') {
    // Slidev would leave out a scene whose clicks it doesn't know yet.
    await slideStands()
    await (step === '+' ? next() : prev())
    // Slidev writes a step within a slide into the address a moment later:
    // until then the next one would begin where this one did.
    await nextFrame()
  }
}

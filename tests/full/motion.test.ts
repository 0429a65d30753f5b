/** tests/e2e/decks.test.ts checks every scene, but skips to the end of each animation. */
import { expect, it } from 'vitest'
import { useBuiltSite } from '../e2e/fixtures.ts'
import { waitForSlide } from '../e2e/geometry.ts'
import { countSceneSteps, findChangedSteps, readStepMarkup } from '../e2e/scene-motion.ts'

const site = useBuiltSite()

it('renders a scene the same forwards, backwards and after a jump, in real time', () =>
  site.open('en/#/deployment-life', { reducedMotion: 'no-preference' }, async page => {
    await waitForSlide(page)
    const count = await countSceneSteps(page)

    const forwards: string[] = []
    for (let step = 0; step < count; step++) {
      if (step > 0) await page.keyboard.press('ArrowRight')
      forwards.push(await readStepMarkup(page, step, waitForSlide))
    }

    expect(count).toBeGreaterThan(2)
    expect(await findChangedSteps(page, forwards, waitForSlide)).toEqual([])
  }))

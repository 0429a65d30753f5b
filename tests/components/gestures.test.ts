import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { followGestures } from '../../src/components/reader/gestures.ts'

describe('a reader\'s hand on a slide', () => {
  let turns: string[]
  let left: AbortController
  const at = (selector: string) => document.querySelector(selector)!
  const finger = (type: string, isPrimary = true) =>
    at('p').dispatchEvent(new PointerEvent(type, { pointerType: 'touch', isPrimary, bubbles: true }))
  const click = (selector: string, options = {}) =>
    at(selector).dispatchEvent(new MouseEvent('click', { bubbles: true, cancelable: true, ...options }))

  beforeEach(() => {
    turns = []
    left = new AbortController()
    document.body.innerHTML = '<main><div class="slide"><p>Text</p><a href="#x"><b>Link</b></a>'
      + '<button><i>Play</i></button></div><aside>Beside</aside></main>'
    // As Slidev does: the end of a touch may be a swipe.
    for (const end of ['pointerup', 'pointercancel'])
      at('main').addEventListener(end, () => turns.push(end))
    followGestures('.slide', () => turns.push('next'), left.signal)
  })
  afterEach(() => left.abort())

  it('goes on by a tap or a click, but not where something is pressed, beside the slide, or with a key held', () => {
    finger('pointerdown')
    click('p')
    expect(turns).toEqual(['next'])
    for (const selector of ['a b', 'button i', 'aside'])
      click(selector)
    click('p', { ctrlKey: true })
    expect(turns).toEqual(['next'])
  })

  it('lets Slidev see a swipe, and neither two fingers nor what the browser scrolls', () => {
    finger('pointerdown')
    finger('pointerup')
    expect(turns).toEqual(['pointerup'])
    finger('pointerdown')
    finger('pointercancel')
    finger('pointerdown')
    finger('pointerdown', false)
    finger('pointerup', false)
    finger('pointerup')
    expect(turns).toEqual(['pointerup'])
  })
})

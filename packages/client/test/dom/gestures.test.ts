import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { handleGestures } from '../../src/slide-viewer/gestures.ts'

describe('slide gestures', () => {
  let events: string[]
  let controller: AbortController
  const query = (selector: string) => document.querySelector(selector)!
  const dispatchTouch = (type: string, isPrimary = true) =>
    query('p').dispatchEvent(new PointerEvent(type, { pointerType: 'touch', isPrimary, bubbles: true }))
  const click = (selector: string, options = {}) =>
    query(selector).dispatchEvent(new MouseEvent('click', { bubbles: true, cancelable: true, ...options }))

  beforeEach(() => {
    events = []
    controller = new AbortController()
    document.body.innerHTML =
      '<main><div class="slide"><p>Text</p><a href="#x"><b>Link</b></a>' +
      '<button><i>Play</i></button><video controls></video></div><aside>Beside</aside></main>'
    // Like Slidev, treat the end of any touch as a possible swipe.
    for (const end of ['pointerup', 'pointercancel']) query('main').addEventListener(end, () => events.push(end))
    handleGestures('.slide', () => events.push('next'), controller.signal)
  })
  afterEach(() => controller.abort())

  it('advances on a tap or click, except on controls, outside the slide or with a modifier key', () => {
    dispatchTouch('pointerdown')
    click('p')
    expect(events).toEqual(['next'])
    for (const selector of ['a b', 'button i', 'video', 'aside']) click(selector)
    click('p', { ctrlKey: true })
    expect(events).toEqual(['next'])
  })

  it('passes swipes to Slidev, but not pinches or native scrolling', () => {
    dispatchTouch('pointerdown')
    dispatchTouch('pointerup')
    expect(events).toEqual(['pointerup'])
    dispatchTouch('pointerdown')
    dispatchTouch('pointercancel')
    dispatchTouch('pointerdown')
    dispatchTouch('pointerdown', false)
    dispatchTouch('pointerup', false)
    dispatchTouch('pointerup')
    expect(events).toEqual(['pointerup'])
  })
})

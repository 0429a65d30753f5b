import { mount } from '@vue/test-utils'
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import messages from '../../packages/client/src/locales/en.yaml'
import { createTranslator } from '../../packages/client/src/locales/translate.ts'
import { activePlayer } from '../../packages/client/src/slide/active-player.ts'
import { drawScene } from '../../packages/components/src/draw-scene.ts'
import scene from '../../packages/components/src/scheduler/scheduler-decision.ts'
import { playScene } from '../../packages/scenes/src/frames/play.ts'
import { getPlayerLabels } from '../../packages/scenes/src/player/player-labels.ts'
import ScenePlayer from '../../packages/scenes/src/player/ScenePlayer.vue'
import captions from '../../talk/locales/en.yaml'
import deploymentLife from '../../talk/scenes/deployment-life.ts'

const english = createTranslator('en', { ...messages, ...captions })
const drawings = drawScene(playScene(scene), english)
const words = getPlayerLabels(english)
const count = drawings.length

function mountPlayer(props: object = {}) {
  const wrapper = mount(ScenePlayer, {
    props: {
      drawings,
      words,
      step: 0,
      language: 'en',
      live: true,
      controls: true,
      onGo: (step: number) => wrapper.setProps({ step }),
      ...props,
    },
    attachTo: document.body,
  })
  return wrapper
}

// Animation is tested in a real browser (tests/deck).
vi.stubGlobal('matchMedia', (query: string) => ({
  matches: query.includes('reduced-motion'),
  addEventListener() {},
  removeEventListener() {},
}))

afterEach(() => {
  vi.useRealTimers()
  document.body.replaceChildren()
})

describe('scene player', () => {
  it('has one live region, and its text is the caption', async () => {
    const wrapper = mountPlayer()
    expect(wrapper.findAll('[aria-live]')).toHaveLength(1)
    await wrapper.setProps({ step: 2 })
    expect(wrapper.get('[aria-live="polite"]').text()).toContain(drawings[2]!.caption)
  })

  it('shows the caption at once, while the messages are still to be animated', async () => {
    const stubbed = matchMedia
    vi.stubGlobal('matchMedia', (query: string) => ({ ...stubbed(query), matches: false }))
    const animated: Element[] = []
    const { animate } = Element.prototype
    Element.prototype.animate = function (this: Element) {
      animated.push(this)
      return { cancel() {} } as Animation
    }
    onTestFinished(() => {
      Element.prototype.animate = animate
      vi.stubGlobal('matchMedia', stubbed)
    })
    const steps = drawScene(playScene(deploymentLife), english)
    const wrapper = mountPlayer({ drawings: steps })
    await wrapper.setProps({ step: 1 })
    expect(wrapper.get('figcaption').text()).toBe(steps[1]!.caption)
    expect(animated.length).toBeGreaterThan(0)
    expect(animated).not.toContain(wrapper.get('figcaption').element)
  })

  it('has no live region or controls when inactive', () => {
    const wrapper = mountPlayer({ live: false, controls: false })
    expect(wrapper.findAll('[aria-live], button, input')).toEqual([])
  })

  it('navigates by buttons, slider and keys, and stops at both ends', async () => {
    const wrapper = mountPlayer()
    const [previous, , next] = wrapper.findAll('button')
    const getPosition = () => wrapper.get('.position').text()
    await previous!.trigger('click')
    expect(getPosition()).toBe(`1 / ${count}`)
    await next!.trigger('click')
    expect(getPosition()).toBe(`2 / ${count}`)
    await next!.trigger('keydown', { key: 'End' })
    await next!.trigger('keydown', { key: 'ArrowRight' })
    expect(getPosition()).toBe(`${count} / ${count}`)
    await wrapper.get('input').setValue(3)
    expect(getPosition()).toBe(`4 / ${count}`)
    await next!.trigger('keydown', { key: 'Home' })
    expect(getPosition()).toBe(`1 / ${count}`)
  })

  it('renders a step identically when reached forwards, backwards, by a jump or in print', async () => {
    const wrapper = mountPlayer()
    const getVisibleParts = (player: Pick<typeof wrapper, 'findAll'>) =>
      player.findAll('.view-picture > :not([data-away])').map(look => look.html())
    const getCurrentParts = () => getVisibleParts(wrapper)
    const forwards = [getCurrentParts()]
    for (let step = 1; step < count; step++) {
      await wrapper.setProps({ step })
      forwards.push(getCurrentParts())
    }
    expect(new Set(forwards.map(looks => looks.join())).size).toBe(count)
    for (let step = count - 1; step >= 0; step--) {
      await wrapper.setProps({ step })
      expect(getCurrentParts()).toEqual(forwards[step])
    }
    forwards.forEach((expected, step) =>
      expect(getVisibleParts(mount(ScenePlayer, { props: { drawings, words, step, paper: true } }))).toEqual(expected),
    )
  })

  it('stops propagation only for the keys that its controls handle', () => {
    const wrapper = mountPlayer()
    const receivedKeys: string[] = []
    document.body.addEventListener('keydown', event => receivedKeys.push(event.key))
    const button = wrapper.findAll('button')[2]!.element
    for (const key of ['ArrowRight', 'o', 'Escape'])
      button.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }))
    expect(receivedKeys).toEqual(['o', 'Escape'])
  })

  it('autoplays to the end and stops', async () => {
    vi.useFakeTimers()
    const wrapper = mountPlayer()
    await wrapper.findAll('button')[1]!.trigger('click')
    expect(wrapper.findAll('button')[1]!.attributes('aria-label')).toBe('Pause')
    await vi.advanceTimersByTimeAsync(200_000)
    expect(wrapper.get('.position').text()).toBe(`${count} / ${count}`)
    expect(wrapper.findAll('button')[1]!.attributes('aria-label')).toBe('Play')
    expect(vi.getTimerCount()).toBe(0)
  })

  it('advances immediately on play, then after the reading time, and shows a countdown', async () => {
    vi.useFakeTimers()
    const wrapper = mountPlayer()
    const getPosition = () => wrapper.get('.position').text()
    expect(wrapper.find('.waiting').exists()).toBe(false)
    await wrapper.findAll('button')[1]!.trigger('click')
    expect(getPosition()).toBe(`2 / ${count}`)
    const wait = Number.parseFloat(wrapper.get<HTMLElement>('.waiting').element.style.animationDuration)
    const captionLength = wrapper.get('figcaption').text().length
    // 120 characters take about 5 s.
    expect(wait / captionLength).toBeGreaterThan(30)
    expect(wait / captionLength).toBeLessThan(75)
    await vi.advanceTimersByTimeAsync(wait - 1)
    expect(getPosition()).toBe(`2 / ${count}`)
    await vi.advanceTimersByTimeAsync(1)
    expect(getPosition()).toBe(`3 / ${count}`)
    await wrapper.findAll('button')[1]!.trigger('click')
    expect(wrapper.find('.waiting').exists()).toBe(false)
    await vi.advanceTimersByTimeAsync(60_000)
    expect(getPosition()).toBe(`3 / ${count}`)
  })

  it('restarts when played at the last step', async () => {
    vi.useFakeTimers()
    const wrapper = mountPlayer({ step: count - 1 })
    await wrapper.findAll('button')[1]!.trigger('click')
    expect(wrapper.get('.position').text()).toBe(`1 / ${count}`)
    await vi.advanceTimersByTimeAsync(15_000)
    expect(wrapper.get('.position').text()).not.toBe(`1 / ${count}`)
  })

  it('exposes its controls to the touch toolbar while it has them', async () => {
    vi.useFakeTimers()
    const wrapper = mountPlayer()
    activePlayer.value!.toggle()
    await wrapper.vm.$nextTick()
    expect(wrapper.findAll('button')[1]!.attributes('aria-label')).toBe('Pause')
    expect(activePlayer.value).toMatchObject({ playing: true, speed: 1 })
    activePlayer.value!.nextSpeed()
    await wrapper.vm.$nextTick()
    expect(wrapper.get('.speed').text()).toBe('1.5×')
    activePlayer.value!.toggle()
    expect(activePlayer.value!.playing).toBe(false)
    await wrapper.setProps({ controls: false })
    expect(activePlayer.value).toBeUndefined()
    await wrapper.setProps({ controls: true })
    expect(activePlayer.value).toBeDefined()
    wrapper.unmount()
    expect(activePlayer.value).toBeUndefined()
  })

  it('stops playing when its slide is left, and leaves no timer behind', async () => {
    vi.useFakeTimers()
    const wrapper = mountPlayer()
    await wrapper.findAll('button')[1]!.trigger('click')
    await wrapper.setProps({ live: false })
    expect(vi.getTimerCount()).toBe(0)
  })
})

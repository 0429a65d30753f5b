import { flushPromises, mount } from '@vue/test-utils'
import { describe, expect, it } from 'vitest'
import { highlightCode } from '#client/highlight'
import { renderSlots } from '#client/markdown'
import { compile } from '#compiler'
import SlideView from '../../src/SlideView.vue'
import '../../src/slidev-client.ts'

async function mountSlide(content: string, frontmatter = {}) {
  const parts = await renderSlots(content, highlightCode)
  const slide = { frontmatter: { layout: 'default', ...frontmatter }, parts, note: '', lines: [1, 1] as [1, 1] }
  const view = mount(SlideView, { props: { slide, no: 1, click: 0, as: 'slide' } })
  await flushPromises()
  return view
}

describe('a slide in the web editor', () => {
  it('is dark with slide: night', async () => {
    expect((await mountSlide('# Day')).classes()).not.toContain('night')
    expect((await mountSlide('# Night', { night: true })).classes()).toContain('night')
  })

  it('has the corner map only where the body leaves the corner free', async () => {
    const hasMap = async (layout: string) =>
      (await mountSlide('# etcd\n\n- One', { layout, actor: 'etcd' })).find('.has-map').exists()
    expect([await hasMap('bullets'), await hasMap('long-list')]).toEqual([true, false])
  })

  it('has no corner map just because its title names a component', async () => {
    const view = await mountSlide('# etcd\n\n- One', { layout: 'bullets', title: 'etcd' })
    expect(view.find('.has-map').exists()).toBe(false)
  })

  it('highlights lines of code click by click', async () => {
    const view = await mountSlide('# Code\n\n```text {1|2-3}\none\ntwo\nthree\n```')
    const readHighlighted = () => view.findAll('.line.highlighted').map(line => line.text())
    expect(readHighlighted()).toEqual(['one'])
    await view.setProps({ click: 1 })
    expect(readHighlighted()).toEqual(['two', 'three'])
    expect(view.emitted('clicks')!.at(-1)).toEqual([1])
  })

  it('marks the callout of the highlighted line, on the same click that reveals it', async () => {
    const code = '```text {all|1|2}\none # <1>\ntwo # <2>\n```\n\n1. First\n2. Second'
    const { layout, props } = compile(`## A\n\n<!-- slide: incremental -->\n\n${code}`, { file: 'a.md' }).slides[1]!
    const view = await mountSlide(`# A\n\n${code}`, { layout, ...props })
    const readNotes = (selector: string) => view.findAll(`${selector} .item-text`).map(note => note.text())

    await view.setProps({ click: 1 })
    expect([readNotes('.marked'), readNotes('.waiting')]).toEqual([['First'], ['Second']])
    await view.setProps({ click: 2 })
    expect([readNotes('.marked'), readNotes('.waiting')]).toEqual([['Second'], []])
    expect(view.emitted('clicks')!.at(-1)).toEqual([2])
  })
})

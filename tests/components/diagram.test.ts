import { mount } from '@vue/test-utils'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import { nextTick, ref } from 'vue'
import Diagram from '../../components/Diagram.vue'
import { addDrawing } from '../../src/components/drawings.ts'

const offset = ref(-1)
const went = vi.fn()

vi.mock('../../src/components/slide/client.ts', () => ({
  useSlideContext: () => ({
    $renderContext: ref('slide'),
    $clicksContext: { calculateSince: () => ({ currentOffset: offset }), register: () => {}, unregister: () => {} },
  }),
  useIsSlideActive: () => ref(true),
  useNav: () => ({
    isPrintMode: ref(false),
    isPrintWithClicks: ref(false),
    slides: ref([
      { no: 7, meta: { slide: { frontmatter: { title: 'etcd remembers', actor: 'etcd', layout: 'picture' } } } },
    ]),
    go: went,
    router: { resolve: ({ path }: { path: string }) => ({ href: `#${path}` }) },
  }),
}))

const svg = `<svg xmlns="http://www.w3.org/2000/svg" class="diagram" viewBox="0 0 10 10" aria-labelledby="{id}t" data-steps="[[&quot;a&quot;],[&quot;b&quot;]]">
<title id="{id}t">Two</title>
<g class="edge" data-from="a" data-to="hub"></g><g class="edge" data-from="b" data-to="hub"></g>
<a data-actor="etcd"><g data-node="a"></g></a><a data-actor="kubelet"><g data-node="b"></g></a><g data-node="hub"></g>
</svg>`

describe('diagram', () => {
  beforeEach(() => {
    offset.value = -1
    addDrawing('two', svg)
  })

  it('shows all of it before the first click', () => {
    const picture = mount(Diagram, { props: { name: 'two' } })
    expect(picture.findAll('.dim, .lit')).toEqual([])
    expect(picture.get('title').text()).toBe('Two')
  })

  it('lights the part of each click with its lines, and nothing else', async () => {
    const picture = mount(Diagram, { props: { name: 'two' } })
    offset.value = 0
    await nextTick()
    expect(picture.findAll('.lit').map(part => part.attributes('data-node') ?? part.attributes('data-from'))).toEqual([
      'a',
      'a',
    ])
    expect(picture.findAll('.dim').map(part => part.attributes('data-node') ?? part.attributes('data-from'))).toEqual([
      'b',
      'b',
      'hub',
    ])
    offset.value = 1
    await nextTick()
    expect(picture.get('[data-node=a]').classes()).toContain('dim')
    expect(picture.get('[data-node=b]').classes()).toContain('lit')
    offset.value = -1
    await nextTick()
    expect(picture.findAll('.dim, .lit')).toEqual([])
  })

  it('unfolds line by line, forth and back, and keeps the place of what is to come', async () => {
    const moves = [{ id: '1', from: 'a', to: 'b' }, { id: '2', from: 'b', to: 'c' }]
    const film = JSON.stringify({ kind: 'flowchart', moves, parts: [], steps: [[], [0], [1]] })
    addDrawing(
      'unfolding',
      `<svg class="diagram" data-film="${film.replaceAll('"', '&quot;')}">${moves.map(({ from, to }) => `<g class="edge" data-from="${from}" data-to="${to}"><path class="line"/></g>`).join('')}${['a', 'b', 'c'].map(id => `<g class="node" data-node="${id}"/>`).join('')}</svg>`,
    )
    const picture = mount(Diagram, { props: { name: 'unfolding' } })
    const states = () =>
      picture.findAll('.line, .node').map(part => ['now', 'next'].find(state => part.classes(state)) ?? 'there')
    expect(states()).toEqual(['next', 'next', 'there', 'next', 'next'])
    offset.value = 1
    await nextTick()
    expect(states()).toEqual(['there', 'now', 'there', 'now', 'now'])
    offset.value = 0
    await nextTick()
    expect(states()).toEqual(['now', 'next', 'now', 'now', 'next'])
  })

  it('says below itself who acts and what it does, at each click', async () => {
    const told = svg.replace(
      'data-steps',
      `data-tellings="${JSON.stringify({
        first: 'Two parts.',
        steps: [
          { actor: 'etcd', name: 'etcd', words: 'remembers' },
          { actor: 'kubelet', name: 'kubelet', words: 'looks after pods' },
        ],
        question: 'Who?',
        answer: 'These two.',
      }).replaceAll('"', '&quot;')}" data-steps`,
    )
    addDrawing('told', told)
    const picture = mount(Diagram, { props: { name: 'told' } })
    const caption = () => picture.get('.diagram-caption').text()
    expect(caption()).toBe('Two parts.')
    offset.value = 0
    await nextTick()
    expect(caption()).toBe('etcd remembers')
    offset.value = 1
    await nextTick()
    expect(caption()).toBe('kubelet looks after pods')
  })

  it('asks for its names with numbers, and gives them at the next click', async () => {
    addDrawing(
      'told',
      svg.replace(
        'data-steps',
        `data-tellings="${JSON.stringify({ steps: [], question: 'Who?', answer: 'These two.' }).replaceAll('"', '&quot;')}" data-steps`,
      ),
    )
    const picture = mount(Diagram, { props: { name: 'told', numbered: true } })
    expect(picture.get('svg').classes()).toContain('numbered')
    expect(picture.get('.diagram-caption').text()).toBe('Who?')
    offset.value = 0
    await nextTick()
    expect(picture.get('svg').classes()).not.toContain('numbered')
    expect(picture.get('.diagram-caption').text()).toBe('These two.')
  })

  it('has ids of its own when it stands twice in a document', () => {
    const both = mount({ components: { Diagram }, template: '<div><Diagram name="two" /><Diagram name="two" /></div>' })
    const ids = both.findAll('title').map(title => title.attributes('id'))
    expect(new Set(ids).size).toBe(2)
    expect(both.findAll('svg').map(picture => picture.attributes('aria-labelledby'))).toEqual(ids)
  })

  it('leads from an actor to its slide, and nowhere where there is none', async () => {
    const picture = mount(Diagram, { props: { name: 'two' } })
    const [etcd, kubelet] = picture.findAll('a')
    expect(etcd!.attributes('href')).toBe('#/7')
    expect(kubelet!.attributes('href')).toBeUndefined()
    await etcd!.trigger('click')
    expect(went).toHaveBeenCalledWith(7)
  })

  it('says so when there is no such drawing', () => {
    expect(mount(Diagram, { props: { name: 'three' } }).get('[role=alert]').text()).toContain('three')
  })
})

import { mount } from '@vue/test-utils'
import { describe, expect, it, vi } from 'vitest'
import { ref } from 'vue'
import ClusterMap from '../../components/illustrations/ClusterMap.vue'
import { provideSlidevClient } from '../../packages/client/src/slide/client.ts'
import { actors, symbols } from '../../packages/diagrams/src/symbols.ts'
import { actorIds } from '../../packages/scenes/src/frames/actors.ts'

const navigate = vi.fn()
provideSlidevClient({
  configs: {},
  useNav: () => ({
    slides: ref([
      { no: 3, meta: { slide: { frontmatter: { title: 'The kubelet makes a pod real', actor: 'kubelet' } } } },
    ]),
    go: navigate,
    router: { resolve: ({ path }: { path: string }) => ({ href: `#${path}` }) },
  }),
} as never)

describe('cluster map', () => {
  it('knows the same nine actors as the scenes, each with a symbol', () => {
    expect([...actors].toSorted()).toEqual([...actorIds].toSorted())
    expect(new Set(actors.map(actor => symbols[actor].strokes.join())).size).toBe(actors.length)
  })

  it.each([...actors])('highlights only %s', at => {
    const map = mount(ClusterMap, { props: { at } })
    const here = map.findAll('.place.here')
    expect(here).toHaveLength(1)
    expect(here[0]!.text()).toBe(map.attributes('aria-label')!.split(': ')[1])
  })

  it('links to an actor’s slide', async () => {
    const map = mount(ClusterMap, { props: { at: 'etcd', mini: true } })
    expect(map.findAll('a')).toHaveLength(1)
    await map.get('a').trigger('click')
    expect(navigate).toHaveBeenCalledWith(3)
    expect(map.get('a').attributes('aria-label')).toBe('kubelet: The kubelet makes a pod real')
  })
})

import type { ResolvedSlidevOptions } from '@slidev/types'
import type { Plugin, ViteDevServer } from 'vite'
import { expect, it, vi } from 'vitest'

type Listener = (said: unknown, client: { send: (event: string, told: unknown) => void }) => void

/** A server of a deck with these slides, loaded as Slidev loads it whenever it starts. */
async function serve(slides: string[], entry = '/talk/slides.md') {
  vi.resetModules()
  const { talkPlace } = await import('../../src/slidev/talk/server.ts')
  const data = { slides: slides.map(routeAlias => ({ frontmatter: { routeAlias } })) }
  const plugin: Plugin = talkPlace({ data, mode: 'dev', entry } as unknown as ResolvedSlidevOptions)
  const listeners = new Map<string, Listener>()
  const ws = { on: (event: string, listener: Listener) => listeners.set(event, listener), send: () => {} }
  await (plugin.configureServer as (server: ViteDevServer) => void)({ ws } as unknown as ViteDevServer)
  return {
    step: (slide: string, steps: number) =>
      listeners.get('podium:step')!({ slide, steps, isPresented: true, step: 'a-1' }, { send: () => {} }),
    join: (slide: string, isReloaded: boolean, isPresenter = false, isAhead = false) => {
      const told: unknown[] = []
      listeners.get('podium:join')!(
        { slide, steps: 0, isPresenter, isReloaded, isAhead },
        { send: (_, place) => told.push(place) },
      )
      return told
    },
  }
}

it('keeps the talk where it was when Slidev starts its server again, even if its slide has gone with the same save', async () => {
  const before = await serve(['cover', 'one', 'two', 'three'])
  before.join('cover', false)
  before.step('two', 1)
  const after = await serve(['cover', 'one', 'three'])
  expect(after.join('two', true)).toEqual([{ slide: 'one', steps: 0, isPresented: true, isNew: false }])
  expect(after.join('cover', false)).toEqual([{ slide: 'one', steps: 0, isPresented: true, isNew: false }])
})

it('goes where the speaker is when the server has forgotten the talk, or hasn’t heard of the last steps', async () => {
  const { join, step } = await serve(['cover', 'one', 'two', 'three'], '/talk/other.md')
  join('one', true)
  expect(join('two', true, true)).toEqual([{ slide: 'two', steps: 0, isPresented: true, isNew: false }])
  expect(join('one', true)).toEqual([{ slide: 'two', steps: 0, isPresented: true, isNew: false }])
  step('two', 1)
  expect(join('cover', true, true)).toEqual([{ slide: 'two', steps: 1, isPresented: true, isNew: false }])
  expect(join('three', true, true, true)).toEqual([{ slide: 'three', steps: 0, isPresented: true, isNew: false }])
})

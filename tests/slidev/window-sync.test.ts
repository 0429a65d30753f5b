import type { ResolvedSlidevOptions } from '@slidev/types'
import type { Plugin, ViteDevServer } from 'vite'
import type { Session } from '../../packages/live/src/ui/session-state.ts'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { createRelayedState } from '../../packages/kubernetes/src/vite/slidev-hooks.ts'

type Listener = (payload: unknown, client: { send: (event: string, data: unknown) => void }) => void

let startCount = 0

/** Loads the plugin afresh for a deck with these slides, as Slidev does on every start. */
async function startServer(slides: string[], entry = '/talk/slides.md') {
  const path = `../../packages/cli/src/slidev/window-sync.ts?start=${startCount++}`
  const { createWindowSyncPlugin } = (await import(
    path
  )) as typeof import('../../packages/cli/src/slidev/window-sync.ts')
  const data = { slides: slides.map(routeAlias => ({ frontmatter: { routeAlias } })) }
  const plugin: Plugin = createWindowSyncPlugin(
    { data, mode: 'dev', entry } as unknown as ResolvedSlidevOptions,
    createRelayedState,
  )
  const listeners = new Map<string, Listener>()
  const clients = new Set<Parameters<Listener>[1]>()
  const ws = { on: (event: string, listener: Listener) => listeners.set(event, listener), send: () => {}, clients }
  await (plugin.configureServer as (server: ViteDevServer) => void)({ ws } as unknown as ViteDevServer)
  return {
    /** Opens a window that joins the talk. `received` lists its events in order. */
    connect() {
      const received: [event: string, data: unknown][] = []
      const client = { send: (event: string, data: unknown) => received.push([event, data]) }
      const send = (event: string, data: unknown) => listeners.get(event)!(data, client)
      clients.add(client)
      send('podium:join', { slide: slides[0], steps: 0, isPresenter: false, isReloaded: false, isAhead: false })
      return { send, received }
    },
    step: (slide: string, steps: number) =>
      listeners.get('podium:step')!({ slide, steps, isPresented: true, step: 'a-1' }, { send: () => {} }),
    join: (slide: string, isReloaded: boolean, isPresenter = false, isAhead = false) => {
      const replies: unknown[] = []
      listeners.get('podium:join')!(
        { slide, steps: 0, isPresenter, isReloaded, isAhead },
        { send: (_, place) => replies.push(place) },
      )
      return replies
    },
  }
}

it('keeps the position across a server restart, even if the same save removed its slide', async () => {
  const before = await startServer(['cover', 'one', 'two', 'three'])
  before.join('cover', false)
  before.step('two', 1)
  const after = await startServer(['cover', 'one', 'three'])
  expect(after.join('two', true)).toEqual([{ slide: 'one', steps: 0, isPresented: true, isNew: false }])
  expect(after.join('cover', false)).toEqual([{ slide: 'one', steps: 0, isPresented: true, isNew: false }])
})

it('follows the presenter when the server has lost the position or missed the last steps', async () => {
  const { join, step } = await startServer(['cover', 'one', 'two', 'three'], '/talk/other.md')
  join('one', true)
  expect(join('two', true, true)).toEqual([{ slide: 'two', steps: 0, isPresented: true, isNew: false }])
  expect(join('one', true)).toEqual([{ slide: 'two', steps: 0, isPresented: true, isNew: false }])
  step('two', 1)
  expect(join('cover', true, true)).toEqual([{ slide: 'two', steps: 1, isPresented: true, isNew: false }])
  expect(join('three', true, true, true)).toEqual([{ slide: 'three', steps: 0, isPresented: true, isNew: false }])
})

describe('relaying between windows', () => {
  const session: Session = {
    id: 'first',
    scene: 'node-lost',
    beginning: 'node-lost/0',
    isRest: false,
    leader: 'presenter',
    term: 0,
    shown: { moment: { history: { beginning: 'node-lost/0', actions: [] }, now: 1.5 }, pace: 1 },
  }
  const shell = { typed: 'kubectl', asked: '', printed: [], ahead: [], isOpen: false }
  const createUpdate = (changes: object = {}) => ({ type: 'update', session: { ...session, ...changes } })

  async function connectPair(entry: string) {
    const { connect } = await startServer(['cover', 'one'], entry)
    const [presenter, audience] = [connect(), connect()]
    presenter.received.length = audience.received.length = 0
    return { connect, presenter, audience }
  }

  it('sends a late window the black screen and the running cluster before it shows a slide', async () => {
    const { connect, presenter, audience } = await connectPair('/talk/late.md')
    presenter.send('podium:look', { isBlack: true })
    presenter.send('podium:interactive', createUpdate())
    audience.send('podium:interactive', { type: 'shell', scene: 'node-lost', id: 'first', shell })
    expect(connect().received).toEqual([
      ['podium:look', { isBlack: true }],
      ['podium:interactive', createUpdate({ shell })],
      ['podium:joined', expect.anything()],
    ])
    expect(presenter.received, 'no echo').toHaveLength(1)
  })

  it('drops updates from a previous leader, and those that arrive after the end', async () => {
    const { connect, presenter, audience } = await connectPair('/talk/outdated.md')
    audience.send('podium:interactive', createUpdate({ leader: 'audience', term: 1 }))
    presenter.send('podium:interactive', createUpdate())
    audience.send('podium:interactive', { type: 'end', scene: 'node-lost', id: 'first' })
    presenter.send('podium:interactive', createUpdate({ term: 2 }))
    expect(audience.received).toEqual([])
    expect(connect().received.map(([event]) => event)).toEqual(['podium:joined'])
  })

  it('relays a scene’s controls, also to a late window', async () => {
    const { connect, presenter, audience } = await connectPair('/talk/controls.md')
    const controls = { slideStep: 0, state: [`kubectl annotate pod B a=${'x'.repeat(2000)}`], typed: 'kubectl' }
    const message = { type: 'controls', scene: '14/etcd-watch', controls }
    presenter.send('podium:interactive', message)
    expect(audience.received).toEqual([['podium:interactive', message]])
    expect(connect().received[0]).toEqual(['podium:interactive', message])
  })

  it('drops malformed messages and those with extra fields, and logs each kind once', async () => {
    const warn = vi.spyOn(console, 'warn').mockImplementation(() => {})
    onTestFinished(() => warn.mockRestore())
    const { presenter, audience } = await connectPair('/talk/invalid.md')
    for (const data of [
      null,
      'text',
      { type: 'update' },
      createUpdate({ note: 'private' }),
      createUpdate({ term: -1 }),
    ])
      presenter.send('podium:interactive', data)
    presenter.send('podium:look', { isBlack: true, note: 'private' })
    expect(audience.received).toEqual([])

    const lines = warn.mock.calls.map(([line]) => /dropped a window's message \((.*)\)/.exec(line)?.[1])
    expect(lines).toEqual([
      'invalid_type at podium:interactive',
      'unrecognized_keys at podium:interactive.session',
      'too_small at podium:interactive.session.term',
      'unrecognized_keys at podium:look',
    ])
  })
})

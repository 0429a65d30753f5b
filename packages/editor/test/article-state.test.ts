import { expect, it, onTestFinished, vi } from 'vitest'
import { recompile } from '../src/article-state.ts'
import { deck } from '../src/slidev-client.ts'

const { rendered, shownBeforeEach } = vi.hoisted(() => ({
  rendered: [] as string[],
  shownBeforeEach: [] as string[][],
}))

vi.mock('../src/i18n.ts', () => ({ translate: (key: string) => key }))
vi.mock('../src/worker/client.ts', () => ({
  callWorker: async () => ({
    slides: [],
    drawings: Object.fromEntries(rendered.map(name => [name, '<svg/>'])),
    pendingDiagrams: ['a', 'invalid', 'b'].filter(name => !rendered.includes(name)).map(source => ({ source })),
  }),
}))
vi.mock('../src/diagram-renderer.ts', () => ({
  async renderDiagramInFrame(source: string) {
    shownBeforeEach.push(Object.keys(deck.value!.drawings))
    vi.advanceTimersByTime(500)
    if (source === 'invalid') return 'Parse error'
    rendered.push(source)
    return undefined
  },
}))

it('shows each diagram without waiting for the later ones', async () => {
  vi.useFakeTimers({ toFake: ['performance'] })
  onTestFinished(() => void vi.useRealTimers())
  await recompile()
  expect(shownBeforeEach).toEqual([[], ['a'], ['a']])
  expect(Object.keys(deck.value!.drawings)).toEqual(['a', 'b'])
})

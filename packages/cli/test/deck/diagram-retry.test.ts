import { randomUUID } from 'node:crypto'
import { expect, it, onTestFinished, vi } from 'vitest'

vi.mock('../../src/browser/shared-browser.ts', () => ({ withPage: (_: unknown, work: () => unknown) => work() }))
vi.mock('../../src/slidev/find-chromium.ts', () => ({ findChromium: () => '' }))
vi.mock('#diagrams/browser', () => ({ preparePage: () => {} }))

it('renders a diagram again after the browser crashed, but not after a syntax error', async () => {
  // The query makes Vitest load the module, so that the mocks apply.
  const path = '../../src/deck/diagram-cache.ts?mocked'
  const { renderWithCache } = (await import(path)) as typeof import('../../src/deck/diagram-cache.ts')
  const render = vi
    .fn<() => Promise<string>>()
    .mockRejectedValueOnce(new Error('page.evaluate: Target crashed'))
    .mockRejectedValue(new Error('page.evaluate: Error: Parse error on line 2'))
  const source = randomUUID()
  const renderOnce = async () => (await renderWithCache('test', [source], render)).get(source)
  expect(await renderOnce()).toEqual({ error: expect.stringContaining('the browser crashed') })
  await renderOnce()
  await renderOnce()
  expect(render).toHaveBeenCalledTimes(2)
})

it('gives up on a diagram that never finishes, and renders the next one', async () => {
  const path = '../../src/deck/diagram-cache.ts?mocked'
  const { renderWithCache } = (await import(path)) as typeof import('../../src/deck/diagram-cache.ts')
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  onTestFinished(() => void vi.useRealTimers())

  const render = vi.fn<() => Promise<string>>().mockResolvedValue('<svg/>')
  render.mockImplementationOnce(() => {
    setImmediate(() => vi.advanceTimersByTime(120_000))
    return new Promise(() => {})
  })
  const results = await renderWithCache('test', [randomUUID(), randomUUID()], render)
  expect([...results.values()]).toEqual([
    { error: expect.stringContaining('more than 120 seconds') },
    { value: '<svg/>' },
  ])
})

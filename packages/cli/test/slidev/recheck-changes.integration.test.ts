import { readFileSync, truncateSync, writeFileSync } from 'node:fs'
import { mkdtemp, realpath, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createServer } from 'vite'
import { expect, it, onTestFinished, vi } from 'vitest'
import { createRecheckChangesPlugin } from '../../src/slidev/recheck-changes.ts'

/** Starts a dev server that watches one file, and records the file's content at each `change` event. */
async function watchStyles(content: string) {
  const root = await realpath(await mkdtemp(join(tmpdir(), 'podium-recheck-')))
  const file = join(root, 'style.css')
  writeFileSync(file, content)
  const server = await createServer({
    root,
    plugins: [createRecheckChangesPlugin()],
    configFile: false,
    logLevel: 'silent',
    server: { middlewareMode: true, ws: false },
  })
  onTestFinished(async () => {
    vi.useRealTimers()
    await server.close()
    await rm(root, { recursive: true })
  })

  const { watcher } = server
  await vi.waitUntil(() => watcher.getWatched()[root]?.includes('style.css'), 20_000)
  const reported: string[] = []
  watcher.on('change', () => reported.push(readFileSync(file, 'utf8')))
  return { file, watcher, reported }
}

it('reports the content that an editor writes just after it has truncated the file', async () => {
  const { file, watcher, reported } = await watchStyles('p { color: red }')

  watcher.once('change', () => writeFileSync(file, 'p { color: blue }'))
  truncateSync(file)

  await expect.poll(() => reported.at(-1), { timeout: 20_000 }).toBe('p { color: blue }')
  expect(reported[0]).toBe('')
})

it('reports a finished save only once', async () => {
  const { file, watcher, reported } = await watchStyles('p { color: red }')

  vi.useFakeTimers()
  watcher.emit('change', file)
  vi.runAllTimers()

  expect(reported).toEqual(['p { color: red }'])
})

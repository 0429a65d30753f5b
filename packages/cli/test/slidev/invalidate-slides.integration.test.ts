import type { Plugin } from 'vite'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createServer, normalizePath } from 'vite'
import { expect, it, onTestFinished, vi } from 'vitest'
import { createInvalidateSlidesPlugin } from '../../src/slidev/invalidate-slides.ts'

it('serves the latest save even if the previous one was still being transformed', async () => {
  const root = await mkdtemp(join(tmpdir(), 'podium-fresh-'))
  const [deck, slide] = [normalizePath(join(root, 'slides.md')), '/slides.md__slidev_1.js']
  let title = 'First'
  let finish: (() => void) | undefined
  // Mimics Slidev: a virtual module that is hot-updated when the deck file changes.
  const slides: Plugin = {
    name: 'slides',
    resolveId: id => (id === slide ? id : undefined),
    load: id => (id === slide ? `export default '${title}'; import.meta.hot.accept()` : undefined),
    async transform(code) {
      if (code.includes('First')) await new Promise<void>(resolve => (finish = resolve))
    },
    handleHotUpdate({ server }) {
      title = 'Second'
      return [server.moduleGraph.getModuleById(slide)!]
    },
  }
  const plugins = [createInvalidateSlidesPlugin({ data: { watchFiles: { [deck]: new Set() } } }), slides]
  const server = await createServer({
    root,
    plugins,
    configFile: false,
    logLevel: 'silent',
    server: { middlewareMode: true, ws: false },
  })
  onTestFinished(async () => {
    await server.close()
    await rm(root, { recursive: true })
  })

  const first = server.transformRequest(slide)
  await vi.waitUntil(() => finish, 20_000)
  server.watcher.emit('change', deck)
  await vi.waitUntil(() => server.moduleGraph.getModuleById(slide)!.lastHMRTimestamp, 20_000)
  finish!()
  expect((await first)!.code).toContain('First')
  expect((await server.transformRequest(slide))!.code).toContain('Second')
})

import type { Plugin } from 'vite'
import { createServer } from 'vite'
import { expect, it } from 'vitest'
import { createLinkComponentPlugin } from '../../src/slidev/link-component.ts'
import { createProject } from '../run-podium.ts'

it('gives <Link> the same instance of the client as other importers get in an installed package', async () => {
  // Vite does this to every file under node_modules.
  const addVersion: Plugin = {
    name: 'version',
    enforce: 'pre',
    resolveId: id => (id.endsWith('client.ts') ? `${id}?v=1` : null),
  }
  const server = await createServer({
    root: createProject(),
    configFile: false,
    optimizeDeps: { noDiscovery: true },
    server: { middlewareMode: true, ws: false, watch: null },
    plugins: [createLinkComponentPlugin(), addVersion],
  })
  try {
    const { pluginContainer } = server.environments.client
    const resolved = await pluginContainer.resolveId('../composables/useNav', '/client/builtin/Link.vue')
    expect(resolved?.id).toMatch(/slide.client\.ts\?v=1$/)
  } finally {
    await server.close()
  }
})

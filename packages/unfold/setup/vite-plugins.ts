import type { VitePluginsSetup } from '@slidev/types'
import { resolveMermaidAddon } from '../src/load-mermaid.ts'

/** Resolves Mermaid from Slidev's Mermaid addon, since pnpm hides it from this one. */
const setup: VitePluginsSetup = ({ cliRoot }) => ({
  name: 'unfold:mermaid',
  enforce: 'pre',
  resolveId(id, importer) {
    return id.startsWith('mermaid/') && importer?.includes('UnfoldingDiagram')
      ? this.resolve(id, resolveMermaidAddon(cliRoot), { skipSelf: true })
      : undefined
  },
})
export default setup

import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'

/**
 * Returns the `package.json` of Slidev's Mermaid addon. With pnpm, Mermaid resolves only from there.
 * @param cliRoot folder of `@slidev/cli`
 */
export function resolveMermaidAddon(cliRoot: string): string {
  return createRequire(join(cliRoot, 'package.json')).resolve('@slidev/addon-mermaid/package.json')
}

export function readMermaidVersion(cliRoot: string): string {
  return createRequire(resolveMermaidAddon(cliRoot))('mermaid/package.json').version
}

/** Loads Slidev's Mermaid in Node, where it can parse but not render. */
export function loadMermaid(cliRoot: string): any {
  const require = createRequire(resolveMermaidAddon(cliRoot))
  const requireOfMermaid = createRequire(require.resolve('mermaid/dist/mermaid.core.mjs'))
  // Mermaid sanitizes labels with DOMPurify, which needs a DOM. Nothing parsed here is displayed.
  const { default: purify } = requireOfMermaid(join(dirname(requireOfMermaid.resolve('dompurify')), 'purify.es.mjs'))
  purify.sanitize ??= (text: string) => text
  purify.addHook ??= () => {}
  const { default: mermaid } = require('mermaid/dist/mermaid.core.mjs')
  // Registers the diagram types.
  mermaid.initialize({ startOnLoad: false })
  return mermaid
}

import type { Page } from 'playwright-core'
import { existsSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { build } from 'rolldown'

const require = createRequire(import.meta.url)

const RE_FONT_URL = /(?<=url\()[^)]+/g

/** The style sheet that slides load, so that Mermaid measures each character in the font that will show it. */
function createFontFaceCss(): string {
  const path = require.resolve('@fontsource-variable/inter/opsz.css')

  return readFileSync(path, 'utf8').replace(
    RE_FONT_URL,
    file => `data:font/woff2;base64,${readFileSync(join(dirname(path), file), 'base64')}`,
  )
}

/** Uses Rolldown directly, since Vite's `build` would set NODE_ENV for the dev server in the same process. */
async function bundlePageScript(): Promise<string> {
  const input = fileURLToPath(new URL('page/index.ts', import.meta.url))
  const { output } = await build({ input, write: false, tsconfig: false, output: { format: 'iife' } })
  return output[0].code
}

/** Mermaid's ES modules load each diagram type on demand, which saves half a second over its single script. */
async function loadMermaid(page: Page): Promise<void> {
  const folder = join(dirname(require.resolve('mermaid/package.json')), 'dist')
  // The route answers every request to this reserved name.
  const origin = 'https://mermaid.invalid'
  await page.route(`${origin}/**`, route => {
    const path = join(folder, new URL(route.request().url()).pathname)
    const isModule = path.endsWith('.mjs') && existsSync(path)
    const headers = { 'access-control-allow-origin': '*' }
    return isModule ? route.fulfill({ path, headers, contentType: 'text/javascript' }) : route.abort()
  })
  await page.evaluate(`import('${origin}/mermaid.esm.min.mjs').then(module => { globalThis.mermaid = module.default })`)
}

/** Loads Mermaid, our page script and the fonts into a browser page, without network requests. */
export async function preparePage(page: Page): Promise<void> {
  await page.setContent(`<style>${createFontFaceCss()}</style><main></main>`)
  const [content] = await Promise.all([bundlePageScript(), loadMermaid(page)])
  await page.evaluate(content)
  await page.evaluate(async () => void (await Promise.all([...document.fonts].map(face => face.load()))))
}

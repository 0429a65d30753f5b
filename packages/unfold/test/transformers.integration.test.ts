import type { MarkdownItInstance, MarkdownItPluginSetup, ResolvedSlidevOptions } from '@slidev/types'
import { mkdir, mkdtempDisposable, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createMarkdownExit } from 'markdown-exit'
import { expect, it, vi } from 'vitest'
import setup from '../setup/transformers.ts'

const CLI_ROOT = join(import.meta.dirname, '../../../node_modules/@slidev/cli')
const FLOW = 'flowchart LR\na --> b\nb --> c'

interface RenderOptions {
  info?: string
  cliRoot?: string
  target?: 'slide' | 'note'
}

/** Renders a fence on slide 3. A stand-in for Slidev's rule prints the info that it gets. */
async function renderFence(
  code: string,
  { info = 'mermaid', cliRoot = CLI_ROOT, target = 'slide' }: RenderOptions = {},
) {
  const md = createMarkdownExit()
  md.renderer.rules.fence = (tokens, index) => `Slidev: ${tokens[index]!.info}`

  const plugin = (await setup()).markdown![0] as MarkdownItPluginSetup
  await plugin(md as unknown as MarkdownItInstance, { cliRoot } as ResolvedSlidevOptions, { target })
  return md.renderAsync(`~~~${info}\n${code}\n~~~`, { id: 'slides.md__slidev_3.md' })
}

it('shows a diagram over the size limit as source without comments, and warns', async () => {
  using warn = vi.spyOn(console, 'warn').mockImplementation(() => {})

  const html = await renderFence('%% Draft\nblock-beta\na space:2000 b')

  expect(html.trim()).toBe(String.raw`<pre class="slidev-code" v-text="&quot;block-beta\na space:2000 b&quot;"></pre>`)
  expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringMatching(/slide 3: .*1000 cells/))
})

it('leaves speaker notes alone, since they can’t show a component', async () => {
  expect(await renderFence(FLOW)).toContain('<UnfoldingDiagram')
  expect(await renderFence(FLOW, { target: 'note' })).toBe('Slidev: mermaid')
})

it('leaves diagrams to a Slidev with another major version of Mermaid, and warns', async () => {
  using warn = vi.spyOn(console, 'warn').mockImplementation(() => {})
  await using cli = await mkdtempDisposable(join(tmpdir(), 'podium-unfold-'))
  // As with pnpm, only Slidev's Mermaid addon can resolve Mermaid.
  const addon = join(cli.path, 'node_modules/@slidev/addon-mermaid')
  await mkdir(join(addon, 'node_modules/mermaid'), { recursive: true })
  await writeFile(join(addon, 'package.json'), '{}')
  await writeFile(join(addon, 'node_modules/mermaid/package.json'), '{ "version": "13.0.0" }')

  const html = await renderFence(FLOW, { info: 'mermaid {2|3} {scale: 0.8}', cliRoot: cli.path })

  expect(html).toBe('Slidev: mermaid {scale: 0.8}')
  expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('Mermaid 13.0.0'))
})

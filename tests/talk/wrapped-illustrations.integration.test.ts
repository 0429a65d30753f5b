import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { findTalkCaptions } from '../../packages/cli/src/slidev/borrow-captions.ts'
import { readPdf } from '../../packages/cli/test/read-pdf.ts'
import { createClone, runNode } from './create-clone.ts'

const SLIDES = { mine: { component: 'Mine' }, nodes: { component: 'NodeJars', props: { tells: 'question' } } }
const DECKS = [{ article: 'mine.md', language: 'en', output: 'decks/mine.md', slides: SLIDES }]

const FILES = {
  'components/Mine.vue':
    "<script setup>import Loop from './illustrations/ControlLoop.vue'</script><template><Loop /></template>",
  'deck.config.ts': `export default ${JSON.stringify({ decks: DECKS })}`,
  'mine.md': '# Title\n\n## Mine\n\nText.\n\n## Nodes\n\nText.\n',
}

// Starting Slidev is slow.
it(
  'exports a component that wraps an illustration, with the talk’s captions',
  { tags: 'full', timeout: 600_000 },
  async () => {
    const clone = createClone()
    for (const [file, text] of Object.entries(FILES)) writeFileSync(join(clone, file), text)

    const { status, stderr } = runNode(clone, 'packages/cli/src/podium.ts', 'export', '--lang', 'en', '-o', 'out')
    expect(status, stderr).toBe(0)

    const { pages } = await readPdf(readFileSync(join(clone, 'out/mine.en.pdf')))
    expect(pages.join(' ')).toContain(findTalkCaptions('ControlLoop', {}, 'en')!.at(-1))
    expect(pages.join(' ')).toContain('gpu-1')
  },
)

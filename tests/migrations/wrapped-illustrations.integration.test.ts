import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { findTalkCaptions } from '../../packages/cli/src/slidev/borrow-captions.ts'
import { readPdf } from '../../packages/cli/test/read-pdf.ts'
import { isFullRun } from '../../packages/compiler/test/sweep.ts'
import { createClone, FIXTURES, readText, runNode } from '../talk/create-clone.ts'

const SLIDES = { mine: { component: 'Mine' }, nodes: { component: 'NodeJars', props: { tells: 'question' } } }
const DECKS = [{ article: 'mine.md', language: 'en', output: 'decks/mine.md', slides: SLIDES }]

const FILES = {
  'components/Mine.vue': "<script setup>import Words from './FourWords.vue'</script><template><Words /></template>",
  'deck.config.ts': `export default ${JSON.stringify({ decks: DECKS })}`,
  'mine.md': '# Title\n\n## Mine\n\nText.\n\n## Nodes\n\nText.\n',
  'snippets/nodes.yaml': readText(FIXTURES, '8beba6ae/nodes.yaml'),
}

// Starting Slidev is slow, so the sample relies on the export in edited-deck.integration.test.ts, which has both.
it.runIf(isFullRun)(
  'exports a clone of 8beba6ae with a wrapped illustration and Node manifests (needs npm run test:full)',
  { timeout: 600_000 },
  async () => {
    const clone = createClone()
    for (const [file, text] of Object.entries(FILES)) writeFileSync(join(clone, file), text)

    const { status, stderr } = runNode(clone, 'packages/cli/src/podium.ts', 'export', '--lang', 'en', '-o', 'out')
    expect(status, stderr).toBe(0)

    const { pages } = await readPdf(readFileSync(join(clone, 'out/mine.en.pdf')))
    expect(pages.join(' ')).toContain(findTalkCaptions('FourWords', {}, 'en')!.at(-1))
    expect(pages.join(' ')).toContain('gpu-1')
  },
)

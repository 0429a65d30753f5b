import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { expect, it } from 'vitest'
import { readPdf } from '../../src/build/pdf/read-pdf.ts'
import { findChromium } from '../../src/slidev/node/find-chromium.ts'
import { runCommand } from '../e2e/command.ts'
import { getFontSubtypes } from './pdf-fonts.ts'

it('exports an article’s PDF next to it', async ({ skip }) => {
  skip(!process.env.CI && !findChromium(), 'needs Chromium')

  const folder = await mkdtemp(join(tmpdir(), 'podium-pdf-'))
  try {
    await writeFile(
      join(folder, 'pods.md'),
      '---\nlang: en\nlogo: school.svg\n---\n\n# What a pod is\n\n## One address\n\n' +
        '1. Containers of a pod share *one* network address, `10.0.0.7`.\n\n<!-- slide: file turn.slide.md -->\n',
    )
    await writeFile(
      join(folder, 'school.svg'),
      '<svg xmlns="http://www.w3.org/2000/svg" width="80" height="20"><text y="16">Ashdown</text></svg>',
    )
    await writeFile(join(folder, 'turn.slide.md'), '# Your turn\n\n{{ 20 + 3 }} minutes, by hand.\n')
    await runCommand('node', ['src/cli/podium.ts', 'export', join(folder, 'pods.md')])
    const bytes = await readFile(join(folder, 'pods.pdf'))
    expect(await getFontSubtypes(bytes)).not.toContain('Type3')
    const { title, pages } = await readPdf(bytes)
    expect(title).toBe('What a pod is')
    expect(pages.join(' ')).toContain('share one network address')
    expect(pages[2]).toMatch(/Your turn\s+23 minutes, by hand\./)
  } finally {
    await rm(folder, { recursive: true })
  }
})

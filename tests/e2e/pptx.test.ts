import { copyFile, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { expect, it, onTestFinished } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { PODIUM_CLI } from '../../packages/cli/test/run-podium.ts'
import { stripImageMetadata } from '../../packages/formats/src/images/strip-metadata.ts'
import { expectPondSlides, POND_ARTICLE } from '../../packages/formats/test/pptx/pond-article.ts'
import { findAll, readParagraphs, readPptx } from '../../packages/formats/test/pptx/read-pptx.ts'
import { runCommand } from './command.ts'

it('exports an article as editable PowerPoint slides, with only its speaker notes under --notes', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'podium-pptx-'))
  onTestFinished(() => rm(folder, { recursive: true, force: true }))
  await writeFile(join(folder, 'ponds.md'), POND_ARTICLE)
  await runCommand(process.execPath, [PODIUM_CLI, 'export', join(folder, 'ponds.md'), '--format=pptx', '--notes'])
  const bytes = await readFile(join(folder, 'ponds.pptx'))
  expectPondSlides(bytes)
  const { slides } = readPptx(bytes)
  expect(slides[1]!.notes).toContain('Ask who has a pond.')
  // The theme's accent colour is too dark for the markers of a night slide.
  expect(findAll(slides[5]!.root, 'a:buClr').flatMap(color => findAll(color, 'a:srgbClr'))).toHaveLength(2)
})

const MEDIA_ARTICLE = String.raw`---
title: Samples
lang: en
---

## The mean $\bar{x}$ of a sample

- Add all the values together
- Divide by their count: $\frac{1}{n}\sum_i x_i$ once

## Rules

| Function | Derivative |
| --- | --- |
| $x^2$ | $\frac{1}{2}$ |
| $d_{\max}$ | $2^{\log n}$ |

## Lamp

![A lamp](blink.gif)

## Blocks

![Two blocks](blocks.png)

## What do visitors see?

<!-- slide: layout question, scene bad-image -->

- An error
- The old version

## Review

Which is even?

- A. One
- B. Two

Answer: B
`

it('keeps the text around formulas editable, embeds a GIF, and asks a question before it answers', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'podium-pptx-'))
  onTestFinished(() => rm(folder, { recursive: true, force: true }))
  await writeFile(join(folder, 'a.md'), MEDIA_ARTICLE)
  await copyFile(resolveProjectPath('tests/fixtures/image-metadata/blink.gif'), join(folder, 'blink.gif'))
  await copyFile(resolveProjectPath('tests/fixtures/animations/blocks.png'), join(folder, 'blocks.png'))
  await runCommand(process.execPath, [PODIUM_CLI, 'export', join(folder, 'a.md'), '-o', join(folder, 'a.pptx')])
  const [, list, table, lamp, blocks, ...questions] = readPptx(await readFile(join(folder, 'a.pptx'))).slides
  expect(list!.title).toBe('The mean x\u0304 of a sample')
  expect(readParagraphs(list!.root).join('\n')).toMatch(
    /Add all the values together\nDivide by their count:[\s\S]* once/,
  )
  expect(list!.images.map(({ alt }) => alt)).toEqual([String.raw`\frac{1}{n}\sum_i x_i`])
  expect(findAll(table!.root, 'a:tr').map(readParagraphs)).toEqual([
    ['Function', 'Derivative'],
    ['x2', ''],
    ['dmax', '2log\u2009n'],
  ])
  const scripts = findAll(table!.root, 'a:r').filter(run => findAll(run, 'a:rPr')[0]?.getAttribute('baseline'))
  expect(scripts.map(({ textContent }) => textContent).join('')).toBe('2maxlog\u2009n')
  expect(table!.images).toHaveLength(1)
  expect([...lamp!.images[0]!.bytes]).toEqual([...stripImageMetadata(await readFile(join(folder, 'blink.gif')))])
  // PowerPoint would show an animated PNG's first frame. The acTL chunk marks an animation.
  expect(new TextDecoder('latin1').decode(blocks!.images[0]!.bytes)).not.toContain('acTL')
  const texts = questions.map(({ root }) => readParagraphs(root).join()).filter(text => /An error|Two/.test(text))
  expect(texts.map(text => text.includes('✓'))).toEqual([false, true, false, true])
  expect(texts[3]).toMatch(/Two[^✓]{0,3}✓/)
  const lettered = questions.flatMap(({ root }) => findAll(root, 'a:buAutoNum'))
  expect(lettered).toHaveLength(8)
})

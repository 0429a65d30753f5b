import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { compileArticle } from '../../src/deck/compile.ts'
import { prepareDeckReading } from '../../src/reading-view/prepare-from-deck.ts'

const ARTICLE = `---
lang: en
---

# Bees

## Flight

![A bee](shown.svg)

<!-- note: Show ![the exam](noted.svg) -->

How far?

<!-- answer: So far: ![a map](answered.svg) -->

## Wax

It is soft.

<!-- slide: skip -->

![A comb](skipped.svg)

## Honey

It keeps for years.

<!-- slide: break -->

<!-- slide: hide start -->
![A jar](hidden.svg)
<!-- slide: hide end -->
`

it('the reading view includes only the images that it shows', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'podium-reading-'))
  onTestFinished(() => rm(folder, { recursive: true }))
  const article = join(folder, 'bees.md')
  await writeFile(article, ARTICLE)
  for (const name of ARTICLE.match(/\w+\.svg/g)!)
    await writeFile(join(folder, name), '<svg xmlns="http://www.w3.org/2000/svg" width="600" height="400"/>')
  const { entry } = await compileArticle(article, { outDir: join(folder, 'deck') })
  const { files } = await prepareDeckReading({ entry, article, language: 'en' })
  expect([...files.keys()].map(file => basename(file).split('-')[0]).sort()).toEqual(['answered', 'shown'])
})

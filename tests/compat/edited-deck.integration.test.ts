/** The slides.md of 9d3ebe8a, which its owner edited by hand and kept through an upgrade. */
import type { SourceSlideInfo } from '@slidev/types'
import type { PdfContent } from '../../packages/cli/src/build/pdf/read-pdf.ts'
import { spawnSync } from 'node:child_process'
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { parseSync } from '@slidev/parser'
import { expect, it } from 'vitest'
import config from '../../deck.config.ts'
import { isEditedDeck } from '../../packages/cli/src/build/deck/deck-checksum.ts'
import { normalizePdfText, readPdf } from '../../packages/cli/src/build/pdf/read-pdf.ts'
import { restoreDeck } from '../../packages/cli/src/slidev/restore-deck.ts'
import { createClone, FIXTURES, readText } from './upgraded-clone.ts'

const RE_SCENE_TAG = /<(?:Scene|EtcdWatch|SchedulerDecision)\s/

const released = readText(FIXTURES, '9d3ebe8a/slides.md')
const edited =
  released.replace('# Four words you’ll need', '# Vocabulary') + readText(FIXTURES, '9d3ebe8a/added-slides.md')

/** A slide's pages have labels such as `25` or `25.1`. */
function getSlidePages({ pages, labels }: PdfContent, slideIndex: number): string[] {
  return pages.filter((_, index) => Number.parseInt(labels[index]!) === slideIndex + 1)
}

/** Lists what the PDF lacks of a slide: its title, its last caption or its scene. */
function listLosses({ index, title, frontmatter, content }: SourceSlideInfo, pdf: PdfContent): string[] {
  const pages = getSlidePages(pdf, index)
  const printed = normalizePdfText(pages.join(' '))
  const texts: string[] = [title, ...(frontmatter.captions?.slice(-1) ?? [])]
  const losses = texts.filter(text => !printed.includes(normalizePdfText(text)))

  // A scene prints several steps, except in a question. An error in its place takes one page.
  const hasSteps = RE_SCENE_TAG.test(content) && frontmatter.layout !== 'question'
  if (hasSteps && pages.length < 2) losses.push('its scene')

  return losses.map(loss => `slide ${index + 1}: ${loss}`)
}

it('detects edits with the released checksum', () => {
  expect(isEditedDeck(released)).toBe(false)
  expect(isEditedDeck(edited)).toBe(true)
})

it('restores the theme and the redirects, and publishes only the marked notes', async () => {
  const { slides } = parseSync(await restoreDeck(edited, 'slides.md'), 'slides.md')
  const { look, moved } = config.decks[0]!.headmatter!
  expect(slides[0]!.frontmatter).toMatchObject({ look, moved })

  const { note, frontmatter } = slides.at(-1)!
  const lines = note!.split('\n')
  const ranges: [number, number][] = frontmatter.articleNotes
  expect(lines).toContain('My private note')
  expect(ranges.flatMap(([first, last]) => lines.slice(first - 1, last))).toEqual(['My public note'])
})

it('keeps the deck and exports every slide after the talk has changed', { timeout: 600_000 }, async () => {
  const clone = createClone()
  writeFileSync(join(clone, 'slides.md'), edited)
  appendFileSync(join(clone, config.decks[0]!.article), '\n## Added by the upgrade\n\nThis section is new.\n')

  // Not `runNode`: with its PODIUM_CACHE, Podium acts as an installed package, which compiles the article.
  const args = ['packages/cli/src/podium.ts', 'export', '--lang', 'en', '-o', 'dist']
  const { status, stderr } = spawnSync(process.execPath, args, { cwd: clone, encoding: 'utf8' })
  expect(status, stderr).toBe(0)
  expect(readText(clone, 'slides.md')).toBe(edited)
  expect
    .soft(stderr.match(/^.*warning: .*/gm))
    .toEqual([expect.stringContaining('slides.md: edited by hand, so Podium uses it')])

  const pdf = await readPdf(readFileSync(join(clone, 'dist/slides.en.pdf')))
  const { slides } = parseSync(edited, 'slides.md')
  expect.soft(slides.flatMap(slide => listLosses(slide, pdf))).toEqual([])
  expect.soft(pdf.pages.join(' ')).not.toContain('Added by the upgrade')

  const [scheduler, watch] = slides.slice(-2).map(({ index }) => getSlidePages(pdf, index).join(' '))
  expect.soft(scheduler).toContain('large')
  expect.soft(scheduler).toMatch(/3\sCPUs/)
  expect.soft(watch).toContain('révision')
})

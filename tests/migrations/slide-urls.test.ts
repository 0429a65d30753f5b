import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseSync } from '@slidev/parser'
import { expect, it } from 'vitest'
import config from '../../deck.config.ts'
import { findParentSlide, resolveMovedSlide } from '../../packages/client/src/migrations/resolve-moved-slide.ts'
import { movedSlides } from '../../talk/article/moved-slides.ts'

/** The slide ids of each release, as used in URLs: `#/hub`. From 8beba6ae on, only the new ones. */
const released: Record<string, string[]> = JSON.parse(
  readFileSync(join(import.meta.dirname, '../fixtures/released/slides.json'), 'utf8'),
)

it.each(config.decks)('every released slide URL resolves in $output', ({ output }) => {
  const { slides } = parseSync(readFileSync(output, 'utf8'), output)
  const today = new Set(slides.map(({ frontmatter }) => String(frontmatter.routeAlias)))
  const lost = [...new Set(Object.values(released).flat())].filter(
    id => !resolveMovedSlide(id, movedSlides, name => today.has(name)),
  )
  const needed = lost.map(id => `  '${id}': 'ID OF THE SLIDE THAT HAS ITS CONTENT NOW',`).join('\n')
  expect(
    lost,
    'People have kept addresses of these slides. ' +
      `Add to talk/article/moved-slides.ts (or fix the entries that point to a removed slide):\n${needed}\n`,
  ).toEqual([])
})

it('falls back to the last slide of a section that got shorter', () => {
  const isSlide = (name: string) => ['1', '2', 'list', 'list-2', 'chapter-1'].includes(name)
  expect(resolveMovedSlide('list-7', {}, isSlide)).toEqual({ slide: 'list-2', clicks: '0' })
  expect(resolveMovedSlide('list-99999999999', {}, isSlide)?.slide).toBe('list-2')
  expect(resolveMovedSlide('old', { old: 'list-3' }, isSlide)?.slide).toBe('list-2')
  for (const other of ['chapter-2', '2-3', 'list-b']) expect(resolveMovedSlide(other, {}, isSlide)).toBeUndefined()
})

it('opens the new place of a section for its former continuation slides', () => {
  expect(resolveMovedSlide('bio-2', { bio: 'end' }, name => name === 'end')?.slide).toBe('end')
  expect(resolveMovedSlide('bio-2', { bio: 'bio-2' }, () => false)).toBeUndefined()
})

it('follows chained redirects, keeps the last click count and stops at cycles', () => {
  const moved = { 'a': 'b?clicks=2', 'b': 'c', 'd': 'e', 'e': 'd', 'f?': 'c' }
  const isSlide = (name: string) => name === 'c' || name === '1'
  expect(resolveMovedSlide('a', moved, isSlide)).toEqual({ slide: 'c', clicks: '2' })
  expect(resolveMovedSlide('b', moved, isSlide)).toEqual({ slide: 'c' })
  for (const name of ['d', 'toString', '', '99']) expect(resolveMovedSlide(name, moved, isSlide)).toBeUndefined()
})

it('opens the heading’s slide for a list item that no longer has its own', () => {
  const isSlide = (name: string) => ['pond', 'pond-life', '2'].includes(name)
  expect(findParentSlide('pond-life-water-beetle', isSlide)).toEqual({ slide: 'pond-life', clicks: '0' })
  for (const name of ['ponds-frog', '2-frog', '']) expect(findParentSlide(name, isSlide)).toBeUndefined()
})

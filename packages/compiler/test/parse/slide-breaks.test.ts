import { describe, expect, it } from 'vitest'
import { compile } from '../../src/compile.ts'
import { toPlainText } from '../../src/model/nodes.ts'
import { getSlideBlocks } from '../../src/model/slide.ts'
import { findNodes } from '../../src/model/tree.ts'

const BEES = '## Bees\n\nThey fly.'
const WASPS = '## Wasps\n\nThey sting.'
const ANTS = '## Ants\n\nThey dig.'
const IMAGE = '![](hive.png)'
const HIDE = '<!-- slide: hide -->'

function compileBlocks(blocks: string[], settings = '') {
  const source = `---\ntitle: Insects\nlang: en\n${settings}---\n\n${blocks.join('\n\n')}\n`
  return compile(source, { file: 'a.md', findImage: url => ({ url, width: 800, height: 600 }) })
}

/** Returns the title of each slide that has an image. */
function listImageTitles(blocks: string[], settings?: string): string[] {
  return compileBlocks(blocks, settings)
    .slides.filter(slide => findNodes(getSlideBlocks(slide), 'image').length > 0)
    .map(({ title }) => toPlainText(title))
}

describe('an image between --- and a heading', () => {
  it.each(['', 'density: slides\n'])('has a slide of its own in an article with the settings %j', settings => {
    const { slides } = compileBlocks([BEES, '---', IMAGE, WASPS], settings)

    expect(slides.slice(1, -1).map(({ title, slots }) => [toPlainText(title), slots.length])).toEqual([
      ['Bees', 0],
      ['Bees', 1],
      ['Wasps', 0],
    ])
  })

  it('stays in its section if every section ends that way', () => {
    expect(listImageTitles([BEES, '---', IMAGE, WASPS, '---', IMAGE, ANTS])).toEqual(['Bees', 'Wasps'])
  })

  it('stays in its section if only an appendix has a rule above it', () => {
    expect(listImageTitles([BEES, '---', IMAGE, WASPS, ANTS, '---', '## Sources\n\nA book.'])).toEqual(['Bees'])
  })

  it('keeps its note', () => {
    const { text } = compileBlocks([BEES, '---', IMAGE, '<!-- note: Point at the queen. -->', WASPS])
    expect(text).toMatch(/hive\.png[\s\S]*Point at the queen[\s\S]*# Wasps/)
  })

  it.each([
    ['Marp settings', [BEES, '---', IMAGE, WASPS], 'marp: true\n'],
    ['a placed image', [BEES, '---', '![right](hive.png)', WASPS], ''],
    ['a rule above each heading', [BEES, '---', IMAGE, WASPS, '---', ANTS], ''],
  ])('belongs to the heading in a deck with %s', (_, blocks, settings) => {
    expect(listImageTitles(blocks, settings)).toEqual(['Wasps'])
  })

  it.each([
    ['above', [BEES, `## Drones\n\n${HIDE}\n\nThey wait.`, '---', IMAGE, WASPS]],
    ['below', [BEES, '---', IMAGE, `## Drones\n\n${HIDE}\n\nThey wait.`, WASPS]],
  ])('is not published if the section %s it is hidden', (_, blocks) => {
    const { text } = compileBlocks(blocks)

    expect(text).toContain('They sting.')
    expect(text).not.toContain('hive.png')
  })
})

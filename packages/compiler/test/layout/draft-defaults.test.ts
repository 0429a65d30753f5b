import type { Slide } from '../../src/model/slide.ts'
import { describe, expect, it } from 'vitest'
import { compile } from '../../src/compile.ts'
import { toPlainText } from '../../src/model/nodes.ts'

/** These tests cover the quality of a deck compiled without any directives. */
const getBodyText = ({ body }: Slide) => body.map(block => toPlainText(block)).join(' / ')
const getTitles = (slides: Slide[]) => slides.map(({ title }) => toPlainText(title))

describe('a title', () => {
  it('is not repeated in the body', () => {
    const { slides } = compile(
      '## Mills\n\n- wood\n- stone\n\n<!-- slide: break -->\n\n- wheel\n- axle\n\n' +
        '## Locks\n\nLocks: they keep the water.\n\n## Frogs\n\nFrogs. There are many.',
      { file: 'a.md' },
    )
    expect(getTitles(slides)).not.toContain('wheel')
    expect(getBodyText(slides.find(({ id }) => id === 'locks')!)).toBe('They keep the water.')
    expect(getBodyText(slides.find(({ id }) => id === 'frogs')!)).toBe('There are many.')
  })
})

describe('an image with a web URL', () => {
  const files = ['/docs/img/mill.png', '/img/lock.png', '/frog.png']
  const findImage = (url: string) =>
    files.includes(url) ? { url: `./images${url}`, width: 400, height: 300 } : { problem: 'is missing' }

  it.each([
    'https://raw.githubusercontent.com/ann/ponds/main/docs/img/mill.png',
    'https://ponds.example.org/2024/img/lock.png',
    'https://example.org/other/frog.png',
  ])('stays a link, whatever local files there are: %s', url => {
    const { text, warnings } = compile(`## Mills\n\nOld ones.\n\n![The mill](${url})`, { file: 'a.md', findImage })
    expect(text).not.toContain('<img src="./images/')
    expect(warnings).toMatchObject([{ code: 'remote-image' }])
  })
})

describe('a short talk', () => {
  const createSection = (name: string, level = '##') =>
    `${level} ${name}\n\nThe ${name} has something to say that nobody wants to miss.\n`
  const article = [
    '# Ponds\n',
    ...['Depth', 'Width', 'Fish'].map(name => createSection(name)),
    '## Rarely\n\n<!-- slide: layout section -->\n',
    createSection('Ice', '###'),
    createSection('References'),
    createSection('Licence'),
  ].join('\n')

  const getShortTitles = (minutes: number) => getTitles(compile(article, { file: 'a.md', minutes }).slides)

  it('drops references first, then dividers, and keeps the main sections', () => {
    expect(getShortTitles(2.5)).toEqual(['Ponds', 'Depth', 'Width', 'Fish', 'Rarely', 'Ice', 'Questions?'])
    expect(getShortTitles(2)).toEqual(['Ponds', 'Depth', 'Width', 'Fish', 'Ice', 'Questions?'])
    expect(getShortTitles(1.5)).toEqual(['Ponds', 'Depth', 'Width', 'Questions?'])
  })
})

describe('warnings', () => {
  it('report links to other pages once, after all other warnings', () => {
    const links = Array.from({ length: 9 }, (_, i) => `[one](../page-${i}.md)`).join(' ')
    const { warnings } = compile(`## Mills\n\n${links}\n\n![The mill](mill.png)`, { file: 'a.md' })
    expect(warnings.map(({ line, message }) => `${line}: ${message}`)).toEqual([
      "5: image mill.png can't be found",
      '3: links to ../page-0.md, ../page-1.md, ../page-2.md and 6 others lead outside the deck, so ' +
        'only their text is kept. Fix the anchors or use full URLs',
    ])
  })
})

import type { FoundImage, ImageLookup } from '../src/images/image-lookup.ts'
import fc from 'fast-check'
import { expect, it } from 'vitest'
import { compile } from '../src/compile.ts'
import { sampleRuns } from './sweep.ts'

const IMAGE = '![WORD](https://example.org/img/WORD.png)'
const BLOCKS = [
  IMAGE,
  `${IMAGE} ${IMAGE}`,
  `See WORD in ${IMAGE} here.`,
  `- WORD ${IMAGE}\n- WORD`,
  'WORD is short.',
  `WORD opens this paragraph. ${'It goes on about the pond for a while. '.repeat(7)}`,
  '- WORD\n- WORD\n- WORD',
  '```js\nWORD()\n```',
  '## Toads',
  '---',
]
const RE_WORD = /Zq\d+x/g

function listPublicWords(source: string, findImage: ImageLookup): string[] {
  const { text, publicBlocks } = compile(source, { file: 'a.md', language: 'en', findImage })
  return (text + JSON.stringify(publicBlocks)).match(RE_WORD) ?? []
}

function createArticles(blocks: string[]): fc.Arbitrary<string> {
  const someBlocks = fc.array(fc.constantFrom(...blocks), { minLength: 1, maxLength: 5 })
  const parts = fc.tuple(
    fc.constantFrom('# Ponds\n\n## Frogs', '# Ponds', '---\nmarp: true\n---\n\n# Ponds'),
    someBlocks,
    fc.constantFrom('this, hide', 'this, hide only', 'this 2, hide only').map(text => `<!-- slide: ${text} -->`),
    someBlocks,
  )
  return parts.map(chosen => {
    let count = 0
    return chosen
      .flat()
      .join('\n\n')
      .replaceAll('WORD', () => `Zq${count++}x`)
  })
}

function createImage(url: string, height: number): FoundImage {
  return { url: `./images/${url.split('/').at(-1)}`, width: 800, height, isDownloaded: url.startsWith('https:') }
}

const HEIGHTS = fc.constantFrom(30, 400, 1600)

it.each<[string, ImageLookup]>([
  ['links', () => ({ problem: 'not found' })],
  ['local files', url => (url.startsWith('/') ? createImage(url, 200) : { problem: 'is remote' })],
])('keeps hidden what a directive hid before downloads replaced %s', (_, findBefore) => {
  const property = fc.property(createArticles(BLOCKS), HEIGHTS, (source, height) => {
    const before = listPublicWords(source, findBefore)
    const after = listPublicWords(source, url => (url.startsWith('/') ? findBefore(url) : createImage(url, height)))
    expect(after.filter(word => !before.includes(word))).toEqual([])
  })
  fc.assert(property, { numRuns: sampleRuns(400), seed: 1 })
})

it('keeps hidden what a directive hid while both variants of an image were shown', () => {
  const variants = ['![WORD](WORD.png#only-light)', '![WORD](WORD.png#only-dark)']
  const blocks = [variants.join(' '), variants.join('\n\n'), ...BLOCKS.filter(block => !block.includes(IMAGE))]

  const property = fc.property(createArticles(blocks), HEIGHTS, (source, height) => {
    const findImage: ImageLookup = url => createImage(url, height)
    const before = listPublicWords(source.replaceAll('#only-', '#'), findImage)
    expect(listPublicWords(source, findImage).filter(word => !before.includes(word))).toEqual([])
  })
  fc.assert(property, { numRuns: sampleRuns(200), seed: 1 })
})

import type { ImageLookup } from '../src/images/image-lookup.ts'
import fc from 'fast-check'
import { expect, it } from 'vitest'
import { compile } from '../src/compile.ts'
import { sampleRuns } from './sweep.ts'

const IMAGE = '![WORD](https://example.org/WORD.png)'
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

it('keeps hidden what a directive hid before the images were downloaded', () => {
  const blocks = fc.array(fc.constantFrom(...BLOCKS), { minLength: 1, maxLength: 5 })
  const articles = fc.tuple(
    fc.constantFrom('# Ponds\n\n## Frogs', '# Ponds', '---\nmarp: true\n---\n\n# Ponds'),
    blocks,
    fc.constantFrom('this, hide', 'this, hide only', 'this 2, hide only').map(text => `<!-- slide: ${text} -->`),
    blocks,
  )

  const property = fc.property(articles, fc.constantFrom(30, 400, 1600), (parts, height) => {
    let count = 0
    const source = parts
      .flat()
      .join('\n\n')
      .replaceAll('WORD', () => `Zq${count++}x`)
    const before = listPublicWords(source, () => ({ problem: 'not found' }))
    const after = listPublicWords(source, url => ({
      url: `./images${new URL(url).pathname}`,
      width: 800,
      height,
      isDownloaded: true,
    }))
    expect(after.filter(word => !before.includes(word))).toEqual([])
  })
  fc.assert(property, { numRuns: sampleRuns(400), seed: 1 })
})

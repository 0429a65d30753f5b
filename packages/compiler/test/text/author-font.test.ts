import type { FontLookup } from '../../src/model/branding.ts'
import { expect, it } from 'vitest'
import { compile } from '../../src/compile.ts'
import { measureInAuthorFont, withAuthorFont } from '../../src/text/measure/author-font.ts'

/** Every character of `0.9.ttf` is 0.9 em wide. Inter's are about 0.5. */
const findFont: FontLookup = file => [{ file, weight: '400', measure: () => Number.parseFloat(file) }]

function getOptions(font: string) {
  const findImage = (url: string) => ({ url, width: 800, height: 500 })
  return { file: 'a.md', language: 'en', findImage, findFont, defaults: [{ look: { font: { name: font, line: 1 } } }] }
}

function createList(count: number): string {
  const item = (at: number) => `- Item m${at}m is long enough to need the whole width of its slide`
  return `# Talk\n\n## A\n\n${Array.from({ length: count }, (_, at) => item(at)).join('\n')}`
}

it('splits a list that fits only in Inter, and measures again when the font changes', () => {
  const countSlides = (font: string) => compile(createList(9), getOptions(font)).slides.length - 2
  expect(['Georgia', '0.9.ttf', '0.4.ttf', 'Georgia'].map(countSlides)).toEqual([1, 2, 1, 1])
})

it('sizes a title so that its longest word fits on a line', () => {
  const [cover] = compile('# Internationalization\n\nText.', getOptions('0.9.ttf')).slides
  expect(Number(cover!.props.titleSize) * 0.9 * 'Internationalization'.length).toBeLessThan(868)
})

it('measures each weight in the face that a browser picks', () => {
  const faces = ['300', '400', '700', '900'].map(weight => ({ file: weight, weight, measure: () => Number(weight) }))
  const italic = { file: 'i', weight: '640', isItalic: true as const, measure: () => 0 }
  const measureAll = () => [400, 500, 560, 640].map(weight => measureInAuthorFont(0x61, weight))
  expect(withAuthorFont([...faces, italic], measureAll)).toEqual([400, 400, 700, 700])
  expect(measureInAuthorFont(0x61, 400)).toBeUndefined()
})

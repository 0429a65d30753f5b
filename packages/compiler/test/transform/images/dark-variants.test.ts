import { expect, it } from 'vitest'
import { compile } from '../../../src/compile.ts'
import { getSectionMarkdown } from '../../helpers/compile-section.ts'

const LIGHT = '![Chart](light.png#gh-light-mode-only)'
const DARK = '![Chart](dark.png#gh-dark-mode-only)'

it.each([
  [`${LIGHT}\n${DARK}`, '![Chart](light.png)'],
  [`${DARK}  \n${LIGHT}`, '![Chart](light.png)'],
  [`${DARK}\n\n${LIGHT}\n\n*Frogs by year*`, '![Chart](light.png)\n\n*Frogs by year*'],
  [`${LIGHT}\n${DARK}\n*Frogs by year*`, '![Chart](light.png)\n*Frogs by year*'],
  ['![Chart](light.png#only-light)\n![Chart](dark.png#only-dark)', '![Chart](light.png)'],
  ['![Chart][l] ![Chart][d]\n\n[l]: light.png#light-only\n[d]: dark.png#dark-only', '![Chart](light.png)'],
  [
    '<p>\n<img src="light.png#gh-light-mode-only">\n<img src="dark.png#gh-dark-mode-only">\n</p>',
    '<p><img src="light.png"></p>',
  ],
  [`[${LIGHT}](https://a.example) [${DARK}](https://a.example)`, '[![Chart](light.png)](https://a.example)'],
  [
    '[![Chart](light.png)](https://a.example#gh-light-mode-only)\n[![Chart](dark.png)](https://a.example#gh-dark-mode-only)',
    '[![Chart](light.png)](https://a.example)',
  ],
])('shows only the light variant of %j', (markdown, expected) => {
  const normalize = (text: string) => text.replace(/#(?:gh-light-mode-only|only-light|light-only)|^source: .*/gm, '')
  expect(normalize(getSectionMarkdown(markdown))).toBe(normalize(getSectionMarkdown(expected)))
})

it.each([
  DARK,
  `${LIGHT}\n\n## B\n\n${DARK}`,
  `${LIGHT}\n\nAnother one.\n\n${DARK}`,
  `${DARK}\n\n${LIGHT} ![Chart](other.png#gh-dark-mode-only)`,
  `| Light theme | Dark theme |\n| - | - |\n| ${LIGHT} | ${DARK} |`,
  `By day: ${LIGHT}\n\nBy night: ${DARK}`,
  `<!-- slide: hide start -->\n\n${LIGHT}\n\n<!-- slide: hide end -->\n\n${DARK}`,
])('keeps a dark variant without a partner in %j', markdown => {
  expect(getSectionMarkdown(markdown)).toContain('images/dark.png')
})

it('asks to download only the light variant, and keeps the ID of a heading with both', () => {
  const pair = `${LIGHT} ${DARK}`.replaceAll('](', '](https://a.example/')
  const { slides, remoteImages } = compile(`# Ponds\n\n## ${pair} Frogs\n\nMany.`, { file: 'a.md' })
  expect(remoteImages.map(({ url }) => url)).toEqual(['https://a.example/light.png#gh-light-mode-only'])
  expect(slides[1]!.id).toBe('chart-chart-frogs')
})

import { join } from 'node:path'
import { expect, it } from 'vitest'
import { compileOutline, createOutlinePrompt, readCitedArticle, readOutline } from '#compiler/outline'
import { createImageLookup } from '../../packages/cli/src/deck/image-lookup.ts'
import { createProject } from '../../packages/cli/test/run-podium.ts'

const PROMPT = createOutlinePrompt(readCitedArticle('# Ponds\n\nFrogs lay eggs.\n', { file: 'a.md' }), 'a.md')
const PROMISED_LENGTH = Number(/title of up to (\d+) characters/.exec(PROMPT)![1])
/** They have many wide letters. */
const SENTENCES = [
  'One channel may be backed by many connections at once',
  'A missing PING reply exposes the silent failure at last',
  'The Moon shows us more of the same side each month',
  'Common emitter suits most practical amplifiers today',
]
const LAYOUTS = [
  { layout: 'picture', width: 868, code: '' },
  { layout: 'code-drawing', width: 400, code: '```js\ncopy()\n```\n\n' },
]

/** The widest theme decides, so the size holds for all of them. */
function getTitleSize(title: string, { layout, width, code }: (typeof LAYOUTS)[number]): unknown {
  const folder = createProject({
    'a.drawing.svg': `<svg viewBox="0 0 ${width} 330"><text class="small" x="99" y="99">Host</text></svg>`,
  })
  const findImage = createImageLookup(join(folder, 'post.md'), join(folder, 'slides.md')).find
  const article = readCitedArticle('# Hosts', { file: 'post.md', findImage, findPrivateImage: findImage })
  const text = `---\nsource: post.md\n---\n\n## ${title}\n<!-- from: none -->\n\n${code}![Hosts](a.drawing.svg)\n\nIt works.`
  const file = 'post.outline.md'
  const { slides, warnings } = compileOutline(readOutline(text, file)!, article, { file, findImage })

  expect(warnings).toEqual([])
  expect(slides[1]!.layout).toBe(layout)
  return slides[1]!.props.titleSize ?? 38
}

it.each(LAYOUTS)('keeps the size of a title that is as long as the prompt allows, in $layout', layout => {
  const sizes = SENTENCES.map(sentence => getTitleSize(sentence.slice(0, PROMISED_LENGTH), layout))
  expect(sizes).toEqual(SENTENCES.map(() => 38))
})

it.each(LAYOUTS)('shrinks a longer title to one line, in $layout', layout => {
  expect(getTitleSize('One channel may be backed by many connections now', layout)).toBe(34)
})

import { expect, it } from 'vitest'
import { toPlainText } from '../../../src/model/nodes.ts'
import { compileSlides } from '../../helpers/outline-fixtures.ts'

function compilePhoto(text: string, directive = '') {
  const comment = directive && `<!-- slide: ${directive} -->`
  const { slides } = compileSlides(`## Builds\n<!-- from: "A clean build" -->\n${comment}\n\n![](times.png)\n${text}`)
  const { layout, props, body, footnotes = [] } = slides[1]!

  return { layout, props, text: toPlainText(body), credit: toPlainText(footnotes) }
}

it.each(['photo', 'photo-half', 'picture', 'picture-text'])('moves a credit to the foot of %s', layout => {
  const slide = compilePhoto('*Photo: Jo Pond*\n\nIt is slow.', `layout ${layout}`)
  expect(slide).toMatchObject({ layout, text: 'It is slow.', credit: 'Photo: Jo Pond' })
})

it.each([
  ['*Photo: Jo Pond*\nIt is **slow**.', 'It is slow.', 'Photo: Jo Pond'],
  ['*The NASA/ESA probe landed.*', 'The NASA/ESA probe landed.', ''],
  ['*Source of all rivers: cold rain*', 'Source of all rivers: cold rain', ''],
  ['*It uses TCP/IP.*', 'It uses TCP/IP.', ''],
])('keeps the caption in %s', (line, text, credit) => {
  expect(compilePhoto(line)).toMatchObject({ layout: 'picture', props: { closing: 1 }, text, credit })
})

it.each(['*Dust falls. Credit: Jo Pond*', '*Dust falls. ESA/NASA*', '*Dust falls.*\n\n*Photo: Jo Pond*'])(
  'puts the caption of %j on the line of its credit',
  caption => {
    for (const layout of ['picture', 'photo-half']) {
      const slide = compilePhoto(`${caption}\n\nIt is slow.`, `layout ${layout}`)
      expect(slide).toMatchObject({ layout, text: 'It is slow.', credit: expect.stringMatching(/^Dust falls\. ./) })
    }
  },
)

it('keeps the click of a credit after a pause', () => {
  expect(compilePhoto('\nIt is slow.\n\n<!-- slide: pause -->\n\n*Photo: Jo Pond*').props.blockClicks).toEqual([1])
})

it('reveals a list beside a photo', () => {
  const slide = compilePhoto('*Photo: Jo Pond*\n\n- Slow\n- Costly', 'layout photo-half, incremental')
  expect(slide).toMatchObject({ layout: 'photo-half', props: { caption: 1, itemClicks: 2 } })
})

import { describe, expect, it } from 'vitest'
import { compile } from '../../../src/compile.ts'
import { toPlainText } from '../../../src/model/nodes.ts'
import { getSlideBlocks } from '../../../src/model/slide.ts'
import { splitSentences } from '../../../src/text/prose/split-sentences.ts'

function getTexts(heading: string, blocks: string[]): string[] {
  const { slides } = compile(`# T\n\n## ${heading}\n\n${blocks.join('\n\n')}\n`, { file: 'a.md' })
  return slides.slice(1, -1).map(slide =>
    getSlideBlocks(slide)
      .map(block => toPlainText(block))
      .join(' '),
  )
}

const FILLER = 'Gardeners water the beds in the morning and rake the paths before the first visitors come in.'

describe('an exercise’s number', () => {
  it.each(['2\\.', '2\\)', '**2.**', '2.1.', 'Q2.', '**Exercise 2.**', 'Aufgabe 2 (5 Punkte).', '2\\.\n\n'])(
    'starts the slide of its question: %j',
    label => {
      const texts = getTexts('Exercises', [
        '1\\. Sow ten rows:',
        '```r\nsow(10)\n```',
        `then, count the seedlings. ${FILLER} ${FILLER} How many are left?`,
        `${label} Draw a map of the beds that you sowed in the first exercise. Which of these is true:`,
        '- All rows are full.\n- Some rows are empty.',
      ])
      const shown = label.replaceAll(/[\\*\n]/g, '')

      expect(texts.find(text => text.includes('Draw a map'))?.split(' Draw')[0]).toBe(shown)
    },
  )

  it('starts a sentence inside a paragraph, unlike a figure’s', () => {
    const sentences = ['1. Sow as in Fig. 2. Then wait.', '2. Count the rows.', '3. Why?']
    const text = sentences.join(' ')
    const starts = splitSentences(text, 'en').map(({ start, end }) => text.slice(start, end))

    expect(starts).toEqual(['1. Sow as in Fig. 2.', 'Then wait.', '2. Count the rows.', '3. Why?'])
  })
})

describe('a bullet that is repeated after its figure', () => {
  function getRepeated(head: string, figure: string): string | undefined {
    const sublist = ['Wet', 'Dry'].map(name => `  - ${name} years. ${FILLER} ${FILLER} ${FILLER}`).join('\n')
    const texts = getTexts('Yield', [`- ${head}\n${figure.replaceAll(/^/gm, '  ')}\n${sublist}`])
    return texts.find(text => text.includes('Wet years'))?.split(' Wet years')[0]
  }

  const TALL = `$$\n\\begin{aligned}${'y &= \\frac{a}{b} \\\\ '.repeat(4)}\\end{aligned}\n$$`

  it.each([
    ['**No shade:** Without trees we are left with', '$$y = ab$$', 'No shade'],
    ['Sans ombre : il nous reste', '$$y = ab$$', 'Sans ombre'],
    ['Trees cast shade. Without them we get:', '$$y = ab$$', 'Trees cast shade.'],
    ['Without trees we are left with', '$$y = ab$$', 'Without trees we are left with y=ab'],
    ['Without trees we are left with', TALL, 'Without trees we are left with …'],
    ['**Sow:** run this command:', '```sh\nsow\n```', 'Sow'],
    ['Sow the beds', '```sh\nsow\n```', 'Sow the beds'],
  ])('doesn’t seem to lead to its sublist: %s', (head, figure, repeated) => {
    expect(getRepeated(head, figure)).toBe(repeated)
  })

  it('doesn’t show a formula twice on one slide', () => {
    const sublist = `  - ${FILLER} ${FILLER}\n  - ${FILLER} ${FILLER}`
    const texts = getTexts('Yield', [`- We are left with\n  $$y = \\frac{a}{b}$$\n${sublist}`])

    expect(texts.map(text => text.split('y=').length - 1)).toEqual([1, 1])
  })
})

describe('a lead-in above long named items', () => {
  const LIST = ['Soil', 'Light', 'Water'].map(name => `- **${name}:** ${FILLER} ${FILLER}`).join('\n')

  it.each([
    'After one summer we can see that:',
    'After one summer we observe the following:',
    'The beds differ because',
    'Après un été, on constate que :',
    'Nach einem Sommer zeigt sich:',
    'Tras un verano, vemos lo siguiente:',
  ])('keeps the statements that it announces: %s', leadIn => {
    expect(getTexts('Beds', [leadIn, LIST])[0]).toContain(`Soil – ${FILLER}`)
  })

  it('has only the names if it announces things', () => {
    expect(getTexts('Beds', ['A bed needs three things:', LIST])[0]).toBe('A bed needs three things: Soil Light Water')
  })
})

describe('the definition of a section’s term', () => {
  /** Each paragraph has so many terms of its own that it beats a plain sentence. */
  const OTHERS = [1, 2, 3, 4].map(id => `Rows ${Array.from({ length: 58 }, (_, row) => `${id}x${row}`).join(' ')}.`)

  it.each([
    ['Mulch', 'Mulch is a layer of straw.'],
    ['What is mulch?', 'A layer of straw is called mulch.'],
    ['Cold frames', 'A *cold frame* shelters seedlings.'],
    ['Yield', 'The yield of a bed is the weight of its crop.'],
    ['Le paillage', 'On appelle « paillage » une couche de paille.'],
    ['Mulch', 'Unter Mulch versteht man eine Schicht Stroh.'],
    ['El acolchado', 'El acolchado es una capa de paja.'],
  ])('is shown before other text: %s, %s', (heading, definition) => {
    const texts = getTexts(heading, OTHERS.toSpliced(3, 0, definition))

    expect(texts.join(' ')).toContain(definition.replaceAll('*', ''))
  })

  it('is not cut off a long paragraph', () => {
    expect(getTexts('Mulch', [`${OTHERS.join(' ')} Mulch is a layer of straw.`]).at(-1)).toContain('Mulch is a')
  })

  it('is not about one word of a long heading', () => {
    const texts = getTexts('Keeping slugs away from young lettuce', [...OTHERS, 'Lettuce is a treat.'])

    expect(texts.join(' ')).not.toContain('treat')
  })
})

import { describe, expect, it } from 'vitest'
import { compile } from '../../../src/compile.ts'
import { toPlainText } from '../../../src/model/nodes.ts'
import { getSlideBlocks } from '../../../src/model/slide.ts'

const compileLesson = (body: string, language = 'en') =>
  compile(`---\ntitle: Knots\nlang: ${language}\n---\n\n${body}\n`, { file: 'a.md' })

/** Returns "title: text" for each slide between the cover and the closing slide. */
function listSlides(body: string, language?: string): string[] {
  return compileLesson(body, language)
    .slides.slice(1, -1)
    .map(
      slide =>
        `${toPlainText(slide.title)}: ${getSlideBlocks(slide)
          .map(block => toPlainText(block))
          .join(' ')}`,
    )
}

const createDiv = (name: string, content: string) => `::: ${name}\n\n${content}\n\n:::\n\n`

describe("a lesson's divs", () => {
  const lists = ['objectives', 'questions', 'keypoints'].map(name => createDiv(name, `- Item of ${name}.`)).join('')

  it('are labelled in the language of the article, also where only fences separate their lists', () => {
    expect(listSlides(lists)).toEqual([
      'Objectives: Item of objectives.',
      'Questions: Item of questions.',
      'Key points: Item of keypoints.',
    ])
    expect(listSlides(lists, 'es').map(slide => slide.split(':')[0])).toEqual([
      'Objetivos',
      'Preguntas',
      'Puntos clave',
    ])
  })

  it('get no label below a heading that has it', () => {
    expect(listSlides(`## Our objectives\n\n${createDiv('objectives', '- Tie.')}`)).toEqual(['Our objectives: Tie.'])
  })

  it.each([
    ['a callout', createDiv('callout', '## Wet rope\n\nIt slips.')],
    ["Quarto's callout", createDiv('{.callout-tip}', '## Wet rope\nIt slips.')],
    ['a very long callout', createDiv('callout', `## Wet rope\n\nIt slips.${'\n'.repeat(90)}`)],
  ])('title only their own slides: %s', (_, div) => {
    expect(listSlides(`## Rope\n\nBuy hemp.\n\n${div}Coil it.`)).toEqual([
      'Rope: Buy hemp.',
      'Wet rope: It slips.',
      'Rope: Coil it.',
    ])
  })

  it('keep a question with its challenge, and the solution on its own slide', () => {
    const solution = createDiv('solution', '## Solution\n\nThe granny does.')
    const challenge = createDiv(
      'challenge',
      `## Choose\n\nWhich knot slips?\n\n- Bowline\n- Granny\n\n${solution}Try it.`,
    )

    expect(listSlides(challenge)).toEqual([
      'Choose: Which knot slips? Bowline Granny',
      'Solution: The granny does.',
      'Choose: Try it.',
    ])
    expect(compileLesson(challenge).slides[2]!.section.at(-1)).toBe('Choose')
  })

  it('show all the text of a challenge', () => {
    const steps = Array.from({ length: 12 }, (_, at) => `Pass the end of the rope through loop number ${at} and pull.`)
    const shown = listSlides(createDiv('challenge', `## Practise\n\n${steps.join(' ')}`)).join(' ')
    for (const step of steps) expect(shown).toContain(step)
  })

  it("give a section's question to its first slide, and a note to the slide that it is on", () => {
    const callout = createDiv('callout', '## Wet rope\n\nIt slips.\n\n<!-- note: Show it -->')
    const [, first, second] = compileLesson(
      `## Rope\n\n<!-- slide: question Why? -->\n\nBuy hemp.\n\n${callout}`,
    ).slides

    expect([first!.config.ask, second!.config.ask]).toEqual([{ en: 'Why?' }, undefined])
    expect(toPlainText(second!.notes)).toContain('Show it')
  })
})

describe('no heading is invented', () => {
  const wrapped = 'The surest way to learn is usually\nto tie it behind your back, because your fingers then remember.'

  it('from half a sentence', () => {
    expect(listSlides(wrapped)).toEqual([`Knots: ${wrapped.replace('\n', ' ')}`])
  })

  it('from the only question above a list', () => {
    const slides = listSlides('Knots hold.\n\nWhich of them slip?\n\n- Bowline\n- Granny\n\nBuy good rope.')
    expect(slides.filter(slide => !slide.startsWith('Knots:'))).toEqual([])
  })

  it('unless a directive hides the section that a release saw there', () => {
    const { text } = compileLesson(`Public.\n\n${wrapped}\n\n<!-- slide: hide -->\n\nZQ.`)
    expect(text).toContain('Public.')
    expect(text).not.toMatch(/ZQ|fingers/)
  })

  it('for the text after a quiz', () => {
    const slides = listSlides('Which knot slips?\n\n- [ ] Bowline\n- [x] Granny\n\nBuy good rope.')
    expect(slides).toEqual(['Which knot slips?: Bowline Granny', 'Knots: Buy good rope.'])
  })
})

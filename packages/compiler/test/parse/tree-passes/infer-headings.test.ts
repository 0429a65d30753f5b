import { expect, it } from 'vitest'
import { compile } from '../../../src/compile.ts'
import { toPlainText } from '../../../src/model/nodes.ts'

/** Returns the slide titles, except the closing slide's. */
function getTitles(text: string) {
  return compile(text, { file: 'lesson.txt' })
    .slides.map(({ title }) => toPlainText(title))
    .slice(0, -1)
}

it.each([
  ['stand alone', ['Volcanoes', 'What comes out', 'Why do they smoke?']],
  ['are bold', ['**Volcanoes**', '**What comes out**', '**Why do they smoke?**']],
])('infers headings from lines that %s', (_, [title, first, second]) => {
  const text = `${title}\n\n${first}\n\nAsh, gas and lava.\n\n${second}\n\n- Steam\n- Ash\n`
  expect(getTitles(text)).toEqual(['Volcanoes', 'What comes out', 'Why do they smoke?'])
})

it('infers only bold headings if the text has a title', () => {
  const createSection = (name: string) => `${name}\n\nAsh, lava and gas.\n\n`
  const text = (...parts: string[]) => `# Volcanoes\n\n${parts.map(createSection).join('')}`
  expect(getTitles(text('**What comes out**', '**Where**'))).toEqual(['Volcanoes', 'What comes out', 'Where'])
  expect(getTitles(text('What comes out', 'Where'))).not.toContain('Where')
  expect(getTitles(text('They smoke', '**Never go near one**'))).not.toContain('Never go near one')
})

it.each([
  ['above their text without an empty line', ['A divided city', 'The opening'], '\n'],
  ['with a number, which stays out of their ID', ['1. A divided city', '2. The opening'], '\n\n'],
])('infers headings %s', (_, names, separator) => {
  const text = 'From 1961 on a wall ran through Berlin, and families could not visit\neach other.'
  const article = `The Berlin Wall\n\n${names.map(name => `${name}${separator}${text}\n\n`).join('')}`

  expect(getTitles(article)).toEqual(['The Berlin Wall', ...names])
  expect(compile(article, { file: 'lesson.txt' }).slides[1]!.id).toBe('a-divided-city')
})

it("doesn't treat a hard-wrapped line as a heading", () => {
  const text = 'Families could not visit\neach other for years, and\nsome never met again.'
  expect(getTitles(`The Berlin Wall\n\n${text}\n\n${text}\n`)).not.toContain('Families could not visit')
})

it("doesn't treat a formula as a heading", () => {
  const text = 'Silver chloride falls out.\n\nCl⁻ (aq) + Ag⁺ (aq) → AgCl (s)\n\nIt is white.\n'
  expect(getTitles(`Salts\n\n${text}`)).not.toContain('Cl⁻ (aq) + Ag⁺ (aq) → AgCl (s)')
})

it('infers a section directly followed by a subsection', () => {
  const homework = 'Homework\n\nQuestions\n\n1. What is a river?\n2. What is a lake?\n'
  const text = `Water\n\nIt covers most of the Earth.\n\n${homework}`
  expect(getTitles(text)).toEqual(['Water', 'Water', 'Questions'])
  expect(compile(text, { file: 'lesson.txt' }).slides[2]!.section).toEqual(['Homework'])
})

it('treats only the first line of a poem as a heading', () => {
  const poem = 'Spring\n\nRoses are red\n\nViolets are blue\n\nSugar is sweet\n'
  expect(new Set(getTitles(poem))).toEqual(new Set(['Spring']))
})

import type { Section, TableOfContents, Unit } from '../../src/site/table-of-contents.ts'
import { expect, it } from 'vitest'
import { getLinks, translatePosition } from '../../src/site/links.ts'

function createContents(folder: string, sections: Omit<Section, 'title'>[]): TableOfContents {
  const base = { title: '', summary: '', minutes: 1, lesson: '', folder }
  const exercises = ['hello', 'scale'].map(id => ({ id, title: id, section: '' }))
  const units: Unit[] = [
    { ...base, pdfPage: 1, sections: [{ id: 'intro', title: '' }], exercises: [] },
    { ...base, pdfPage: 7, sections: sections.map(section => ({ ...section, title: '' })), exercises },
  ]
  return { language: 'en', title: '', isCourse: false, hasProgress: true, playground: 'play/en.html', units }
}

const english = createContents('en/', [{ id: 'nodes' }, { id: 'kubelet', slide: 'kubelet' }, { id: 'notes' }])
const unit = english.units[1]!

it('leads to the nearest slide, the chapter’s PDF page and its first unsolved exercise', () => {
  const solved = { solved: true, commands: 0, hints: 0 } as const
  expect(getLinks(english, { unit }, { seen: {}, exercises: { hello: solved } })).toEqual({
    read: 'en/read/#nodes',
    slides: 'en/#/kubelet',
    exercises: 'play/en.html#task/scale',
    pdf: 'en/slides.pdf#page=7',
  })
  const progress = { seen: {}, exercises: { hello: solved, scale: solved } }
  expect(getLinks(english, { unit, section: unit.sections[2] }, progress)).toMatchObject({
    slides: 'en/#/kubelet',
    exercises: 'play/en.html#tasks',
  })
})

it.each([
  ['the same ID', ['autre', 'nœuds', 'plus', 'kubelet'], 'fr/read/#kubelet'],
  ['the same structure', ['nœuds', 'agent', 'remarques'], 'fr/read/#agent'],
  ['another structure', ['nœuds', 'agent'], 'fr/read/#n%C5%93uds'],
])('keeps the place in a translation with %s', (_, ids, expected) => {
  const french = createContents(
    'fr/',
    ids.map(id => ({ id })),
  )
  expect(getLinks(french, translatePosition({ unit, section: unit.sections[1] }, english, french)).read).toBe(expected)
})

import { expect, it } from 'vitest'
import { splitNotesByClick } from '../../src/slidev/remote/split-notes.ts'

const click = (number: number, text: string) =>
  `<p><span class="slidev-note-click-mark" data-clicks="${number}"></span> ${text}</p>`

it('gives each click of a timed slide its cue, without the timing and the full text', () => {
  const html = `<p>2 min</p><p>Ask: Who? Answer: Nobody.</p>${click(1, 'One')}${click(3, 'Three')}<hr><p>Full text</p>`
  expect(splitNotesByClick(html, { isTimed: true, question: 'Who?' })).toEqual([
    ['Ask: Who?', 'Answer: Nobody.'],
    ['One'],
    [],
    ['Three'],
  ])
})

it('shows all notes of an untimed slide as text', () => {
  const html = '<p>Use <code>&lt;b&gt;</code></p><hr><ul><li>a</li><li>b</li></ul>'
  expect(splitNotesByClick(html, { isTimed: false })).toEqual([['Use <b>', 'a', 'b']])
})

it('leaves out the passage that an untimed outline cites', () => {
  const html = `<p>Start</p>${click(1, 'One')}<p>More</p><hr><p>Passage</p>`
  expect(splitNotesByClick(html, { isTimed: false, hasPassage: true })).toEqual([['Start'], ['One', 'More']])
})

it('gives the last click the parts of clicks that the slide lacks', () => {
  const html = `<p>Start</p>${click(1, 'One')}${click(2, 'Two')}`
  expect(splitNotesByClick(html, { isTimed: false, lastClick: 1 })).toEqual([['Start'], ['One', 'Two']])
})

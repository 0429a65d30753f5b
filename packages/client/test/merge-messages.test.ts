import { expect, it } from 'vitest'
import { mergeMessages } from '../src/locales/read.ts'

const ENGLISH = { next: 'Next', footer: { step: 'Step', time: 'Time' } }

it('keeps the English of a key that a translation lacks or leaves empty', () => {
  const german = { next: null as never, footer: { step: 'Schritt' }, own: 'Eigen' }

  expect(mergeMessages(ENGLISH, german)).toEqual({
    next: 'Next',
    footer: { step: 'Schritt', time: 'Time' },
    own: 'Eigen',
  })
})

it('keeps the English if a translation has a message for a group, or a group for a message', () => {
  expect(mergeMessages(ENGLISH, { next: { slide: 'Weiter' }, footer: 'Fußzeile' })).toEqual(ENGLISH)
})

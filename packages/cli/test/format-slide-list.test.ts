import { expect, it } from 'vitest'
import { formatSlideList } from '../src/deck/format-slide-list.ts'

const slideList = ['frogs', 'toads', 'newts'].map(id => ({
  id,
  title: id,
  line: 1,
  layout: 'statement',
  words: 1,
  minutes: 2,
}))

const EDITED = `---
routeAlias: newts
---

# **Crested** newts

---
routeAlias: toads
hide: true
---

# toads

---
minutes: 0.5
---

# Our pond
`

it('lists the slides of an edited deck, not those of its article', () => {
  expect(formatSlideList({ slideList, editedText: EDITED, entry: 'slides.md' }).split('\n')).toEqual([
    'No.  ID     Chapter  Time  Title',
    '  1  newts           2:00  Crested newts',
    '  2                  0:30  Our pond',
    '',
    'Total: 2 slides, 2 min 30 s',
  ])
})

import { expect, it } from 'vitest'
import { createOutlinePrompt, readCitedArticle } from '#compiler/outline'
import { CLASS_SAMPLE } from '../../packages/cli/src/outline/attachments/class-sample.ts'
import { resolveDrawing } from '../../packages/diagrams/drawings.ts'
import { CLASSES } from '../../packages/diagrams/src/drawings/read-style.ts'

const PROMPT = createOutlinePrompt(readCitedArticle('# Ponds\n\nFrogs lay eggs.\n', { file: 'a.md' }), 'a.md')
/** `yellow`, `red` and `green` look like `gold`, `bad` and `good`. */
const NAMES = CLASSES.filter(name => !['yellow', 'red', 'green'].includes(name))

it('describes every class of a drawing in the prompt', () => {
  expect(NAMES.filter(name => !new RegExp(`[\`"]${name}[\`"]`).test(PROMPT))).toEqual([])
})

it('shows a model every class of a drawing', () => {
  const shown = Array.from(CLASS_SAMPLE.matchAll(/class="([^"]*)"/g), ([, names]) => names!.split(' ')).flat()
  expect(NAMES.filter(name => !shown.includes(name))).toEqual(['sharp'])
})

it('has no problem that a model could copy', () => {
  const drawing = resolveDrawing(CLASS_SAMPLE, {
    file: 'classes.drawing.svg',
    hash: () => '',
    findIcon: () => undefined,
  })
  expect(drawing!.image.drawing!.problems).toEqual([])
})

import { expect, it } from 'vitest'
import { CLASS_SAMPLE } from '../../packages/cli/src/outline/attachments/class-sample.ts'
import { resolveDrawing } from '../../packages/diagrams/drawings.ts'
import { CLASSES } from '../../packages/diagrams/src/drawings/read-style.ts'

/** Other names for `gold`, `bad` and `good`, and the end of `blurred`. */
const WITHOUT_OWN_LOOK = ['yellow', 'red', 'green', 'sharp']

it('shows a model every class of a drawing', () => {
  const shown = Array.from(CLASS_SAMPLE.matchAll(/class="([^"]*)"/g), ([, names]) => names!.split(' ')).flat()
  expect(CLASSES.filter(name => !shown.includes(name) && !WITHOUT_OWN_LOOK.includes(name))).toEqual([])
})

it('has no problem that a model could copy', () => {
  const drawing = resolveDrawing(CLASS_SAMPLE, {
    file: 'classes.drawing.svg',
    hash: () => '',
    findIcon: () => undefined,
  })
  expect(drawing!.image.drawing!.problems).toEqual([])
})

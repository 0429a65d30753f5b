/** Every task of the site, solved in the built page by typing what its solution says: on a laptop, and on a phone. */
import { describe, it } from 'vitest'
import { ownTasks } from '../../src/slidev/site-tasks.ts'
import { builtSiteInBrowser } from '../deck/built-site.ts'
import { begin, hurry, phone, solved, type } from '../deck/practice.ts'

const site = builtSiteInBrowser()

describe.each([
  ['a laptop', { viewport: { width: 1280, height: 800 } }],
  ['a phone', phone],
] as const)('on %s', (_, device) => {
  it('each task is solved by its solution', () => site.open('play/en.html#tasks', device, async (page) => {
    for (const task of ownTasks('en')) {
      await begin(page, task)
      await hurry(page)
      await type(page, task.solution)
      await solved(page, task)
    }
  }))
})

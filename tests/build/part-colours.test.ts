import type { ReadingView } from '#compiler'
import { expect, it } from 'vitest'
import { applyPartColours } from '../../src/build/reading-view/colour-diagram-terms.ts'

it('colours the name of a diagram node in tables and inline code', () => {
  const bodyHtml =
    '<table><tr><th>App</th><th align="center">since</th></tr></table>' +
    '<p>The app, <code>app</code>, <code>constructor</code></p>'
  const {
    passages: [passage],
  } = applyPartColours({ passages: [{ leadHtml: '', bodyHtml, answerHtml: '' }] } as unknown as ReadingView, { app: 1 })
  expect(passage!.bodyHtml).toBe(
    '<table><tr><th class="part" style="--hue:var(--part-1)">App</th><th align="center">since</th></tr></table>' +
      '<p>The app, <code class="part" style="--hue:var(--part-1)">app</code>, <code>constructor</code></p>',
  )
})

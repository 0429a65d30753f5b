import type { ReadingPassage } from '#compiler'
import type { PageStep } from './page-picture.ts'
import type { PageContext } from './page.ts'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { hashContent } from '#base/cache'
import { findStillStep, getStepId } from '#client/pictures'
import { escapeHtml } from '../site/meta-tags.ts'
import { getPosingStep, listShownSteps } from './page-picture.ts'
import { getPosingFigureId } from './render-picture.ts'
import { findPosingPicture } from './split-at-question.ts'

/** Returns the step that each figure shows at first, by the figure's ID. */
function collectKeySteps(passages: readonly ReadingPassage[], context: PageContext): Map<string, PageStep> {
  const keySteps = new Map<string, PageStep>()

  for (const [id, picture] of context.pictures) {
    const steps = listShownSteps(picture)
    keySteps.set(id, steps[findStillStep(steps)]!)
  }
  for (const passage of passages) {
    const posing = findPosingPicture(passage, context.pictures)
    if (posing)
      keySteps.set(getPosingFigureId(posing, context), getPosingStep(posing, passage.question ?? passage.title))
  }
  return keySteps
}

function renderKeyStep({ frame, caption }: PageStep): string {
  return `<div class="key-step">${frame.wide}${caption ? `<p>${escapeHtml(caption)}</p>` : ''}</div>`
}

/**
 * Writes the figures that print-page.ts inserts, which are too large for the page itself. Returns the file's URL, or
 * undefined if the page has no figure with steps.
 */
export async function writeKeySteps(
  passages: readonly ReadingPassage[],
  context: PageContext,
  out: string,
): Promise<string | undefined> {
  const entries = [...collectKeySteps(passages, context)].map(([id, step]) => [getStepId(id, 0), renderKeyStep(step)])
  if (entries.length === 0) return undefined

  const json = JSON.stringify(Object.fromEntries(entries))
  const url = `scenes/key-steps-${hashContent(json).slice(0, 8)}.json`
  await writeFile(join(out, url), json)
  return url
}

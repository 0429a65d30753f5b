import type { RootContent } from 'mdast'
import type { Slide } from '../../model/slide.ts'
import type { TransformContext } from '../transform-context.ts'
import { getStartLine } from '../../model/nodes.ts'
import { isAuthorNote, isScript } from '../../model/scripts.ts'
import { countMarkedClicks, countSlideClicks } from '../slides/count-clicks.ts'

function describeMismatch(name: string, blocks: RootContent[], clicks: number | undefined): string | undefined {
  const marked = countMarkedClicks(blocks)
  if (clicks === undefined || clicks === marked) return undefined

  const fix = clicks === 0 ? 'Remove each [click]' : 'Write an opening part, then [click] and a part for each click'
  return `this ${name} marks ${marked} click${marked === 1 ? '' : 's'}, but its slide has ${clicks}. ${fix}`
}

/** Compares the `[click]` markers of each slide's script and notes with its clicks. A note needs no markers. */
export function reportNoteClicks(slides: Slide[], { article, report }: TransformContext): Slide[] {
  for (const slide of slides) {
    const script = slide.notes.filter(isScript)
    // Only an article's scripts are written with the illustration's clicks at hand.
    const illustrationClicks = article.meta.hasScripts && slide.illustrationClicks
    const scriptProblem =
      script.length > 0 && describeMismatch('script', script, illustrationClicks ?? countSlideClicks(slide))
    // The script of a heading without a slide comes first.
    if (scriptProblem) report.warn(getStartLine(script.at(-1)!, article), scriptProblem, 'script-clicks')

    const notes = slide.notes.filter(isAuthorNote)
    const marked = notes.find(block => countMarkedClicks([block]) > 0)
    const noteProblem = marked && describeMismatch('note', notes, countSlideClicks(slide))
    if (noteProblem) report.notify(getStartLine(marked, article), noteProblem, 'note-clicks')
  }
  return slides
}

import type { ReadingPassage, ReadingView } from '#compiler'
import type { PagePicture } from './page-picture.ts'
import { readFile } from 'node:fs/promises'
import { selectLabels } from '../../components/diagram/quiz-labels.ts'
import { parseDrawing } from '../../components/drawing-registry.ts'
import { findNamedDiagram } from '../../named-diagrams.ts'
import { escapeHtml } from '../meta-tags.ts'

/** The question and answer for a diagram whose labels are replaced with numbers. */
function getLabelQuiz(svg: string): Pick<ReadingPassage, 'question' | 'answerHtml'> {
  const { question, steps = [] } = parseDrawing(svg)?.captions ?? {}
  const numbers = new Map(
    [...svg.matchAll(/<a data-actor="([^"]+)">(?:(?!<a ).)*?class="asked"[^>]*><text[^>]*>(\d+)</gs)].map(
      ([, actor, number]) => [actor, Number(number)],
    ),
  )
  const named = steps.flatMap(({ actor, name, words }) =>
    name && numbers.has(actor) ? [{ number: numbers.get(actor)!, name, words }] : [],
  )
  const items = named
    .sort((a, b) => a.number - b.number)
    .map(({ name, words }) => `<li><strong>${escapeHtml(name)}</strong> ${escapeHtml(words)}</li>`)
  return items.length > 0 ? { question, answerHtml: `<ol>${items.join('')}</ol>` } : { answerHtml: '' }
}

/**
 * Loads the deck config's diagrams by passage ID, with element IDs that are unique on the page. For a numbered diagram,
 * the passage also gets the question and answer.
 */
export async function loadConfigDiagrams(
  reading: ReadingView,
): Promise<{ reading: ReadingView; pictures: Map<string, PagePicture> }> {
  const pictures = new Map<string, PagePicture>()
  const passages: ReadingPassage[] = []
  for (const passage of reading.passages) {
    const {
      id,
      config: { diagram, numbered, highlight },
    } = passage
    const readSvg = async (name: string) => {
      const path = findNamedDiagram(name, reading.language)
      return path && readFile(path, 'utf8')
    }
    const prepareSvg = (svg: string, ids: string) =>
      selectLabels(numbered ? 'numbers' : 'names', svg)
        .replace(/ data-(?:steps|tellings)="[^"]*"/g, '')
        .replaceAll('{id}', ids)
    // A chapter opener repeats a diagram that the reader has already seen.
    const [svg, portrait] =
      diagram === undefined || highlight ? [] : await Promise.all([diagram, `${diagram}.upright`].map(readSvg))
    if (svg)
      pictures.set(id, {
        steps: [
          {
            frame: {
              wide: prepareSvg(svg, `${id}-`),
              ...(portrait && { portrait: prepareSvg(portrait, `${id}-portrait-`) }),
            },
          },
        ],
      })
    passages.push(svg && numbered ? { ...passage, ...getLabelQuiz(svg) } : passage)
  }
  return { reading: { ...reading, passages }, pictures }
}

import type { Drawing } from '../../components/board/draw/drawing.ts'
import type { Film, Step } from '../../components/reading/sceneFilm.ts'
import type { Translate } from '../../locales/translate.ts'
import type { BoardFrame } from '../../scenes/board.ts'
import type { Chapter } from '../../scenes/chapter.ts'
import { film } from '../../components/board/draw/film.ts'
import { size } from '../../components/board/draw/size.ts'
import { uprightFilm } from '../../components/board/draw/upright/uprightScene.ts'
import { sharedParts } from '../../components/board/shared-parts.ts'
import { readMessages } from '../../locales/read.ts'
import { knownLanguage, translator } from '../../locales/translate.ts'
import { clusterNames } from '../../scenes/chapters.ts'

/**
 * A scene as the reading page shows it: what is said, and the pictures for a wide screen and for a phone held upright.
 */
export interface ReadableScene {
  steps: Step[]
  /** What the scene leaves out. */
  simplified?: string
  /** Of a question: what is right. */
  answer?: string
  wide: Film
  upright: Film
}

function shared(drawings: readonly Drawing[], [width, height]: Film['size']): Film {
  const { all, ofSteps } = sharedParts(drawings)
  return { size: [width, height], all, steps: drawings.map(({ lines }, at) => ({ parts: ofSteps[at]!, lines })) }
}

function uprightShared(films: readonly (readonly BoardFrame[])[], translate: Translate): Film {
  const all = films.map(frames => uprightFilm(frames, translate))
  const largest = (side: 0 | 1) => Math.max(...all.map(({ size }) => size[side]))
  return shared(all.flatMap(({ drawings }) => drawings), [largest(0), largest(1)])
}

/** Draws scenes that tell one story, for readers. @throws Error with the problem of one that could not be played */
export function readableScene(story: readonly Chapter[], language: string): ReadableScene {
  const problem = story.find(({ problem }) => problem !== undefined)?.problem
  if (problem !== undefined)
    throw new Error(problem)
  const known = knownLanguage(language)
  const translate = translator(known, readMessages(known))
  const films = story.map(({ frames }) => frames)
  const drawings = films.flatMap(frames => film(frames, translate))
  const runs = story.flatMap(clusterNames)
  const last = drawings.at(-1)!
  return {
    steps: drawings.map(({ caption, told, onPaper }, at) => ({
      caption,
      told,
      ...(onPaper && { onPaper }),
      ...(runs[at] && { runs: runs[at] }),
    })),
    ...(last.simplified && { simplified: last.simplified }),
    ...(last.answer && { answer: last.answer }),
    wide: shared(drawings, [size.width, 366]),
    upright: uprightShared(films, translate),
  }
}

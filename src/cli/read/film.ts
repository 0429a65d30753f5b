import type { Drawing } from '../../components/board/draw/drawing.ts'
import type { Film, Step } from '../../components/reading/sceneFilm.ts'
import type { Translate } from '../../locales/translate.ts'
import type { BoardFrame } from '../../scenes/board.ts'
import type { Scene } from '../../scenes/scene.ts'
import { film } from '../../components/board/draw/film.ts'
import { size } from '../../components/board/draw/size.ts'
import { uprightFilm } from '../../components/board/draw/upright/uprightScene.ts'
import { sharedParts } from '../../components/board/shared-parts.ts'
import { readMessages } from '../../locales/read.ts'
import { knownLanguage, translator } from '../../locales/translate.ts'
import { isOwnPart } from '../../scenes/chapters.ts'
import { play } from '../../scenes/play.ts'

/** A scene as the reading page shows it: what is said, and the pictures for a wide screen and for a phone held upright. */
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

/** Plays scenes that tell one story, and draws them for readers. @throws SceneInputError as `play` does */
export function readableScene(scenes: readonly Scene[], { input, language }: { input?: string, language: string }): ReadableScene {
  const known = knownLanguage(language)
  const translate = translator(known, readMessages(known))
  const given = input ? JSON.parse(input) : undefined
  const films = scenes.map(scene => play(scene, given))
  const drawings = films.flatMap(frames => film(frames, translate))
  const isOwn = !input || scenes.some(({ name }) => isOwnPart(name, given))
  const runs = scenes.flatMap(({ name }, at) => films[at]!.map(({ runs, index }) => runs && isOwn ? `${name}/${index}` : undefined))
  const last = drawings.at(-1)!
  return {
    steps: drawings.map(({ caption, told, onPaper }, at) => ({ caption, told, ...(onPaper && { onPaper }), ...(runs[at] && { runs: runs[at] }) })),
    ...(last.simplified && { simplified: last.simplified }),
    ...(last.answer && { answer: last.answer }),
    wide: shared(drawings, [size.width, 366]),
    upright: uprightShared(films, translate),
  }
}

import type { Drawing } from '../components/board/draw/drawing.ts'
import type { SceneProblem } from '../components/scenes.ts'
import type { Scene } from '../scenes/scene.ts'
import type { WantedScene } from './played-scenes.ts'
import { film } from '../components/board/draw/film.ts'
import { wordsOf } from '../components/board/playerWords.ts'
import { sharedParts } from '../components/board/shared-parts.ts'
import { addressOf, fileOf } from '../files.ts'
import { readMessages } from '../locales/read.ts'
import { languages, translator } from '../locales/translate.ts'
import { play } from '../scenes/play.ts'
import { givenTo } from '../scenes/released.ts'
import { SceneInputError } from '../scenes/scene.ts'

const moduleAt = (path: string) => JSON.stringify(addressOf(fileOf(path)))

/** Plays scenes that tell one story and writes the module that brings it to a slide. A comment at its beginning is for whoever wrote the slide. */
export function moduleOf(scenes: readonly Scene[], { name, input, language }: WantedScene): string {
  const known = languages.find(one => one === language) ?? 'en'
  const translate = translator(known, readMessages(known))
  const add = (imports: string, made: string) => `import { addScene } from ${moduleAt('src/components/scenes.ts')}
${imports}
addScene(${JSON.stringify(name)}, ${input || 'undefined'}, ${made})`
  const fail = (problem: string) => add('', JSON.stringify({ title: translate({ key: 'scene.problem', params: { name } }), problem } satisfies SceneProblem))
  const scene = scenes.find(each => each.name === name)
  if (!scene)
    return fail(`talk/scenes/${name}.ts?`)
  try {
    const { input: given, notice } = givenTo(scene, input ? JSON.parse(input) : undefined)
    const drawings = scenes.flatMap(each => film(play(each, given), translate)).map((drawing, index) => ({ ...drawing, index }))
    const data = [shared(drawings), JSON.stringify(wordsOf(translate)), JSON.stringify(given === undefined ? scenes.flatMap(running) : [])]
    return (notice ? `/* ${notice.replaceAll('*/', '')} */\n` : '') + add(`import { played } from ${moduleAt('src/components/board/onBoard.ts')}`, `played(${data.join(', ')})`)
  }
  catch (error) {
    if (error instanceof SceneInputError || error instanceof SyntaxError)
      return fail(error.message)
    throw error
  }
}

/** Which cluster each step can be taken over as, `node-lost/3`: scenes/NAME.ts as it is, without a slide's own input. */
function running(scene: Scene): (string | null)[] {
  return play(scene).map(({ runs, index }) => runs ? `${scene.name}/${index}` : null)
}

/**
 * A film as code in which what stays the same from step to step is written once, and is the same object in each: the picture sees at a
 * glance what changed.
 */
function shared(drawings: readonly Drawing[]): string {
  const { all, ofSteps } = sharedParts(drawings)
  const data = JSON.stringify([all, drawings.map((drawing, at) => ({ ...drawing, parts: ofSteps[at] }))])
  const unpack = '(all, steps) => steps.map(step => ({ ...step, parts: step.parts.map(at => all[at]) }))'
  return `(${unpack})(...JSON.parse(${JSON.stringify(data)}))`
}

// Runs in the root of an upgraded clone. Plays and draws the named scenes, and prints their caption keys or problems.
import process from 'node:process'
import { readMessages } from '../../packages/client/src/locales/read.ts'
import { createTranslator } from '../../packages/client/src/locales/translate.ts'
import { loadScene } from '../../packages/kubernetes/src/scene-files/presenter-cues.ts'
import { drawSceneData } from '../../packages/kubernetes/src/vite/draw-scene-data.ts'
import { playChapter } from '../../packages/scenes/src/frames/play-chapter.ts'

async function inspectScene(name: string): Promise<string> {
  const { chapter } = await playChapter(await loadScene(name))
  if (chapter.problem !== undefined) throw new Error(chapter.problem)
  for (const language of ['en', 'fr'] as const) {
    const translate = createTranslator(language, readMessages(language))
    const drawn = JSON.stringify((await drawSceneData([chapter], { name, input: '', language })).data)
    const texts = [drawn, ...chapter.frames.map(({ caption }) => translate(caption))].join('\n')
    if (!drawn.includes('</text>')) throw new Error('nothing is drawn')
    const broken = /.{0,40}\b(?:NaN|undefined)\b.{0,40}/.exec(texts)
    if (broken) throw new Error(`draws ${broken[0]}`)
  }
  return chapter.frames.map(({ caption }) => caption.key.split('.').at(-1)).join(' ')
}

const steps: Record<string, string> = {}
for (const name of process.argv.slice(2)) {
  // eslint-disable-next-line antfu/no-top-level-await -- this file is a script
  steps[name] = await inspectScene(name).catch((error: Error) => `error: ${error.message}`)
}
process.stdout.write(JSON.stringify(steps), () => process.exit())

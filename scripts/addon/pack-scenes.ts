import type { Language } from '../../packages/client/src/locales/translate.ts'
import type { PackedScene, StepRange } from '../../packages/kubernetes/src/addon/load-addon-scene.ts'
import type { Chapter } from '../../packages/scenes/src/frames/play-chapter.ts'
import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { languages } from '../../packages/client/src/locales/messages.ts'
import { toReadableScene } from '../../packages/kubernetes/src/reading-view/create-scene-animation.ts'
import { loadScene } from '../../packages/kubernetes/src/vite/load-scene.ts'
import { simulateStory } from '../../packages/kubernetes/src/vite/simulate-scene.ts'

/** A scene, rendered in each language. */
export interface AddonScene {
  name: string
  part: StepRange
  packed: Record<Language, PackedScene>
}

/** Adds a step to a question that repeats the last image and shows the answer. */
function appendAnswerStep({ captions, altText, animation }: PackedScene, answer: string): PackedScene {
  return {
    captions: [...captions, captions.at(-1)!],
    altText: [...altText, ''],
    answer: `${answer}.`,
    animation: { ...animation, steps: [...animation.steps, { ...animation.steps.at(-1)!, lines: [] }] },
  }
}

function findOwnSteps(story: readonly Chapter[], name: string): StepRange {
  const owners = story.flatMap(chapter => chapter.frames.map(() => chapter.name))
  return [owners.indexOf(name), owners.lastIndexOf(name) + 1]
}

/** Runs and renders scenes. */
export async function packScenes(names: readonly string[]): Promise<AddonScene[]> {
  const result: AddonScene[] = []
  for (const name of names) {
    const { value: story } = await simulateStory(name)
    const stillStep = story.flatMap(({ frames }) => frames).findIndex(({ isStill }) => isStill)
    const packed = Object.fromEntries(
      await Promise.all(
        languages.map(async (language): Promise<[string, PackedScene]> => {
          const { value: drawn } = await loadScene({ name, language })
          const { steps, wide, answer } = await toReadableScene(story, drawn, language)
          const packed = {
            captions: steps.map(({ caption }) => caption),
            altText: steps.map(({ altText }) => altText),
            stillStep: stillStep < 0 ? undefined : stillStep,
            animation: wide,
          }
          return [language, answer ? appendAnswerStep(packed, answer) : packed]
        }),
      ),
    ) as AddonScene['packed']
    result.push({ name, part: findOwnSteps(story, name), packed })
  }
  return result
}

/** Writes `LANGUAGE/NAME.json` for each scene, and an `index.js` that loads them on demand. */
export async function writeScenes(folder: string, scenes: readonly AddonScene[]): Promise<void> {
  for (const language of languages) {
    await mkdir(join(folder, language), { recursive: true })
    for (const { name, packed } of scenes)
      await writeFile(join(folder, language, `${name}.json`), JSON.stringify(packed[language]))
  }
  const entries = scenes.map(
    ({ name, part, packed }) =>
      `  '${name}': { steps: ${packed.en!.captions.length}, part: [${part.join(', ')}], ` +
      `load: { ${languages.map(language => `'${language}': () => import('./${language}/${name}.json')`).join(', ')} } },\n`,
  )
  await writeFile(join(folder, 'index.js'), `export const scenes = {\n${entries.join('')}}\n`)
}

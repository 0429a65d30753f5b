import type { Plugin } from 'vite'
import type { Chapter } from '../scenes/chapter.ts'
import type { Played } from './played.ts'
import { fileOf } from '../files.ts'
import { playedStory } from './played-chapter.ts'
import { played } from './played.ts'

/** A scene as a slide asks for it. `input`: JSON; left out, the scene's own example. */
export interface WantedScene { name: string, input?: string | undefined, language: string }

const prefix = 'virtual:podium/scene/'

/** The module that a slide imports to show a scene. */
export function sceneModule({ name, input = '', language }: WantedScene): string {
  return `${prefix}${[language.slice(0, 2), name, input].map(encodeURIComponent).join('/')}`
}

function wantedBy(id: string): WantedScene | undefined {
  if (!id.startsWith(`\0${prefix}`))
    return undefined
  const [language = 'en', name = '', input] = id.slice(prefix.length + 1).split('/').map(decodeURIComponent)
  return { name, language, input }
}

/**
 * Plays scenes when the deck is built, so that slides get plain pictures and no model.
 * In `dev`, a scene plays again as soon as its script, the model, the captions or the way it is drawn change.
 */
export function playedScenes(): Plugin {
  return {
    name: 'podium:scenes',
    resolveId: { filter: { id: /^virtual:podium\/scene\// }, handler: id => `\0${id}` },
    load: {
      filter: { id: /^\0virtual:podium\/scene\// },
      async handler(id) {
        const { value: code, dependencies } = await moduleOf(wantedBy(id)!)
        dependencies.forEach(file => this.addWatchFile(file))
        const notice = /^\/\* (.*) \*\//.exec(code)?.[1]
        if (notice)
          console.warn(`slides: ${notice}`)
        return { code, map: null }
      },
    },
  }
}

/** The scenes of a slide, or why its input can't be read. */
async function storyOf({ name, input }: WantedScene): Promise<Played<Chapter[]>> {
  let given: unknown
  try {
    given = input ? JSON.parse(input) : undefined
  }
  catch (error) {
    return { value: [{ name, frames: [], isOwn: false, problem: (error as Error).message }], dependencies: [] }
  }
  return playedStory(name, given)
}

/** The code of a scene's module, and the files that it was made from. */
async function moduleOf(wanted: WantedScene): Promise<Played<string>> {
  const story = await storyOf(wanted)
  const code = `import { moduleOf } from ${JSON.stringify(fileOf('src/slidev/scene-module.ts'))}
export default story => moduleOf(story, ${JSON.stringify(wanted)})`
  const { value, dependencies } = await played<string>(code, story.value)
  return { value, dependencies: [...new Set([...story.dependencies, ...dependencies])] }
}

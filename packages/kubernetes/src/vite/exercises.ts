import type { Plugin } from 'vite'
import type { Exercise, ExerciseFile } from '#compiler/exercises'
import type { PageExercise } from '#live/exercises'
import { resolveProjectPath } from '#base/paths'
import { readUtf8File } from '#base/text'
import { parseYamlMapping } from '#base/yaml'
import { languages } from '#client/messages'
import { localizeExercises } from '#compiler/exercises'
import { EXERCISES_FILE } from '../talk-paths.ts'

const prefix = 'virtual:podium/tasks'

/** Reads the exercises that ship with Podium. */
export function readBuiltInExercises(language: string): Exercise[] {
  const path = resolveProjectPath(EXERCISES_FILE)
  return localizeExercises(parseYamlMapping<ExerciseFile>(path, readUtf8File(path)), language)
}

/** Solutions are for the author only. */
export const toPageExercise = ({ solution, read, ...exercise }: Exercise): PageExercise => exercise

export type ExercisesByLanguage = Readonly<Record<string, readonly PageExercise[]>>

/**
 * Serves exercises to the pages: those of a site, or else the built-in ones. `virtual:podium/tasks` exports a lazy
 * loader per language.
 */
export function createExercisesPlugin(siteExercises: ExercisesByLanguage = {}): Plugin {
  const getPublicExercises = (language: string) =>
    siteExercises[language] ?? readBuiltInExercises(language).map(toPageExercise)
  return {
    name: 'podium:tasks',
    resolveId: { filter: { id: /^virtual:podium\/tasks(?:\/|$)/ }, handler: id => `\0${id}` },
    load: {
      filter: { id: /^\0virtual:podium\/tasks(?:\/|$)/ },
      handler(id) {
        this.addWatchFile(resolveProjectPath(EXERCISES_FILE))
        const language = id.slice(prefix.length + 2)
        return language
          ? `export default ${JSON.stringify(getPublicExercises(language))}`
          : `export const tasks = { ${languages.map(code => `'${code}': () => import('${prefix}/${code}')`).join(', ')} }`
      },
    },
  }
}

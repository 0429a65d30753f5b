import type { Plugin } from 'vite'
import type { Exercise, ExerciseFile } from '#compiler/exercises'
import { readFileSync } from 'node:fs'
import { parse } from 'yaml'
import { localizeExercises } from '#compiler/exercises'
import { languages } from '../../locales/translate.ts'
import { resolveProjectPath } from '../../paths.ts'
import { EXERCISES_FILE } from '../talk-paths.ts'

const prefix = 'virtual:podium/tasks'

/** Reads the exercises that ship with Podium. */
export function readBuiltInExercises(language: string): Exercise[] {
  return localizeExercises(parse(readFileSync(resolveProjectPath(EXERCISES_FILE), 'utf8')) as ExerciseFile, language)
}

/** Exercises defined in a site's articles. */
export type ExercisesByLanguage = Readonly<Record<string, readonly Exercise[]>>

/** Returns a site's exercises, the article's first. A language without its own article uses another language's. */
export function getSiteExercises(language: string, articleExercises: ExercisesByLanguage = {}): Exercise[] {
  const fromArticle = articleExercises[language] ?? Object.values(articleExercises)[0] ?? []
  return [
    ...fromArticle,
    ...readBuiltInExercises(language).filter(({ id }) => !fromArticle.some(task => task.id === id)),
  ]
}

/**
 * Serves exercises to the live cluster page. `virtual:podium/tasks` exports their count and a lazy loader per language.
 */
export function createExercisesPlugin(articleExercises: ExercisesByLanguage = {}): Plugin {
  // Solutions are for the author only.
  const getPublicExercises = (language: string) =>
    getSiteExercises(language, articleExercises).map(({ solution, read, ...task }) => task)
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
          : `export const count = ${getPublicExercises('en').length}
export const tasks = { ${languages.map(code => `'${code}': () => import('${prefix}/${code}')`).join(', ')} }`
      },
    },
  }
}

import type { DeckPlayground } from '#cli/extension'
import type { PageExercise } from '#live/exercises'
import type { ExercisesByLanguage } from '../vite/exercises.ts'
import { UserError } from '#base/errors'
import { languages } from '#client/messages'
import { readBuiltInExercises, toPageExercise } from '../vite/exercises.ts'

/**
 * All lessons share the exercises' URLs and progress. A translation may repeat its lesson's IDs, and several lessons may
 * offer one built-in exercise.
 */
export function assertUniqueExercises(decks: readonly DeckPlayground[]): void {
  const owners = new Map(decks.flatMap(deck => deck.exercises.map(({ id }) => [id, deck] as const)).toReversed())
  for (const { file, lesson, exercises, builtInIds } of decks) {
    for (const id of [...exercises.map(exercise => exercise.id), ...builtInIds]) {
      const owner = owners.get(id)
      if (!owner || owner.lesson === lesson) continue
      throw new UserError(
        `${owner.file}: the exercise ID "${id}" is also used in ${file}. Give this exercise its own, such as "id: ${id}-2"`,
      )
    }
  }
}

/** Lists the articles' exercises first. A lesson that has none in this language uses another language's. */
function listExercises(decks: readonly DeckPlayground[], language: string, isCourse: boolean): PageExercise[] {
  const lessons = [...new Set(decks.map(({ lesson }) => lesson))]
  const own = lessons.flatMap(name => {
    const translations = decks.filter(({ lesson, exercises }) => lesson === name && exercises.length > 0)
    return (translations.find(deck => deck.language.split('-')[0] === language) ?? translations[0])?.exercises ?? []
  })
  const offered = new Set(decks.flatMap(({ builtInIds }) => builtInIds))
  const unlist = (exercise: PageExercise): PageExercise => ({ ...exercise, isUnlisted: true })
  const all = [
    ...own,
    ...readBuiltInExercises(language)
      .map(toPageExercise)
      .map(exercise => (isCourse && !offered.has(exercise.id) ? unlist(exercise) : exercise)),
    // A QR code doesn't name a language, and an ID that is derived from a title differs in each translation.
    ...decks.flatMap(({ exercises }) => exercises.map(unlist)),
  ]
  const firstById = new Map(all.map(exercise => [exercise.id, exercise] as const).toReversed())
  return all.filter(exercise => firstById.get(exercise.id) === exercise)
}

/** Merges the decks' exercises with the built-in ones. A course lists only those that its lessons offer. */
export function collectExercises(decks: readonly DeckPlayground[], isCourse: boolean): ExercisesByLanguage {
  assertUniqueExercises(decks)
  return Object.fromEntries(languages.map(language => [language, listExercises(decks, language, isCourse)]))
}

import type { Section, Unit } from '#client/site'
import type { PageExercise } from './page-exercise.ts'
import { formatUnitTitle } from '#client/site'

export interface ListedExercise extends PageExercise {
  /** The section of its unit that teaches it. */
  section?: Section | undefined
}

export interface ExerciseGroup {
  title: string
  /** Missing for exercises that no lesson offers. */
  unit?: Unit
  exercises: ListedExercise[]
}

/** Groups exercises by the site's units, in the lessons' order. The others follow, under their own headings. */
export function groupExercises(exercises: readonly PageExercise[], units: readonly Unit[]): ExerciseGroup[] {
  const remaining = new Map(exercises.map(exercise => [exercise.id, exercise]))
  const byUnit = units.map(unit => ({
    title: formatUnitTitle(unit),
    unit,
    exercises: unit.exercises.flatMap(({ id, section }) => {
      const exercise = remaining.get(id)
      remaining.delete(id)
      return exercise ? [{ ...exercise, section: unit.sections.find(each => each.id === section) }] : []
    }),
  }))
  const others = [...remaining.values()].filter(({ isUnlisted }) => !isUnlisted)
  const byPart = [...new Set(others.map(({ part }) => part))].map(title => ({
    title,
    exercises: others.filter(({ part }) => part === title),
  }))
  return [...byUnit, ...byPart].filter(group => group.exercises.length > 0)
}

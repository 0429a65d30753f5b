import type { FormatExerciseMessage } from './i18n.ts'
import type { PageExercise } from './page-exercise.ts'
import type { SiteExercises } from './useSiteExercises.ts'
import { computed } from 'vue'

export interface Link {
  label: string
  url: string
}

/** An exercise's position in its unit, its lesson, and where to go once it is solved. */
export function useExerciseLinks({ id, title, goal }: PageExercise, site: SiteExercises, t: FormatExerciseMessage) {
  const group = computed(() => site.groups.value.find(({ exercises }) => exercises.some(each => each.id === id)))
  const siblings = computed(() => group.value?.exercises ?? [])
  const index = computed(() => siblings.value.findIndex(each => each.id === id))
  const position = computed(() => group.value && { nth: index.value + 1, count: siblings.value.length })

  const lesson = computed((): Link | undefined => {
    const [unit, section] = [group.value?.unit, siblings.value[index.value]?.section]
    // An article's own exercise is a section by itself.
    const isOwnSection = section?.title === (title || goal)
    return (
      unit && { label: section && !isOwnSection ? section.title : unit.title, url: site.getLessonUrl(unit, section) }
    )
  })

  function linkToUnsolved(exercises: readonly PageExercise[]): Link | undefined {
    const found = exercises.find(each => each.id !== id && !site.isSolved(each.id))
    return found && { label: t('next-exercise'), url: `#task/${encodeURIComponent(found.id)}` }
  }

  const next = computed((): Link => {
    const { units, listed } = site
    const unit = group.value?.unit
    const nextUnit = unit && units.value[units.value.indexOf(unit) + 1]
    const later = listed.value.slice(listed.value.findIndex(each => each.id === id) + 1)
    return (
      linkToUnsolved(siblings.value.slice(index.value + 1)) ??
      (nextUnit && { label: t('next-unit', { title: nextUnit.title }), url: site.getLessonUrl(nextUnit) }) ??
      linkToUnsolved([...later, ...listed.value]) ?? { label: t('all'), url: '#tasks' }
    )
  })

  return { position, lesson, next }
}

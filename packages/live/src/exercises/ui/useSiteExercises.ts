import type { Section, Unit } from '#client/site'
import type { PageExercise } from './page-exercise.ts'
import { computed, onUnmounted, shallowRef } from 'vue'
import { getPageState, readProgress, resolveSiteUrl, subscribe } from '#client/site'
import { groupExercises } from './group-exercises.ts'

/** Places the exercises in the site's table of contents, which may arrive after the page has been shown. */
export function useSiteExercises(exercises: readonly PageExercise[]) {
  const contents = shallowRef(getPageState().contents)
  const progress = shallowRef(readProgress())
  onUnmounted(
    subscribe(() => {
      contents.value = getPageState().contents
      progress.value = readProgress()
    }),
  )

  const units = computed(() => contents.value?.units ?? [])
  const groups = computed(() => groupExercises(exercises, units.value))
  const listed = computed(() => groups.value.flatMap(group => group.exercises))
  const isSolved = (id: string) => Boolean(progress.value.exercises[id]?.solved)

  /** Leads to the slides or the reading view, whichever the student used last. */
  function getLessonUrl({ folder, sections }: Unit, section: Section | undefined = sections[0]): string {
    const isSlides = progress.value.last?.view === 'slides' && section?.slide !== undefined
    return resolveSiteUrl(isSlides ? `${folder}#/${section.slide}` : `${folder}read/#${section?.id ?? ''}`)
  }

  return { contents, units, groups, listed, isSolved, getLessonUrl }
}

export type SiteExercises = ReturnType<typeof useSiteExercises>

import type { Ref } from 'vue'
import type { Language } from '#client/translate'
import type { PlaybackState } from '../../ui/protocol.ts'
import type { PageExercise } from './page-exercise.ts'
import { tasks } from 'virtual:podium/tasks'
import { shallowRef } from 'vue'
import { useInteractiveMode } from '../../ui/useInteractiveMode.ts'

export const loadExerciseOnSlide = () => import('./ExerciseOnSlide.vue')

const DEFAULTS: Omit<PageExercise, 'id'> = {
  part: '',
  title: '',
  story: '',
  goal: '',
  begin: [],
  seconds: 20,
  solved: [],
  gives: '',
  hints: [],
  notice: '',
  why: '',
}

/**
 * Lets the T key start an exercise on its slide.
 * @param id the exercise's ID
 * @param definition its contents, unless it is built in
 * @param isActive whether the slide is on screen
 * @param language the slide's language
 */
export function useSlideExercise(
  id: string,
  definition: Partial<PageExercise> | undefined,
  isActive: Ref<boolean>,
  language: Language,
) {
  const task = shallowRef<PageExercise | undefined>(definition && { ...DEFAULTS, id, ...definition })
  /** Built-in exercises are fetched on demand. */
  async function find(): Promise<PageExercise | undefined> {
    task.value ??= (await tasks[language]!()).default.find(candidate => candidate.id === id)
    return task.value
  }

  const name = `task/${id}`
  const { show, ...interactive } = useInteractiveMode(
    isActive,
    name,
    () => name,
    () => ({ language, isTall: false }),
    {
      loader: {
        load: () => Promise.all([loadExerciseOnSlide(), find()]),
        async prepare(options) {
          const [{ prepareExercise }, found] = await Promise.all([
            import('../../ui/prepared-cluster.ts'),
            find(),
            loadExerciseOnSlide(),
          ])
          if (found && isActive.value && !interactive.activeSession.value) prepareExercise(found, options)
        },
      },
    },
  )

  /** The last state, which is restored when the exercise is reopened. */
  const left = shallowRef<PlaybackState>()
  return {
    ...interactive,
    task,
    find,
    left,
    show(shown: PlaybackState) {
      left.value = shown
      show(shown)
    },
  }
}

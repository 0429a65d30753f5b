import type { Ref } from 'vue'
import type { ChoiceFeedback, FeedbackByChoice } from '#client/pictures'
import { shallowRef, watch, watchPostEffect } from 'vue'
import { enableChoices } from '#client/pictures'

interface ChoiceFeedbackOptions {
  /** False in print, in the overview and while another slide is shown. */
  isLive: Readonly<Ref<boolean>>
  /** Another step shows its own caption again. */
  step: Readonly<Ref<number>>
  load?: () => Promise<FeedbackByChoice>
}

/** Returns the reply to the part of an illustration that the reader chose last. */
export function useChoiceFeedback(
  figure: Readonly<Ref<HTMLElement | null>>,
  { isLive, step, load }: ChoiceFeedbackOptions,
): Readonly<Ref<ChoiceFeedback | undefined>> {
  const feedback = shallowRef<ChoiceFeedback>()
  let replies: FeedbackByChoice | undefined

  async function choose(name: string): Promise<void> {
    replies ??= await load?.()
    feedback.value = replies?.[name]
  }

  watch(step, () => (feedback.value = undefined))

  const stop = watchPostEffect(() => {
    if (!figure.value || !isLive.value) return

    enableChoices(figure.value, name => void choose(name))
    stop()
  })
  return feedback
}

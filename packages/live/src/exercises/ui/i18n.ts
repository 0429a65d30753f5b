import type { MessageParams } from '#client/messages'
import type { Language } from '#client/translate'
import { getMessages } from '#client/messages'

export type FormatExerciseMessage = (key: string, params?: MessageParams) => string

/** Returns the `t` function for the UI around exercises. */
export function getExerciseMessages(language: Language): FormatExerciseMessage {
  return getMessages('exercises', language)
}

import type { MessageParams } from '../../../../client/src/locales/messages.ts'
import type { Language } from '../../../../client/src/locales/translate.ts'
import { getMessages } from '../../../../client/src/locales/messages.ts'

export type FormatExerciseMessage = (key: string, params?: MessageParams) => string

/** Returns the `t` function for the UI around exercises. */
export function getExerciseMessages(language: Language): FormatExerciseMessage {
  return getMessages('exercises', language)
}

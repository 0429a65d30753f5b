import type { Language, Messages, Translate } from '#client/translate'
import { getMessages } from '#client/messages'
import { createTranslator } from '#client/translate'

const PREFIX = 'scenes.scheduler-lab.'

/** A browser's scene messages lack those of the lab, which are bundled with this module instead. */
export function addLabMessages(language: Language, sceneMessages: Messages): Translate {
  const t = getMessages('scenes.scheduler-lab', language)

  return createTranslator(language, sceneMessages, (key, values) =>
    key.startsWith(PREFIX) ? t(key.slice(PREFIX.length), values) : undefined,
  )
}

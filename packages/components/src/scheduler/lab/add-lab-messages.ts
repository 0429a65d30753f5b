import type { Language, Translate } from '#client/translate'
import { getMessages } from '#client/messages'
import { insertNonBreakingSpaces } from '#compiler/typography'

const PREFIX = 'scenes.scheduler-lab.'

/** A browser's scene messages lack those of the lab, which are bundled with this module instead. */
export function addLabMessages(translateScene: Translate, language: Language): Translate {
  const t = getMessages('scenes.scheduler-lab', language)

  const translate: Translate = text => {
    if (typeof text === 'string' || !text.key.startsWith(PREFIX)) return translateScene(text)

    const params = Object.entries(text.params ?? {}).map(([name, value]) => [
      name,
      typeof value === 'number' ? value : translate(value),
    ])
    return insertNonBreakingSpaces(t(text.key.slice(PREFIX.length), Object.fromEntries(params)), language)
  }
  return translate
}

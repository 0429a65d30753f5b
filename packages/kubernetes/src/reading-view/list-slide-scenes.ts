import type { Json, SlideConfig } from '#compiler/config'
import { extractTemplate, parseTags } from '#cli/tags'
import { findSceneTags, getPropValues } from '../vite/find-scene-tags.ts'
import { DYNAMIC } from '../vite/parse-literal.ts'
import { parseSceneTag } from '../vite/parse-scene-tags.ts'

/** Lists the scenes that a custom slide always shows, if their input is literal. */
export function listSlideScenes(markdown: string, deckLanguage: string): (SlideConfig & { language: string })[] {
  const shown = parseTags(extractTemplate(markdown)).filter(
    ({ isComponent, mayBeHidden }) => isComponent && !mayBeHidden,
  )

  return shown.flatMap(({ source }) => {
    const [tag] = findSceneTags(source)
    const { request } = tag?.start === 0 ? parseSceneTag(tag, deckLanguage) : {}
    if (!tag || !request) return []

    const { captions } = getPropValues(tag)
    return {
      scene: request.name,
      language: request.language,
      input: request.input && JSON.parse(request.input),
      props: captions === DYNAMIC ? undefined : { captions: captions as Json },
    }
  })
}

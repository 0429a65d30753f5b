import type { Problem } from '#cli/log'
import type { Language } from '#client/translate'
import type { SlideConfig } from '#compiler/config'
import type { SceneSummary } from '../scene-files/presenter-cues.ts'
import { readFileSync } from 'node:fs'
import { basename, relative } from 'node:path'
import { listCatalogFiles } from '#client/catalogs'
import { fitsStepCaption, LONG_CAPTION_WARNING } from '#compiler/captions'
import { withTagScene } from '#components/tags'
import { listYamlFields } from './field-lines.ts'

type Location = Pick<Problem, 'file' | 'line'>

/** Finds the catalogue whose wording of a message applies. */
function findMessageLocation(key: string, language: Language): Location | undefined {
  const files = [language, language.split('-')[0], 'en'].flatMap(name =>
    listCatalogFiles()
      .filter(file => basename(file, '.yaml') === name)
      .reverse(),
  )

  for (const file of files) {
    const field = listYamlFields(readFileSync(file, 'utf8'), '', 1).find(([path]) => path === key)
    if (field) return { file: relative('.', file), line: field[1] }
  }
  return undefined
}

/**
 * Reports the captions of a scene's own example that are too long, where they are written. With other input, the length
 * comes from the values, so no wording would fix it.
 */
export function checkSceneCaptions(
  slide: SlideConfig,
  { captions, captionKeys }: SceneSummary,
  language: Language,
  slideLocation: Location,
): Problem[] {
  const { input, props, layout } = withTagScene(slide)
  const isExample = Object.keys(input ?? {}).every(name => name === 'part')
  if (!isExample || layout === 'question') return []

  const replacements = Array.isArray(props?.captions) ? props.captions : []
  const longKeys = captionKeys.filter((_, step) => !replacements[step] && !fitsStepCaption(captions[step] ?? ''))

  return [...new Set(longKeys)].map(key => ({
    severity: 'warning',
    code: 'scene-text-cut',
    ...(findMessageLocation(key, language) ?? slideLocation),
    message: `${key}: ${LONG_CAPTION_WARNING}`,
  }))
}

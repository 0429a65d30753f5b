import type { ReadingView } from '#compiler'
import type { SlideConfig } from '#compiler/config'
import type { Language } from '../../locales/translate.ts'
import type { ResponsiveSvg } from './config-diagrams.ts'
import { loadIllustrations } from '../../talk-loader.ts'

/** Renders the cover slide's component, if the talk registers it as a cover. */
export async function renderCover(cover: SlideConfig | undefined, language: Language): Promise<string | undefined> {
  return cover?.component ? (await loadIllustrations()).renderCover(cover, language) : undefined
}

/** Renders the illustrations that slides name as their component, by passage ID. */
export async function renderIllustrations(
  { passages }: ReadingView,
  language: Language,
): Promise<Map<string, ResponsiveSvg>> {
  const rendered = new Map<string, ResponsiveSvg>()
  for (const { id, plan } of passages) {
    const svg = plan.component && (await (await loadIllustrations()).render(plan, language))
    if (svg) rendered.set(id, svg)
  }
  return rendered
}

import type { SlideInfo } from '@slidev/types'
import type { ComputedRef } from 'vue'
import { useNav } from '@slidev/client'
import { computed, onScopeDispose, shallowRef } from 'vue'
import { getPageState, subscribe } from '../site/page-state.ts'
import { getLanguageName } from '../site/preferences.ts'
import { getDeckLanguage } from '../slide/deck-language.ts'

/** A link to the current slide in another language. */
export interface TranslationLink {
  /** BCP 47 tag of the other deck. */
  language: string
  /** The language's name in that language. */
  name: string
  href: string
}

/** A lesson's files don't depend on its translations, so the links come from site.js. */
function useLessonTranslations(): ComputedRef<TranslationLink[]> {
  const readLinks = () => getPageState().listTranslations?.() ?? []
  const links = shallowRef(readLinks())
  onScopeDispose(subscribe(() => (links.value = readLinks())))
  return computed(() => links.value.map(link => ({ ...link, name: getLanguageName(link.language) })))
}

/** Returns links to the same slide and click in the site's other languages. Empty outside a built site. */
export function useOtherLanguages(): ComputedRef<TranslationLink[]> {
  const siteLanguages = String(import.meta.env.VITE_PODIUM_LANGUAGES ?? '')
    .split(',')
    .filter(Boolean)
  if (siteLanguages.length === 0) return useLessonTranslations()
  const { clicks, currentSlideNo, currentSlideRoute } = useNav()
  return computed(() =>
    siteLanguages
      .filter(other => other !== getDeckLanguage())
      .map(other => {
        const slide = currentSlideRoute.value.meta.slide as SlideInfo | undefined
        const alias = String(slide?.frontmatter.routeAlias ?? currentSlideNo.value)
        return {
          language: other,
          name: getLanguageName(other),
          href: `../${other}/#/${alias}${clicks.value > 0 ? `?clicks=${clicks.value}` : ''}`,
        }
      }),
  )
}

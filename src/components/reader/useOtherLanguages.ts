import type { SlideInfo } from '@slidev/types'
import type { ComputedRef } from 'vue'
import { useNav } from '@slidev/client'
import { computed } from 'vue'
import { getLanguageName } from '../../site/preferences.ts'
import { getDeckLanguage } from '../slide/deck-language.ts'

/** A link to the current slide in another language. */
export interface TranslationLink {
  /** BCP 47 tag of the other deck. */
  language: string
  /** The language's name in that language. */
  name: string
  href: string
}

/** Returns links to the same slide and click in the site's other languages. Empty outside a built site. */
export function useOtherLanguages(): ComputedRef<TranslationLink[]> {
  const siteLanguages = String(import.meta.env.VITE_PODIUM_LANGUAGES ?? '')
    .split(',')
    .filter(Boolean)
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

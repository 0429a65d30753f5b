import type { ComputedRef } from 'vue'
import { computed } from 'vue'
import { configs, useSlideContext } from './client.ts'
import { useMessages } from './useMessages.ts'

/** Plain English gets the day first. `Intl` throws for a malformed tag, which `--lang` can supply. */
function getLocale(lang: string): string[] {
  try {
    return Intl.getCanonicalLocales([lang === 'en' ? 'en-GB' : lang, 'en-GB'])
  } catch {
    return ['en-GB']
  }
}

/** Formats an ISO date in the deck's language. Other values are returned unchanged. */
function formatDate(date: unknown): string {
  const text = String(date ?? '')
  const day = /^\d{4}-\d{2}-\d{2}/.exec(text)?.[0]
  const { lang = 'en' } = configs().htmlAttrs ?? {}
  return day
    ? new Intl.DateTimeFormat(getLocale(lang), { dateStyle: 'long', timeZone: 'UTC' }).format(
        new Date(`${day}T00:00:00Z`),
      )
    : text
}

/** The slide's authors and date. Each is empty if unknown. */
export function useByline(): { authors: ComputedRef<string[]>; date: ComputedRef<string> } {
  const { $frontmatter } = useSlideContext()
  const t = useMessages('slide.cover')
  return {
    authors: computed(() => [$frontmatter.authors ?? configs().author ?? []].flat().filter(Boolean).map(String)),
    date: computed(() => {
      const { date, updated } = $frontmatter
      return formatDate(date) + (date && updated ? `, ${t('updated', { date: formatDate(updated) })}` : '')
    }),
  }
}

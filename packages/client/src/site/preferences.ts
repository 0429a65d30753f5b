/** The reader's colour scheme and language, which all sites on an origin share. */

/** Slidev's key, whose values are `dark`, `light` and `auto`. */
export const COLOUR_SCHEME_KEY = 'slidev-color-schema'
export const LANGUAGE_KEY = 'podium-language'

/** Returns undefined if storage is blocked, as in some private windows. */
export function readPreference(key: string): string | undefined {
  try {
    return localStorage.getItem(key) ?? undefined
  } catch {
    return undefined
  }
}

export function writePreference(key: string, newValue: string): void {
  try {
    localStorage.setItem(key, newValue)
    // Browsers notify only the other tabs, and Slidev listens in this one. For in-memory storage, VueUse has its own event.
    const detail = { key, newValue, storageArea: localStorage }
    dispatchEvent(
      localStorage instanceof Storage
        ? new StorageEvent('storage', detail)
        : new CustomEvent('vueuse-storage', { detail }),
    )
  } catch {
    // Storage is blocked, so the choice lasts only for this page.
  }
}

/** Returns the language chosen last, falling back to the browser's, then English, then the first. */
export function chooseLanguage(available: readonly string[]): string | undefined {
  const toBase = (tag: string) => tag.toLowerCase().split('-')[0]
  return (
    [readPreference(LANGUAGE_KEY) ?? '', ...navigator.languages, 'en']
      .map(tag => available.find(other => other === tag) ?? available.find(other => toBase(other) === toBase(tag)))
      .find(Boolean) ?? available[0]
  )
}

/** Returns a language's name in that language. */
export function getLanguageName(language: string): string {
  const name = new Intl.DisplayNames([language], { type: 'language' }).of(language) ?? language
  return name.charAt(0).toLocaleUpperCase(language) + name.slice(1)
}

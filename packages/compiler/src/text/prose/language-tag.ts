const names = new Intl.DisplayNames('en', { type: 'language', fallback: 'none' })

/**
 * Normalizes a language code, accepting the underscore that Jekyll and operating systems use.
 * @param code such as `fr`, `pt_BR` or `zh-hans`
 * @returns the BCP 47 tag, such as `pt-BR`, or undefined for an unknown code
 */
export function parseLanguageTag(code: string): string | undefined {
  try {
    const [tag] = Intl.getCanonicalLocales(code.trim().replaceAll('_', '-'))
    return tag && names.of(tag) ? tag : undefined
  }
  // The tag is malformed.
  catch {
    return undefined
  }
}

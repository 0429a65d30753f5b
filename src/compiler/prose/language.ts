const names = new Intl.DisplayNames('en', { type: 'language', fallback: 'none' })

/**
 * A language by what people write for it: a code, also with the underscore that Jekyll and operating systems use.
 * @param written such as `fr`, `pt_BR` or `zh-hans`
 * @returns its BCP 47 tag, such as `pt-BR`; undefined where no language has this code
 */
export function languageTag(written: string): string | undefined {
  try {
    const [tag] = Intl.getCanonicalLocales(written.trim().replaceAll('_', '-'))
    return tag && names.of(tag) ? tag : undefined
  }
  // What isn't formed like a tag at all.
  catch {
    return undefined
  }
}

/** A message that still has a retired placeholder is followed by Podium's wording, under its key with this suffix. */
export const FALLBACK_SUFFIX = '@default'

type Format<Params> = (key: string, params?: Params) => string

const reportedKeys = new Set<string>()

/** Only formatting shows whether the caller still passes such a placeholder, so the user's wording is tried first. */
export function withFallback<Params>(format: Format<Params>, has: (key: string) => boolean): Format<Params> {
  return (key, params) => {
    try {
      return format(key, params)
    } catch (error) {
      if (!has(key + FALLBACK_SUFFIX)) throw error

      if (!reportedKeys.has(key))
        console.warn(`note: your message ${key} has an outdated placeholder, so Podium's is shown. Reword or delete it`)
      reportedKeys.add(key)

      return format(key + FALLBACK_SUFFIX, params)
    }
  }
}

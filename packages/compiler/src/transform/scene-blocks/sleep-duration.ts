/** The argument of `sleep`, in a scene block or a watch. */
export const MAX_SLEEP_SECONDS = 900
export const SLEEP_USAGE = `sleep takes a number of seconds, up to ${MAX_SLEEP_SECONDS}`

const RE_DURATION = /^(\d+(?:\.\d+)?)([sm]?)(?:\s+#.*)?$/

/** NaN unless it is a duration such as `90`, `90s` or `5m`. A comment may follow. */
export function parseSleepSeconds(duration: string): number {
  const [, amount, unit] = RE_DURATION.exec(duration.trim()) ?? []
  return Number(amount) * (unit === 'm' ? 60 : 1)
}

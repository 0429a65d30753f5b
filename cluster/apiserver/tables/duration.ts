/** Models staging/src/k8s.io/apimachinery/pkg/util/duration/duration.go */

/** A length of time (ms) as tables print it: two units at most, the second only while it says something. */
export function shortDuration(ms: number): string {
  const seconds = Math.trunc(ms / 1000)
  if (seconds < -1)
    return '<invalid>'
  if (seconds < 0)
    return '0s'
  const minutes = Math.trunc(seconds / 60)
  const hours = Math.trunc(minutes / 60)
  const days = Math.trunc(hours / 24)
  const years = Math.trunc(days / 365)
  const two = (whole: number, unit: string, rest: number, part: string) =>
    `${whole}${unit}${rest ? `${rest}${part}` : ''}`
  if (seconds < 120)
    return `${seconds}s`
  if (minutes < 10)
    return two(minutes, 'm', seconds % 60, 's')
  if (hours < 3)
    return `${minutes}m`
  if (hours < 8)
    return two(hours, 'h', minutes % 60, 'm')
  if (hours < 48)
    return `${hours}h`
  if (days < 8)
    return two(days, 'd', hours % 24, 'h')
  if (years < 2)
    return `${days}d`
  return years < 8 ? two(years, 'y', days % 365, 'd') : `${years}y`
}

/** How long ago a time was; `now` in ms since 1970. */
export function since(time: string | undefined | null, now: number): string {
  return time ? shortDuration(now - Date.parse(time)) : '<unknown>'
}

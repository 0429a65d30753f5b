/**
 * Texts that say another thing later:
 * a script is read ahead, so that times and counters stand in them as marks until somebody reads them.
 */

const days = ['Sun', 'Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat']
const months = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec']

/** What `date` prints with these arguments, `at` ms after the container's start. */
export function dateMark(args: readonly string[], at: number): string {
  const format = args.find(arg => arg.startsWith('+'))?.slice(1) ?? '%a %b %e %T UTC %Y'
  return `\uE001${Math.round(at)}|${format.replaceAll('%T', '%H:%M:%S').replaceAll('%F', '%Y-%m-%d')}\uE002`
}

/** A text whose times count from another moment, so many ms earlier. */
export function timesFrom(text: string, ms: number): string {
  return text.replaceAll(/\uE001(-?\d+)\|/g, (_, at: string) => `\uE001${Number(at) + Math.round(ms)}|`)
}

/** A text with its times, for a container that started then, ms since 1970. */
export function withTimes(text: string, start: number): string {
  return text.replaceAll(/\uE001(-?\d+)\|(.*?)\uE002/g, (_, at: string, format: string) => {
    const ms = start + Number(at)
    const date = new Date(ms)
    const [, Y = '', m = '', d = '', H = '', M = '', S = ''] = /^(\d+)-(\d+)-(\d+)T(\d+):(\d+):(\d+)/.exec(
      date.toISOString(),
    )!
    const parts: Record<string, string> = {
      Y,
      m,
      d,
      H,
      M,
      S,
      a: days[date.getUTCDay()]!,
      b: months[date.getUTCMonth()]!,
      e: String(date.getUTCDate()).padStart(2),
      s: String(Math.floor(ms / 1000)),
      Z: 'UTC',
    }
    return format.replaceAll(/%(\w)/g, (whole, letter: string) => parts[letter] ?? whole)
  })
}

/** A line of a loop without end, from what it says in two rounds: numbers that differ go on counting. */
export function counting(first: string, second: string): string {
  const [one, other] = [first, second].map(text => text.split(/(-?\d+)/)) as [string[], string[]]
  if (one.length !== other.length)
    return first
  return one
    .map((part, at) => (part === other[at] ? part : `\uE003${part},${Number(other[at]) - Number(part)}\uE004`))
    .join('')
}

/** The same line in a round. */
export function inRound(text: string, round: number): string {
  return text.replaceAll(/\uE003(-?\d+),(-?\d+)\uE004/g, (_, start: string, step: string) =>
    String(Number(start) + round * Number(step)))
}

/** The schedule of a CronJob, `30 8 * * 1-5`, in UTC. Models github.com/robfig/cron/v3 (ParseStandard, Next) */

const macros: Readonly<Record<string, string>> = {
  '@yearly': '0 0 1 1 *',
  '@annually': '0 0 1 1 *',
  '@monthly': '0 0 1 * *',
  '@weekly': '0 0 * * 0',
  '@daily': '0 0 * * *',
  '@midnight': '0 0 * * *',
  '@hourly': '0 * * * *',
}
const bounds = [[0, 59], [0, 23], [1, 31], [1, 12], [0, 6]] as const
const names = [
  [],
  [],
  [],
  ['', 'jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'],
  ['sun', 'mon', 'tue', 'wed', 'thu', 'fri', 'sat'],
]

/** The values of each field, and whether day of month and day of week are left open. */
export interface Schedule { values: ReadonlySet<number>[], open: boolean }

function valuesOf(field: string, index: number): number[] | undefined {
  const [least, most] = bounds[index]!
  const numberOf = (text: string) => /^\d+$/.test(text) ? Number(text) : names[index]!.indexOf(text.toLowerCase())
  const all = field.split(',').map((part) => {
    const [, range = '', step] = /^([^/]+)(?:\/(\d+))?$/.exec(part) ?? []
    const [from = '', to] = range.split('-')
    const open = range === '*' || range === '?'
    const first = open ? least : numberOf(from)
    const last = open || (step && to === undefined) ? most : to === undefined ? first : numberOf(to)
    const every = Number(step ?? 1)
    return range && every > 0 && first >= least && last <= most && first <= last
      ? Array.from({ length: Math.floor((last - first) / every) + 1 }, (_, n) => first + n * every)
      : undefined
  })
  return all.includes(undefined) ? undefined : all.flatMap(each => each!)
}

const numberFrom = (text: string) => /^\d+$/.test(text) ? Number(text) : undefined

function fieldProblem(field: string, index: number): string | undefined {
  const [least, most] = bounds[index]!
  for (const part of field.split(',')) {
    const [range = '', step, ...more] = part.split('/')
    const ends = range.split('-')
    const isOpen = ends[0] === '*' || ends[0] === '?'
    const named = ends.map(end =>
      names[index]!.includes(end.toLowerCase()) && end ? names[index]!.indexOf(end.toLowerCase()) : numberFrom(end))
    const unread = isOpen ? -1 : named.indexOf(undefined)
    if (unread >= 0) {
      return `failed to parse int from ${ends[unread]}: strconv.Atoi: `
        + `parsing ${JSON.stringify(ends[unread])}: invalid syntax`
    }
    if (!isOpen && ends.length > 2)
      return `too many hyphens: ${part}`
    if (more.length)
      return `too many slashes: ${part}`
    if (step !== undefined && numberFrom(step) === undefined)
      return `failed to parse int from ${step}: strconv.Atoi: parsing ${JSON.stringify(step)}: invalid syntax`
    const [from, to] = isOpen
      ? [least, most]
      : [named[0]!, ends.length > 1 ? named[1]! : step === undefined ? named[0]! : most]
    if (from < least)
      return `beginning of range (${from}) below minimum (${least}): ${part}`
    if (to > most)
      return `end of range (${to}) above maximum (${most}): ${part}`
    if (from > to)
      return `beginning of range (${from}) beyond end of range (${to}): ${part}`
    if (step !== undefined && Number(step) === 0)
      return `step of range should be a positive number: ${part}`
  }
  return undefined
}

/** Why a text is no schedule, in the words of the parser; undefined where it is one. */
export function scheduleProblem(text: string): string | undefined {
  if (text.startsWith('@'))
    return macros[text] || text.startsWith('@every ') ? undefined : `unrecognized descriptor: ${text}`
  const fields = text.trim().split(/\s+/)
  if (fields.length !== 5)
    return `expected exactly 5 fields, found ${fields.length}: [${fields.join(' ')}]`
  return fields.map(fieldProblem).find(problem => problem !== undefined)
}

/** Reads a schedule; undefined where it is none. */
export function readSchedule(text: string): Schedule | undefined {
  const fields = (macros[text] ?? text).trim().split(/\s+/)
  const values = fields.map((field, index) => index < 5 ? valuesOf(field, index) : undefined)
  if (fields.length !== 5 || values.includes(undefined))
    return undefined
  return { values: values.map(each => new Set(each)), open: /^[*?]/.test(fields[2]!) || /^[*?]/.test(fields[4]!) }
}

const [minute, hour, day] = [60_000, 3_600_000, 86_400_000]

/** The next time after `after` (ms since 1970); undefined: none within five years, as on 30 February. */
export function nextTime(
  { values: [minutes, hours, days, months, weekdays], open }: Schedule,
  after: number,
): number | undefined {
  const isDay = (date: Date) => {
    const [ofMonth, ofWeek] = [days!.has(date.getUTCDate()), weekdays!.has(date.getUTCDay())]
    return months!.has(date.getUTCMonth() + 1) && (open ? ofMonth && ofWeek : ofMonth || ofWeek)
  }
  for (let time = Math.floor(after / minute) * minute + minute; time < after + 5 * 366 * day;) {
    const date = new Date(time)
    if (!isDay(date))
      time = Math.floor(time / day) * day + day
    else if (!hours!.has(date.getUTCHours()))
      time = Math.floor(time / hour) * hour + hour
    else if (!minutes!.has(date.getUTCMinutes()))
      time += minute
    else
      return time
  }
  return undefined
}

/** The syntax around a command of a scene block, a watch or a lab. */
export const MAX_SLEEP_SECONDS = 900
export const SLEEP_USAGE = `sleep takes a number of seconds, up to ${MAX_SLEEP_SECONDS}`

export interface ScriptLine {
  /** Without its `$ ` and `! `. */
  text: string
  mustFail: boolean
  /** Set for a `sleep`, and NaN if its duration is invalid. */
  seconds?: number
}

const RE_PROMPT = /^\$\s+/
const RE_FAILURE_MARK = /^!\s+/
const RE_SLEEP = /^sleep(?:\s[^;&|]*)?$/
const RE_DURATION = /^(\d+(?:\.\d+)?)([sm]?)(?:\s+#.*)?$/

/** NaN unless it is a duration such as `90`, `90s` or `5m`. A comment may follow. */
function parseSleepSeconds(duration: string): number {
  const [, amount, unit] = RE_DURATION.exec(duration.trim()) ?? []
  return Number(amount) * (unit === 'm' ? 60 : 1)
}

export function parseScriptLine(line: string): ScriptLine {
  const text = line.trim().replace(RE_PROMPT, '')

  return {
    text: text.replace(RE_FAILURE_MARK, ''),
    mustFail: RE_FAILURE_MARK.test(text),
    seconds: RE_SLEEP.test(text) ? parseSleepSeconds(text.slice('sleep'.length)) : undefined,
  }
}

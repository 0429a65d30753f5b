import type { Taint } from '#cluster/objects'

/** Parses `key=value:NoSchedule`. */
export function parseTaint(text: string): Taint {
  const [pair = '', effect] = text.split(':')
  const [key = '', value] = pair.split('=')
  return { key, value, effect } as Taint
}

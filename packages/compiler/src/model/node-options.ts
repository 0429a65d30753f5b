/** What an author asks of a code block or a medium. Passes take the options they use, and the rest is reported. */
import type { Nodes } from 'mdast'
import type { NodeOption } from './mdast.ts'

export interface OptionReader {
  /**
   * Takes the options that have one of the names, and returns their values. If `parse` returns undefined for a value,
   * its option is left to be reported.
   */
  take: <T = string>(names: readonly string[], parse?: (value: string) => T | undefined) => T[]
  /** The new value of `data.options`. */
  listUnused: () => NodeOption[] | undefined
}

/** Tools spell one option as `startLine`, `start-line`, `start_line` or `.start.line`. */
export function normalizeOptionName(name: string): string {
  return name.replaceAll(/[-_.]/g, '').toLowerCase()
}

export function createOptionReader({ data }: Nodes | { data: { options: NodeOption[] } }): OptionReader {
  const unused = new Set(data?.options)

  function take<T>(names: readonly string[], parse = (value: string) => value as T | undefined): T[] {
    const wanted = names.map(normalizeOptionName)

    return [...unused].flatMap(option => {
      const value = wanted.includes(normalizeOptionName(option.name)) ? parse(option.value) : undefined
      if (value === undefined) return []

      unused.delete(option)
      return [value]
    })
  }

  return { take, listUnused: () => (unused.size > 0 ? [...unused] : undefined) }
}

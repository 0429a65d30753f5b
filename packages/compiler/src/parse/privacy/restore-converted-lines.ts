import type { ClassifiedSource } from './classify.ts'

const RE_WORD = /[\p{L}\p{N}]+/gu
/** An option of a MyST directive, such as `:class: tip`. */
const RE_OPTION = /^\s*:[\w-]+:/

function listWords(text = ''): string[] {
  return text.match(RE_WORD) ?? []
}

/** Groups the changed lines that only blank ones separate, because text can move between them. */
function groupChangedLines(before: string[], after: string[]): number[][] {
  const groups: number[][] = [[]]
  for (const [line, text] of before.entries()) {
    if (text !== after[line]) groups.at(-1)!.push(line)
    else if (text.trim() !== '') groups.push([])
  }
  return groups
}

/** Restores the public lines whose syntax was converted, so that the missing syntax isn't taken for private text. */
export function restoreConvertedLines(publicLines: string[], { conversion }: ClassifiedSource): string[] {
  const before = conversion.before.split('\n')
  const after = conversion.after.split('\n')
  const restored = [...publicLines]

  for (const group of groupChangedLines(before, after)) {
    const isPublic = (line: number) => publicLines[line] === after[line]
    const isGroupPublic = group.every(isPublic) && group.some(line => after[line])
    const words = new Set(group.flatMap(line => listWords(after[line])))

    for (const line of group) {
      const text = before[line]!
      const written = listWords(text)
      const converted = listWords(after[line])
      const isInPlace = converted.length > 0 && converted.every(word => written.includes(word))
      // The conversion also removes comments, which stay private.
      const isKept = Boolean(after[line]) || RE_OPTION.test(text) || written.every(word => words.has(word))
      if ((isInPlace && isPublic(line)) || (isKept && isGroupPublic)) restored[line] = text
    }
  }
  return restored
}

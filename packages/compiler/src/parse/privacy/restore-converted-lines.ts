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
  const isPublic = (line: number) => publicLines[line] === after[line]

  for (const group of groupChangedLines(before, after)) {
    const isGroupPublic = group.every(isPublic) && group.some(line => after[line])
    const groupWords = new Set(group.flatMap(line => listWords(after[line])))

    for (const line of group) {
      const written = before[line] ?? ''
      const converted = after[line] ?? ''
      // Text that may have moved to another line is public only if its whole group is.
      const isPublicInPlace = isPublic(line) && isConvertedInPlace(written, converted)
      const isPublicInGroup = isGroupPublic && survivesConversion(written, converted, groupWords)
      if (isPublicInPlace || isPublicInGroup) restored[line] = written
    }
  }
  return restored
}

/** Whether a converted line has words, and all of them were written in that line. */
function isConvertedInPlace(written: string, converted: string): boolean {
  const writtenWords = listWords(written)
  const convertedWords = listWords(converted)
  return convertedWords.length > 0 && convertedWords.every(word => writtenWords.includes(word))
}

/** The conversion also removes comments, which stay private. */
function survivesConversion(written: string, converted: string, groupWords: Set<string>): boolean {
  if (converted !== '' || RE_OPTION.test(written)) return true
  return listWords(written).every(word => groupWords.has(word))
}

import type { Omissions } from './create-import-target.ts'
import { quoteArgument } from '../format-shell-command.ts'
import { formatCount, logSummary } from '../log/log.ts'

export interface ImportSummary {
  files: string[]
  imageFolder: string
  imageCount: number
  omissions: Omissions
  /** What the numbers of an omission count. */
  unit: 'slide' | 'page'
}

/** Formats `[2, 3, 4, 9]` as "2-4, 9". */
function formatRanges(numbers: Set<number>): string {
  const sorted = [...numbers].sort((a, b) => a - b)
  const firsts = sorted.filter(number => !numbers.has(number - 1))
  const lasts = sorted.filter(number => !numbers.has(number + 1))

  return firsts.map((first, index) => (first === lasts[index] ? first : `${first}-${lasts[index]}`)).join(', ')
}

function formatOmission(description: string, pages: Set<number>, unit: string): string {
  if (pages.size === 0) return description
  return `${unit}${pages.size === 1 ? '' : 's'} ${formatRanges(pages)}: ${description}`
}

export function reportImport({ files, imageFolder, imageCount, omissions, unit }: ImportSummary): void {
  if (files.length > 1) logSummary('The text is too long for one article, so it was split.')
  for (const file of files) logSummary(`Wrote ${file}`)
  if (imageCount > 0) logSummary(`Wrote ${formatCount(imageCount, 'image')} to ${imageFolder}`)

  if (omissions.size > 0) logSummary('\nLeft out, or to check:')
  for (const [description, pages] of omissions) logSummary(`  - ${formatOmission(description, pages, unit)}`)

  // A leading dash would make the path an option.
  const article = quoteArgument(files[0]!.replace(/^-/, './-'))
  logSummary(`\nCompare the Markdown with the original. Then run: npx podium present ${article}`)
}

/** Compares the reading view of each Markdown file in a folder with what CommonMark and GFM show. */
import { globSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import process from 'node:process'
import { ArticleError, readArticle } from '#compiler'
import { findLostText } from '../packages/compiler/test/helpers/find-lost-text.ts'

type Outcome = 'complete' | 'reported' | 'refused' | 'dialect' | 'lost'

const MAX_LINES_PER_FILE = 5

/** Prints the first lines that differ. */
function compareFile(path: string): Outcome {
  const source = readFileSync(path, 'utf8')

  try {
    const losses = findLostText(source, basename(path))
    if (losses.length === 0) return 'complete'

    const silent = losses.filter(({ reportedAs }) => !reportedAs)
    const dialects = readArticle(source, basename(path)).dialects.map(({ name }) => name)
    const printed = (silent.length > 0 ? silent : losses).slice(0, MAX_LINES_PER_FILE)
    for (const { line, text, reportedAs } of printed)
      console.log(`${path}:${line}: ${reportedAs ?? (dialects.join(', ') || 'lost')}: ${text}`)

    if (silent.length === 0) return 'reported'
    return dialects.length > 0 ? 'dialect' : 'lost'
  } catch (error) {
    if (!(error instanceof ArticleError)) throw error

    console.log(`${path}:${error.line}: refused: ${error.message}`)
    return 'refused'
  }
}

const folder = process.argv[2]
if (!folder) throw new Error('name a folder: node bench/lost-text.ts FOLDER')

const counts: Record<Outcome, number> = { complete: 0, reported: 0, refused: 0, dialect: 0, lost: 0 }
for (const path of globSync(join(folder, '**/*.md')).sort()) counts[compareFile(path)]++

console.table(counts)
process.exitCode = counts.lost > 0 ? 1 : 0

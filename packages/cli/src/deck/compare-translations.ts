import type { Problem } from '../log/format-problems.ts'
import type { ArticleSource } from './project-config.ts'
import { UserError } from '#base/errors'
import { ArticleError, readArticleMeta } from '#compiler'
import { RE_HEADING, readSplitText } from './merge/hidden-text.ts'
import { readSource } from './read-source.ts'

interface Translation {
  article: string
  hasAuthor: boolean
  hiddenIds: string[]
  shownIds: string[]
}

const RE_HEADING_ID = /\{#([\w-]+)/

function listHeadingIds(lines: string[]): string[] {
  return lines.filter(line => RE_HEADING.test(line)).flatMap(line => RE_HEADING_ID.exec(line)?.[1] ?? [])
}

/** Returns nothing for an invalid article, which its own deck reports. */
async function readTranslation({ article, path }: ArticleSource): Promise<Translation[]> {
  try {
    const { source } = await readSource(path, article)
    const hiddenLines = readSplitText(source, path).hiddenLines.filter(({ isWhole }) => isWhole)
    const hiddenIds = listHeadingIds(hiddenLines.map(({ text }) => text))
    const shownIds = listHeadingIds(source.split('\n')).filter(id => !hiddenIds.includes(id))
    const { authors, possibleAuthors } = readArticleMeta(source, article)
    return [{ article, hasAuthor: authors.length > 0 || possibleAuthors !== undefined, hiddenIds, shownIds }]
  } catch (error) {
    if (error instanceof ArticleError || error instanceof UserError) return []
    throw error
  }
}

function listOmissions(translation: Translation, other: Translation): string[] {
  const messages: string[] = []
  const ids = other.hiddenIds.filter(id => translation.shownIds.includes(id))
  if (ids.length > 0)
    messages.push(
      `it still shows what ${other.article} hides: ${ids.join(', ')}. To hide that here too, add slide: hide`,
    )
  if (other.hasAuthor && !translation.hasAuthor)
    messages.push(`only ${other.article} names an author. To name one here too, add "author" to the front matter`)
  return messages
}

/** Reports a hidden section or an author that another language of the talk has, and that `own` lacks. */
export async function compareTranslations(own: ArticleSource, sources: ArticleSource[]): Promise<Problem[]> {
  const [translation] = await readTranslation(own)
  if (!translation) return []

  const others = (await Promise.all(sources.map(readTranslation))).flat()
  return others
    .flatMap(other => listOmissions(translation, other))
    .map(message => ({ severity: 'notice', code: 'translation-differs', file: translation.article, message }))
}

import type { CitableBlock, CitedArticle } from './cited-article.ts'
import { TITLE_DEPTH } from './cited-article.ts'
import { printMarkdown } from './print-markdown.ts'

/** A word, or a target in angle brackets, up to an extension that Ollama looks for. */
const RE_IMAGE_PATH = /(?:(?<=\]\()<[^<>\n]*|(?<![^\s(])[^\s(]*)\.(?:jpe?g|png|svg|webp|wav)\b/gi
const RE_SLASH = /[/\\]/

/**
 * Starts a new line before an image's path if its line has an earlier slash. Ollama would open everything from that slash
 * on as a file, and fail if the name is too long.
 */
function breakBeforeImagePaths(text: string): string {
  return text.replace(RE_IMAGE_PATH, (path, offset: number) => {
    const before = text.slice(text.lastIndexOf('\n', offset) + 1, offset)
    return RE_SLASH.test(before) ? `\n${path}` : path
  })
}

function printBlock({ node, depth }: CitableBlock, { imagePaths, imageSizes }: CitedArticle): string {
  if (depth === TITLE_DEPTH) return ''

  const options = { imagePaths, imageSizes, keepsAllLinks: true, keepsTitles: true, keepsCheckboxes: true }
  const text = (depth ? `${'#'.repeat(depth)} ` : '') + printMarkdown(node, options)
  return node.type === 'code' ? text : breakBeforeImagePaths(text)
}

function printAnswers({ answers = [] }: CitableBlock): string {
  return answers.length > 0 ? breakBeforeImagePaths(`<!-- answer: ${answers.join('\n')} -->`) : ''
}

function printCredits({ credits = [] }: CitableBlock): string {
  return credits.map(text => breakBeforeImagePaths(`<!-- slide: credit ${text} -->`)).join('\n')
}

/** Prints the article's public text for a prompt. */
export function printArticle(article: CitedArticle): string {
  const { title, meta, blocks } = article
  const body = blocks
    .flatMap(block => [printBlock(block, article), printCredits(block), printAnswers(block)])
    .filter(Boolean)
  const byline = [
    `Title: ${title}`,
    meta.description && `Summary: ${meta.description}`,
    meta.authors.length > 0 && `By: ${meta.authors.join(', ')}`,
  ]
  return [byline.filter(Boolean).join('\n'), ...body].join('\n\n')
}

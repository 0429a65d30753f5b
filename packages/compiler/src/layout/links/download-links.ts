import type { Link } from 'mdast'
import type { DownloadLink } from '../../model/compile-options.ts'
import type { TransformContext } from '../transform-context.ts'
import { decodeUrl } from '../../model/decode-url.ts'
import { findNodes } from '../../model/tree.ts'
import { listAnswers, listPublicBlocks } from '../../transform/public-content.ts'

const RE_SUFFIX = /[?#]/
const RE_CURRENT_FOLDER = /^\.\//
const RE_NOT_LOCAL = /^(?:[a-z][a-z\d+.-]*:|\/\/)/i
/** A folder, an article, a site's route or a URL without its scheme. */
const RE_PAGE = /(?:^|[/.]|\.(?:mdx?|markdown))$|^\/[^.]*$|^www\./i
const RE_FILE_EXTENSION = /\.(?!html?$)\w+$/i
const RE_PLAIN_YAML = /^[a-z][\w./-]*$/i

/** Returns the path that a link names, or an empty string for an anchor or a full URL. */
export function toLinkedPath(url: string): string {
  return RE_NOT_LOCAL.test(url) ? '' : decodeUrl(url.split(RE_SUFFIX)[0]!).replace(RE_CURRENT_FOLDER, '')
}

/** Returns the sentence to append to a warning about broken links, if one of them may name a file. */
export function suggestDownload(urls: string[]): string {
  const paths = urls.map(toLinkedPath).filter(path => !RE_PAGE.test(path))
  const file = paths.find(path => RE_FILE_EXTENSION.test(path)) ?? paths[0]
  if (!file) return ''

  const item = RE_PLAIN_YAML.test(file) ? file : JSON.stringify(file)
  return `. To publish a file, add it to the front matter: downloads: [${item}]`
}

export function toDownloadNode(link: Link, { href, name }: DownloadLink): Link {
  return { ...link, url: href, data: { ...link.data, hProperties: { download: name } } }
}

/** Returns a function that resolves a link to a listed file. Only a link in public text publishes the file. */
export function createDownloadResolver(
  context: TransformContext,
): (url: string) => { link?: DownloadLink } | undefined {
  const { article, options, report } = context
  const { downloads } = article.meta
  if (!downloads) return () => undefined

  const blocks = [...listPublicBlocks(article), ...listAnswers(article)]
  const publicUrls = new Set(blocks.flatMap(block => findNodes(block, 'link')).map(({ url }) => url))

  return url => {
    if (options.findDownload) return options.findDownload(url, publicUrls.has(url))
    if (!downloads.files.map(toLinkedPath).includes(toLinkedPath(url))) return undefined

    const message = 'links to downloads are text here. To offer the files, use "podium build" or "podium present"'
    report.warn(downloads.line, message, 'download')
    return {}
  }
}

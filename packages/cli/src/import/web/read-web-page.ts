import type { ImportTarget } from '#formats/documents'
import type { Formula } from '#formats/web-page'
import type { Page } from './load-page.ts'
import { UserError } from '#base/errors'
import { convertWebArticle, UNKNOWN_MARK } from '#formats/web-page'
import { yieldToProgress } from '../../log/progress.ts'
import { extractArticle, removeScriptText } from './extract-article.ts'
import { extractRenderedFormulas, extractTypedFormulas, findTexDelimiters } from './extract-formulas.ts'
import { extractImages, importImages } from './import-images.ts'
import { loadPage } from './load-page.ts'
import { EMBEDS, removeHiddenContent } from './remove-hidden-content.ts'
import { toPublicUrl } from './resolve-urls.ts'

/** A page with scripts and less text than this shows only a message such as "Loading…". */
const MIN_SCRIPTED_LENGTH = 25

function assertHasContent(content: Element, hasScripts: boolean): void {
  const { length } = content.textContent.trim()
  if (length >= (hasScripts ? MIN_SCRIPTED_LENGTH : 1) || content.querySelector('img')) return

  throw new UserError(
    hasScripts
      ? 'it has no text until its scripts run. Open it in a browser, save it as a complete page, and import that file'
      : 'it shows no text or images. Check that it is the right page',
  )
}

/** Markdown has no players, frames or canvases. */
function linkEmbeds({ document }: Page, target: ImportTarget): void {
  for (const embed of document.body.querySelectorAll(EMBEDS.join())) {
    const source = (embed.querySelector('source') ?? embed).getAttribute('src') ?? embed.getAttribute('data')
    const isImage = /\.(?:svg|png|jpe?g|gif)$/i.test(source ?? '')
    const replacement = document.createElement(isImage ? 'img' : 'a')
    replacement.setAttribute(isImage ? 'src' : 'href', source ?? '')
    const mark = embed.getAttribute('alt') ?? ''
    if (isImage) replacement.setAttribute('alt', mark)
    else replacement.textContent = mark + (embed.getAttribute('title') || URL.parse(source ?? '')?.hostname || '')

    embed.replaceWith(replacement)
    if (!isImage && !replacement.closest('noscript'))
      target.reportOmission('videos, frames and canvases, of which a remote one becomes a link')
  }
}

/** A link within the page keeps its fragment, which identifies footnotes. */
function resolveLinks(content: Element, page: Page, target: ImportTarget): void {
  for (const link of content.querySelectorAll('a[href]:not([href^="#"])')) {
    const url = toPublicUrl(link.getAttribute('href')!, page)
    link.setAttribute('href', url ?? '')
    if (!url && link.textContent.trim()) target.reportOmission('the targets of links to local files')
  }
}

/**
 * Converts the article on a web page to Markdown.
 * @param source a path or a URL
 * @throws UserError if it can't be read, or has no article
 */
export async function readWebPage(
  source: string,
  target: ImportTarget,
  { downloadImages }: { downloadImages: boolean },
): Promise<string> {
  const page = await loadPage(source, target)
  const { document } = page
  const hasScripts = Boolean(document.querySelector('script'))
  const delimiters = findTexDelimiters(document)
  await yieldToProgress()

  const formulas: Formula[] = []
  extractRenderedFormulas(document, formulas, target)
  removeScriptText(document)
  removeHiddenContent(page, target)
  linkEmbeds(page, target)
  if (delimiters !== 'none') extractTypedFormulas(document.body, formulas, delimiters === 'dollars')
  const images = extractImages(document)
  await yieldToProgress()

  const { content, frontmatter } = extractArticle(document, target)
  assertHasContent(content, hasScripts)
  resolveLinks(content, page, target)
  await importImages(content, images, page, target, downloadImages || !page.file)

  if (content.querySelector('ol[type]:not([type="1"])'))
    target.reportOmission('the letters and Roman numerals of lists, which become numbers')

  const html = content.innerHTML
  if (html.includes(UNKNOWN_MARK))
    target.reportOmission(
      'content that is collapsed, or may be covered, cropped or invisible, now between "slide: hide start" and "hide end"',
    )

  try {
    return convertWebArticle(html, formulas, frontmatter)
  } catch (error) {
    // The converter passes an element's children as arguments, of which there can be about 120,000.
    if (error instanceof RangeError) throw new UserError('it has too many paragraphs. Import one chapter at a time')
    throw error
  }
}

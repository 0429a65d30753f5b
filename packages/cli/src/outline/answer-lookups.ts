/** An article can contain instructions, so a model's answer gets only what its prompt has shown. */
import type { ImageLookup, PartLookup } from '#compiler'
import type { Allowlist, Outline, Refusal, RefusalFinder } from '#compiler/outline'
import type { LoadedArticle } from '../deck/cited-article.ts'
import type { DeckLookups } from '../deck/create-lookups.ts'
import type { OutlineTarget } from './outline-target.ts'
import { ArticleError } from '#compiler'
import { findBlockName, listOutlineRequests, readOutline } from '#compiler/outline'
import { listMissingParts } from '#diagrams/drawings'
import extension from '#extension'

type AnswerLookups = Omit<DeckLookups['finders'], 'findFont'>

const REASONS = {
  file: "an answer can't read a file. Write its content in the outline",
  slide: "an answer can't use a custom slide",
  image: "the image is neither the article's nor a drawing in a code block",
  svg: "it isn't a drawing. Use the drawings' classes, and no fill, stroke or style",
  link: "the link isn't in the article",
  scene: 'an answer can use only the built-in scenes',
  html: "slides can't show this HTML",
  hidden: "an answer can't hide content",
}

export function restrictLookups(
  findImage: ImageLookup,
  hasImage: Allowlist['hasImage'],
  onRefusal: (refusal: Refusal) => void,
): AnswerLookups {
  function refuse(reason: string): { problem: string } {
    onRefusal({ reason })
    return { problem: "isn't allowed" }
  }

  return {
    findText: () => void refuse(REASONS.file),
    findSlide: () => refuse(REASONS.slide),
    findImage(url, source, access) {
      if (source === undefined) return hasImage(url) ? findImage(url, source, access) : refuse(REASONS.image)

      const found = findImage(url, source, access)
      return 'url' in found && found.drawing ? found : refuse(REASONS.svg)
    },
  }
}

/** Once the answer is saved, such a `<use>` could find a file, or a part that the prompt has left out. */
function refuseMissingParts({ drawings }: Outline, file: string): Refusal[] {
  const findBlock: PartLookup = url => {
    const name = findBlockName(drawings, url)
    const block = drawings.get(name)
    return block && { url: name, file, source: block.source }
  }

  return [...drawings]
    .flatMap(([url, { source }]) => listMissingParts({ url, source }, findBlock))
    .map(href => ({
      reason: `no code block has the part ${JSON.stringify(href)}. Print its drawing, with every part in use`,
    }))
}

/**
 * Lists what an outline requests and may not have, without reading those files or running any scene.
 * @returns also the error, if it couldn't be read to its end
 */
export async function listRefusals(
  text: string,
  file: string,
  { options }: LoadedArticle,
  { hasImage, hasLink }: Allowlist,
): Promise<{ refusals: Refusal[]; error?: ArticleError }> {
  const refusals: Refusal[] = []
  const lookups = restrictLookups(options.findImage!, hasImage, refusal => refusals.push(refusal))
  const hooks = await extension.loadOutline?.()

  try {
    const outline = readOutline(text, file)!
    const missingParts = refuseMissingParts(outline, file)
    if (missingParts.length > 0) return { refusals: missingParts }

    const { customSlides, requests, links, hasOmittedHtml, hidesContent } = listOutlineRequests(outline, {
      file,
      ...lookups,
    })
    for (const path of customSlides) lookups.findSlide(path)
    for (const { config } of requests) {
      if (hooks?.isBuiltInScene(config)) await hooks.requestSceneFiles(config, lookups.findText)
      else refusals.push({ reason: REASONS.scene })
    }
    refusals.push(...links.filter(url => !hasLink(url)).map(url => ({ reason: REASONS.link, url })))
    if (hasOmittedHtml) refusals.push({ reason: REASONS.html })
    if (hidesContent) refusals.push({ reason: REASONS.hidden })

    return { refusals }
  } catch (error) {
    if (!(error instanceof ArticleError)) throw error
    return { refusals, error }
  }
}

export function createRefusalFinder(target: Pick<OutlineTarget, 'article' | 'output' | 'allowlist'>): RefusalFinder {
  return async text => {
    const { refusals } = await listRefusals(text, target.output, target.article, target.allowlist)
    return refusals[0]
  }
}

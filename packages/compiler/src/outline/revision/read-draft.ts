import type { TextLookup } from '../../model/compile-options.ts'
import type { Deck } from '../../model/deck.ts'
import type { ImageLookup } from '../../model/image-lookup.ts'
import type { RefusalFinder } from '../answer/restrict-answer.ts'
import type { DrawingBlock } from '../drawing-blocks.ts'
import type { AuthorDrawing, AuthorSection, Draft, FormattedDraft } from './draft.ts'
import type { SectionContent } from './read-contents.ts'
import { listSlideDrawings } from '../../layout/checks/report-drawings.ts'
import { listDrawingUrls } from '../../parse/track-drawing-urls.ts'
import { listOutlineRequests } from '../answer/list-outline-requests.ts'
import { formatExcerpt, RE_PLAIN_HEADING } from '../answer/restrict-answer.ts'
import { mentionsDrawing } from '../drawing-names.ts'
import { hasScriptFlag } from '../frontmatter-keys.ts'
import { readOutline } from '../read-outline.ts'
import { splitLines } from './draft.ts'
import { readPublicFields } from './frontmatter-fields.ts'
import { findScriptConflict } from './read-author-scripts.ts'
import { readContents } from './read-contents.ts'
import { formatScript } from './section-scripts.ts'
import { splitOutline } from './split-outline.ts'

/** Returns the valid drawings among some images, and those whose parts they use, by file name. */
export type AuthorDrawingReader = (urls: string[]) => Map<string, AuthorDrawing>

export interface ReadDraftOptions {
  file: string
  /** The compiled outline. */
  deck: Deck
  findText: TextLookup
  findImage: ImageLookup
  readDrawings: AuthorDrawingReader
  findRefusal: RefusalFinder
}

const PLACEHOLDER =
  "<!-- from: none -->\n\n(The author's own slide, which you can't see or replace. Keep it, unless asked to drop it.)"

function createPlaceholder(section: AuthorSection): AuthorSection {
  const heading = RE_PLAIN_HEADING.exec(section.publicText.split('\n')[0]!)?.[0].trim() ?? '##'
  const title = /[^#]/.test(heading) ? heading : `${heading} Slide`
  return { ...section, publicText: `${title}\n${PLACEHOLDER}`, isPlaceholder: true }
}

/** Lists the images that an outline shows, without reading them. */
function listImageUrls({ text }: FormattedDraft, file: string): string[] {
  const urls: string[] = []
  const findImage: ImageLookup = url => {
    urls.push(url)
    return { problem: "isn't read" }
  }
  listOutlineRequests(readOutline(text, file)!, { file, findImage })
  return urls
}

function readBlock(text: string, block?: DrawingBlock): string | undefined {
  const lines = block && splitLines(text).slice(block.first - 1, block.last)
  return lines?.join('').trim()
}

/** Lists the drawings that a text's drawing files take parts from. Those of a hidden slide aren't in the deck. */
function listPartUrls(text: string, findImage: ImageLookup): string[] {
  return listDrawingUrls(text)
    .map(url => findImage(url))
    .flatMap(found => ('url' in found && found.drawing?.sharedDrawings) || [])
    .map(({ url }) => url)
}

function toSources(drawings: ReadonlyMap<string, AuthorDrawing>): Map<string, string> {
  return new Map(Array.from(drawings, ([name, { source }]) => [name, source]))
}

/** Guards against private text that is left, and finds a slide that depends on something which the model doesn't get. */
function isEquivalent(excerpt: FormattedDraft, original: SectionContent, footnotes: string[]): boolean {
  const contents = readContents(excerpt)
  const { published, notes, script, hasUnshownInput } = contents.sections[1]!
  return (
    published === original.published &&
    !hasUnshownInput &&
    notes.length + script.length === 0 &&
    contents.footnotes.every(text => footnotes.includes(text))
  )
}

/** Reads the author's outline for a revision. A slide that an answer couldn't contain becomes a placeholder. */
export async function readDraft(text: string, options: ReadDraftOptions): Promise<Draft> {
  const { file, deck, readDrawings, findRefusal } = options
  const outline = readOutline(text, file)!
  const { starts, ...parts } = splitOutline(text, outline, deck, file)

  const includedTexts: string[] = []
  const contents = readContents({ text, starts }, (...request) => {
    const included = options.findText(...request)
    includedTexts.push(included ?? '')
    return included
  })

  const admittedUrls = new Set<string>()
  /** Returns whether the model may see a slide or a field. If so, it also sees their drawings. */
  async function admit(slides: string, fields = new Map<string, string>()): Promise<boolean> {
    const urls = listImageUrls(formatExcerpt({ slides, fields }), file)
    const sources = toSources(readDrawings(urls))
    if (await findRefusal(formatExcerpt({ slides, fields, drawings: sources }).text)) return false

    for (const url of urls) admittedUrls.add(url)
    return true
  }

  const fields = new Map<string, string>()
  for (const field of readPublicFields(outline.markdown, file)) {
    if (await admit('', new Map([field]))) fields.set(...field)
  }

  /** The model sees a script only with its slide's title, and only if an answer could contain it. */
  async function admitScript(section: AuthorSection, isCover: boolean): Promise<AuthorSection> {
    const { script, publicText } = section
    if (!script?.publicText) return section

    const isShown = (isCover || publicText !== '') && (await admit(formatScript(script.publicText)))
    return isShown ? section : { ...section, script: { ...script, publicText: undefined } }
  }

  const sections: AuthorSection[] = []
  for (const [index, written] of parts.sections.entries()) {
    const section = await admitScript(written, index === 0)
    const slides = section.publicText
    const isShown =
      slides === '' ||
      (isEquivalent(formatExcerpt({ slides }), contents.sections[index]!, contents.footnotes) && (await admit(slides)))
    if (isShown) sections.push(section)
    else sections.push(index === 0 ? { ...section, publicText: '', isPlaceholder: true } : createPlaceholder(section))
  }

  // A shared drawing has the parts of all these slides, and none that only a placeholder uses.
  const drawings = readDrawings([...admittedUrls])
  for (const [name, drawing] of drawings) drawing.block = readBlock(text, outline.drawings.get(name))

  const shared = listSlideDrawings(deck.slides).flatMap(({ sharedDrawings = [] }) => sharedDrawings)
  const unseenTexts = [
    parts.header.replace(fields.get('image') ?? '', ''),
    ...sections.map(section => (section.isPlaceholder ? section.text : section.textIfReplaced)),
    parts.footer,
    ...includedTexts,
    // A placeholder or an unused part may need any of these.
    ...shared.map(({ url }) => url),
    ...listPartUrls([text, ...includedTexts].join('\n'), options.findImage),
  ]
  const unseenText = [...drawings.values()].reduce(
    (rest, { block = '' }) => rest.replace(block.replace(/\r\n?/g, '\n'), ''),
    unseenTexts.join('\n').replace(/\r\n?/g, '\n'),
  )

  return {
    source: outline.source,
    fields,
    sections: sections.map(origin => ({ origin, publicText: origin.publicText, script: origin.script?.publicText })),
    drawings: toSources(drawings),
    author: {
      ...parts,
      fields,
      sections,
      drawings,
      hasScriptFlag: hasScriptFlag(outline.markdown),
      scriptConflict: findScriptConflict(outline),
      isReserved: name => mentionsDrawing(unseenText, name),
    },
  }
}

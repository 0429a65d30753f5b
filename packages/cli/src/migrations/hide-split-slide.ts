/** The talk has a slide that is hidden wherever its parent is, because their text was one section. */
import type { Line } from '../deck/merge/list-sections.ts'
import type { SlideVersions } from '../deck/merge/match-slides.ts'
import migrations from '#extension/migrations'
import { hashHiddenWords } from '../deck/merge/hidden-text.ts'
import { listSections } from '../deck/merge/list-sections.ts'
import { addHideKey } from '../deck/merge/slide-parts.ts'
import { hashValue } from '../slidev/checksum-block.ts'

/** Whether a line is one of the paragraphs that its section took from the parent's. */
export function isSplitParagraph({ words }: Line): boolean {
  const { id = '', parentId } = migrations.splitSlide ?? {}
  return migrations.listParagraphChecksums?.(id).includes(hashHiddenWords(parentId, words)) ?? false
}

/** Returns the checksum of the text from the parent's heading to the next chapter. */
function hashBothSections(source: string): string {
  const { id, parentId } = migrations.splitSlide ?? {}
  const start = source.lastIndexOf('\n', source.indexOf(`{#${parentId}}`))
  const end = source.indexOf('\n## ', source.indexOf(`{#${id}}`))
  return hashValue(source.slice(start, end))
}

/** Hides its section if a marker that ends at the next heading hides the parent's text, or one of its own paragraphs. */
export function hideSplitSection(source: string, path: string, file: string): string {
  const { id, parentId, uneditedChecksums } = migrations.splitSlide ?? {}
  // Listing the sections reads the whole article again, and Podium's own text has no marker.
  if (uneditedChecksums?.includes(hashBothSections(source))) return source

  const sections = listSections(source, path, file)
  const parent = sections.find(section => section.id === parentId)
  const split = sections.find(section => section.id === id)
  const isParentHidden = parent && parent.hiddenLines.length > 0 && parent.publicLines.length <= 1
  const hasHiddenParagraph = split?.hiddenLines.some(isSplitParagraph)

  return isParentHidden || hasHiddenParagraph ? source.replace(`{#${id}}`, `{#${id} .hidden}`) : source
}

/**
 * Hides it if its parent was hidden or deleted in the deck. The key counts as the article's, so it goes when the parent
 * returns, and removing it is an edit that stays.
 */
export function hideSplitSlide(slides: SlideVersions[]): SlideVersions[] {
  const { id, parentId } = migrations.splitSlide ?? {}
  const parent = slides.find(({ generated }) => parentId && generated?.alias === parentId)
  if (!parent?.base || (parent.edited && !parent.edited.isHidden)) return slides

  return slides.map(slide => {
    const { generated } = slide
    return generated && generated.alias === id ? { ...slide, generated: addHideKey(generated) } : slide
  })
}

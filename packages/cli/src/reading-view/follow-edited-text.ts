/** Gives the reading view the titles and sentences that were edited in the deck, and the slides that were added there. */
import type { ReadingPassage, ReadingView } from '#compiler'
import type { SlideEdit, SlideText } from '../deck/merge/describe-edits.ts'
import { isDeepStrictEqual } from 'node:util'
import { escapeHtml } from '../site/meta-tags.ts'
import { correctHtml } from './correct-html.ts'
import { extractHtmlText } from './html-text.ts'
import { renderSlideText, toParagraphs } from './render-slide-text.ts'

const LEAD_END = '<!-- lead -->'
const PASSAGE_END = '<!-- passage -->'
const NO_TEXT: SlideText = { body: '', passage: '' }

function listLines({ body, passage }: SlideText): string[] {
  return [body, passage].flatMap(source => extractHtmlText(renderSlideText(source).html).match(/.+/g) ?? [])
}

/** A slide's title may differ from its heading, for example by a part number. */
function correctTitle(title: string, before: SlideText, after: SlideText): string {
  const oldTitle = renderSlideText(before.body).title
  const newTitle = renderSlideText(after.body).title
  if (!oldTitle || !newTitle) return title

  return extractHtmlText(correctHtml(escapeHtml(title), [oldTitle], [newTitle]).html)
}

/** `passages` starts with the slide's own. The others are those without a slide, whose text is in its note. */
function correctPassages(passages: ReadingPassage[], before: SlideText, after: SlideText): ReadingPassage[] {
  const joined = passages.map(({ leadHtml, bodyHtml }) => leadHtml + LEAD_END + bodyHtml).join(PASSAGE_END)
  const { html, added } = correctHtml(joined, listLines(before), listLines(after))

  return html.split(PASSAGE_END).map((part, index) => {
    const [leadHtml = '', bodyHtml = ''] = part.split(LEAD_END)
    const passage = { ...passages[index]!, leadHtml, bodyHtml }
    if (index > 0) return passage

    const title = correctTitle(passage.title, before, after)
    return {
      ...passage,
      ...(title !== passage.title && { title, titleHtml: escapeHtml(title) }),
      bodyHtml: bodyHtml + toParagraphs(added.join('\n')),
      question: before.question === after.question ? passage.question : after.question,
    }
  })
}

function createPassage(id: string, { body }: SlideText, previous?: ReadingPassage): ReadingPassage {
  const { title, html } = renderSlideText(body)
  return {
    id,
    kind: 'topic',
    level: previous?.kind === 'topic' ? previous.level : (previous?.level ?? 2) + 1,
    title: title || (previous?.title ?? ''),
    titleHtml: escapeHtml(title),
    ...(!title && { isUntitled: true }),
    leadHtml: '',
    bodyHtml: html,
    choices: [],
    answerHtml: '',
    config: {},
  }
}

function followCover(reading: ReadingView, { before, after }: SlideEdit): ReadingView {
  if (!before || !after) return reading

  const title = correctTitle(reading.title, before, after)
  const description = before.subtitle === after.subtitle ? reading.meta.description : after.subtitle
  // The text before the first heading has the article's title.
  const passages = reading.passages.map(passage => (passage.title === reading.title ? { ...passage, title } : passage))
  return { ...reading, title, passages, meta: { ...reading.meta, description } }
}

export function followEditedText(reading: ReadingView, slides: readonly SlideEdit[]): ReadingView {
  const passages = [...reading.passages]
  const slideIds = new Set(slides.map(({ id }) => id))
  /** Where the passages of the previous slide start and end. */
  let start = -1
  let end = 0

  for (const [index, { id, before, after = NO_TEXT }] of slides.entries()) {
    const own = passages.findIndex(passage => passage.id === id)
    if (!before) {
      // A copy has the route alias of its original.
      if (after.body)
        passages.splice(end++, 0, createPassage(own < 0 ? id : `${id}~copy-${index}`, after, passages[start]))
      continue
    }
    if (own < 0) continue

    const next = passages.findIndex(
      (passage, position) => position > own && (slideIds.has(passage.id) || passage.kind !== 'topic'),
    )
    start = own
    end = next < 0 ? passages.length : next
    if (!isDeepStrictEqual(before, after))
      passages.splice(start, end - start, ...correctPassages(passages.slice(start, end), before, after))
  }

  const cover = slides.find(({ id }) => id === 'cover')
  return cover ? followCover({ ...reading, passages }, cover) : { ...reading, passages }
}

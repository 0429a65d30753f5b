import type { ReadingPassage, ReadingView } from '#compiler'

const RE_NAME = /<(th|td|code)((?: [^>]*)?)>([^<]*)<\/\1>/g

/** Colours table cells and inline code that name a diagram node with that node's colour. */
export function applyPartColours(reading: ReadingView, parts: Readonly<Record<string, number>>): ReadingView {
  const colourize = (html: string) =>
    html.replace(RE_NAME, (match, tag: string, attributes: string, text: string) => {
      const name = text.replace(/\s+/g, ' ').trim().toLowerCase()
      return Object.hasOwn(parts, name) && !/ (?:class|style)=/.test(attributes)
        ? `<${tag}${attributes} class="part" style="--hue:var(--part-${parts[name]})">${text}</${tag}>`
        : match
    })
  const passages = reading.passages.map((passage): ReadingPassage => ({
    ...passage,
    leadHtml: colourize(passage.leadHtml),
    bodyHtml: colourize(passage.bodyHtml),
    answerHtml: colourize(passage.answerHtml),
  }))
  return { ...reading, passages }
}

import { scanSource } from '../../parse/scanner/scan-source.ts'
import { maskSpans } from '../../parse/scanner/spans.ts'
import { isOmissionNote } from './find-abridgement.ts'

const CHAT_PHRASES = [
  String.raw`\bhope (?:this|that|it) helps\b|\blet me know (?:if|whether|what|how)\b|\bwould you like me to\b|\bas you (?:asked|requested)\b`,
  String.raw`^(?:sure|certainly|of course)[!,] (?:here|i)\b|^here(?: is|'s|’s| are) (?:the|your|a|my) (?:\w+ )?(?:outline|revision|slides)\b`,
  String.raw`^i(?: have|'ve|’ve)? \w+ (?:\w+ )?(?:slides? \d|the (?:outline|other slides))`,
  String.raw`^#+ (?:(?:revised|updated|final) (?:outline|slides)|summary of (?:the )?changes|changes made)\W*$`,
  "j['’]espère que (?:cela|ça) (?:vous )?aide|ich hoffe, das hilft|espero que (?:esto )?te (?:ayude|sirva)",
]
const RE_CHAT = new RegExp(CHAT_PHRASES.join('|'), 'i')

export function isChat(line: string): boolean {
  return !line.startsWith('>') && RE_CHAT.test(line)
}

const PATTERNS = [
  {
    pattern: /^##? +[*_]*(?:slide|folie|diapo(?:sitiv[ae])?|слайд|スライド|幻灯片) *#?\d+[*_]*\s*(?:[:：.)–—-]|$)/i,
    message: "the title has the slide's number. Remove it, and state a claim. Podium adds the cover itself",
  },
  {
    pattern:
      /^[\s*_>-]*(?:[([][*_]*(?:(?:visual|image|graphic|diagram|illustration)s?[^:)\]]{0,12}:|insert )(?!.*\]\().*[)\]][\s*_.]*$|visual(?: suggestion| idea)[*_]*:)/i,
    message: 'this describes a picture, and the audience would read it. Draw the picture, or remove the line',
  },
  {
    pattern: { test: isChat },
    message: "this is the model's message to the author, and the audience would read it. Remove the line",
  },
  {
    pattern: { test: isOmissionNote },
    message: 'this stands for content that is missing, and the audience would read it. Write the content out',
  },
]

/** Finds what a model has written about a slide, instead of on it. A line of `authorText` is the author's. */
export function findScaffolding(outline: string, authorText = ''): { line: number; message: string }[] {
  const { withoutCode, comments } = scanSource(outline)
  const lines = maskSpans(withoutCode, [...comments.html, ...comments.hidden]).split('\n')

  return lines.flatMap((text, index) =>
    PATTERNS.filter(({ pattern }) => pattern.test(text) && !authorText.includes(text.trim())).map(({ message }) => ({
      line: index + 1,
      message,
    })),
  )
}

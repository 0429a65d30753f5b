import { removeHtmlComments } from '../../model/html-comments.ts'
import { scanSource } from '../../parse/scanner/scan-source.ts'
import { MASK, maskSpans } from '../../parse/scanner/spans.ts'
import { extractDrawingBlocks } from '../drawing-blocks.ts'
import { findFrontmatter, isSlideStart } from './answer-lines.ts'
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

/** A paragraph, and not a heading, a list, a quotation, a table or an image. */
const RE_PROSE = /^[*_([]*\p{L}/u
const RE_RULE = /^(?:-{3,}|\*{3,})?$/
const RE_LEAD_IN = /[:：][*_)\]]*$/
const RE_ONLY_CONTINUATION =
  /^\P{L}*(?:(?:to be )?continu(?:ed|ing|ación)|(?:à |la )?sui(?:te|vre)|fortsetzung)\P{L}*$/iu
const RE_OPENER =
  /^\P{L}*(?:continu|moving on|on to|here|below|now|next|and now|ok|that|these|i\b|let me|voi[cl]|je\b|hier|weiter|nun\b|aquí|a continuación|ahora|sigo)/iu
const ANSWER_PARTS = [
  String.raw`\b(?:the|remaining|other|next|last|final|more|\d+) (?:slides|drawings)\b|\bslides? \d|\bthe outline\b(?! of)`,
  String.raw`\b(?:diapositiv[ae]s|dessins|folien|zeichnungen|dibujos)\b`,
  String.raw`\b(?:(?:is|are|s|comes?|with|for|to) the rest|la suite|de[mr] rest|el resto)[.…!*_)]*$`,
]
const RE_ANSWER_PART = new RegExp(ANSWER_PARTS.join('|'), 'i')
/** Without one of these, a colon may lead to the next slide, as in "That leaves one question:". */
const MORE_TO_COME = [
  String.raw`\b(?:rest|remainder|remaining|others|slides?|outline|drawings|continu\w+|moving on|next up)\b`,
  String.raw`\b(?:my (?:answer|response)|part (?:\d|two|three)|second (?:half|part)|(?:next|last|final) (?:batch|part|section|few))`,
  String.raw`\bhere (?:are|you go|they)\b|\bas (?:requested|promised)|^\P{L}*(?:sure|ok(?:ay)?|certainly)\b`,
  String.raw`\b(?:suite|reste|restant|restlich|übrig|weiter|resto|siguientes)|其余|剩余|继续|残り|続き|остальн|продолж`,
]
const RE_MORE_TO_COME = new RegExp(MORE_TO_COME.join('|'), 'iu')

/** Whether a line that nothing follows on its slide announces more, or speaks of the answer itself. */
export function isTransition(line: string): boolean {
  const isLeadIn = RE_LEAD_IN.test(line)
  const isAboutAnswer = (isLeadIn || RE_OPENER.test(line)) && RE_ANSWER_PART.test(line)
  const announcesMore = isLeadIn && RE_MORE_TO_COME.test(line)
  return RE_PROSE.test(line) && (announcesMore || RE_ONLY_CONTINUATION.test(line) || isAboutAnswer)
}

/** Returns the last line of each slide by its index, ignoring comments, rules and the drawings' blocks. */
function findLastLines(withoutComments: string, markup: string[]): Map<number, string> {
  const lines = withoutComments.split('\n').map(line => line.replaceAll(MASK, '').trimEnd())
  const start = findFrontmatter(lines)?.close ?? -1
  const shown = [...extractDrawingBlocks(lines, start).rest.entries()].filter(
    ([index, line]) => index > start && !RE_RULE.test(line),
  )

  return new Map(
    shown.filter((_, position) => {
      const next = shown[position + 1]
      return !next || isSlideStart(markup[next[0]]!)
    }),
  )
}

const NUMBERED_TITLE = "the title has the slide's number. Remove it, and state a claim. Podium adds the cover itself"

const PATTERNS = [
  {
    pattern: /^##? +[*_]*(?:slide|folie|diapo(?:sitiv[ae])?|слайд|スライド|幻灯片) *#?\d+[*_]*\s*(?:[:：.)–—-]|$)/i,
    message: NUMBERED_TITLE,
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

const TRANSITION =
  "this looks like the model's message to the author, because it ends the slide. Remove the line, or add what it announces"

/** Finds what a model has written about a slide, instead of on it. A line of `authorText` is the author's. */
export function findScaffolding(outline: string, authorText = ''): { line: number; message: string }[] {
  const { withoutCode, comments } = scanSource(outline)
  const allComments = [...comments.html, ...comments.hidden]
  const lines = maskSpans(withoutCode, allComments).split('\n')
  const lastLines = findLastLines(maskSpans(outline, allComments), lines)

  return lines.flatMap((text, index) => {
    const lastLine = lastLines.get(index) ?? ''
    const messages = PATTERNS.filter(({ pattern }) => pattern.test(text)).map(({ message }) => message)
    if (messages.length === 0 && isTransition(lastLine) && !authorText.includes(lastLine)) messages.push(TRANSITION)

    return messages.filter(() => !authorText.includes(text.trim())).map(message => ({ line: index + 1, message }))
  })
}

/** Finds the lines that a model has addressed to the author. */
export function findRemarks(outline: string, authorText?: string): { line: number; message: string; text: string }[] {
  const lines = outline.split('\n')
  return findScaffolding(outline, authorText)
    .filter(({ message }) => message !== NUMBERED_TITLE)
    .map(found => ({ ...found, text: removeHtmlComments(lines[found.line - 1]!).trim() }))
}

/** What follows the first prompt. A command has no memory, so each round gets all that it needs. */
import type { Attachment } from './attachments/create-attachments.ts'
import type { CheckedDraft } from './check-answer.ts'
import type { ScriptShortfall } from './look-round.ts'
import {
  countSlideClicks,
  DEFAULT_MINUTES,
  delimitPromptText,
  END_MARKER,
  findVersion,
  formatDrawing,
  formatNumberedDraft,
  getIllustrationKey,
  listSlides,
  selectShownDrawings,
} from '#compiler/outline'

interface LookOptions {
  isFirst: boolean
  facts: string[]
  shortfall?: ScriptShortfall
  /** The notices about passages that no slide cites. */
  uncovered: string[]
  request?: string
  /** Says what may change. */
  limit?: string
}

export const TRUNCATION_PROMPT = `
Your last answer was incomplete. Name or print all slides, print their drawings, and end with the line \`${END_MARKER}\`.
If you ran out of space, use fewer and simpler drawings.
`

const REQUEST_RULES = `This overrides the length, language and rules above. Where the article doesn't answer it, say so in a
\`<!-- model: … -->\`, and add no facts from memory. For another length, set \`minutes:\`. For another language, set \`lang:\`,
\`title:\` and \`description:\`, translate the drawings too, and leave \`from:\` in the article's words.`

const REVISION_RULES = `Change only what it needs, and say in such a comment what else it affects. If you drop a slide, define its terms
where they are next used. If you add one, raise \`minutes:\` as needed.`

const EDIT_FORMAT = `This time, don't print the whole outline. Print front matter with only the keys that change, such as the cover's, if there are any. Then list the talk in its new
order, and repeat the \`#\` headings that label its parts. Name every numbered slide exactly once, by its number above:

- \`<!-- keep 4 -->\` for an unchanged slide, with nothing else but its new script, if it gets one
- \`<!-- drop 4 -->\` for one that you delete
- \`<!-- replace 4 -->\` above one that you rewrite, followed by all of it

A new slide has no such comment. Print a drawing only if it is new or changed. To change only a drawing, keep all slides
that show it. To change a shared part, print its whole block. End with the line \`${END_MARKER}\`.
Never shorten a slide or a drawing with a remark like "unchanged".`

const FACT_RULES = `Correct a fact, cite its paragraph or remove it. Use \`adds:\` only for an example or a value that you derived or read from
a figure, and never \`from: none\` to silence a warning: Podium reports both to the author.`

const SCRIPT_RULES = `To change only what the speaker says, put the whole new \`<!-- script: … -->\` below that slide's \`keep\`. The cover's goes below
\`<!-- keep 1 -->\`. A slide that you keep or replace without a script keeps the one that it has, so rewrite that if the slide's
point or clicks change. A script has an opening part, and one \`[click]\` for each click of its slide.`

const LOOK_RULES = `Look at every attached slide as a listener in the back row. One with clicks shows its first step beside its last. Fix what is wrong:

1. A figure whose labels are too small. Crop a photo to one panel. Redraw a chart with only the lines that matter, credit it as
   "Redrawn, approximate", and list in \`adds:\` what you read from it.
2. A slide that a figure contradicts, or whose title misses its result. Say what the figure shows, and tell the author in a
   \`<!-- model: … -->\`.
3. Anything cut off, faint, crowded or half empty, or not in the shape that you meant.
4. A drawing whose first step is empty, or gives away what its clicks reveal.

Keep the talk's length and language.`

const FIRST_LOOK_RULES = `Then improve the three weakest of these slides, such as text or small code where a picture would make the point.
Prefer the article's photos, and keep its evidence.`

const LATER_LOOK_RULES = 'You have just changed these slides. Only fix what is wrong, and keep them all if nothing is.'

function formatList(items: string[]): string {
  return items.map(item => `- ${item}`).join('\n')
}

function formatSection(title: string, paragraphs: (string | false | undefined)[]): string {
  return `\n# ${title}\n\n${paragraphs.filter(Boolean).join('\n\n')}\n`
}

function formatOutline({ draft, numbers }: CheckedDraft): string {
  const outline = delimitPromptText('outline', formatNumberedDraft(draft, numbers).trimEnd())
  return `Here is the current talk. The cover is slide 1.\n\n${outline}`
}

function formatRequest(request: string): string {
  return `The author asks:\n\n${delimitPromptText('request', request)}\n\n${REQUEST_RULES}`
}

function formatEarlierRequest(request?: string): string | undefined {
  const lead = "It already follows this request of the author, which overrides the rules above. Don't apply it again"
  return request && `${lead}:\n\n${delimitPromptText('request', request)}`
}

function formatCaptions({ shown }: CheckedDraft): string | undefined {
  if (!shown.compiled) return undefined

  const { deck, resolved } = shown.compiled
  const titles = listSlides(deck).map(({ title }) => title)
  const scenes = deck.slides.flatMap(({ config, cues }, index) => {
    if (config.scene === undefined) return []

    const captions = resolved.illustrations.get(getIllustrationKey(config)!)?.captions ?? cues
    return `"${titles[index]}"\n${formatList(captions.filter(Boolean))}`
  })
  const lead =
    "The animations play these captions. If an outcome doesn't match its title, change the input or the title."
  return scenes.length > 0 ? [lead, ...scenes].join('\n\n') : undefined
}

/** Lists the clicks of the slides as they are saved, because the model can't count those of a slide that it doesn't see. */
function formatClicks({ saved }: CheckedDraft): string | undefined {
  const counts = saved.compiled?.deck.slides.flatMap((slide, index) => {
    const clicks = countSlideClicks(slide)
    return clicks === undefined ? [] : `slide ${index + 1}: ${clicks}`
  })
  return counts && `The slides have these numbers of clicks now: ${counts.join(', ')}.`
}

function formatClosingSlide({ numbers: { bySection, total } }: CheckedDraft): string | false {
  const isAdded = !bySection.some(numbers => numbers.includes(total))
  return isAdded && `Podium adds the closing slide. To give it a script, put that below \`<!-- keep ${total} -->\`.`
}

/** `ifNone` says when a talk without scripts may get some. */
function formatScriptRules(current: CheckedDraft, ifNone?: string): string {
  const { author, sections } = current.draft
  const hasScripts = sections.some(({ script }) => script)
  if (author?.scriptConflict || !(hasScripts || ifNone)) return 'This talk has no scripts. Write none.'

  const lead = !hasScripts && `This talk has no scripts. ${ifNone}`
  return [lead, SCRIPT_RULES, formatClosingSlide(current), formatClicks(current)].filter(Boolean).join('\n')
}

function formatShortfall({ words, target }: ScriptShortfall, request?: string): string {
  const exception = request ? " Skip this if the author's request asks for a shorter script, or for none." : ''
  return `The script has ${words} words without its asides, but the talk needs about ${target}. Lengthen it with the article's
reasons and examples, not with filler. You may change the script of any slide.${exception}`
}

function formatUncovered({ shown, draft }: CheckedDraft, uncovered: string[], request?: string): string {
  const { minutes, duration = `${minutes} min` } = shown.compiled!.deck
  const limit = draft.fields.get('minutes') ?? DEFAULT_MINUTES
  const exception = request ? " Skip what the author's request leaves out." : ''

  return `The talk leaves out these passages of the article:

${formatList(uncovered)}

Reread them. If the author would miss a finding, a reason or a caveat, add a slide for it, or work it into one and cite it.
Skip the rest. The talk takes ${duration} of its ${limit} min. If you need more time, drop or shorten what
matters less.${exception}`
}

/** The draft lacks what Podium removed, and what the model left out of a slide. */
function formatLostContent({ draft, numbers, removals, regressions }: CheckedDraft, earlier?: CheckedDraft): string[] {
  const removed = removals.flatMap(({ source }) =>
    source ? `Podium removed this:\n\n${delimitPromptText('removed', source)}` : [],
  )
  const versions = regressions.flatMap(({ index, isBroken }) => {
    const version = earlier && isBroken && findVersion(draft.sections[index]!, earlier.draft)
    if (!version) return []

    const drawings = Array.from(selectShownDrawings(version, earlier.draft), entry => formatDrawing(...entry))
    const text = [version.publicText, ...drawings].join('\n\n')
    return `Before your change, slide ${numbers.bySection[index]![0]} was:\n\n${delimitPromptText('earlier', text)}`
  })
  return [...removed, ...versions]
}

export function createWishPrompt(request?: string): string {
  return request ? formatSection("The author's wishes", [formatRequest(request)]) : ''
}

export function createRevisionPrompt(current: CheckedDraft, request: string): string {
  return formatSection('Revise', [
    formatOutline(current),
    formatRequest(request),
    REVISION_RULES,
    formatScriptRules(current, 'Write them only if the author asks for that.'),
    EDIT_FORMAT,
  ])
}

/** For a chat, whose answer Podium doesn't merge. */
export function createRewritePrompt(current: CheckedDraft, request: string, file: string): string {
  const format = `Write the whole outline with all of its drawings in code blocks, without the \`<!-- slide 4 -->\` comments. It is a new
file, ${file}: change no existing file. It will lack the author's private parts, which you don't see.`
  return formatSection('Revise', [formatOutline(current), formatRequest(request), REVISION_RULES, format])
}

export function createRepairPrompt(
  current: CheckedDraft,
  repairs: string[],
  request?: string,
  earlier?: CheckedDraft,
): string {
  return formatSection('Repair', [
    formatOutline(current),
    formatEarlierRequest(request),
    'Podium found these problems:',
    formatList(repairs),
    formatCaptions(current),
    ...formatLostContent(current, earlier),
    `Fix them, and change nothing else. ${FACT_RULES}`,
    formatScriptRules(current),
    EDIT_FORMAT,
  ])
}

export function createLookPrompt(
  current: CheckedDraft,
  { isFirst, facts, shortfall, uncovered, request, limit }: LookOptions,
): string {
  return formatSection('Review', [
    formatOutline(current),
    formatEarlierRequest(request),
    LOOK_RULES,
    isFirst ? FIRST_LOOK_RULES : LATER_LOOK_RULES,
    facts.length > 0 && `Also fix these problems, which Podium found:\n\n${formatList(facts)}\n\n${FACT_RULES}`,
    uncovered.length > 0 && formatUncovered(current, uncovered, request),
    limit,
    formatScriptRules(current, shortfall && 'Write them as follows.'),
    shortfall && formatShortfall(shortfall, request),
    EDIT_FORMAT,
  ])
}

export function createRejectionPrompt(reasons: string[]): string {
  return `\nPodium couldn't use your last answer, so none of it is applied. Answer again, and avoid this:\n\n${formatList(reasons)}\n`
}

export function createAttachmentPrompt(attachments: readonly Attachment[], omitted: string[]): string {
  if (attachments.length === 0) return ''

  return formatSection('Attached images', [
    "Look at these first. They are in this order. Never use their file names: write an image's path as in the article.",
    attachments.map(({ name, description }, index) => `${index + 1}. ${name}: ${description}`).join('\n'),
    omitted.length > 0 && `Not attached:\n\n${formatList(omitted)}`,
  ])
}
